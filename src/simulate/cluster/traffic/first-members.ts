/**
 * Where the users of a sticky balancer are when requests begin. A new instance of the policy places them as if all members
 * were well, so that the instance of the trial keeps its state.
 */
import { findOwnPolicy, hashesKeys } from '../../../scenario/index.js'
import type { MemberIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { nextAble } from './choosing.js'
import type { FirstMembers } from './cookie-state.js'
import { askOf } from './policy-host.js'
import type { Route } from './routes.js'

/** Further users repeat the table, which is this long for each member at most, and no shorter than the second number. */
const PLACES = { perMember: 20, least: 1000 }
const TRIED_KEYS = 64
/** Policies that weigh latencies see the same at every member. */
const ANSWER = { outcome: 'ok', status: 200, latency: 1000 } as const

/** A user's policy is taken to hash if it gives each key the same member twice, and not one member to all. */
export function followsKeys(memberOf: (key: number) => MemberIndex): boolean {
  const pairs = Array.from({ length: TRIED_KEYS }, (_, key) => [memberOf(key), memberOf(key)])
  return pairs.every(([first, second]) => first === second) && new Set(pairs.flat()).size > 1
}

export function placeUsers(world: World, route: Route, users: number): FirstMembers {
  const { service, host } = route
  const policy = host!.policy.init(host!.config)
  for (const server of service.members.keys()) {
    if (isAbsent(route, server)) {
      host!.policy.tell(host!.config, policy, { kind: 'down', server, now: 0, membership: true })
    }
  }
  const place = (user: number): MemberIndex => serveUser(world, route, policy, user)
  const goesByKeys = findOwnPolicy(service) === null ? hashesKeys(service) : followsKeys(place)
  if (goesByKeys) return { placedAt: world.now, table: null, policy }

  const length = Math.min(users, Math.max(PLACES.least, PLACES.perMember * service.members.length))
  const table: MemberIndex[] = []
  // They are shuffled as they come (Fisher and Yates), because the busiest users have the lowest numbers.
  for (let user = 0; user < length; user++) {
    const other = host!.picks.below(user + 1)
    table[user] = table[other]
    table[other] = place(user)
  }
  return { placedAt: world.now, table, policy }
}

/** Returns -1 if there was no member for the user. */
export function findFirstMember(world: World, route: Route, first: FirstMembers, user: number | string): MemberIndex {
  const { table, policy } = first
  if (table === null) return serveUser(world, route, policy, user)
  return table[(typeof user === 'number' ? user : hashText(user)) % table.length]
}

const hashText = (text: string): number =>
  [...text].reduce((hash, character) => (Math.imul(hash, 31) + character.charCodeAt(0)) >>> 0, 0)

const isAbsent = ({ service, pool }: Route, m: MemberIndex): boolean =>
  service.pods !== undefined && !pool.members[m].eligible

/** Lets the policy pick a member for one request of a user, which is answered before the next one comes. */
function serveUser(world: World, route: Route, state: object, key: number | string): MemberIndex {
  const { policy, config, picks } = route.host!
  const id = typeof key === 'number' ? key + 1 : 1
  const request = { id, tried: [], key, workload: route.w, call: null }
  if (route.byLatency !== null) return nextAble(world, route, request, m => !isAbsent(route, m))
  const { now } = world
  const { server, wait } = policy.pick(config, state, askOf(world, request), picks)
  if (server < 0 || wait) {
    policy.tell(config, state, { kind: 'gone', id, now })
    return server
  }
  policy.tell(config, state, { kind: 'sent', server, id, now })
  policy.tell(config, state, { kind: 'ended', server, id, now, ending: ANSWER, again: false })
  return server
}
