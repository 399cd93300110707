import type { BalancerOrder } from '../../../scenario/index.js'
import { nodeOf } from '../fleet/placement.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { notifyBalancer } from './attempts.js'
import { pauseChecks } from './health-checks.js'

/**
 * Carries out an operator's order to a balancer and returns its result for the trace. The order takes effect at once.
 * Requests in flight to a drained member continue.
 */
export function carryOutOrder(world: World, s: ServiceIndex, cause: number, order: BalancerOrder): string {
  const { balancer } = world.plan.scenario.services[s]
  if (balancer === null) return 'the service has no balancer'
  const nameOf = (m: MemberIndex) => world.endpointName(nodeOf(world, s, m))
  if (order.kind === 'weight') {
    for (const { member, weight } of order.weights) {
      notifyBalancer(world, s, { kind: 'weight', server: member, weight, now: world.now })
      world.state.pools[s].members[member].weightlessBy = weight === 0 ? cause : -1
    }
    return `weights ${order.weights.map(({ member, weight }) => `${nameOf(member)} ${weight}`).join(', ')}`
  }
  for (const m of order.members) setAvailability(world, s, m, cause, order.kind)
  return `${order.kind} ${order.members.map(nameOf).join(', ')}`
}

function setAvailability(
  world: World,
  s: ServiceIndex,
  m: MemberIndex,
  cause: number,
  kind: 'drain' | 'maintenance' | 'ready',
): void {
  const member = world.state.pools[s].members[m]
  member.drainedBy = kind === 'ready' ? -1 : cause
  notifyBalancer(world, s, { kind, server: m, now: world.now })
  pauseChecks(world, s, m, kind === 'maintenance')
  // Products mark a server that returns from maintenance as up. If health checks have found it down, the policy is
  // notified again.
  if (kind === 'ready' && !world.state.pools[s].members[m].eligible)
    notifyBalancer(world, s, { kind: 'down', server: m, now: world.now })
}
