import { lowerBound } from '../../../../base/numerics/index.js'
import type { Stream } from '../../../../base/random/index.js'
import { MINUTE, SECOND } from '../../../../base/units/index.js'
import type { Scenario } from '../../../../scenario/index.js'
import type { LoadProfile, Rates } from '../../../cluster/index.js'
import {
  type ChangeRecord,
  closeMinutes,
  type MinuteTally,
  requestsBetween,
  slotAt,
  type WindowCounts,
  windowOf,
} from '../../../tallies/index.js'
import { binomialAt, type Chances, type MinuteLoad, requestsAt } from './chances.js'

/** The load of a workload through a trial. */
export interface LoadSteps {
  /** The end of each step, ascending, and its load as an index into `loads`. */
  readonly ends: readonly number[]
  readonly places: readonly number[]
  readonly loads: readonly MinuteLoad[]
  /** The rates of all clients under each load. */
  readonly rates: readonly Rates[]
}

export function loadStepsOf({ horizon, workloads }: Scenario, profile: LoadProfile, w: number): LoadSteps {
  const ends: number[] = []
  const places: number[] = []
  const loads: MinuteLoad[] = []
  const bands = new Map<string, number>()
  const all: Rates[] = []
  const part = profile.workloads.indexOf(w)
  const isRegular = workloads[w].arrivals?.kind === 'regular'
  profile.walk(0, horizon, (rates, _, to) => {
    const band = rates.join()
    if (!bands.has(band)) {
      bands.set(band, all.push(rates) - 1)
      loads.push({ mean: (rates[part] * MINUTE) / SECOND, isRegular })
    }
    ends.push(to)
    places.push(bands.get(band)!)
  })
  return { ends, places, loads, rates: all }
}

/** What a configuration does under each load; undefined where it has no requests. */
export type Conditions = (load: number) => Chances | undefined

/**
 * Draws the requests of one trial from the sample, in order of time. Minutes near a change are drawn one by one. The
 * others are drawn together at the end, for each window, configuration and load.
 */
export class DrawnTrial {
  /** Requests are drawn up to this time. */
  at = 0
  readonly #tally: MinuteTally
  readonly #steps: LoadSteps
  readonly #horizon: number
  readonly #stream: Stream
  /** For each window, the whole minutes by configuration and load. */
  readonly #settled: Map<Conditions, number[]>[]

  constructor(tally: MinuteTally, steps: LoadSteps, horizon: number, stream: Stream) {
    this.#tally = tally
    this.#steps = steps
    this.#horizon = horizon
    this.#stream = stream
    this.#settled = tally.counts.total.map(() => new Map())
  }

  /** The load at that time, as an index into `loads`. */
  get load(): number {
    const { ends, places } = this.#steps
    return places[Math.min(places.length - 1, lowerBound(ends, this.at))]
  }

  /**
   * Continues in a settled configuration until a time. It always takes four random numbers, so that later numbers serve
   * the same purpose in every variant of the trial (common random numbers).
   */
  settle(conditions: Conditions, until: number): void {
    const to = Math.max(this.at, Math.min(until, this.#horizon))
    this.#drawPart(conditions, Math.min(to, Math.ceil(this.at / MINUTE) * MINUTE))
    this.#addMinutes(conditions, Math.floor(to / MINUTE) * MINUTE)
    this.#drawPart(conditions, to)
  }

  /** Continues with the requests of a simulated change, whose record begins at `start`. */
  follow(record: ChangeRecord, start: number, latest = Infinity): void {
    const to = Math.min(start + record.length, latest, this.#horizon)
    while (this.at < to) {
      const slot = slotAt(this.#tally, this.at)
      const end = Math.min(to, (slot.index + 1) * MINUTE)
      const { total, failed } = requestsBetween(record, this.at - start, end - start)
      slot.total += total
      slot.failed += failed
      this.at = end
    }
  }

  #drawPart(conditions: Conditions, to: number): void {
    const u = this.#stream.openUnit()
    const v = this.#stream.openUnit()
    let mean = 0
    let failing = 0
    const from = this.at
    this.#walk(to, (load, minutes) => {
      mean += this.#steps.loads[load].mean * minutes
      failing += this.#steps.loads[load].mean * minutes * (conditions(load)?.share ?? 0)
    })
    if (mean === 0) return
    const slot = slotAt(this.#tally, from)
    const requests = requestsAt({ ...this.#steps.loads[0], mean }, u)
    slot.total += requests
    slot.failed += binomialAt(requests, Math.min(1, failing / mean), v)
  }

  #addMinutes(conditions: Conditions, to: number): void {
    if (to <= this.at) return
    const tally = this.#tally
    closeMinutes(tally)
    const share = conditions(this.#steps.places[lowerBound(this.#steps.ends, to)])?.share ?? 0
    while (this.at < to) {
      const w = windowOf(tally, this.at / MINUTE)
      const minutes = this.#settled[w].get(conditions) ?? this.#steps.loads.map(() => 0)
      this.#settled[w].set(conditions, minutes)
      this.#walk(Math.min(to, (tally.edges[w] ?? Infinity) * MINUTE), (load, length) => (minutes[load] += length))
    }
    for (const [k, minutes] of tally.counts.minutes.entries()) {
      const isBad = share >= minutes.errorShare
      if (isBad && !tally.wasBad[k]) minutes.runs++
      tally.wasBad[k] = isBad
    }
  }

  #walk(to: number, visit: (load: number, minutes: number) => void): void {
    const { ends, places } = this.#steps
    for (let i = lowerBound(ends, this.at); this.at < to; i++) {
      const end = Math.min(to, ends[i])
      if (end > this.at) visit(places[i], (end - this.at) / MINUTE)
      this.at = end
    }
  }

  /** Draws the whole minutes in settled configurations, and returns the counts of the trial. */
  close(): WindowCounts {
    const counts = closeMinutes(this.#tally)
    for (const [w, settled] of this.#settled.entries()) {
      for (const [conditions, byLoad] of settled) {
        for (const [load, minutes] of byLoad.entries()) {
          const chances = minutes > 0 ? conditions(load) : undefined
          if (chances !== undefined) this.#drawMinutes(w, minutes, this.#steps.loads[load], chances)
        }
      }
    }
    return counts
  }

  #drawMinutes(w: number, minutes: number, load: MinuteLoad, { share, burst, bad }: Chances): void {
    const { counts } = this.#tally
    const draw = (): number => this.#stream.openUnit()
    const requests = requestsAt({ ...load, mean: load.mean * minutes }, draw())
    const bursts = Math.ceil(requests / burst)
    counts.total[w] += requests
    counts.failed[w] += Math.round((binomialAt(bursts, share, draw()) * requests) / Math.max(1, bursts))
    // One draw serves all thresholds, because a minute that is bad by one is bad by the lower ones.
    const whole = Math.floor(minutes + draw())
    const u = draw()
    for (const [k, one] of counts.minutes.entries()) {
      const count = binomialAt(whole, bad[k], u)
      one.bad[w] += count
      // A bad minute starts a new run if the minute before it was good, which has the chance 1 - bad[k]. Where the
      // share itself reaches the threshold, `#addMinutes` has already counted the run.
      if (share < one.errorShare) one.runs += Math.ceil(count * (1 - bad[k]))
    }
  }
}
