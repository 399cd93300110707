/**
 * Counts the requests of a window in a settled state, and of a change. A request counts for the time at which it ends.
 * Times are from the start of measuring.
 */
import { sum } from '../../../base/numerics/index.js'
import { emptyHistogram } from '../../../base/statistics/index.js'
import {
  closeRequests,
  type Gauges,
  keysHeldByAll,
  type Plan,
  type PoolFigures,
  QueueWatch,
  readGauges,
  takeOutcomes,
  takePoolFigures,
  type World,
} from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import { type ChangeRecord, changeRecordOf, WeightedTally, type WorkloadSummary } from '../../tallies/index.js'
import { runInSteps, type Steps } from './steps.js'

export interface WindowAim {
  readonly aim: 'window'
  readonly from: number
  readonly to: number
  /** A calm state needs no lead-in. Its window counts the requests that begin in it, however late they end. */
  readonly isCalm: boolean
}

export interface ChangeAim {
  readonly aim: 'change'
  readonly from: number
  readonly to: number
  /** It counts at least up to `owns`, and then until the system has recovered, but not beyond `until`. */
  readonly owns: number
  readonly until: number
  readonly isUncaused: boolean
  /** How the state after it behaves once it has settled; null if that is not known. */
  readonly next: { readonly usual: Gauges; readonly keys: number } | null
  /** The requests after which it is cut short, beyond those of its usual length. */
  readonly most: number
  /** The requests that follow such a change on average, over those up to `until` at the load of its end. */
  readonly laterLoad: number
  /** The requests of all clients in a microsecond, at its end. */
  readonly rate: number
}

export interface ReplayCost {
  /** The requests of clients, with those of the lead-in. */
  readonly simulated: number
  readonly events: number
}

export interface CountedRequests extends ReplayCost {
  /** By workload. */
  readonly parts: readonly WorkloadSummary[]
  /** The time up to which they count. The last part of it may be extrapolated. */
  readonly end: number
  /** Present if the system had not recovered when the simulation ended at `at`. `failing` has each workload's share just before. */
  readonly unrecovered?: { readonly at: number; readonly isCut: boolean; readonly failing: readonly number[] }
  /** The failures among `parts` that are only assumed, because a collapse had not ended when the simulation did. */
  readonly assumed?: readonly WorkloadSummary[]
  /** By workload, where a target counts months or minutes. */
  readonly records: readonly (ChangeRecord | null)[]
  /** By service. */
  readonly pools: readonly PoolFigures[]
}

export const isOfClients = ({ scenario }: Plan, w: number): boolean => scenario.workloads[w].caller === undefined

export const requestsOfClients = (plan: Plan, parts: readonly WorkloadSummary[]): number =>
  sum(parts.map((part, w) => (isOfClients(plan, w) ? part.requests : 0)))

export function* countWindow(world: World, { from, to, isCalm }: WindowAim): Steps<CountedRequests> {
  const run = new CountedRun(world)
  if (!isCalm) yield* run.skipTo(from)
  yield* runInSteps(world, to)
  if (isCalm) yield* drain(world)
  run.count()
  return yield* run.end(from, to, to)
}

/** A cache counts as full with this share of its usual keys. */
const FULL = 0.99
/** If this share of the requests still fails when a simulation is cut short, the best guess is that this goes on. */
const COLLAPSED = 1 / 2
/** A cache that fills without trouble is followed for this share of `most`. */
const SHARE_FOR_REFILL = 1 / 8

export function* countChange(world: World, aim: ChangeAim): Steps<CountedRequests> {
  const { from, to, owns, until, next, most } = aim
  const { full } = world.plan.sampling!
  const run = new CountedRun(world)
  // Months and minutes count a request where it begins, so a record has those that the change finds open.
  const finish = (end: number, unrecovered?: CountedRequests['unrecovered']): Steps<CountedRequests> =>
    run.end(from - full.longestOpen, Math.min(run.at, until - full.longestOpen), end, unrecovered)
  const stopped = (isCut: boolean): CountedRequests['unrecovered'] => ({ at: run.at, isCut, failing: run.failing })
  try {
    yield* run.skipTo(from)
    yield* run.countTo(Math.min(owns, to + full.leadIn))
    const usualRequests = run.simulated
    for (let keysBefore = -1; ; ) {
      const isBack = hasRecovered(world, next)
      const keys = keysHeldByAll(world)
      const isFilling = next !== null && keys < FULL * next.keys && keys > keysBefore
      if (run.at >= until) return yield* finish(until, isBack && !isFilling ? undefined : stopped(false))
      const isOver = run.at >= owns && (isBack || next === null)
      if (isOver && !isFilling) return yield* finish(run.at)
      const extra = run.simulated - usualRequests
      if (isOver && extra >= SHARE_FOR_REFILL * most) {
        // Each missing key is one more miss, so the rest is the last step as often as it takes to fetch them all.
        const end = Math.min(until, run.at + Math.round((run.lastStep * (next!.keys - keys)) / (keys - keysBefore)))
        run.extrapolateTo(end)
        return yield* finish(end)
      }
      if (extra >= most) break
      keysBefore = keys
      const step = Math.ceil(Math.max(Math.min(owns - to, full.leadIn), run.at - to, 2) / 2)
      yield* run.countTo(Math.min(run.at < owns ? owns : until, run.at + step))
    }
  } catch (error) {
    if (!(error instanceof KernelLimitError)) throw error
    run.abort()
  }
  // Time that no window stands for must be counted here.
  run.extrapolateTo(owns)
  if (run.failing.some(share => share >= COLLAPSED))
    run.assumeFailuresOf(aim.rate * Math.max(0, (until - to) * aim.laterLoad - (Math.max(run.at, owns) - to)))
  return yield* finish(Math.max(run.at, owns), stopped(true))
}

/** Whether the requests so far have left nothing that the state after a change does not have anyway. */
function hasRecovered(world: World, next: ChangeAim['next']): boolean {
  const { full, brief } = world.plan.sampling!
  if (next === null) {
    const watch = new QueueWatch()
    watch.look(world)
    return watch.current <= full.leadIn && world.state.pools.every(({ keyLoss }) => keyLoss === undefined)
  }
  const { backlog, oldest, avoided, wary, outages } = readGauges(world)
  const { usual } = next
  const isCurrent = backlog <= usual.backlog && oldest <= Math.max(usual.oldest, brief.longestOpen)
  return isCurrent && avoided <= usual.avoided && wary <= usual.wary && outages <= usual.outages
}

/** Ends the arrivals, and waits for the open requests. */
function* drain(world: World): Steps {
  const { full, brief } = world.plan.sampling!
  const { from, to } = world.plan
  const end = Math.min(to, world.now + full.longestOpen)
  closeRequests(world)
  for (let step = brief.longestOpen; world.now < end && world.state.workloads.some(({ open }) => open > 0); step *= 2)
    yield* runInSteps(world, Math.min(end, world.now + step) - from)
}

const onlyFailures = (part: WorkloadSummary): WorkloadSummary => ({
  ...part,
  requests: part.failed,
  latency: emptyHistogram(),
  classes: part.classes?.map(({ failed }) => ({ answered: 0, failed, latency: emptyHistogram() })),
})

/** A world with the sum of its counted requests. */
class CountedRun {
  simulated = 0
  /** The time up to which requests are counted, and the length of the last step there. */
  at = 0
  lastStep = 0
  readonly #world: World
  readonly #eventsBefore: number
  readonly #sums: WeightedTally[]
  #last: readonly WorkloadSummary[] = []
  #assumed: readonly WorkloadSummary[] | undefined
  #isAborted = false
  /** The absolute time from which requests count. */
  #since: number

  constructor(world: World) {
    this.#world = world
    this.#eventsBefore = world.sim.dispatched
    this.#since = world.now
    takePoolFigures(world, world.now)
    this.#sums = world.state.workloads.map(() => new WeightedTally())
  }

  /** The share of each workload that failed in the last step. It is 1 if requests are open and none has ended. */
  get failing(): number[] {
    const { workloads } = this.#world.state
    return this.#last.map(({ requests, failed }, w) =>
      requests > 0 ? failed / requests : Math.sign(workloads[w].open),
    )
  }

  *skipTo(time: number): Steps {
    this.at = time
    yield* runInSteps(this.#world, time - 1)
    this.simulated += requestsOfClients(this.#world.plan, takeOutcomes(this.#world))
    this.#since = this.#world.now
    takePoolFigures(this.#world, this.#since)
  }

  /** It stops just before the time, where the next change may begin. */
  *countTo(time: number): Steps {
    yield* runInSteps(this.#world, time - 1)
    this.#advance(time)
  }

  /** Counts what a world has done before it reached a limit. It cannot run any further. */
  abort(): void {
    this.#isAborted = true
    this.#advance(Math.max(this.at + 1, this.#world.now - this.#world.plan.from))
  }

  #advance(time: number): void {
    this.lastStep = time - this.at
    this.at = time
    this.count()
  }

  count(): void {
    this.#last = takeOutcomes(this.#world)
    this.simulated += requestsOfClients(this.#world.plan, this.#last)
    for (const [w, part] of this.#last.entries()) this.#sums[w].add(part, 1)
  }

  extrapolateTo(time: number): void {
    if (time <= this.at) return
    for (const [w, part] of this.#last.entries()) this.#sums[w].add(part, (time - this.at) / this.lastStep)
  }

  /**
   * Lets so many further requests of clients fail as those of the last step did. More may have ended in that step than
   * arrived, so they are not scaled by its length. Its latencies are left out, because they would count as measured.
   */
  assumeFailuresOf(requests: number): void {
    const weight = requests / Math.max(1, requestsOfClients(this.#world.plan, this.#last))
    this.#assumed = this.#last.map(part => new WeightedTally().add(onlyFailures(part), weight).summary())
    for (const [w, part] of this.#assumed.entries()) this.#sums[w].add(part, 1)
  }

  /** Records cover the requests that began between `from` and `to`. */
  *end(from: number, to: number, end: number, unrecovered?: CountedRequests['unrecovered']): Steps<CountedRequests> {
    const world = this.#world
    const { plan, state } = world
    const { failing } = this
    const pools = takePoolFigures(world, this.#since)
    const withRest = (w: number): Pick<ChangeRecord, 'rest'> =>
      this.lastStep > 0 && end > this.at ? { rest: { length: end - this.at, share: failing[w] } } : {}
    if (!this.#isAborted && state.workloads.some(({ slots }) => slots !== undefined)) yield* drain(world)
    return {
      parts: this.#sums.map(one => one.summary()),
      end,
      ...(unrecovered && { unrecovered }),
      ...(this.#assumed && { assumed: this.#assumed }),
      records: state.workloads.map(({ slots }, w) =>
        slots === undefined
          ? null
          : { ...changeRecordOf(slots, plan.from + from, plan.from + Math.max(from, to)), ...withRest(w) },
      ),
      pools,
      simulated: this.simulated,
      events: world.sim.dispatched - this.#eventsBefore,
    }
  }
}
