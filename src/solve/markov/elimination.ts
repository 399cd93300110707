import { sum } from '../../base/numerics/index.js'
import { type Chain, tooMuchWork } from './chain.js'

/** Multiplications, which take a few seconds. */
export const MOST_WORK = 2e9

/** Weights are scaled down when one passes this power of two, which changes no digit. */
const HUGE = 0x1_0000_0000 * 0x1_0000_0000

interface SparseRow {
  readonly at: Int32Array
  readonly values: Float64Array
}

/**
 * The long-run share of time in each state. This is the elimination of `stationaryDistribution` on sparse rows: the
 * last state is removed first, and its transitions pass to the states that lead to it. States that the chain leaves
 * for good get 0. If it can end in several closed sets of states, the result is that of one of them.
 *
 * @throws {AnalysisLimitError} if it takes more than `mostWork` multiplications
 */
export function longRunShares(chain: Chain, mostWork = MOST_WORK): Float64Array {
  const n = chain.length
  /** For each state, the chances of the earlier state that comes next, and the total rate to those. */
  const onward: SparseRow[] = new Array(n)
  const leaving = new Float64Array(n)
  /** For each state, its rates into later states at the moment of their removal. */
  const inward: SparseRow[] = new Array(n)
  const row = new Float64Array(n)
  let work = 0
  let first = n - 1
  for (; ; first--) {
    const { to, rates } = chain[first]
    let lowest = first
    let highest = first
    for (let m = 0; m < to.length; m++) {
      row[to[m]] += rates[m]
      lowest = Math.min(lowest, to[m])
      highest = Math.max(highest, to[m])
    }
    for (let k = highest; k > first; k--) {
      const rate = row[k]
      if (rate === 0) continue
      const { at, values } = onward[k]
      for (let m = 0; m < at.length; m++) row[at[m]] += rate * values[m]
      lowest = Math.min(lowest, at[0])
      work += at.length
    }
    work += highest - lowest
    if (work > mostWork) throw tooMuchWork(mostWork)
    row[first] = 0
    inward[first] = takeRow(row, first + 1, highest + 1)
    onward[first] = takeRow(row, lowest, first)
    const { values } = onward[first]
    if (values.length === 0) break
    leaving[first] = sum(values)
    for (let m = 0; m < values.length; m++) values[m] /= leaving[first]
  }
  return substituted(inward, leaving, first)
}

/** Moves the entries from `start` to before `end` out of a dense row. */
function takeRow(row: Float64Array, start: number, end: number): SparseRow {
  let count = 0
  for (let k = start; k < end; k++) if (row[k] !== 0) count++
  const at = new Int32Array(count)
  const values = new Float64Array(count)
  for (let k = start, m = 0; m < count; k++) {
    if (row[k] === 0) continue
    at[m] = k
    values[m++] = row[k]
    row[k] = 0
  }
  return { at, values }
}

/** What flows into a state from earlier ones flows back to them. State `first` leads to no earlier one. */
function substituted(inward: readonly SparseRow[], leaving: Float64Array, first: number): Float64Array {
  const weights = new Float64Array(leaving.length)
  for (let k = first; k < weights.length; k++) {
    weights[k] = k === first ? 1 : weights[k] / leaving[k]
    if (weights[k] > HUGE) for (let i = first; i < weights.length; i++) weights[i] /= HUGE
    const { at, values } = inward[k]
    for (let m = 0; m < at.length; m++) weights[at[m]] += weights[k] * values[m]
  }
  const all = sum(weights)
  return weights.map(weight => weight / all)
}
