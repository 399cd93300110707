/**
 * Whether the queues have settled. A queue that empties now and then has forgotten how it began, so a window that starts
 * with empty queues is like any other time. A queue that does not empty is followed until it stops growing.
 */
import type { World } from '../world/world.js'
import { planOf, stateOf } from './state.js'

/** Every queue must have been empty within this last share of the arrivals. */
const RECENT = 1 / 16
/** Queues that did not empty in this many windows are an overload. */
const LOOKS = 4
/** An overload has settled if its backlog changed by less than this share in the second half of its time. */
const LEVEL = 0.1
/** Queues are inspected after this many arrivals. */
const STRIDE = 16

export function noteArrival(world: World): void {
  const { queues, counts } = stateOf(world)
  counts.simulated++
  if (++queues.arrivals % STRIDE === 0) noteEmptyQueues(world)
}

function noteEmptyQueues(world: World): void {
  const state = stateOf(world)
  const { emptyAt, arrivals } = state.queues
  let q = 0
  const note = (isEmpty: boolean): void => {
    emptyAt[q] = isEmpty ? arrivals : (emptyAt[q] ?? 0)
    if (!isEmpty) state.waitedAt = world.now
    q++
  }
  for (const s of planOf(world).services) {
    const { members, balancing } = world.state.pools[s]
    for (const { waiting } of members) note(waiting.length === 0)
    note(hasNoKey(balancing.waiting))
  }
}

function hasNoKey(object: object): boolean {
  for (const _ in object) return false
  return true
}

/** Forgets what was seen of the queues, because the cluster has changed or arrivals resume. */
export function resetQueues(world: World): void {
  const { queues } = stateOf(world)
  queues.arrivals = 0
  queues.emptyAt.fill(0)
  queues.backlogs = []
  queues.isSettled = false
}

export function isCongested(world: World): boolean {
  noteEmptyQueues(world)
  const { emptyAt, arrivals } = stateOf(world).queues
  return emptyAt.some(at => at < arrivals * (1 - RECENT))
}

/** The requests that wait at members and balancers, and those that members work on. */
export function backlogOf(world: World): number {
  let backlog = 0
  for (const s of planOf(world).services) {
    const { members, balancing } = world.state.pools[s]
    backlog += Object.keys(balancing.waiting).length
    for (const { waiting, working } of members) backlog += waiting.length + working.length
  }
  return backlog
}

/**
 * Looks at the queues while requests arrive. Returns whether they have settled.
 *
 * @param failed the requests that have failed while queues were followed, in the whole trial
 */
export function judgeQueues(world: World, failed: number): boolean {
  const { queues, strata, recent, counts } = stateOf(world)
  if (!isCongested(world)) {
    queues.backlogs = []
    queues.isOverloaded = queues.isSettled = false
    return true
  }
  if (queues.isSettled) return true
  const { backlogs } = queues
  const backlog = backlogOf(world)
  const isFailing = failed > queues.failed
  queues.failed = failed
  if (backlogs.push(backlog) <= LOOKS) return false
  for (const s of recent) strata[s].overloads = true
  const isLevel = isFailing && Math.abs(backlog - backlogs[backlogs.length >> 1]) <= LEVEL * backlog
  if (!isLevel && queues.arrivals < planOf(world).most) return false
  if (!isLevel) counts.cut++
  queues.isOverloaded = queues.isSettled = true
  return true
}
