import { type CellReading, readings } from './format.js'

// Groups of three digits are separated by the other mark, a space of any kind or an apostrophe, the same throughout.
const withPoint = /^(?:\d*\.?\d+(?:e[+-]?\d+)?|[1-9]\d{0,2}([,\s'’])\d{3}(?:\1\d{3})*(?:\.\d+)?)$/i
const withComma = /^(?:\d*,?\d+(?:e[+-]?\d+)?|[1-9]\d{0,2}([.\s'’])\d{3}(?:\1\d{3})*(?:,\d+)?)$/i

/** The possible meanings of a trimmed cell as a number from zero on. `1.234` may be a thousand in Germany. */
export function readNumber(text: string): readonly CellReading[] {
  if (/^\d+$/.test(text)) return [{ value: Number(text), as: null }]
  return readings(
    withPoint.test(text) ? { value: Number(text.replace(/[,\s'’]/g, '')), as: 'decimal-point' } : null,
    withComma.test(text)
      ? { value: Number(text.replace(/[.\s'’]/g, '').replace(',', '.')), as: 'decimal-comma' }
      : null,
  )
}
