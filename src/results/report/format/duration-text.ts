/** Every way in which a report writes a duration. Times are in microseconds. */
import {
  type Calendar,
  DAY,
  formatDuration,
  formatRounded,
  grouped,
  HOUR,
  LONGEST_MEAN,
  LONGEST_SHOWN,
  MILLISECOND,
  MINUTE,
  SECOND,
  YEAR,
  yearLength,
} from '../../../base/units/index.js'

const YEAR_STEPS = [YEAR / 100, YEAR / 10, YEAR, 10 * YEAR, 100 * YEAR, 1000 * YEAR]
const STEPS = [1, 10, 100, 1e3, 1e4, 1e5, 1e6, 1e7, MINUTE, 10 * MINUTE, HOUR, 10 * HOUR, DAY, 10 * DAY]

/** A duration rounded to the coarsest step within its uncertainty, but not to zero. */
export function durationWithin(us: number, open: number): string {
  const steps = us >= YEAR ? YEAR_STEPS : STEPS
  const step = steps.findLast(s => s <= Math.min(open, us)) ?? steps[0]
  const rounded = Math.round(us / step) * step
  if (us < YEAR || us > LONGEST_SHOWN) return formatRounded(rounded, 16)
  const decimals = step < YEAR / 10 ? 2 : step < YEAR ? 1 : 0
  return `${grouped((rounded / YEAR).toFixed(decimals))}y`
}

/** A duration to the second or the minute, or more coarsely if it is uncertain by `open`. */
export function toSecondOrMinute(us: number, open = 0): string {
  if (us < MINUTE && open <= us / 100) return formatRounded(us)
  return durationWithin(us, Math.max(open, us >= HOUR ? MINUTE : us >= MINUTE ? SECOND : 0))
}

/** A mean time, which may be far longer than anything that is simulated. Results store `never` as the largest number. */
export function longTime(us: number): string {
  if (us >= Number.MAX_VALUE) return 'never'
  const years = us / YEAR
  if (years < 10) return formatRounded(us)
  return years < 1e9 ? `${grouped(Number(years.toPrecision(3)))}y` : `${years.toExponential(1).replace('e+', 'e')}y`
}

/** Simulated time over all trials: whole years if there are any, otherwise a duration. */
export function simulatedTime(us: number, calendar: string): string {
  const years = us / yearLength(calendar as Calendar)
  if (years >= 10) return `${grouped(Math.round(years))} years`
  if (years < 1) return formatDuration(Math.round(us))
  const tenths = years.toFixed(1).replace(/\.0$/, '')
  return `${tenths} year${tenths === '1' ? '' : 's'}`
}

/** An exact time with its sign: `+1.519416s`, `-2h 5m`, `+250us`. */
export function offsetText(us: number): string {
  const size = Math.round(Math.abs(us))
  if (size === 0) return '0'
  const sign = us < 0 ? '−' : '+'
  if (size < SECOND) return size < 1000 ? `${sign}${size}us` : `${sign}${size / 1000}ms`
  const parts = [
    Math.floor(size / DAY),
    Math.floor(size / HOUR) % 24,
    Math.floor(size / MINUTE) % 60,
    (size % MINUTE) / SECOND,
  ]
  return sign + parts.flatMap((part, i) => (part === 0 ? [] : [part + 'dhms'[i]])).join(' ')
}

type Unit = readonly [name: string, length: number]

const UNITS: readonly Unit[] = [
  ['d', DAY],
  ['h', HOUR],
  ['min', MINUTE],
  ['s', SECOND],
  ['ms', MILLISECOND],
  ['us', 1],
]

/** The amount and the name of the largest unit that fits. Years begin at `yearsFrom`. */
function amountAndUnit(us: number, digits: number, yearsFrom = Infinity): readonly [number, string] {
  const [name, length] =
    us >= yearsFrom ? ['y', YEAR] : (UNITS.find(([, size]) => us >= size) ?? UNITS[us === 0 ? 3 : 5])
  return [Number((us / length).toPrecision(digits)), name]
}

/** A duration in one unit with up to six digits: `52.56 min`. */
export const inOneUnit = (us: number): string => (us === Infinity ? 'forever' : amountAndUnit(us, 6).join(' '))

/** The time until something happens, in one unit; `never` for Infinity. */
export const spanText = (us: number): string => (us === Infinity ? 'never' : inOneUnit(us))

/** Longer times have no practical meaning. */
export const MILLION_YEARS = 1e6 * YEAR

/** A duration in one unit, which may be the year: `2.5 y`. */
export const inOneUnitOrYears = (us: number, digits = 4): string =>
  us > MILLION_YEARS * 0.999 ? 'over 1e6 y' : amountAndUnit(us, digits, YEAR).join(' ')

/** A duration in one unit, as a scenario takes it: `52.6m`. */
export function asSetting(us: number, digits = 3): string {
  if (us === Infinity) return 'forever'
  return joinedAmount(amountAndUnit(us, digits, 2 * YEAR)).replace('e+', 'e')
}

/** The nearest time that a scenario takes as a mean: whole microseconds, above zero and up to a billion years. */
export const nearestMean = (us: number): number => Math.min(LONGEST_MEAN, Math.max(1, Math.round(us)))

const joinedAmount = ([amount, name]: readonly [number, string]): string => `${amount}${name === 'min' ? 'm' : name}`

/** A duration in both notations: `13d 21h (13.8819 d)`. The second is left out where it adds nothing. */
export function bothForms(us: number): string {
  if (us < MINUTE) return formatRounded(us, 6)
  const words = formatRounded(us)
  const one = inOneUnit(us)
  return us === Infinity || words === joinedAmount(amountAndUnit(us, 6)) ? words : `${words} (${one})`
}

/** Working time, where days would be mistaken for working days: `37.25h`. */
export const inHours = (us: number): string => `${Number((us / HOUR).toFixed(2))}h`

/** An MTBF in hours, as data sheets state it: `43800h`. */
export function asOnDataSheets(us: number): string {
  if (us < HOUR) return formatRounded(us, 4)
  return `${us < 1000 * HOUR ? Number((us / HOUR).toPrecision(4)) : Math.round(us / HOUR)}h`
}
