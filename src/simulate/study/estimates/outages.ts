/**
 * The mean and the quantiles of the length of an outage. For quantiles, an outage that the end of a trial cuts off is a
 * right-censored value.
 *
 * The mean is the time in outages over their number, corrected for outages that are cut off. By renewal theory, an
 * outage that is under way at a random moment has on average r = (1 + c²) / 2 mean lengths left, where c is the
 * coefficient of variation of the lengths (the excess variable: Tijms 2003, section 2.1). So an outage that is open at
 * the start of measuring counts as r outages, and one that is open at the end as 1 - r. For constant lengths both count
 * as a half, and for exponential lengths as 1 and 0.
 */
import {
  bucketsOf,
  type Lengths,
  lengthQuantile,
  lengthTable,
  logInterval,
  ratioInterval,
  type Share,
  spreadOf,
} from '../../../base/statistics/index.js'
import type { Estimate, QuantileTable } from '../../../results/index.js'
import { timeInOutages } from '../../tallies/index.js'
import { areBatches, type ServiceOrBatch, startsDown } from './batch.js'
import { type BinnedLengths, binnedQuantile, lengthsIn, pooledLengths } from './binned-lengths.js'
import { inGroups } from './groups.js'
import { exactly, manyTrials } from './trials.js'

/**
 * Visits the lengths of the outages that began during measuring in one trial. Those still open at the end are censored:
 * leaving them out would leave out the long ones.
 */
export function visitLengths(
  summary: ServiceOrBatch,
  visit: (length: number, count: number, ended: boolean) => void,
): void {
  const { records, downAtStart, outages } = summary
  for (const { start, length, censored } of records) if (!(downAtStart && start === 0)) visit(length, 1, !censored)
  if (records.length === outages) return
  for (const { value, count } of bucketsOf(summary.dropped)) visit(value, count, true)
  if (summary.censored > 0 && !records.some(record => record.censored) && !(downAtStart && outages === 1))
    visit(summary.censoredDowntime, 1, false)
}

const binnedOf = (batches: readonly ServiceOrBatch[]): BinnedLengths[] => batches.map(({ counted }) => counted!.outages)

function lengthsOf(summaries: readonly ServiceOrBatch[]): Lengths[] {
  if (areBatches(summaries)) return lengthsIn(pooledLengths(binnedOf(summaries)))
  const lengths: Lengths[] = []
  for (const summary of summaries)
    visitLengths(summary, (length, count, ended) => lengths.push({ length, count, ended }))
  return lengths
}

/** A quantile of the length of an outage. */
export function outageLength(summaries: readonly ServiceOrBatch[], p: number, level: number): Estimate | null {
  if (p < 1 && areBatches(summaries)) return binnedQuantile(binnedOf(summaries), p, level)
  if (p < 1) return lengthQuantile(inGroups(summaries.map(summary => lengthsOf([summary]))), p, level)
  const all = lengthsOf(summaries)
  if (all.length === 0) return null
  const longest = all.reduce((most, { length }) => Math.max(most, length), 0)
  return exactly(longest, level, `largest of ${all.reduce((sum, { count }) => sum + count, 0)}`)
}

/** The mean and the distribution of the lengths of outages, with those still open at the end as censored values. */
export function outageLengths(
  summaries: readonly ServiceOrBatch[],
  level: number,
): { readonly mean: Estimate | null; readonly table: QuantileTable | null } {
  const found = meanOf(summaries)
  return { mean: intervalOf(found, level), table: lengthTable([found.lengths], found.mean ?? 0) }
}

/** The mean length of an outage; null if too few ended. */
export function meanOutage(summaries: readonly ServiceOrBatch[], level: number): Estimate | null {
  return intervalOf(meanOf(summaries), level)
}

/**
 * A t interval on the log of the mean, with a jackknife variance over trials. With few trials the outages that ended
 * count as independent: one of length x among n has the influence x / Σ x - 1 / n.
 */
function intervalOf({ mean, shares, lengths }: MeanLength, level: number): Estimate | null {
  if (mean === null) return null
  if (shares.length >= manyTrials) return ratioInterval(shares, level)
  const ended = lengths.filter(length => length.ended)
  const count = ended.reduce((sum, one) => sum + one.count, 0)
  if (count < 2) return null
  const totalLength = ended.reduce((sum, one) => sum + one.count * one.length, 0)
  const spread = spreadOf(
    ended.map(({ length }) => length / totalLength - 1 / count),
    ended.map(one => one.count),
  )
  return logInterval(mean, spread, level, `t on the log of the mean, ${count} outages`)
}

interface MeanLength {
  /** Null if no outage ended. */
  readonly mean: number | null
  /** Time in outages and number of outages, by trial. */
  readonly shares: readonly Share[]
  readonly lengths: readonly Lengths[]
}

function meanOf(summaries: readonly ServiceOrBatch[]): MeanLength {
  const lengths = lengthsOf(summaries)
  const residual = meanResidual(lengths)
  const shares = summaries.map(s => ({ numerator: timeInOutages(s), denominator: countOf(s, residual) }))
  const count = shares.reduce((sum, s) => sum + s.denominator, 0)
  const downtime = shares.reduce((sum, s) => sum + s.numerator, 0)
  return { mean: lengths.some(({ ended }) => ended) && count > 0 ? downtime / count : null, shares, lengths }
}

/** The number of outages, where one that is open at the start counts as r (`residual`), and one at the end as 1 - r. */
function countOf(summary: ServiceOrBatch, residual: number): number {
  return summary.outages - startsDown(summary) * (1 - residual) - summary.censored * residual
}

/**
 * r = (1 + c²) / 2, computed as E[x²] / (2 E[x]²) from the lengths x that ended. With too few of them it is 1, as for
 * exponential lengths.
 */
function meanResidual(lengths: readonly Lengths[]): number {
  const ended = lengths.filter(length => length.ended)
  const total = (pick: (one: Lengths) => number): number => ended.reduce((sum, one) => sum + one.count * pick(one), 0)
  const count = total(() => 1)
  const mean = total(({ length }) => length) / count
  return count < FEW ? 1 : total(({ length }) => (length / mean) * (length / mean)) / count / 2
}

const FEW = 10
