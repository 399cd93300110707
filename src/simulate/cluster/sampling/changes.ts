/** What has changed in the cluster, and when it will change next. */
import { nextOwnChangeOf } from '../faults/next-change.js'
import type { LeapGroup } from '../leap/group.js'
import { nextOperation } from '../operators/operations.js'
import type { World } from '../world/world.js'
import { planOf, stateOf } from './state.js'

export interface NextChange {
  /** Infinite if the trial ends first. */
  readonly at: number
  /** The kind of its fault; empty for a boot, an order, or a step of a controller. */
  readonly kind: string
}

/** The next time at which a part of the world may change something. These are the times that bound a leap. */
export function nextChange(world: World): NextChange {
  const { now, plan, state } = world
  const times: number[] = []
  const everything = {
    kind: 'watch',
    index: -1,
    nodes: [...state.nodes.keys()],
    sources: [...state.sources.keys()],
  } as unknown as LeapGroup
  world.hooks.findBoundaries?.(world, everything, times)
  for (const s of state.services.keys()) times.push(nextOperation(world, s))
  for (const life of Object.values(state.lives)) if (life?.next === 'exit') times.push(life.due)
  let at = times.reduce((first, time) => (time > now && time < first ? time : first), plan.to)
  let kind = ''
  for (let s = 0; s < state.sources.length; s++) {
    const time = nextOwnChangeOf(world, s)
    if (time <= now || time > at) continue
    at = time
    kind = `${planOf(world).kinds[s]} ${state.sources[s].stage}`
  }
  return { at: at < plan.to ? Math.ceil(at) : Number.POSITIVE_INFINITY, kind }
}

/** Notes orders and steps of controllers. They reach no hook, but each service remembers its last disturbance. */
export function noteDisturbances(world: World): void {
  const state = stateOf(world)
  const { firstCause, sources } = world.plan
  const { kinds, full } = planOf(world)
  const since = Math.max(state.decidedAt, world.now - full.aftermath)
  state.decidedAt = world.now
  for (const { lastDisturbance: cause, disturbedAt } of world.state.services) {
    if (cause < 0 || disturbedAt <= since) continue
    state.changedAt = Math.max(state.changedAt, disturbedAt)
    if (state.change !== 'major' || cause >= sources.length) state.cause = kinds[cause]
    if (cause >= firstCause.operators && cause < firstCause.controllers) state.order = kinds[cause]
    state.change ??= 'minor'
  }
}

/** When the last change will have had its effect, as far as is known. A failover is a change for as long as it takes. */
export function quietAt(world: World): number {
  const { changedAt, afterChange, strata } = stateOf(world)
  const { quiet, brief, full } = planOf(world)
  const { aftermath } = strata[afterChange].isTroubled ? full : brief
  if (world.state.services.some(({ failoverSince }) => failoverSince >= 0)) return world.now + aftermath
  return Math.min(changedAt + quiet, sureAt(world) + aftermath)
}

/** From when the balancers know the state of every member. They are asked once in each brief aftermath. */
export function sureAt(world: World): number {
  const { changedAt, unsureAt } = stateOf(world)
  return Math.max(changedAt, unsureAt + planOf(world).brief.aftermath)
}

/** Notes whether health checks may still change their mind. That of a slow member or a bad link cannot be foreseen. */
export function noteUnsettledChecks(world: World): void {
  const { nodes, pools, networkFaults } = world.state
  const isUnsure = (s: number): boolean => {
    const { balancer, members } = world.plan.scenario.services[s]
    if (balancer === null || (balancer.monitor === null && balancer.check === undefined)) return false
    const isOpen = (n: number, m: number): boolean =>
      nodes[n].slows.length > 0 || nodes[n].serving !== pools[s].members[m].eligible
    return networkFaults.length > 0 || members.some(isOpen)
  }
  if (planOf(world).services.some(isUnsure)) stateOf(world).unsureAt = world.now
}
