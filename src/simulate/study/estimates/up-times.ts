/**
 * Estimates the mean up time, and the mean time between the starts of outages, in the long run. A cycle is an up time
 * and the outage after it. The method depends on the initial transient, which new parts that age cause:
 *
 * - Without one, the estimate is the total time over the number of outages, with a jackknife interval on the log of
 *   that ratio. The jackknife is over trials or, with few trials, over groups of successive cycles.
 * - With `settles`, it is the same ratio, but the time before `from` is discarded as a warm-up.
 * - With `renewal`, all up times have one distribution. The estimate is their mean by `lengthMean`, which treats the
 *   last time of each trial as right-censored.
 *
 * If a trial has dropped records of outages, the ratio over whole trials is used in every case.
 */
import {
  type Cycle,
  cyclesOf,
  type Lengths,
  lengthMean,
  ratioInterval,
  type Share,
} from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'
import { timeInOutages } from '../../tallies/index.js'
import {
  areBatches,
  type CountedInBatch,
  countsBy,
  type LedgerOrBatch,
  type ServiceOrBatch,
  sizeOf,
  startsDown,
  type TrialCounter,
} from './batch.js'
import { addLength, binnedMean } from './binned-lengths.js'
import { inGroups } from './groups.js'
import { manyTrials } from './trials.js'

/**
 * How up times of new parts differ from those in the long run. With one source of failures, every up time follows the
 * same distribution (`renewal`). With several, outages reach the long-run rate only at `from`, in microseconds after measuring
 * begins (`settles`).
 */
export type InitialTransient = { readonly kind: 'renewal' } | { readonly kind: 'settles'; readonly from: number }

/**
 * Up time divided by the number of outages that ended it. Up times cut off by the end of measuring are censored and
 * count.
 */
export function meanUp(
  summaries: readonly ServiceOrBatch[],
  level: number,
  transient: InitialTransient | null,
): Estimate | null {
  return perOutage(summaries, level, transient, upTimes)
}

/** Measured time divided by the number of outages that began in it. */
export function meanBetweenStarts(
  summaries: readonly ServiceOrBatch[],
  level: number,
  transient: InitialTransient | null,
): Estimate | null {
  return perOutage(summaries, level, transient, wholeCycles)
}

/** The kind of time that is averaged: `of` gives its length in a cycle, and `ended` is false if it is censored. */
interface Times {
  /** The field of `CountedInBatch` that has these times. */
  readonly binned: 'up' | 'cycles'
  readonly of: (cycle: Cycle) => number
  readonly ended: (cycle: Cycle, last: boolean) => boolean
}

const upTimes: Times = { binned: 'up', of: ({ up }) => up, ended: ({ down }) => down > 0 }
const wholeCycles: Times = { binned: 'cycles', of: ({ up, down }) => up + down, ended: (_, last) => !last }

function perOutage(
  summaries: readonly ServiceOrBatch[],
  level: number,
  transient: InitialTransient | null,
  times: Times,
): Estimate | null {
  if (areBatches(summaries)) return ofBatches(summaries, level, transient, times)
  const from = transient?.kind === 'settles' ? transient.from : 0
  const ofTrials: Share[] = []
  for (const { records, outages, measured } of summaries) {
    // Records are dropped only if there are many outages. The first lives hardly matter then.
    if (records.length !== outages) {
      return ratioInterval(
        summaries.map(summary => wholeShare(summary, times)),
        level,
      )
    }
    ofTrials.push(shareOf(cyclesFrom(records, measured, from), times))
  }
  if (transient?.kind === 'renewal') {
    const cycles = summaries.map(({ records, measured }) => cyclesOf(records, measured))
    return lengthMean(inGroups(cycles.map(all => lengthsUp(all, times))), level)
  }
  if (areTooShort(summaries, from)) return null
  if (summaries.length >= manyTrials) return ratioInterval(ofTrials, level)
  const groups = inGroups(summaries.map(({ records, measured }) => cyclesFrom(records, measured, from)))
  return ratioInterval(
    groups.map(cycles => shareOf(cycles, times)),
    level,
    'groups of outages',
  )
}

/** Shortly after `from` the rate still oscillates, so the remaining time must be long enough to average over it. */
const areTooShort = (summaries: readonly ServiceOrBatch[], from: number): boolean =>
  summaries.some(summary => from * 1.5 > summary.measured / sizeOf(summary))

function ofBatches(
  batches: readonly ServiceOrBatch[],
  level: number,
  transient: InitialTransient | null,
  times: Times,
): Estimate | null {
  if (transient === null || batches.some(({ counted }) => counted!.incomplete > 0)) {
    return ratioInterval(
      batches.map(batch => wholeShare(batch, times)),
      level,
    )
  }
  if (transient.kind === 'renewal') {
    return binnedMean(
      batches.map(({ counted }) => counted![times.binned]),
      level,
    )
  }
  if (areTooShort(batches, transient.from)) return null
  const shares = batches.map(batch => {
    const [up, down, outages] = countsBy(lateCycles(transient.from), batch)
    return { numerator: times.of({ up, down }), denominator: outages }
  })
  return ratioInterval(shares, level)
}

/** Counts the time up, the time down and the outages of a trial after `from`. */
export function lateCycles(from: number): TrialCounter<LedgerOrBatch> {
  const add = (sums: number[], { records, measured }: LedgerOrBatch): void => {
    for (const { up, down } of cyclesFrom(records, measured, from)) {
      sums[0] += up
      sums[1] += down
      if (up > 0 && down > 0) sums[2]++
    }
  }
  return { key: 'late cycles', size: 3, add }
}

export function addUpTimes(counted: CountedInBatch, { records, measured }: LedgerOrBatch): void {
  const cycles = cyclesOf(records, measured)
  for (const times of [upTimes, wholeCycles])
    for (const { length, ended } of lengthsUp(cycles, times)) addLength(counted[times.binned], length, ended)
}

function wholeShare(summary: ServiceOrBatch, times: Times): Share {
  const { measured, outages } = summary
  const down = timeInOutages(summary)
  return {
    numerator: times.of({ up: measured - down, down }),
    denominator: outages - startsDown(summary),
  }
}

/** Each up time with the outage that follows it. The last one is censored. */
function lengthsUp(cycles: readonly Cycle[], times: Times): Lengths[] {
  const last = cycles.length - 1
  return cycles.map((cycle, i) => ({ length: times.of(cycle), count: 1, ended: times.ended(cycle, i === last) }))
}

function cyclesFrom(records: ServiceOrBatch['records'], measured: number, from: number): Cycle[] {
  if (from === 0) return cyclesOf(records, measured)
  const later = records
    .filter(({ start, length }) => start + length > from)
    .map(({ start, length }) => ({ start: Math.max(0, start - from), length: start + length - Math.max(start, from) }))
  // `from` has a fraction, so rounding may move the end of the last outage beyond that of the trial.
  const last = later.at(-1)
  return cyclesOf(later, Math.max(measured - from, last === undefined ? 0 : last.start + last.length))
}

/**
 * The total time of the cycles, and the number of up times that an outage ended. That leaves out an outage that was
 * open at the start, and an up time that the end of measuring cut off.
 */
function shareOf(cycles: readonly Cycle[], times: Times): Share {
  let numerator = 0
  let denominator = 0
  for (const cycle of cycles) {
    numerator += times.of(cycle)
    if (cycle.up > 0 && cycle.down > 0) denominator++
  }
  return { numerator, denominator }
}
