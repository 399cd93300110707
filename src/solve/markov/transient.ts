/**
 * Uniformization (Jensen 1953): a chain takes steps at the times of a Poisson process, and some steps change nothing.
 * A year has millions of steps if some transition takes seconds. A small chain then squares the matrix of a short
 * time. A large one steps until its states keep their proportions, after which it is absorbed at a constant rate.
 */
import { exp, expm1, log1p, sum } from '../../base/numerics/index.js'
import { type Chain, tooMuchWork } from './chain.js'

/** They add up to 1. Each has its own digits. */
export interface Absorption {
  readonly absorbed: number
  readonly survived: number
}

/** Proportions count as constant if doubling the number of steps moves none by more than this share. */
const SETTLED = 1e-11
/** States below this share are too close to underflow to settle. */
const TINY = 1e-280
/** The shortest matrix covers so many steps on average. */
const SHORT = 0.5
/** Its Poisson series has so many terms. */
const TERMS = 24
/** A chain may always take so many steps. They keep the digits of an absorption that is more than `TERMS` steps away. */
const LEAST_STEPS = 1000
/** Steps may not settle. So where squaring is possible, they get only this share of its work. */
const TRY = 0.05

/**
 * Returns the chances by time. An integral asks for hundreds of times, so all share their steps and their matrices.
 *
 * @param chain its last state is the absorbing one
 */
export function absorptionOf(chain: Chain, mostWork: number): (time: number) => Absorption {
  // The margin lets each state keep some of its chance in a step, so that the steps cannot oscillate.
  const pace = 1.125 * chain.reduce((most, { rates }) => Math.max(most, sum(rates)), 0)
  const steps = new Steps(chain, pace)
  const byStepping = stepping(steps)
  const bySquaring = squaring(steps)
  const n = chain.length
  return time => {
    if (pace * time === 0) return { absorbed: 0, survived: 1 }
    let squarings = 0
    for (let short = pace * time; short > SHORT; squarings++) short /= 2
    const ofSquaring = n * (n * n * squarings + TERMS * steps.work)
    const most = (ofSquaring > mostWork ? mostWork : ofSquaring * TRY) / steps.work
    const found = byStepping(pace * time, Math.max(LEAST_STEPS, most))
    if (found !== null) return found
    if (ofSquaring > mostWork) throw tooMuchWork(mostWork)
    return absorptionIn(bySquaring(pace * time, squarings))
  }
}

const absorptionIn = (chances: Float64Array): Absorption => ({
  absorbed: Math.min(1, chances[chances.length - 1]),
  survived: Math.min(1, sum(chances.subarray(0, -1))),
})

/** The chances of one step, as a sparse matrix. */
class Steps {
  readonly size: number
  readonly work: number
  readonly #from: Int32Array
  readonly #to: Int32Array
  readonly #chances: Float64Array

  constructor(chain: Chain, pace: number) {
    this.size = chain.length
    this.#from = Int32Array.from(chain.flatMap(({ to }, i) => [i, ...to.map(() => i)]))
    this.#to = Int32Array.from(chain.flatMap(({ to }, i) => [i, ...to]))
    this.#chances = Float64Array.from(chain.flatMap(({ rates }) => [pace - sum(rates), ...rates].map(r => r / pace)))
    // A step allocates its result, which costs about as much as 200 multiplications.
    this.work = this.#to.length + 200
  }

  start(state: number): Float64Array {
    return new Float64Array(this.size).fill(1, state, state + 1)
  }

  after(before: Float64Array): Float64Array {
    const from = this.#from
    const to = this.#to
    const chances = this.#chances
    const next = new Float64Array(this.size)
    for (let m = 0; m < to.length; m++) next[to[m]] += before[from[m]] * chances[m]
    return next
  }
}

/** Returns the chances after a Poisson number of steps with this mean; null if that takes more than `most` steps. */
function stepping(steps: Steps): (mean: number, most: number) => Absorption | null {
  let chances = steps.start(0)
  let earlier = chances
  let look = 16
  let settled: { readonly chances: Float64Array; readonly taken: number } | undefined
  const history = [absorptionIn(chances)]
  const takeStep = (): void => {
    chances = steps.after(chances)
    const taken = history.push(absorptionIn(chances)) - 1
    if (taken !== look || settled !== undefined) return
    if (isSettled(earlier, chances)) settled = { chances, taken }
    earlier = chances
    look *= 2
  }
  return (mean, most) => {
    const spread = 12 * Math.sqrt(mean)
    const first = Math.max(0, Math.floor(mean - spread))
    const last = Math.ceil(mean + spread) + 100
    const early = Math.min(first, most)
    while (settled === undefined && history.length <= early) takeStep()
    if (settled !== undefined && settled.taken <= early)
      return atConstantRate(steps, settled.chances, settled.taken, mean)
    if (last > most) return null
    while (history.length <= last) takeStep()
    let absorbed = 0
    let survived = 0
    for (let step = first, weight = 1; step <= last; weight *= mean / ++step) {
      absorbed += weight * history[step].absorbed
      survived += weight * history[step].survived
    }
    return { absorbed: absorbed / (absorbed + survived), survived: survived / (absorbed + survived) }
  }
}

/** The chances after a Poisson number of steps whose mean is at most `SHORT`. */
function afterShort(steps: Steps, start: Float64Array, mean: number): Float64Array {
  const total = new Float64Array(steps.size)
  let chances = start
  let weight = 1
  for (let step = 0; step <= TERMS; step++) {
    for (let i = 0; i < total.length; i++) total[i] += weight * chances[i]
    weight *= mean / (step + 1)
    chances = steps.after(chances)
  }
  const all = sum(total)
  return total.map(chance => chance / all)
}

function isSettled(earlier: Float64Array, later: Float64Array): boolean {
  const before = absorptionIn(earlier).survived
  const after = absorptionIn(later).survived
  return later
    .subarray(0, -1)
    .every((chance, i) => chance < TINY || Math.abs(chance / after - earlier[i] / before) <= (SETTLED * chance) / after)
}

function atConstantRate(steps: Steps, chances: Float64Array, taken: number, mean: number): Absorption {
  const { absorbed, survived } = absorptionIn(chances)
  if (survived === 0) return { absorbed, survived }
  const hazard = absorptionIn(steps.after(chances.with(-1, 0))).absorbed / survived
  const exponent = -mean * hazard - taken * log1p(-hazard)
  return { absorbed: Math.min(1, absorbed - survived * expm1(exponent)), survived: survived * exp(exponent) }
}

/** Returns the chances for a mean of at most `SHORT` × 2^squarings steps, with one matrix for each binary digit. */
function squaring(steps: Steps): (mean: number, squarings: number) => Float64Array {
  const powers: Float64Array[][] = []
  return (mean, squarings) => {
    while (powers.length < squarings) {
      const before = powers.at(-1)
      powers.push(
        before?.map(row => times(row, before)) ??
          Array.from({ length: steps.size }, (_, i) => afterShort(steps, steps.start(i), SHORT)),
      )
    }
    let chances = steps.start(0)
    let left = mean
    let length = SHORT
    for (let k = 1; k < squarings; k++) length *= 2
    for (let k = squarings - 1; k >= 0; k--, length /= 2) {
      if (left < length) continue
      chances = times(chances, powers[k])
      left -= length
    }
    return afterShort(steps, chances, left)
  }
}

function times(row: Float64Array, matrix: readonly Float64Array[]): Float64Array {
  const next = new Float64Array(row.length)
  for (let k = 0; k < row.length; k++) {
    const chance = row[k]
    const onward = matrix[k]
    if (chance !== 0) for (let j = 0; j < next.length; j++) next[j] += chance * onward[j]
  }
  // Each squaring would double the rounding error in the sum of a row.
  const all = sum(next)
  return next.map(chance => chance / all)
}
