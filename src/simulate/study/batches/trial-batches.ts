import { sum } from '../../../base/numerics/index.js'
import type { Plan } from '../../cluster/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { sizeOf, type TrialOrBatch } from '../estimates/batch.js'
import { addFields } from './adding.js'
import { adderOf } from './counting.js'

/** Trials stay single up to this number, and up to about this many values in them, which take 40 MB. */
const MOST_SINGLE = 5000
const MOST_VALUES = 2_000_000
/** So many always stay single, because a few trials get their intervals from single outages. They decide all sizes. */
export const LEAST_SINGLE = 20

/** After an interrupt, trials with at most this many events run again. They take about a second. */
const MOST_REPEATED = 5_000_000
/** The maximum of events in a block, which is the task of a thread. It is small enough for interrupts and progress. */
const EVENTS_IN_BLOCK = 400_000
/** Even a trial without events takes as long as this many. */
const LEAST_EVENTS = 100

interface Sizes {
  /** The largest number of trials that stay single, and whether they can run again in a moment. */
  readonly single: number
  readonly areShort: boolean
  readonly mostBlock: number
}

/**
 * The trials of a run in memory that does not grow. They stay single while they are few. After that they are added up
 * to blocks, and those to batches. When the batches become too many, neighbours are joined.
 *
 * All borders follow from the numbers of the trials, and all sums are taken in their order. So rounding does not depend
 * on who added up a block, nor on how many trials were asked for.
 */
export class TrialBatches {
  count = 0
  events = 0
  readonly #plan: Plan
  readonly #mostBatches: number
  readonly #mostSingle: number
  /** Single trials, or batches of whole blocks. */
  #closed: TrialOrBatch[] = []
  #open: TrialOrBatch | undefined
  #isSumming = false
  #sizes: Sizes | null = null
  #expected = 0

  constructor(plan: Plan, mostSingle = MOST_SINGLE, mostBatches = mostBatchesOf(plan)) {
    this.#plan = plan
    this.#mostBatches = mostBatches
    this.#mostSingle = mostSingle
  }

  /** It is valid until the next trial is added. */
  get all(): readonly TrialOrBatch[] {
    return this.#open === undefined ? this.#closed : [...this.#closed, this.#open]
  }

  /** The size of the block that the trial after `done` belongs to, and which divides its start. Null for single trials. */
  blockSize(done: number): number | null {
    return this.#isSumming ? Math.min(this.#batchSize(done), this.#sizes!.mostBlock) : null
  }

  /**
   * Says that so many trials will come, or else a call of `endEarly`. Short ones are then added up from the beginning.
   * Once thousands of summaries have survived, V8 allocates all later ones among the old objects, which is slow.
   */
  expect(trials: number): void {
    this.#expected = trials
  }

  /** Makes the trials what they would be had no more been expected. */
  endEarly(runAgain: (trial: number) => TrialSummary): void {
    if (!this.#isSumming || this.count > this.#sizes!.single) return
    this.#closed = Array.from({ length: this.count }, (_, i) => runAgain(i + 1))
    this.#open = undefined
    this.#isSumming = false
  }

  /** Adds the next trial; or the sum of the next block, or of its first trials. */
  add(next: TrialOrBatch): void {
    if (!this.#isSumming && this.#isFull()) {
      const singles = this.#closed
      this.#isSumming = true
      this.#closed = []
      this.count = 0
      for (const trial of singles) this.#addToBlock(trial)
    }
    this.events += next.events
    if (this.#isSumming) this.#addToBlock(next)
    else this.count = this.#closed.push(next)
  }

  #isFull(): boolean {
    // Sampled traffic needs every trial again after the last one.
    if (this.count < LEAST_SINGLE || this.#plan.sampling !== null) return false
    const { single, areShort } = (this.#sizes ??= this.#sizesByFirstTrials())
    return this.count >= single || (areShort && this.#expected > single)
  }

  #sizesByFirstTrials(): Sizes {
    const events = this.events / this.count + LEAST_EVENTS
    const fitting = Math.floor((MOST_VALUES * this.count) / sum(this.#closed.map(valuesIn)))
    const single = Math.max(LEAST_SINGLE, Math.min(this.#mostSingle, fitting))
    return {
      single,
      areShort: single * events <= MOST_REPEATED,
      mostBlock: powerOfTwoAbove(EVENTS_IN_BLOCK / events / 2),
    }
  }

  #addToBlock(next: TrialOrBatch): void {
    const size = this.blockSize(this.count)!
    const block = next.trials === undefined ? adderOf(this.#plan)(this.#open, next) : next
    this.count += sizeOf(next)
    this.#open = sizeOf(block) < size ? block : undefined
    if (this.#open !== undefined) return
    const before = this.count - size
    if (before % this.#batchSize(before) > 0) {
      addFields(this.#closed.at(-1), block)
    } else {
      if (this.#closed.length === this.#mostBatches)
        this.#closed = this.#closed.flatMap((batch, b, all) => (b % 2 === 0 ? [addFields(batch, all[b + 1])] : []))
      this.#closed.push(block)
    }
  }

  #batchSize(done: number): number {
    return powerOfTwoAbove(Math.max(done, this.#sizes!.single) / this.#mostBatches)
  }
}

function powerOfTwoAbove(value: number): number {
  let power = 1
  while (power <= value) power *= 2
  return power
}

/** More batches make the width of an interval more certain. But each has histograms of up to 20 KB. */
function mostBatchesOf({ scenario: { services, workloads, detectors, nodes } }: Plan): number {
  const ofRequests = workloads.length + (workloads.length > 0 ? nodes.length : 0)
  const histograms = services.length + ofRequests + detectors.length + nodes.length / 100
  return histograms < 8 ? 256 : histograms < 16 ? 128 : 64
}

/** The approximate number of values in a trial, at 20 bytes each. An outage has several, and a bucket takes less. */
function valuesIn({ services, nodes, domains, workloads, detectors }: TrialSummary): number {
  let values = 50 + 5 * (nodes.length + domains.length)
  let buckets = 0
  for (const {
    windows,
    records,
    causes,
    failovers,
    decisions,
    unplanned,
    replication,
    attempts,
    dropped,
  } of services) {
    values += 30 + windows.length + 6 * causes.length + 3 * failovers.length + decisions.length
    values += 12 * (records.length + (unplanned?.records.length ?? 0)) + 5 * (replication?.losses.length ?? 0)
    buckets += dropped.counts.length
    for (const { latency } of attempts?.members ?? []) buckets += latency.counts.length
  }
  for (const { latency, classes = [] } of workloads) buckets += (1 + classes.length) * latency.counts.length
  for (const { detection } of detectors) buckets += detection.counts.length
  return values + buckets / 2
}
