/** Simulations with requests, each of a short part of a trial. They depend only on the scenario, the seed and themselves. */
import { sum } from '../../../base/numerics/index.js'
import { leastEventRate } from '../../../scenario/index.js'
import {
  copyForRequests,
  expectRequests,
  mayCopyForRequests,
  openRequests,
  openSessions,
  type Plan,
  skippedUntil,
  startWorld,
  type World,
} from '../../cluster/index.js'
import { type ChangeAim, countChange } from './count-change.js'
import { type CountedRequests, countWindow, type WindowAim } from './counting.js'
import { findSettling, type Settling, type SettlingAim } from './settling.js'
import { runInSteps, type Steps } from './steps.js'

/** Times are from the start of measuring. */
export type Replay = {
  readonly trial: number
  /** Requests arrive from this time on. It may lie in the warm-up. */
  readonly start: number
  /** The name of their random streams. */
  readonly name: string
} & (SettlingAim | WindowAim | ChangeAim)

export type ReplayResult<T extends Replay = Replay> = T extends SettlingAim ? Settling : CountedRequests

/** Replays of one trial in the order of their starts, so that they share the way there. */
export interface ReplayTask {
  readonly kind: 'replays'
  readonly replays: readonly Replay[]
}

export function* runReplays(plan: Plan, seed: string, { replays }: ReplayTask): Steps<ReplayResult[]> {
  const results: ReplayResult[] = []
  const shared = mayCopyForRequests(plan) ? startWorld(plan, seed, replays[0].trial) : null
  for (const replay of replays) {
    if (shared !== null) yield* runInSteps(shared, replay.start)
    const world = shared === null ? yield* runFromStart(plan, seed, replay) : copyForRequests(shared, seed)
    openRequests(world, replay.name)
    if (replay.aim === 'change') openSessions(world)
    results.push(yield* measure(world, replay))
  }
  return results
}

function* runFromStart(plan: Plan, seed: string, replay: Replay): Steps<World> {
  const world = startWorld(plan, seed, replay.trial)
  // A shorter leap would change the heartbeats behind a false suspicion, so requests then wait for the end of the leap.
  const keepsLeaps = replay.aim === 'change' && replay.isUncaused
  if (!keepsLeaps) expectRequests(world, plan.from + replay.start)
  yield* runInSteps(world, replay.start)
  while (keepsLeaps && skippedUntil(world) > world.now && world.now < plan.from + replay.from - 1)
    yield* runInSteps(world, Math.min(skippedUntil(world) - plan.from, replay.from - 1))
  return world
}

function measure(world: World, replay: Replay): Steps<ReplayResult> {
  if (replay.aim === 'settling') return findSettling(world, replay)
  return replay.aim === 'window' ? countWindow(world, replay) : countChange(world, replay)
}

/** The events of the time that a task simulates in any case. They only forecast a wait. */
export function leastEventsOf({ scenario }: Plan, { replays }: ReplayTask): number {
  const lengths = replays.map(one =>
    one.aim === 'settling' ? Math.min(one.least, one.to - one.start) : one.to - one.start,
  )
  return leastEventRate(scenario) * sum(lengths)
}

/** A task runs its trial up to its last replay. So it gets one replay for every so many events of that, which is a tenth of its own. */
const EVENTS_OF_REPLAY = 2000

/** Runs tasks, several at a time, and returns their results in order. */
export type RunTasks = (tasks: readonly ReplayTask[]) => Promise<ReplayResult[][]>

/** Runs replays in tasks that suit trials with so many events, and returns their results in order. */
export async function runAll<T extends Replay>(
  replays: readonly T[],
  eventsOfTrial: number,
  work: RunTasks,
): Promise<ReplayResult<T>[]> {
  const most = Math.ceil(eventsOfTrial / EVENTS_OF_REPLAY)
  const order = [...replays.keys()].sort(
    (a, b) => replays[a].trial - replays[b].trial || replays[a].start - replays[b].start,
  )
  const groups: Replay[][] = []
  for (const i of order) {
    const last = groups.at(-1)
    if (last?.[0].trial === replays[i].trial && last.length < most) last.push(replays[i])
    else groups.push([replays[i]])
  }
  const results: ReplayResult[] = []
  const done = await work(groups.map(group => ({ kind: 'replays', replays: group })))
  for (const [place, result] of done.flat().entries()) results[order[place]] = result
  return results as ReplayResult<T>[]
}
