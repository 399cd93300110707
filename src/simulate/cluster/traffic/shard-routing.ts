/** A request to a sharded service goes to a replica of its key's shard. The balancer chooses only among those. */
import type { Choice } from '../../../algorithms/balancers/index.js'
import { avalanche } from '../../../base/random/index.js'
import { dividesKeys, policyTraits } from '../../../scenario/index.js'
import { numberOfKey, replicasOfKey } from '../services/sharded-service.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { isOffered, nextAble } from './choosing.js'
import { askOf, type PolicyHost, servePolicy } from './policy-host.js'
import type { Route } from './routes.js'
import type { RequestState } from './state.js'

const beginningAt = (members: readonly MemberIndex[], first: number): MemberIndex[] => [
  ...members.slice(first),
  ...members.slice(0, first),
]

/** The replicas of a key, in the order in which a policy that keeps each key at one member tries them. */
export function replicasByKey(world: World, s: ServiceIndex, key: number | string): MemberIndex[] {
  const replicas = replicasOfKey(world, s, world.plan.scenario.services[s].sharding!, key)
  return beginningAt(replicas, (avalanche(~numberOfKey(key)) >>> 0) % replicas.length)
}

/** The policy is asked for each replica as for the member in a cookie, so that its limits, queues and ejections apply. */
export function pickReplica(world: World, route: Route, host: PolicyHost, request: RequestState): Choice {
  for (const member of replicasInOrder(world, route, host, request)) {
    const choice = host.policy.keep!(host.config, host.state, askOf(world, request), member, host.picks)
    if (host.active) servePolicy(world, host)
    if (choice !== null && (choice.server >= 0 || choice.wait)) return choice
  }
  return { server: -1, wait: false }
}

function replicasInOrder(world: World, route: Route, host: PolicyHost, request: RequestState): MemberIndex[] {
  const { s, service, pool } = route
  const offered = replicasByKey(world, s, request.key).filter(m => isOffered(pool.members[m]))
  const untried = offered.filter(m => !request.tried.includes(m))
  const able = untried.length > 0 ? untried : offered
  if (able.length <= 1 || dividesKeys(service)) return able
  if (route.byLatency !== null) return [nextAble(world, route, request, m => able.includes(m))]
  // Each shard has other replicas, so turns among all members would favour some.
  const drawn = beginningAt(able, host.picks.below(able.length))
  if (!policyTraits(service.balancer!).watchesRequests) return drawn
  return drawn.sort((a, b) => pool.members[a].inFlight - pool.members[b].inFlight)
}
