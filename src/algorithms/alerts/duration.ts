import { DAY, HOUR, MILLISECOND, MINUTE, SECOND } from '../../base/units/index.js'

/** A year of Prometheus has 365 days. */
const UNITS = Object.entries({ y: 365 * DAY, w: 7 * DAY, d: DAY, h: HOUR, m: MINUTE, s: SECOND, ms: MILLISECOND })

const DURATION = new RegExp(`^${UNITS.map(([unit]) => `(?:(\\d{1,12})${unit})?`).join('')}$`)

/** Reads a duration as Prometheus writes it, such as `1h30m`. Null if the text is none, or is centuries long. */
export function parsePromDuration(text: string): number | null {
  if (text === '0') return 0
  const amounts = text === '' ? null : DURATION.exec(text)
  if (amounts === null) return null
  const total = UNITS.reduce((sum, [, length], i) => sum + Number(amounts[i + 1] ?? 0) * length, 0)
  return Number.isSafeInteger(total) ? total : null
}

/** A duration in the largest unit up to days that divides it, rounded to milliseconds. */
export function promDurationOf(duration: number): string {
  const rounded = Math.round(duration / MILLISECOND) * MILLISECOND
  const [unit, length] = UNITS.slice(2).find(([, length]) => rounded % length === 0)!
  return rounded === 0 ? '0s' : `${rounded / length}${unit}`
}
