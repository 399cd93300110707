/** Which members may answer, in a service whose requests pass through neither a log nor replicas. */
import { isProtocol } from '../../../scenario/index.js'
import type { MemberIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { NO_PRIMARY, NO_QUORUM, OK } from './answers.js'
import { isPinned } from './place.js'
import type { Route, RouteTarget } from './routes.js'
import type { RequestState } from './state.js'

/** Clients use the member that led last, until another one serves. A call with `each` names its member. */
export function leaderFor(world: World, { s }: Route, { call }: RequestState): MemberIndex {
  return call !== null && call.pinned >= 0 ? call.pinned : Math.max(0, world.state.services[s].leader)
}

/** The error with which a member answers a request that it has worked on, or `OK`. */
export function refusalOf(world: World, { route, member }: RouteTarget, request: RequestState): number {
  const { s, service, goesToLeader } = route
  const { ownUp, servingMembers } = world.state.services[s]
  if (!isProtocol(service.redundancy)) {
    const members = service.pods?.replicas ?? service.members.length
    return 2 * servingMembers > members ? OK : NO_QUORUM
  }
  if (!goesToLeader) return ownUp ? OK : NO_QUORUM
  const serves = world.state.processes[world.plan.firstProcess[s] + member].status?.serving === true
  return ownUp && (serves || isPinned(request)) ? OK : NO_PRIMARY
}
