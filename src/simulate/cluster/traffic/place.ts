import { clientsIn } from '../network/links.js'
import type { MemberIndex, NodeIndex, WorkloadIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { RequestState, Routed } from './state.js'

/**
 * Encodes the caller, the workload and the called member as one number of an event. All clients count as endpoint -1,
 * so their numbers are small.
 */
export const placeOf = (caller: NodeIndex, workload: WorkloadIndex, member: MemberIndex): number =>
  (Math.max(0, caller + 1) * workloadSpan + workload) * memberSpan + member

const memberSpan = 2 ** 20
const workloadSpan = 2 ** 13
const callerSpan = memberSpan * workloadSpan

// Masks, because the numbers of events are doubles, whose remainder is slow. A mask takes the low bits of any size.
export const memberAt = (where: number): number => where & (memberSpan - 1)
export const workloadAt = (where: number): number => (where / memberSpan) & (workloadSpan - 1)
export const callerAt = (world: World, where: number): number =>
  where < callerSpan ? clientsOf(world, workloadAt(where)) : Math.floor(where / callerSpan) - 1

/** Returns the endpoint of the clients of a workload, which is negative. */
export const clientsOf = ({ plan }: World, w: WorkloadIndex): number => clientsIn(plan.scenario.workloads[w].domain)

/** Returns the node that made a request, or the endpoint of its clients. */
export const callerOf = (world: World, { call, workload }: Routed): number =>
  call === null ? clientsOf(world, workload) : call.node

/** Whether a request has a fixed member, so that the balancer is not asked. */
export const isPinned = ({ call, isCopy }: RequestState): boolean =>
  isCopy === true || (call !== null && call.pinned >= 0)
