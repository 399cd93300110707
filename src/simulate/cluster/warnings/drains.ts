import { nodeOf, nodesOf } from '../fleet/placement.js'
import { noteDisturbance } from '../services/charges.js'
import { traceNode } from '../supervisors/life.js'
import { carryOutOrder } from '../traffic/balancer-orders.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { causeOfWarning, isOfWarnings, type Prevention } from './state.js'

/**
 * Drains as many warned members as the service can spare, the earliest first. One that does not serve stays drained
 * until it does. Operators' orders come first.
 */
export function drainWarned(world: World, s: ServiceIndex, own: Prevention, needs: number): void {
  const { members } = world.state.pools[s]
  const serves = (m: MemberIndex): boolean => world.state.nodes[nodeOf(world, s, m)].serving
  const drainedBy = (m: MemberIndex): number => members[m].drainedBy ?? -1
  const isFree = (m: MemberIndex): boolean => drainedBy(m) < 0 || isOfWarnings(world.plan, drainedBy(m))
  let spare = nodesOf(world, s).reduce((count, _, m) => count + (serves(m) && isFree(m) ? 1 : 0), -needs)
  const wanted = [...new Set([...own.warned, ...own.handled])].filter(m => {
    if (!isFree(m)) return false
    const isWarned = own.warned.includes(m)
    const drains = !serves(m) || (isWarned && spare-- > 0)
    if (drains === drainedBy(m) >= 0) return drains
    const cause = drains ? causeOfWarning(world, s, m) : drainedBy(m)
    if (drains && serves(m)) own.tally.drains++
    noteDisturbance(world, s, cause)
    carryOutOrder(world, s, cause, { kind: drains ? 'drain' : 'ready', members: [m] })
    traceNode(world, nodeOf(world, s, m), drains ? 'is drained' : 'gets requests again')
    return drains
  })
  own.handled.splice(0, own.handled.length, ...wanted)
}
