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
/** The shortest matrix covers so many steps on average, and is squared at least so often. */
const SHORT = 0.5
const LEAST_SQUARINGS = 10
/** Its Poisson series has so many terms. */
const TERMS = 24

/** @param chain its last state is the absorbing one */
export function absorptionOf(chain: Chain, time: number, mostWork: number): Absorption {
  // The margin lets each state keep some of its chance in a step, so that the steps cannot oscillate.
  const pace = 1.125 * chain.reduce((most, { rates }) => Math.max(most, sum(rates)), 0)
  if (pace * time === 0) return { absorbed: 0, survived: 1 }
  const steps = new Steps(chain, pace)
  let [short, squarings] = [pace * time, 0]
  for (; short > SHORT || squarings < LEAST_SQUARINGS; squarings++) short /= 2
  const n = chain.length
  const ofSquaring = n * (n * n * squarings + TERMS * steps.work)
  const found = byStepping(steps, pace * time, Math.min(mostWork, ofSquaring) / steps.work)
  if (found !== null) return found
  if (ofSquaring > mostWork) throw tooMuchWork(mostWork)
  return absorptionIn(bySquaring(steps, short, squarings))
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
    const [from, to, chances, next] = [this.#from, this.#to, this.#chances, new Float64Array(this.size)]
    for (let m = 0; m < to.length; m++) next[to[m]] += before[from[m]] * chances[m]
    return next
  }
}

/** Null if it takes more than `most` steps. */
function byStepping(steps: Steps, mean: number, most: number): Absorption | null {
  const spread = 12 * Math.sqrt(mean)
  const [first, last] = [Math.max(0, Math.floor(mean - spread)), Math.ceil(mean + spread) + 100]
  let chances = steps.start(0)
  let earlier = chances
  for (let step = 0, look = 16; step < first; step++) {
    if (step > most) return null
    if (step === look) {
      if (isSettled(earlier, chances)) return atConstantRate(steps, chances, step, mean)
      earlier = chances
      look *= 2
    }
    chances = steps.after(chances)
  }
  return last > most ? null : absorptionIn(poissonMean(steps, chances, mean, first, last))
}

/** The mean over a Poisson number of steps from `first` to `last`, given the chances after `first` steps. */
function poissonMean(steps: Steps, start: Float64Array, mean: number, first: number, last: number): Float64Array {
  const total = new Float64Array(steps.size)
  let [chances, weight] = [start, 1]
  for (let step = first; step <= last; step++) {
    for (let i = 0; i < total.length; i++) total[i] += weight * chances[i]
    weight *= mean / (step + 1)
    chances = steps.after(chances)
  }
  const all = sum(total)
  return total.map(chance => chance / all)
}

function isSettled(earlier: Float64Array, later: Float64Array): boolean {
  const [before, after] = [absorptionIn(earlier).survived, absorptionIn(later).survived]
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

function bySquaring(steps: Steps, short: number, squarings: number): Float64Array {
  let rows = Array.from({ length: steps.size }, (_, i) => poissonMean(steps, steps.start(i), short, 0, TERMS))
  for (let round = 0; round < squarings; round++) {
    const before = rows
    rows = before.map(row => {
      const next = new Float64Array(row.length)
      for (let k = 0; k < row.length; k++) {
        const [chance, onward] = [row[k], before[k]]
        if (chance !== 0) for (let j = 0; j < next.length; j++) next[j] += chance * onward[j]
      }
      // Each squaring would double the rounding error in the sum of a row.
      const all = sum(next)
      return next.map(chance => chance / all)
    })
  }
  return rows[0]
}
