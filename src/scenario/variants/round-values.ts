import { along, type Quantity, quantityOf, type ValueRange } from '../text/range.js'

/** The number of points of a range, unless the user states one. */
const USUAL_POINTS = 12

/** A point moves by at most this share of the way to a neighbour, so that points keep their order. */
const REACH = 0.4

const DECIMAL_STEPS = Array.from({ length: 22 }, (_, i) => [1, 2, 5].map(digit => Number(`${digit}e${i - 9}`))).flat()

/** In seconds. */
const CLOCK_STEPS = [
  ...DECIMAL_STEPS.filter(step => step < 1),
  ...[1, 60].flatMap(unit => [1, 2, 5, 10, 15, 30].map(n => n * unit)),
  ...[1, 2, 3, 6, 12].map(hours => hours * 3600),
  ...DECIMAL_STEPS.filter(step => step >= 1).map(days => days * 86_400),
]

/**
 * Points from one end of a range to the other. They are evenly spaced where that gives round values, and nearly so
 * otherwise.
 */
export function roundValues(range: ValueRange, points: number | undefined, scale?: 'linear' | 'log'): number[] {
  const count = points ?? USUAL_POINTS
  const even = Array.from({ length: count }, (_, i) => along(range, i / (count - 1), scale))
  if (even.slice(1, -1).every(value => isRound(range.low, value))) return even
  const stepped = points === undefined && scale !== 'log' ? inRoundSteps(range) : null
  return stepped ?? even.map((_, i) => roundedAmong(range.low, even, i))
}

/** The ends, and the multiples of a round step between them; null if no step gives about the usual number. */
function inRoundSteps({ low, high }: ValueRange): number[] | null {
  for (const step of low.unit === 's' ? CLOCK_STEPS : DECIMAL_STEPS) {
    const first = Math.ceil(low.value / step + REACH)
    const last = Math.floor(high.value / step - REACH)
    const points = last - first + 3
    if (points > USUAL_POINTS + 1 || points < USUAL_POINTS / 2) continue
    const inner = Array.from({ length: points - 2 }, (_, i) => (first + i) * step)
    if (inner.every(value => isRound(low, value))) return [low.value, ...inner, high.value]
  }
  return null
}

/** The roundest value near one of the points, in the unit in which it is written. */
function roundedAmong(notation: Quantity, all: readonly number[], i: number): number {
  const value = all[i]
  if (i === 0 || i === all.length - 1) return value
  const [least, most] = [all[i - 1], all[i + 1]].map(next => value + REACH * (next - value))
  const unit = quantityOf(notation.write(value).replace(/^[\d.]+(e[-+]?\d+)?/, '1'))?.value ?? 1
  const rounded = DECIMAL_STEPS.map(step => Math.round(value / unit / step) * step * unit)
  return rounded.findLast(one => one >= least && one <= most) ?? value
}

/** Whether it is written with two digits, or with three that end in 5. */
function isRound(notation: Quantity, value: number): boolean {
  const digits = /^[\d.]+/.exec(notation.write(value))?.[0].replace('.', '') ?? ''
  return /^0*\d{0,2}5?0*$/.test(digits)
}
