import type { LoadReport } from '../../../algorithms/balancers/index.js'
import { isLive } from '../fleet/nodes.js'
import { memberOn, nodeOf, servicesOn } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { notifyBalancer } from './attempts.js'
import { isClosed } from './closed-ports.js'
import { faultsAffecting } from './member-faults.js'
import { hostOf } from './policy-host.js'
import type { RequestState } from './state.js'

declare module '../world/part.js' {
  interface Hooks {
    /** A balancer has begun or ceased to use a member. */
    eligibilityChanged(world: World, s: ServiceIndex, member: MemberIndex): void
  }
}

/** Notifications to balancers about health, load and time. */

/** Sets whether health checks allow the balancer of a service to send requests to a member. */
export function setEligible(world: World, s: ServiceIndex, member: MemberIndex, eligible: boolean): void {
  const { members } = world.state.pools[s]
  if (members[member].eligible === eligible) return
  members[member].eligible = eligible
  if (!eligible) {
    const present = faultsAffecting(world, nodeOf(world, s, member), -1)
    members[member].ejectedBy = present.length > 0 ? present : (members[member].failedChecksBy ?? [])
  }
  world.hooks.eligibilityChanged?.(world, s, member)
  notifyBalancer(world, s, { kind: eligible ? 'up' : 'down', server: member, now: world.now })
}

/** Adds a pod to the members that the balancer of a service knows, or removes it. */
export function setMembership(world: World, s: ServiceIndex, member: MemberIndex, isMember: boolean): void {
  const state = world.state.pools[s].members[member]
  if (isMember === (state.removedAt === undefined || state.removedAt < 0)) return
  countAbsence(world, s, member)
  state.removedAt = isMember ? -1 : world.now
  state.eligible = isMember
  world.hooks.eligibilityChanged?.(world, s, member)
  notifyBalancer(world, s, { kind: isMember ? 'up' : 'down', server: member, now: world.now, membership: true })
}

/** Adds the measured time since a member was removed to its tally. Called when it returns, and when measuring ends. */
export function countAbsence({ state, plan, now }: World, s: ServiceIndex, member: MemberIndex, until = now): void {
  const { attempts, members } = state.pools[s]
  const { removedAt = -1 } = members[member]
  if (attempts === null || removedAt < 0) return
  const tally = attempts.members[member]
  tally.absent = (tally.absent ?? 0) + Math.max(0, until - Math.max(removedAt, plan.from))
}

/**
 * Tells the policies that keep a connection to each member whether a node still listens. Such a connection closes when
 * the process ends, and opens when it runs again. A hung process, a lost machine and a cut link close nothing.
 */
export function noteListening(world: World, n: NodeIndex): void {
  for (const s of servicesOn(world, n)) {
    if (world.plan.scenario.services[s].balancer === null) continue
    const { policy, state } = hostOf(world, s)
    if (policy.listening === undefined || isCut(world, n, -1)) continue
    const hasClosed = isClosed(world, s, n)
    if (hasClosed || isLive(world, n)) policy.listening(state, memberOn(world, s, n), !hasClosed)
  }
}

/** Passes on the load report in the answer to a request. */
export function reportLoad(world: World, s: ServiceIndex, { member, id }: RequestState, report: LoadReport): void {
  notifyBalancer(world, s, { kind: 'load', server: member, report, now: world.now, id })
}

/** Notifies the policy at the time that it asked for. */
export function onBalancerClock(world: World, s: ServiceIndex): void {
  const { balancing } = world.state.pools[s]
  balancing.handle = -1
  // Policies make up for the calls that they missed.
  if (world.tools.sampler?.hasRequests() === false) return
  notifyBalancer(world, s, { kind: 'clock', now: world.now })
}
