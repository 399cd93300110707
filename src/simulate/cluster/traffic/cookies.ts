/** Sticky sessions: the member that the cookie of each user names. All instances of a balancer read the same cookie. */
import type { Choice } from '../../../algorithms/balancers/index.js'
import { usersOfBalancer } from '../../../scenario/index.js'
import type { MemberIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { Cookie, Cookies } from './cookie-state.js'
import { findFirstMember, placeUsers } from './first-members.js'
import { askOf, servePolicy } from './policy-host.js'
import type { Route } from './routes.js'
import type { RequestState } from './state.js'

function openCookies(world: World, route: Route): Cookies {
  if (route.clients.cookies === undefined) {
    const { kind, count } = usersOfBalancer(world.plan.scenario, route.w)
    route.clients.cookies = {
      fixedUsers: kind === 'fixed' ? count : null,
      firstUsers: kind === 'visitors' ? count : null,
      first: placeUsers(world, route, count),
      later: {},
      laterCount: 0,
    }
  }
  return route.clients.cookies
}

const findUser = ({ fixedUsers }: Cookies, key: number | string): number | string =>
  fixedUsers === null ? key : Number(key) % fixedUsers

/** The member in the cookie of the user with this key; -1 if the user has none, or it names a pod that is gone. */
export function readCookie(world: World, route: Route, key: number | string): MemberIndex {
  const cookies = openCookies(world, route)
  const user = findUser(cookies, key)
  const later: Cookie | undefined = cookies.later[`#${user}`]
  if (later === undefined && cookies.firstUsers !== null && Number(user) >= cookies.firstUsers) return -1
  const member = later?.member ?? findFirstMember(world, route, cookies.first, user)
  if (member < 0) return -1
  // A new pod takes the slot of an old one, but not its address.
  const { createdAt = 0 } = route.pool.members[member]
  return createdAt > (later?.setAt ?? cookies.first.placedAt) ? -1 : member
}

/** Asks the policy whether a request may go to the member in its cookie. Returns null if the policy has to pick one. */
export function followCookie(world: World, route: Route, request: RequestState): Choice | null {
  const host = route.host!
  const member = readCookie(world, route, request.key)
  if (member < 0) return null
  const choice = host.policy.keep!(host.config, host.state, askOf(world, request), member, host.picks)
  if (host.active) servePolicy(world, host)
  return choice
}

/** The cookie comes with an answer, so a user whose attempt gets none keeps the old one. */
export function setCookie(world: World, route: Route, key: number | string, member: MemberIndex): void {
  if (readCookie(world, route, key) === member) return
  const cookies = openCookies(world, route)
  const name = `#${findUser(cookies, key)}`
  if (cookies.later[name] === undefined) cookies.laterCount++
  cookies.later[name] = { member, setAt: world.now }
  forgetLeftVisitors(world, cookies)
}

/** Visitors never return, so their cookies would fill the memory of a long trial. */
function forgetLeftVisitors({ state }: World, cookies: Cookies): void {
  if (cookies.firstUsers === null || cookies.laterCount <= 4 * cookies.firstUsers) return
  const names = state.workloads.flatMap(({ visitors }) => visitors.map(visitor => `#${visitor}`))
  const kept = names.filter(name => cookies.later[name] !== undefined)
  cookies.later = Object.fromEntries(kept.map(name => [name, cookies.later[name]]))
  cookies.laterCount = 0
}
