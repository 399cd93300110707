/** Random times as the chances that they reach each of the equal parts of a limit. Tiny chances keep their precision. */
import { type Distribution, equilibriumSurvival, mean, survival } from '../../base/distributions/index.js'

/** The last entry is the chance of the limit or more, which includes a wait without end. */
export type Tails = readonly number[]

export const PARTS = 128

const tailsBy = (chanceOf: (k: number) => number): Tails =>
  Array.from({ length: PARTS + 1 }, (_, k) => (k === 0 ? 1 : Math.min(1, chanceOf(k))))

export const NO_TIME: Tails = tailsBy(() => 0)

/**
 * A time between two points is divided among them so that the mean stays, and many short steps add up correctly. The chance
 * of the point k or more is then the mean of the survival function over the part before it.
 */
export function tailsOfTime(time: Distribution, limit: number): Tails {
  const whole = mean(time)
  const part = limit / PARTS
  return tailsBy(k => {
    const from = (k - 1) * part
    const to = k * part
    const most = survival(time, from)
    const least = survival(time, to)
    if (most === least || whole === Infinity) return most
    const area = whole * (equilibriumSurvival(time, from) - equilibriumSurvival(time, to))
    return Math.max(least, Math.min(most, area / part))
  })
}

/** The sum of independent times. */
export const inTurn = (a: Tails, b: Tails): Tails =>
  tailsBy(k => {
    let chance = a[k]
    for (let i = 0; i < k && a[i] > 0; i++) chance += (a[i] - a[i + 1]) * b[k - i]
    return chance
  })

/** A time that is one of these with its chance, and else zero. If several can occur, that is a union bound on the longest. */
export const withChances = (all: readonly (readonly [chance: number, time: Tails])[]): Tails =>
  tailsBy(k => all.reduce((total, [chance, time]) => total + chance * time[k], 0))

/** A time that is at least as long as whichever of these applies. */
export const worstOf = (all: readonly Tails[]): Tails => tailsBy(k => Math.max(0, ...all.map(time => time[k])))

export const NEVER: Tails = tailsBy(() => 1)

/** A time that ends at the point `last`, if it has not before. */
export const cutAt = (time: Tails, last: number): Tails => tailsBy(k => (k <= last ? time[k] : 0))

export const delayed = (time: Tails, parts: number): Tails => tailsBy(k => (k <= parts ? 1 : time[k - parts]))
