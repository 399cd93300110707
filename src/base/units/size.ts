import { DECIMAL_PATTERN, leadingDecimal, refuseComma, refuseNumber, wholeMultiple } from './decimal.js'
import { accept, type Parsed, parseCorrecting, refuse, refuseWithoutUnit, tooLong } from './parsed.js'

/** Bytes in each unit: powers of 1024 with an i, of 1000 without. */
const UNITS: readonly (readonly [name: string, bytes: number])[] = [
  ['TiB', 1024 * 1024 * 1024 * 1024],
  ['TB', 1e12],
  ['GiB', 1024 * 1024 * 1024],
  ['GB', 1e9],
  ['MiB', 1024 * 1024],
  ['MB', 1e6],
  ['KiB', 1024],
  ['kB', 1e3],
  ['B', 1],
]

/** The texts that `parseSize` accepts, as a regular expression without flags. */
export const SIZE_PATTERN = `^\\s*\\+?${DECIMAL_PATTERN}\\s*(${UNITS.map(([name]) => name).join('|')})\\s*$`

/** Parses a size like `4KiB`, `1.5MB` or `512B` to exact bytes, at most 2^53 - 1. */
export function parseSize(text: string): Parsed<number> {
  return parseCorrecting(text, readSize)
}

function readSize(text: string): Parsed<number> {
  const long = tooLong(text)
  if (long !== undefined) return long
  const trimmed = text.trim()
  const start = text.length - text.trimStart().length
  const number = leadingDecimal(trimmed)
  if (number === undefined) return refuseNumber(text, '4KiB')
  if (number.value.digits < 0n) return refuse('a size cannot be negative', start, 1)
  const comma = refuseComma(text, start + number.length)
  if (comma !== undefined) return comma
  const written = trimmed.slice(0, number.length)
  const name = trimmed.slice(number.length).trimStart()
  if (name === '') return refuseWithoutUnit('size', start, trimmed.length, ['B', 'KiB', 'MiB', 'GiB'])
  const unit = UNITS.find(([known]) => known === name)
  if (unit === undefined) {
    const meant = UNITS.find(([known]) => known.toLowerCase() === name.toLowerCase()) ?? shortened(name)
    const suggestion = meant === undefined ? undefined : `${written}${meant[0]}`
    const at = start + trimmed.length - name.length
    return refuse(
      `unknown unit \`${name}\`; the units of size are B, KiB, MiB, GiB, TiB or kB, MB, GB, TB`,
      at,
      name.length,
      suggestion,
    )
  }
  const bytes = wholeMultiple(number.value, BigInt(unit[1]))
  if (bytes === undefined) return refuse('a size must be a whole number of bytes', start, trimmed.length)
  if (bytes > BigInt(Number.MAX_SAFE_INTEGER)) return refuse('more than 2^53 bytes', start, trimmed.length)
  return accept(Number(bytes))
}

/** Recognises `4K` and `4Ki`, which are common for `4KiB`. */
function shortened(name: string): (typeof UNITS)[number] | undefined {
  const lower = name.toLowerCase()
  if (lower === 'byte' || lower === 'bytes') return UNITS[UNITS.length - 1]
  return UNITS.find(([known]) => known.length === 3 && [1, 2].some(n => known.slice(0, n).toLowerCase() === lower))
}
