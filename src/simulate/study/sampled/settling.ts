/**
 * Finds how long requests must arrive in a state before they fare as they would after hours. A queue forgets its start
 * when it empties or overflows. So the run doubles in length until it is many times the longest time for which a queue
 * stayed occupied, or until the queues are full and stay so. That time grows as 1 / (1 − ρ)² with the utilization ρ.
 */
import { sum } from '../../../base/numerics/index.js'
import { concurrencyOf } from '../../../scenario/index.js'
import {
  busySlots,
  type Gauges,
  keysHeldByAll,
  QueueWatch,
  readGauges,
  stride,
  takeOutcomes,
  type World,
} from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import { boundChanceOfWait } from '../unseen/index.js'
import { isOfClients, requestsOfClients, type SampleCost } from './counting.js'
import type { Steps } from './steps.js'

export interface SettlingAim {
  readonly aim: 'settling'
  /** The least length of the run, and the end of the state. */
  readonly least: number
  readonly to: number
  /** Whether the state can fail requests by itself. */
  readonly isGrave: boolean
}

export interface Settling extends SampleCost {
  /** Infinite if the state has not settled. */
  readonly leadIn: number
  /** Whether no request has waited, failed or been late. */
  readonly isCalm: boolean
  /** Whether no part of a window can differ from another: a wait is next to impossible, or every request has failed. */
  readonly isUniform: boolean
  /** Whether requests mostly wait, so that another load does not begin with empty queues. */
  readonly isCongested: boolean
  /** The longest time for which a queue stayed occupied; null if no request waited. */
  readonly longestBacklog: number | null
  /** The highest values that it showed, and the keys in its caches. */
  readonly usual: Gauges
  readonly keys: number
  /** The mean number of occupied slots by service and member, and the largest share of a member's slots. */
  readonly busy: readonly (readonly number[])[]
  readonly utilization: number
}

/** A run with waits has at least this many requests, and is this many times as long as a queue stayed occupied. */
const REQUESTS_WITH_WAITS = 2000
const BACKLOGS_IN_RUN = 8
/** A run that must end earlier has settled if it is still this many times as long. */
const BACKLOGS_IN_SHORT_RUN = 3
/** Full queues are level if the mean backlog has changed by less than this share while the run doubled. */
const LEVEL = 0.1
/** Above this utilization, waits are too likely to be ruled out by a short run. */
const CALM_UTILIZATION = 0.7
/** A state counts as calm only after so many requests. They show what 5% of them meet with a chance of 99%. */
const REQUESTS_TO_JUDGE = 100
const NEGLIGIBLE_WAIT = 1e-9
/** The share of `requests` that one simulation may take beyond the time that it needs in any case. */
export const SHARE_OF_ONE = 1 / 5

/** The half of a run since it last doubled. */
interface Stage {
  readonly backlog: number
  readonly shareWithWaits: number
  readonly hasFailed: boolean
  readonly hasOverflowed: boolean
}

export function* findSettling(world: World, { least, to, isGrave }: SettlingAim): Steps<Settling> {
  const { full, brief } = world.plan.sampling!
  const run = new WatchedRun(world)
  const end = world.plan.from + to
  const most = SHARE_OF_ONE * world.plan.scenario.traffic!.requests
  try {
    let earlier: Stage | null = null
    for (let planned = least; ; planned = Math.max(2 * planned, run.isUntroubled && !isGrave ? 0 : full.leadIn)) {
      const stage = yield* run.runStage(Math.min(end, run.began + planned))
      const { length, watch, simulated } = run
      const isQuiet = !isGrave && run.isUntroubled && simulated >= REQUESTS_TO_JUDGE
      if (isQuiet && brief !== full && readGauges(world).oldest <= brief.longestOpen)
        return run.end(brief.leadIn, stage)
      const isLong = length >= 2 * full.leadIn
      const leadIn = Math.max(full.leadIn, 2 * watch.longest)
      if (isLong && (!watch.hasWaited || simulated >= REQUESTS_WITH_WAITS)) {
        if (length >= BACKLOGS_IN_RUN * watch.longest) return run.end(leadIn, stage)
        if (earlier !== null && staysFull(earlier, stage, watch.current / length))
          return run.end(Math.max(full.leadIn, Math.ceil(length / 2)), stage)
      }
      if (world.now >= end || (isLong && simulated >= most))
        return run.end(length >= BACKLOGS_IN_SHORT_RUN * watch.longest ? leadIn : Infinity, stage)
      earlier = stage
    }
  } catch (error) {
    if (!(error instanceof KernelLimitError)) throw error
    return run.end(Infinity, null)
  }
}

/** @param occupied the share of the run for which a queue has not been empty by now */
function staysFull(earlier: Stage, later: Stage, occupied: number): boolean {
  const both = [earlier, later]
  const isAtLimit = both.every(one => one.hasOverflowed) || (occupied >= 3 / 4 && both.every(one => one.hasFailed))
  return isAtLimit && Math.abs(later.backlog - earlier.backlog) <= LEVEL * later.backlog
}

/** A look takes about as long as an event for each open request, so looks are at least this many events apart. */
const EVENTS_BETWEEN_LOOKS = 200

class WatchedRun {
  readonly watch = new QueueWatch()
  readonly began: number
  simulated = 0
  readonly #world: World
  readonly #eventsBefore: number
  readonly #keys: number
  readonly #usual = { backlog: 0, oldest: 0, avoided: 0, wary: 0, outages: 0 }
  #hasFailed = false
  #hasAnswered = false

  constructor(world: World) {
    this.#world = world
    this.began = world.now
    this.#eventsBefore = world.sim.dispatched
    this.#keys = keysHeldByAll(world)
  }

  get length(): number {
    return this.#world.now - this.began
  }

  get isUntroubled(): boolean {
    const { avoided, wary } = this.#usual
    return !this.watch.hasWaited && !this.#hasFailed && avoided + wary === 0 && this.#utilization <= CALM_UTILIZATION
  }

  get #utilization(): number {
    const { services } = this.#world.plan.scenario
    return busySlots(this.#world, this.began).reduce(
      (most, members, s) =>
        members.reduce((peak, slots, m) => Math.max(peak, slots / concurrencyOf(services[s], m)), most),
      0,
    )
  }

  *runStage(until: number): Steps<Stage> {
    const world = this.#world
    const overflows = (): number => sum(world.state.pools.map(pool => pool.overflows ?? 0))
    const overflowsBefore = overflows()
    const backlogs: number[] = []
    for (let isRunning = true, pausedAt = world.sim.dispatched; isRunning;) {
      const events = EVENTS_BETWEEN_LOOKS + world.state.requests.length + world.state.nodes.length
      isRunning = world.run(until, events) === 'events'
      this.watch.look(world)
      const gauges = readGauges(world)
      backlogs.push(gauges.backlog)
      for (const name of Object.keys(gauges) as (keyof Gauges)[])
        this.#usual[name] = Math.max(this.#usual[name], gauges[name])
      if (world.sim.dispatched - pausedAt < stride) continue
      pausedAt = world.sim.dispatched
      yield
    }
    const outcomes = takeOutcomes(world)
    const hasFailed = outcomes.some(({ failed }) => failed > 0)
    this.#hasFailed ||= hasFailed
    this.simulated += requestsOfClients(world.plan, outcomes)
    this.#hasAnswered ||= outcomes.some(({ requests, failed }, w) => failed < requests && isOfClients(world.plan, w))
    return {
      backlog: sum(backlogs) / backlogs.length,
      shareWithWaits: backlogs.filter(backlog => backlog > 0).length / backlogs.length,
      hasFailed,
      hasOverflowed: overflows() > overflowsBefore,
    }
  }

  end(leadIn: number, last: Stage | null): Settling {
    const world = this.#world
    const { full } = world.plan.sampling!
    const busy = busySlots(world, this.began)
    const isCalm = leadIn < full.leadIn
    const neverWaits = isCalm && boundChanceOfWait(world.plan, (s, m) => busy[s][m]) < NEGLIGIBLE_WAIT
    return {
      leadIn,
      isCalm,
      isUniform: neverWaits || (!this.#hasAnswered && this.simulated >= REQUESTS_WITH_WAITS),
      isCongested: leadIn === Infinity || (last !== null && last.shareWithWaits > 1 / 2),
      longestBacklog: this.watch.hasWaited ? this.watch.longest : null,
      usual: this.#usual,
      keys: this.#keys,
      busy,
      utilization: this.#utilization,
      simulated: this.simulated,
      events: world.sim.dispatched - this.#eventsBefore,
    }
  }
}
