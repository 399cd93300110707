/**
 * A long run adds up consecutive trials to batches. A batch has the fields of a trial, and intervals treat it as one
 * independent observation (batch means). So sums need no care. All else does:
 *
 * - The number of trials is `trialCount`, never the length of a list.
 * - Batches differ in size. `evened` makes their sums comparable.
 * - What is not a sum, such as a length or the downtime of a month, was counted trial by trial: see `counted` and `counts`.
 */
import { sum } from '../../../base/numerics/index.js'
import type { WorstLoss } from '../../../results/index.js'
import type {
  LedgerSummary,
  OutageRecord,
  ServiceSummary,
  TrialSummary,
  WindowCounts,
  WorkloadSummary,
} from '../../tallies/index.js'
import type { BinnedLengths } from './binned-lengths.js'

/** A trial or a part of it, or the same of a batch. Both fields are absent in a single trial. */
export interface Summed {
  /** The number of trials in a batch. */
  readonly trials?: number
  /** The sums of each `TrialCounter`, by its key. */
  readonly counts?: { readonly [key: string]: number[] }
}

export interface TrialOrBatch extends TrialSummary, Summed {
  readonly services: readonly ServiceOrBatch[]
  readonly workloads: readonly WorkloadOrBatch[]
  /** The sums of the upper and of the lower halves of a batch's fingerprints, modulo 2^32. */
  readonly fingerprints?: number[]
}

export interface LedgerOrBatch extends LedgerSummary, Summed {
  readonly longest: (NonNullable<LedgerSummary['longest']> & InTrial) | null
  /** A batch has only its few longest outages, the longest first. */
  readonly records: readonly (OutageRecord & InTrial)[]
  readonly byWindow?: WindowsOrBatch
  readonly counted?: CountedInBatch
}

/** In a batch the lists of lengths are empty, and the losses of `replication` are added up by cause. */
export interface ServiceOrBatch extends LedgerOrBatch, Omit<ServiceSummary, keyof LedgerSummary> {
  readonly unplanned?: LedgerOrBatch
}

export interface WorkloadOrBatch extends WorkloadSummary {
  readonly byWindow?: WindowsOrBatch
  /** The trial of a batch with the most failed requests. */
  readonly worst?: { readonly trial: number; readonly failed: number }
}

export interface WindowsOrBatch extends WindowCounts, Summed {}

interface InTrial {
  /** Only in a batch. */
  readonly trial?: number
}

/** What a service showed in the single trials of a batch. */
export interface CountedInBatch {
  /** The trials that began in an outage, those that lack the record of one, and those with a tally of `replication`. */
  downAtStart: number
  incomplete: number
  replicated: number
  readonly outages: BinnedLengths
  readonly failovers: BinnedLengths
  /** Absent if no failover was cut short. */
  cutShort?: BinnedLengths
  /** One for each step of a failover; empty without failovers. */
  readonly steps: BinnedLengths[]
  readonly decisions: BinnedLengths
  /** The RPO of each loss. */
  readonly losses: BinnedLengths
  /** Only where each up time follows the same distribution: those times, and the times between starts of outages. */
  readonly up: BinnedLengths
  readonly cycles: BinnedLengths
  worstDual?: { readonly trial: number; readonly start: number; readonly dual: number }
  worstLoss?: WorstLoss
}

export const sizeOf = ({ trials = 1 }: Summed): number => trials

export const trialCount = (all: readonly Summed[]): number => all.reduce((count, one) => count + sizeOf(one), 0)

export const areBatches = (all: readonly Summed[]): boolean => all[0]?.trials !== undefined

/** The number of trials that began in an outage. */
export const startsDown = (one: LedgerOrBatch): number => one.counted?.downAtStart ?? (one.downAtStart ? 1 : 0)

/** Relative to a sum of many equal numbers, a smaller deviation is an error of rounding. */
const ROUNDING = 1e-11

/**
 * The sums of batches as if all had the same size. Each becomes the mean sum of a batch, plus its deviation from the
 * sum that is expected for its size. So the total stays, and equal trials give equal values: batches of 1 and 3 trials
 * with the sums 2 and 6 both become 4. The figures of single trials stay as they are.
 */
export function evened(all: readonly Summed[], sums: readonly number[]): readonly number[] {
  if (!areBatches(all)) return sums
  const whole = sum(sums)
  const trials = trialCount(all)
  return sums.map((value, b) => {
    const deviation = value - (whole * sizeOf(all[b])) / trials
    return whole / sums.length + (Math.abs(deviation) > ROUNDING * value ? deviation : 0)
  })
}

/** Whether a figure is the same in all trials, from its sum in each trial or batch. */
export const areEqual = (all: readonly Summed[], sums: readonly number[]): boolean =>
  evened(all, sums).every((value, _, values) => value === values[0])

/** Figures that follow from one whole trial, and can be added up after that. */
export interface TrialCounter<T> {
  /** It differs between the counters of one subject. */
  readonly key: string
  readonly size: number
  add(sums: number[], one: T): void
}

/** The figures of a trial, or their sums in a batch. `batches/counting.ts` must know the counter. */
export function countsBy<T extends Summed>(counter: TrialCounter<T>, one: T): readonly number[] {
  if (one.trials !== undefined) {
    const counted = one.counts?.[counter.key]
    if (counted === undefined) throw new Error(`a batch has not counted ${counter.key}`)
    return counted
  }
  const sums = new Array<number>(counter.size).fill(0)
  counter.add(sums, one)
  return sums
}

/** The same over all trials. */
export function totalsBy<T extends Summed>(counter: TrialCounter<T>, all: readonly T[]): number[] {
  const sums = new Array<number>(counter.size).fill(0)
  for (const one of all) {
    if (one.trials === undefined) counter.add(sums, one)
    else for (const [i, count] of countsBy(counter, one).entries()) sums[i] += count
  }
  return sums
}
