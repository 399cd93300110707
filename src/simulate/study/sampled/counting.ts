/**
 * Counts the requests of a simulation. A request counts for the time at which it ends.
 * Times are from the start of measuring.
 */
import { sum } from '../../../base/numerics/index.js'
import { countUpTo, emptyHistogram } from '../../../base/statistics/index.js'
import {
  closeRequests,
  type Plan,
  type PoolFigures,
  takeOutcomes,
  takePoolFigures,
  type World,
} from '../../cluster/index.js'
import { type ChangeRecord, changeRecordOf, WeightedTally, type WorkloadSummary } from '../../tallies/index.js'
import { runInSteps, type Steps } from './steps.js'

export interface WindowAim {
  readonly aim: 'window'
  readonly from: number
  readonly to: number
  /** A calm state needs no lead-in. Its window counts the requests that begin in it, however late they end. */
  readonly isCalm: boolean
}

export interface SampleCost {
  /** The requests of clients, with those of the lead-in. */
  readonly simulated: number
  readonly events: number
}

export interface CountedRequests extends SampleCost {
  /** By workload. */
  readonly parts: readonly WorkloadSummary[]
  /** The time up to which they count. The last part of it may be extrapolated. */
  readonly end: number
  /** Present if the system had not recovered when the simulation ended at `at`. `failing` has each workload's share just before. */
  readonly unrecovered?: { readonly at: number; readonly isCut: boolean; readonly failing: readonly number[] }
  /** The failures among `parts` that are only assumed, because a collapse had not ended when the simulation did. */
  readonly assumed?: readonly WorkloadSummary[]
  /** The keys that a cache still lacks where no later simulation follows it, and by workload the failures that fetching them costs. */
  readonly unfetched?: { readonly keys: number; readonly failed: readonly number[] }
  /** By workload, where a target counts months or minutes. */
  readonly records: readonly (ChangeRecord | null)[]
  /** By service. */
  readonly pools: readonly PoolFigures[]
}

/** The requests of one workload, or of one of its classes. */
export interface RequestGroup {
  readonly workload: number
  readonly class?: number
  /** If present, the group has only the answered requests, and those that took longer count as its failures. */
  readonly slowerThan?: number
}

export function countsIn(
  parts: readonly WorkloadSummary[],
  group: RequestGroup,
): Pick<WorkloadSummary, 'requests' | 'failed'> {
  if (group.slowerThan !== undefined) {
    const { latency } = parts[group.workload]
    return { requests: latency.count, failed: latency.count - countUpTo(latency, group.slowerThan) }
  }
  if (group.class === undefined) return parts[group.workload]
  const { answered, failed } = parts[group.workload].classes![group.class]
  return { requests: answered + failed, failed }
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
export class CountedRun {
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

  /** The outcomes of the last step, by workload. */
  get last(): readonly WorkloadSummary[] {
    return this.#last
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
