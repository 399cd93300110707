/** Choices of a member that no balancing policy makes: by geography, for a service of services, and for a hedge. */
import { nearestFirst } from '../../../scenario/index.js'
import { domainOfEndpoint } from '../network/links.js'
import type { MemberIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { callerOf } from './place.js'
import type { Route } from './routes.js'
import type { MemberState, Routed } from './state.js'

/** Whether neither a health check nor an operator keeps new requests from a member. */
export const isOffered = ({ eligible, drainedBy = -1, weightlessBy = -1 }: MemberState): boolean =>
  eligible && drainedBy < 0 && weightlessBy < 0

/** The next member in turn that `isAble` accepts, among the nearest such ones if the service asks for that; -1 if there is none. */
export function nextAble(
  world: World,
  route: Route,
  request: Routed,
  isAble: (m: MemberIndex) => boolean,
): MemberIndex {
  const { s, service, clients, byLatency } = route
  const groups =
    byLatency === null
      ? [[...(route.workload.forwards ?? service.members).keys()]]
      : groupsOf(world, s, byLatency, request)
  for (const group of groups) {
    const member = group.find(m => m > clients.leader && isAble(m)) ?? group.find(isAble)
    if (member !== undefined) return (clients.leader = member)
  }
  return -1
}

function groupsOf(world: World, s: number, known: NonNullable<Route['byLatency']>, request: Routed): number[][] {
  const { scenario } = world.plan
  const from = domainOfEndpoint(scenario, callerOf(world, request))
  if (!known.has(from)) known.set(from, nearestFirst(scenario, s, from))
  return known.get(from)!
}
