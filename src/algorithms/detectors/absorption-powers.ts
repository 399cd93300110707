import { type BeatDistribution, good, NEGLIGIBLE } from './beat-distribution.js'

/**
 * Transitions over 2^i beats, for each i. `step[i]` holds the probability of going from state r to state s without
 * absorption, at r * needed + s. `absorbed[i]` holds the probability of absorption from each state, and `alive[i]` its
 * complement.
 */
export interface AbsorptionPowers {
  readonly step: readonly Float64Array[]
  readonly absorbed: readonly Float64Array[]
  readonly alive: readonly Float64Array[]
}

/** Numbers of beats above 2^52 are not distinguished. */
const MOST_DOUBLINGS = 52

/**
 * Doubles the number of beats until no probability is left, or up to 2^52 beats. All terms are positive, so there is
 * no cancellation. Absorption within a + b beats is absorption within a beats, or within b beats from the state that
 * was reached. The error would double with each step. Therefore each row is scaled so that it and its absorption add
 * up to one (Grassmann, Taksar and Heyman, Operations Research 33, 1985). A probability of 1e-15 per beat is still
 * accurate after 1e15 beats.
 */
export function absorptionPowers(distribution: BeatDistribution): AbsorptionPowers {
  let { step, absorbed } = oneBeat(distribution)
  const powers = { step: [step], absorbed: [absorbed], alive: [renormalise(step, absorbed)] }
  for (let i = 0; i < MOST_DOUBLINGS && powers.alive[i].some(mass => mass > NEGLIGIBLE); i++) {
    absorbed = absorbed.map((within, r) => within + product(step, r, absorbed))
    step = squared(step, distribution.needed)
    powers.step.push(step)
    powers.absorbed.push(absorbed)
    powers.alive.push(renormalise(step, absorbed))
  }
  return powers
}

/**
 * The number of the beat that absorbs: the first n for which the probability of absorption exceeds `u`. Above the
 * median the probability of survival is compared instead, because it is the more accurate of the two there.
 */
export function invertPassage(powers: AbsorptionPowers, run: number, u: number): number {
  const { step, absorbed, alive } = powers
  let place: Float64Array = new Float64Array(absorbed[0].length)
  place[run] = 1
  let beats = 0
  let gone = 0
  for (let i = step.length - 1; i >= 0; i--) {
    beats *= 2
    const then = gone + product(place, 0, absorbed[i])
    if (u < 0.5 ? then > u : product(place, 0, alive[i]) < 1 - u) continue
    if (i === MOST_DOUBLINGS) return Infinity
    place = moved(place, step[i])
    gone = then
    beats++
  }
  return beats + 1
}

function oneBeat(distribution: BeatDistribution): { step: Float64Array; absorbed: Float64Array } {
  const { needed, mild, veryLate } = distribution
  const step = new Float64Array(needed * needed)
  const absorbed = new Float64Array(needed).fill(veryLate)
  absorbed[needed - 1] += mild
  for (let r = 0; r < needed; r++) {
    step[r * needed] = good(distribution)
    if (r + 1 < needed) step[r * needed + r + 1] = mild
  }
  return { step, absorbed }
}

/**
 * Scales the rows so that each adds up to one with its absorption, where the absorption is known more accurately.
 * Returns the sums of the rows.
 */
function renormalise(step: Float64Array, absorbed: Float64Array): Float64Array {
  const n = absorbed.length
  return absorbed.map((within, r) => {
    let mass = 0
    for (let s = 0; s < n; s++) mass += step[r * n + s]
    if (!(within < 0.5)) return mass
    for (let s = 0; s < n; s++) step[r * n + s] *= (1 - within) / mass
    return 1 - within
  })
}

/** The product of row `r` of a matrix and a column. */
function product(rows: Float64Array, r: number, column: Float64Array): number {
  let sum = 0
  for (let s = 0; s < column.length; s++) sum += rows[r * column.length + s] * column[s]
  return sum
}

function moved(place: Float64Array, step: Float64Array): Float64Array {
  const n = place.length
  const after = new Float64Array(n)
  for (let r = 0; r < n; r++) {
    if (place[r] === 0) continue
    for (let s = 0; s < n; s++) after[s] += place[r] * step[r * n + s]
  }
  return after
}

function squared(step: Float64Array, n: number): Float64Array {
  const square = new Float64Array(n * n)
  for (let r = 0; r < n; r++) square.set(moved(step.subarray(r * n, (r + 1) * n), step), r * n)
  return square
}
