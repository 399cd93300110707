import type { MemberIndex, NodeIndex, WorkloadIndex } from '../world/indices.js'
import type { RequestState } from './state.js'

/**
 * Encodes the caller, the workload and the called member as one number of an event. The clients are endpoint -1, so
 * their numbers are small.
 */
export const placeOf = (caller: NodeIndex, workload: WorkloadIndex, member: MemberIndex): number =>
  ((caller + 1) * workloadSpan + workload) * memberSpan + member

const memberSpan = 2 ** 20
const workloadSpan = 2 ** 13
const callerSpan = memberSpan * workloadSpan

// Masks, because the numbers of events are doubles, whose remainder is slow. A mask takes the low bits of any size.
export const memberAt = (where: number): number => where & (memberSpan - 1)
export const workloadAt = (where: number): number => (where / memberSpan) & (workloadSpan - 1)
export const callerAt = (where: number): number => (where < callerSpan ? -1 : Math.floor(where / callerSpan) - 1)

/** Returns the node that made a request, or -1 for clients. */
export const callerOf = ({ call }: RequestState): number => (call === null ? -1 : call.node)

/** Whether a request has a fixed member, so that the balancer is not asked. */
export const isPinned = ({ call }: RequestState): boolean => call !== null && call.pinned >= 0
