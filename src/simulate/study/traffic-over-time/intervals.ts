import { emptyHistogram, type Histogram, histogramQuantile, mergeHistogram } from '../../../base/statistics/index.js'
import type { World } from '../../cluster/index.js'
import type { MemberTally, RequestTally } from '../../tallies/index.js'
import { roundLengthFrom } from '../trace/round-length.js'
import { takeTally } from './take-tally.js'

/** Numbers of intervals, each with the requests that an interval then needs. With too few, its figures are noise. */
const RESOLUTIONS = [
  { intervals: 120, requests: 400 },
  { intervals: 60, requests: 20 },
]
const FEWEST_INTERVALS = 20

/** A round length of interval for a time with this many requests. */
export function intervalFor(time: number, requests: number): number {
  const counts = RESOLUTIONS.map(one => Math.min(one.intervals, requests / one.requests))
  return roundLengthFrom(time / Math.max(FEWEST_INTERVALS, ...counts))
}

/** The fields of a `TrafficSeries` that are counted. */
export interface Counts {
  readonly requests: number[]
  readonly failed: number[]
  readonly retrying?: { readonly begun: number[]; readonly retries: number[] }
  readonly p50: (number | null)[]
  readonly p99: (number | null)[]
  readonly latency: Histogram
  readonly members: readonly { readonly id: string; readonly attempts: number[]; readonly latency: Histogram }[]
}

export interface Counting {
  /** Times of the world. */
  readonly start: number
  readonly end: number
  readonly interval: number
  /** The world stops after this many events, and its unfinished interval is dropped. */
  readonly events: number
}

/** Runs a world, and empties the tallies of some workloads after each interval. No event depends on a tally. */
export function countIntervals(world: World, workloads: readonly number[], counting: Counting): Counts[] {
  const { start, end, interval } = counting
  const { scenario } = world.plan
  const most = Math.min(counting.events, scenario.limits.eventsPerTrial)
  const reaches = (time: number): boolean => world.run(time, most - world.sim.dispatched) !== 'events'
  if (start > 0 && !reaches(start - 1)) return []
  const meters = workloads.map(w => new Meter(world, w))
  for (let from = start; from < end; from += interval) {
    if (!reaches(from + interval < end ? from + interval - 1 : end)) break
    for (const meter of meters) meter.endInterval()
  }
  return meters.map(meter => meter.finish())
}

const undecidedOf = ({ open, tally }: { open: number; tally: RequestTally }): number => open + (tally.cancelled ?? 0)

class Meter {
  readonly counted: Counts
  readonly #tally: RequestTally
  readonly #members: readonly MemberTally[]
  /** The attempts of each member before the current interval. */
  readonly #sent: number[]
  /** The state of each member, and whether it was ever in the endpoints or got an attempt. */
  readonly #backends: World['state']['pools'][number]['members']
  readonly #wasThere: boolean[]
  readonly #clients: World['state']['workloads'][number]
  /** Before the current interval: the requests that were open or cancelled, and the retries. */
  #undecided: number
  #retried: number

  constructor({ plan: { scenario }, state }: World, w: number) {
    const { service } = scenario.workloads[w]
    this.#clients = state.workloads[w]
    this.#undecided = undecidedOf(this.#clients)
    this.#retried = this.#clients.retried
    this.#tally = state.workloads[w].tally
    this.#members = state.pools[service].attempts?.members ?? []
    this.#sent = this.#members.map(({ sent }) => sent)
    this.#backends = state.pools[service].members
    this.#wasThere = this.#members.map(() => false)
    takeTally(this.#tally)
    // The members go on counting into these histograms, which must not hold the time before the first interval.
    for (const { latency } of this.#members) Object.assign(latency, emptyHistogram())
    const nodes = scenario.services[service].members
    this.counted = {
      requests: [],
      failed: [],
      ...(scenario.workloads.some(({ retries }) => retries > 0) && { retrying: { begun: [], retries: [] } }),
      p50: [],
      p99: [],
      latency: emptyHistogram(),
      members: this.#members.map(({ latency }, m) => ({ id: scenario.nodes[nodes[m]].id, attempts: [], latency })),
    }
  }

  endInterval(): void {
    const { counted } = this
    const { requests, failed, latency } = takeTally(this.#tally)
    counted.requests.push(requests)
    counted.failed.push(failed)
    counted.retrying?.begun.push(Math.max(0, requests + undecidedOf(this.#clients) - this.#undecided))
    counted.retrying?.retries.push(this.#clients.retried - this.#retried)
    this.#undecided = undecidedOf(this.#clients)
    this.#retried = this.#clients.retried
    counted.p50.push(latency.count === 0 ? null : histogramQuantile(latency, 0.5))
    counted.p99.push(latency.count === 0 ? null : histogramQuantile(latency, 0.99))
    mergeHistogram(counted.latency, latency)
    for (const [m, { sent }] of this.#members.entries()) {
      counted.members[m].attempts.push(sent - this.#sent[m])
      this.#wasThere[m] ||= sent > this.#sent[m] || (this.#backends[m].removedAt ?? -1) < 0
      this.#sent[m] = sent
    }
  }

  /** A place without a pod is left out, but a pod that got nothing is not. */
  finish(): Counts {
    return { ...this.counted, members: this.counted.members.filter((_, m) => this.#wasThere[m]) }
  }
}
