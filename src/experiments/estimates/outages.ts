import type { ServiceSummary } from '../../measures/index.js'
import type { Estimate, QuantileTable } from '../../results/index.js'
import {
  bucketsOf,
  type Lengths,
  lengthQuantile,
  lengthTable,
  logInterval,
  ratioInterval,
  spreadOf,
} from '../../statistics/index.js'
import { inGroups } from './groups.js'
import { exactly, manyTrials } from './trials.js'

/** Lengths of all outages that ended and have a record. */
export function endedLengths(summaries: readonly ServiceSummary[]): number[] {
  const lengths: number[] = []
  for (const { records, downAtStart } of summaries) {
    for (const { censored, start, length } of records)
      if (!censored && !(downAtStart && start === 0)) lengths.push(length)
  }
  return lengths
}

/**
 * Lengths of the outages that began during measuring. Those still open at the end are censored: leaving them out would
 * leave out the long ones.
 */
function lengthsOf(summary: ServiceSummary): Lengths[] {
  const { records, dropped, downAtStart, censored, censoredDowntime, outages } = summary
  const lengths = records
    .filter(({ start }) => !(downAtStart && start === 0))
    .map(({ length, censored: open }) => ({ length, count: 1, ended: !open }))
  for (const { value, count } of bucketsOf(dropped)) lengths.push({ length: value, count, ended: true })
  const unrecorded = censored > 0 && !records.some(record => record.censored) && !(downAtStart && outages === 1)
  return unrecorded ? [...lengths, { length: censoredDowntime, count: 1, ended: false }] : lengths
}

/** A quantile of the length of an outage. */
export function outageLength(summaries: readonly ServiceSummary[], p: number, level: number): Estimate | null {
  const lengths = summaries.map(lengthsOf)
  if (p < 1) return lengthQuantile(inGroups(lengths), p, level)
  const all = lengths.flat()
  if (all.length === 0) return null
  const longest = all.reduce((most, { length }) => Math.max(most, length), 0)
  return exactly(longest, level, `largest of ${all.reduce((sum, { count }) => sum + count, 0)}`)
}

/** The distribution of the lengths of outages, with those still open at the end as censored values. */
export function outageLengths(summaries: readonly ServiceSummary[]): QuantileTable | null {
  const byTrial = summaries.map(lengthsOf)
  return lengthTable(byTrial, meanOf(summaries, byTrial)?.mean ?? 0)
}

/**
 * Mean length of an outage: downtime divided by the number of outages. An outage that was cut off by the end or the
 * start of measuring counts as a part, because only a part of it is downtime. The missing part is (1 + c²)/2 of a mean
 * length, with the coefficient of variation c: the mean of the excess variable of renewal theory (Tijms 2003, section
 * 2.1).
 */
export function meanOutage(summaries: readonly ServiceSummary[], level: number): Estimate | null {
  const found = meanOf(summaries, summaries.map(lengthsOf))
  if (found === null) return null
  const { mean, part, lengths } = found
  if (summaries.length >= manyTrials) {
    const shares = summaries.map(s => ({ numerator: s.downtime, denominator: countOf(s, part) }))
    return ratioInterval(shares, level)
  }
  const ended = lengths.filter(length => length.ended)
  const count = ended.reduce((sum, one) => sum + one.count, 0)
  if (count < 2) return null
  const all = ended.reduce((sum, one) => sum + one.count * one.length, 0)
  const spread = spreadOf(
    ended.map(({ length }) => length / all - 1 / count),
    ended.map(one => one.count),
  )
  return logInterval(mean, spread, level, `t on the log of the mean, ${count} outages`)
}

interface MeanLength {
  readonly mean: number
  /** Average share of an outage that is missing when the end cuts it off. */
  readonly part: number
  readonly lengths: readonly Lengths[]
}

/** Null if no outage ended. */
function meanOf(summaries: readonly ServiceSummary[], byTrial: readonly Lengths[][]): MeanLength | null {
  const lengths: Lengths[] = []
  for (const ofTrial of byTrial) for (const length of ofTrial) lengths.push(length)
  const part = missingPart(lengths)
  const count = summaries.reduce((sum, s) => sum + countOf(s, part), 0)
  const downtime = summaries.reduce((sum, s) => sum + s.downtime, 0)
  return lengths.some(({ ended }) => ended) && count > 0 ? { mean: downtime / count, part, lengths } : null
}

/** The number of outages. One that was cut off counts as its average observed share. */
function countOf({ outages, downAtStart, censored }: ServiceSummary, part: number): number {
  return outages - (downAtStart ? 1 - part : 0) - censored * part
}

/** (1 + c²)/2 of the lengths that ended. With too few of them it is 1, as for exponential lengths. */
function missingPart(lengths: readonly Lengths[]): number {
  const ended = lengths.filter(length => length.ended)
  const total = (pick: (one: Lengths) => number): number => ended.reduce((sum, one) => sum + one.count * pick(one), 0)
  const count = total(() => 1)
  const mean = total(({ length }) => length) / count
  return count < FEW ? 1 : total(({ length }) => (length / mean) * (length / mean)) / count / 2
}

const FEW = 10
