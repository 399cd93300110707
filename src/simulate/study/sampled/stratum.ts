import { lowerBound, sum } from '../../../base/numerics/index.js'
import type { Rates } from '../../cluster/index.js'
import type { ClusterCondition } from '../../tallies/index.js'
import type { CountedRequests } from './counting.js'
import type { Change } from './course.js'
import type { SampleTask } from './sample-tasks.js'
import type { Settling } from './settling.js'

/** One simulation of a stratum. */
export interface Draw {
  readonly task: SampleTask
  /** The size of what it simulates, in the unit of its stratum. */
  readonly size: number
  /** Those of its occurrence. A window has its length for both. */
  readonly length: number
  readonly stay: number
  readonly counted: CountedRequests
}

/** The fractional parts of its multiples are spread evenly, however many are taken (Knuth, TAOCP 3, section 6.4). */
const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2

/**
 * Parts of the trials in which requests should fare alike. Each is drawn with a chance in proportion to its size. So the
 * mean of x / size over the draws, times the size of the stratum, estimates the sum of x without bias (Hansen and
 * Hurwitz; Cochran, Sampling Techniques, 1977, section 9A.3).
 */
export abstract class Stratum<Place = unknown> {
  /** It tells strata apart, and names the random streams of their draws. */
  readonly key: string
  readonly label: string
  /** Those of its first place. */
  readonly rates: Rates
  readonly hasOutage: boolean
  size = 0
  /** The size in each trial that has any, by the index of the trial. */
  readonly sizes = new Map<number, number>()
  /** Its size by the causes that failures may be charged to. The suspects of one place share it equally. */
  readonly bySuspect = new Map<number, number>()
  count = 0
  /** The requests of clients that it can fail at most. */
  requests = 0
  readonly draws: Draw[] = []
  /** The places that draws are made from, and the sum of their sizes up to each. */
  readonly places: Place[] = []
  readonly #ends: number[] = []
  #isFull = false

  constructor(key: string, label: string, rates: Rates, hasOutage: boolean) {
    this.key = key
    this.label = label
    this.rates = rates
    this.hasOutage = hasOutage
  }

  /**
   * Adds a place of trial `t`. Trials are independent, so the first of them are a fair sample of all.
   *
   * @param mostPlaces no further trial joins that sample once it has so many places
   */
  add(t: number, place: Place, size: number, requests: number, mostPlaces: number): void {
    const before = this.sizes.get(t)
    const suspects = this.suspectsAt(place)
    for (const cause of suspects) this.bySuspect.set(cause, (this.bySuspect.get(cause) ?? 0) + size / suspects.length)
    this.#isFull ||= before === undefined && this.places.length >= mostPlaces
    this.sizes.set(t, (before ?? 0) + size)
    this.size += size
    this.requests += requests
    this.count++
    if (this.#isFull) return
    this.places.push(place)
    this.#ends.push(this.size)
  }

  protected abstract suspectsAt(place: Place): readonly number[]

  /** The place of draw `k`, and a position in it from 0 to below 1. `start` is uniform between 0 and 1. */
  placeOfDraw(k: number, start: number): { readonly place: Place; readonly position: number } {
    const ends = this.#ends
    const point = ((start + k * GOLDEN_RATIO) % 1) * ends[ends.length - 1]
    const i = Math.min(ends.length - 1, lowerBound(ends, point))
    const from = ends[i - 1] ?? 0
    return { place: this.places[i], position: Math.min(1 - 1e-9, (point - from) / (ends[i] - from) || 0) }
  }

  /** The mean number of events in a draw. */
  get cost(): number {
    return 1 + sum(this.draws.map(({ counted }) => counted.events)) / Math.max(1, this.draws.length)
  }
}

/** Time in a trial without a change of the state or of the level of the load. */
export interface Stretch {
  readonly trial: number
  readonly from: number
  readonly to: number
  /** The change that it follows. */
  readonly change: Change
}

/** One condition under one level of the load. Its size is the number of requests that clients are expected to make. */
export class StateStratum extends Stratum<Stretch> {
  readonly condition: ClusterCondition
  /** Null if the state is too rare to be simulated. */
  settling: Settling | null = null
  /** Its time in all trials, with that which belongs to changes. */
  time = 0
  /** The requests in it that changes count, because the system had not recovered from them. */
  taken = 0

  constructor(key: string, label: string, rates: Rates, condition: ClusterCondition) {
    super(key, label, rates, condition.isOutage)
    this.condition = condition
  }

  protected suspectsAt({ change }: Stretch): readonly number[] {
    return change.laterSuspects
  }
}

/** A change in its trial. */
export interface Occurrence {
  readonly trial: number
  readonly change: Change
  readonly stratum: ChangeStratum
  readonly previous: Occurrence | null
  /** The state that follows; null if the next change begins at once. */
  readonly next: StateStratum | null
  /** The change counts all requests up to this time, and windows lie after it. */
  readonly owns: number
  /** For how long it acts. A new level of the load does so until the next change, or until its queues have settled. */
  readonly length: number
  readonly stay: number
}

/** The harm of a change may grow with either of these. */
export const LENGTHS = ['length', 'stay'] as const

export type LengthMeasure = (typeof LENGTHS)[number]

/** One kind of change under one level of the load. The size of an occurrence is the rate of requests at its time. */
export class ChangeStratum extends Stratum<Occurrence> {
  /** The longest time for which one has been seen to act after its end, if that exceeds the usual lead-in. */
  reach = 0
  /** The sum of the lengths of its occurrences. */
  length = 0
  /** Its longest occurrences in all trials. They are simulated outside the estimate, because only the longest may do harm. */
  readonly longest: Partial<Record<LengthMeasure, Occurrence>> = {}
  readonly longestDraws = new Map<Occurrence, Draw>()

  protected suspectsAt({ change }: Occurrence): readonly number[] {
    return change.suspects
  }
}

/** For each stratum that another design shares, by its key, the part of its failures that that design does not have. */
export type StratumScales = ReadonlyMap<string, number>
