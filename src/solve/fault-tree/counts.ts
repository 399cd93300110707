import { binomialDistribution } from '../../base/numerics/index.js'
import { AnalysisLimitError } from '../bdd/index.js'

/**
 * The distribution of a number. Numbers above the cap count as the cap, and `chances[i]` is the probability of `from +
 * i`.
 */
export interface Counts {
  readonly from: number
  readonly chances: Float64Array
}

/**
 * For each number, the probability of an event and that of its complement if this many things are true. Neither is
 * computed from the other.
 */
export interface Given {
  readonly yes: Float64Array
  readonly no: Float64Array
}

/** Maximum number of products for adding two distributions, which takes less than a second. */
const MOST_STEPS = 400_000_000

/** The distribution of the number of true things among `size` equal ones. */
export function countsOfEqual(size: number, p: number, q: number, cap: number): Counts {
  const distribution = binomialDistribution(size, p, q)
  if (size <= cap) return trimmed(0, distribution)
  const chances = distribution.slice(0, cap + 1)
  for (let i = cap + 1; i <= size; i++) chances[cap] += distribution[i]
  return trimmed(0, chances)
}

export const countsOfNone: Counts = { from: 0, chances: Float64Array.of(1) }

/** The distribution of the sum of two independent numbers. */
export function added(a: Counts, b: Counts, cap: number): Counts {
  check(a.chances.length * b.chances.length)
  const from = Math.min(cap, a.from + b.from)
  const last = Math.min(cap, a.from + a.chances.length + b.from + b.chances.length - 2)
  const chances = new Float64Array(last - from + 1)
  for (let i = 0; i < a.chances.length; i++) {
    const chance = a.chances[i]
    const start = a.from + i + b.from - from
    const below = Math.max(0, Math.min(b.chances.length, chances.length - start))
    for (let j = 0; j < below; j++) chances[start + j] += chance * b.chances[j]
    for (let j = below; j < b.chances.length; j++) chances[chances.length - 1] += chance * b.chances[j]
  }
  return trimmed(from, chances)
}

/** With probability `p` all `size` are true, otherwise their number has the given distribution. */
export function orAll({ from, chances }: Counts, size: number, p: number, q: number, cap: number): Counts {
  if (p === 0) return { from, chances }
  const all = Math.min(size, cap)
  const found = new Float64Array(all + 1)
  for (let i = 0; i < chances.length; i++) found[from + i] = q * chances[i]
  found[all] += p
  return trimmed(0, found)
}

/** The same for one part with 0 to `size` true, if the number in the other part has the distribution `rest`. */
export function givenPart({ yes, no }: Given, size: number, rest: Counts, cap: number): Given {
  const length = Math.min(size, cap) + 1
  check(2 * length * rest.chances.length)
  const part = { yes: new Float64Array(length), no: new Float64Array(length) }
  for (let i = 0; i < length; i++) {
    for (let j = 0; j < rest.chances.length; j++) {
      const at = Math.min(cap, i + rest.from + j)
      part.yes[i] += rest.chances[j] * yes[at]
      part.no[i] += rest.chances[j] * no[at]
    }
  }
  return part
}

/** Probabilities of an event and its complement, if the number has this distribution. */
export function expected({ from, chances }: Counts, { yes, no }: Given, further = 0): { yes: number; no: number } {
  const found = { yes: 0, no: 0 }
  const last = yes.length - 1
  for (let i = 0; i < chances.length; i++) {
    const at = Math.min(last, from + i + further)
    found.yes += chances[i] * yes[at]
    found.no += chances[i] * no[at]
  }
  return found
}

function check(steps: number): void {
  if (steps > MOST_STEPS) throw new AnalysisLimitError('steps', MOST_STEPS, 'too many parts that are not equal')
}

function trimmed(from: number, chances: Float64Array): Counts {
  let first = 0
  let end = chances.length
  while (first < end - 1 && chances[first] === 0) first++
  while (end > first + 1 && chances[end - 1] === 0) end--
  return { from: from + first, chances: chances.subarray(first, end) }
}
