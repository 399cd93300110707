/**
 * Failovers that fail and wait for a person. One draw decides for the whole service, so that no further member and no
 * further heartbeat gets another chance.
 */
import type { Status } from '../../../algorithms/protocols/index.js'
import { sample } from '../../../base/random/index.js'
import type { ChargePhase } from '../../../base/units/index.js'
import { isPromotedFromOutside, type ManualFailover, nodesByMember } from '../../../scenario/index.js'
import { earliestArrival, endJob, queueJob } from '../crews/crews.js'
import { drawChance } from '../world/bias.js'
import { MANUAL_DONE } from '../world/events.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { markDirty } from './dirty.js'
import { hasBit, viewOf } from './views.js'

declare module '../world/part.js' {
  interface Hooks {
    /** A person has finished the failover of service `s`, so its next member may take over. */
    failedOverManually(world: World, s: ServiceIndex): void
  }
}

export interface ManualState {
  /**
   * - `open`: a member serves, and the next failover is not decided.
   * - `allowed`: the next member takes over by itself.
   * - `failed`: it does not. No person is called while the old primary still serves.
   * - `called`: the crew has a job, and no person has come yet.
   * - `working`: a person works until `doneAt`.
   */
  stage: 'open' | 'allowed' | 'failed' | 'called' | 'working'
  doneAt: number
  /** The event at `doneAt`, or -1. */
  handle: number
}

/** The first primary needs no failover. */
export const firstManual = (): ManualState => ({ stage: 'allowed', doneAt: 0, handle: -1 })

const stateOf = (world: World, s: ServiceIndex): ManualState => world.state.services[s].manual!
const settingsOf = (world: World, s: ServiceIndex): ManualFailover => world.plan.scenario.services[s].manual!
const streamOf = (world: World, s: ServiceIndex, purpose: string) =>
  world.streams.of('standby', world.plan.scenario.services[s].id, purpose)

/** Decides the current failover if that is open, and returns whether the next member may take over. */
export function tryFailover(world: World, s: ServiceIndex): boolean {
  const state = stateOf(world, s)
  if (state.stage === 'open') {
    const { fails } = settingsOf(world, s)
    state.stage = drawChance(world, fails, streamOf(world, s, 'fails')) ? 'failed' : 'allowed'
    if (state.stage === 'failed') trace(world, s, fails === 1 ? 'needs a person to fail over' : 'fails to fail over')
  }
  return state.stage === 'allowed'
}

/** Lets the next member serve without a draw. A start after a repair and a planned hand-over do not fail. */
export function allowStart(world: World, s: ServiceIndex): void {
  const state = stateOf(world, s)
  if (state.stage === 'open') state.stage = 'allowed'
}

/**
 * Calls a person if a failover has failed. Returns the phase of the outage while it waits for one, or else null.
 *
 * @param lost the member that served last
 */
export function awaitPerson(world: World, s: ServiceIndex, lost: MemberIndex): ChargePhase | null {
  const state = stateOf(world, s)
  const { crew } = settingsOf(world, s)
  if (state.stage === 'failed' && crew === undefined) {
    beginManualWork(world, s)
  } else if (state.stage === 'failed' && crew !== undefined) {
    state.stage = 'called'
    trace(world, s, `waits for ${world.plan.scenario.crews![crew].id}`)
    queueJob(world, crew, s, world.state.services[s].lostAt, nodesByMember(world.plan.scenario.services, s)[lost] ?? [])
  }
  return state.stage === 'called' ? 'crew' : state.stage === 'working' ? 'decide' : null
}

/** Returns the time at which it is done. */
export function beginManualWork(world: World, s: ServiceIndex): number {
  const state = stateOf(world, s)
  const length = sample(settingsOf(world, s).time, streamOf(world, s, 'manual'))
  state.stage = 'working'
  state.doneAt = Math.min(world.plan.to + 1, Math.round(world.now + length))
  state.handle = world.scheduleWithin(state.doneAt, MANUAL_DONE, s)
  trace(world, s, 'gets a person, who begins the failover')
  return state.doneAt
}

export function onManualDone(world: World, s: ServiceIndex): void {
  stateOf(world, s).handle = -1
  dismissPerson(world, s, 'allowed')
  trace(world, s, 'is failed over by hand')
  markDirty(world, s)
  world.hooks.failedOverManually?.(world, s)
}

/** Ends the job of the person, if there is one. */
export function dismissPerson(world: World, s: ServiceIndex, next: 'open' | 'allowed' | 'failed'): void {
  const state = stateOf(world, s)
  const { crew } = settingsOf(world, s)
  if (crew !== undefined && hasJob(state)) endJob(world, crew, s)
  if (state.handle >= 0) world.sim.cancel(state.handle)
  state.handle = -1
  state.stage = next
}

export const hasJob = (state: ManualState | undefined): boolean =>
  state?.stage === 'called' || state?.stage === 'working'

/**
 * Answers a member of a standby between nodes that knows of no primary. The member that served last needs no failover,
 * and it serves again if the failover has failed.
 */
export function takesOver(world: World, s: ServiceIndex, m: MemberIndex, isChosen: boolean): boolean {
  const { manual, leader } = world.state.services[s]
  if (isPromotedFromOutside(world.plan.scenario.services[s]) && !wouldBePromoted(world, s, m)) return false
  if (manual === undefined) return isChosen
  if (m === leader) return isChosen || manual.stage === 'failed' || hasJob(manual)
  return isChosen && tryFailover(world, s)
}

/**
 * A tool or a person sees the members as the clients do. It promotes no member that it cannot reach, and none while it
 * reaches another one that leads.
 */
function wouldBePromoted(world: World, s: ServiceIndex, m: MemberIndex): boolean {
  const { reachable } = viewOf(world, s)
  const first = world.plan.firstProcess[s]
  const leads = (other: MemberIndex): boolean => {
    const role = world.state.processes[first + other].status?.role
    return other !== m && hasBit(reachable, other) && (role === 'primary' || role === 'promoting')
  }
  return hasBit(reachable, m) && !world.plan.scenario.services[s].members.some((_, other) => leads(other))
}

/** While a member serves, a decision holds for as long as another one wants to take over. */
export function noteServing(world: World, s: ServiceIndex, statuses: readonly (Status | null)[]): void {
  const wantsRole = (status: Status | null): boolean => status?.role === 'waiting' || status?.role === 'promoting'
  const isContested = statuses.some(wantsRole) && !isPromotedFromOutside(world.plan.scenario.services[s])
  if (!isContested) dismissPerson(world, s, 'open')
  else if (hasJob(stateOf(world, s))) dismissPerson(world, s, 'failed')
}

/** Returns a time before which no person changes anything about a service. */
export function nextManualStep(world: World, s: ServiceIndex): number {
  const state = world.state.services[s].manual
  if (state?.stage === 'called') return earliestArrival(world, settingsOf(world, s).crew!)
  return state?.stage === 'working' ? state.doneAt : Number.POSITIVE_INFINITY
}

function trace(world: World, s: ServiceIndex, text: string): void {
  if (world.trace.story)
    world.trace.record(world.now, 'story', world.plan.scenario.services[s].id, 'managed', { said: text })
}
