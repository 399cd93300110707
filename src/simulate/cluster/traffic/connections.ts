/**
 * The connections that clients hold. To a balancing policy each is one long request: it is sent when the connection
 * opens, and ends when it closes. The attempts on a connection pass the policy by.
 */
import type { Ending, PolicyEvent, Retry } from '../../../algorithms/balancers/index.js'
import { sample, sampleEquilibrium } from '../../../base/random/index.js'
import { countBusiest } from '../../tallies/index.js'
import { blockersOf, isLive } from '../fleet/nodes.js'
import { memberOn, servicesOn } from '../fleet/placement.js'
import { areLinked, isCut } from '../network/cuts.js'
import { CONNECTION_DEAD } from '../world/events.js'
import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { nextAble } from './choosing.js'
import { isClosed } from './closed-ports.js'
import type { Connection } from './connection-state.js'
import { clientsOf } from './place.js'
import { balancersRetry, choose, servePolicy } from './policy-host.js'
import { type Route, type RouteTarget, routeOf, targetOf } from './routes.js'
import type { RequestState } from './state.js'

/** How a policy hears of a connection that was established, whatever ends it. */
const ORDERLY: Ending = { outcome: 'ok', status: 200, latency: 0 }

const AT_ONCE: Retry = { again: true, delay: 0 }

/** A policy with a queue is refused beside connections, so none releases anything. */
function tellPolicy(world: World, { host }: Route, event: PolicyEvent): void {
  host!.policy.tell(host!.config, host!.state, event)
  if (host!.active) servePolicy(world, host!)
}

/** Gives an attempt the next connection in turn, or the same one if the balancer repeats it. A closed one is opened. */
export function takeConnection(world: World, route: Route, request: RequestState, isRepeated: boolean): Connection {
  const table = route.connections!
  if (!isRepeated) {
    request.connection = table.next
    table.next = (table.next + 1) % table.all.length
  }
  const connection = table.all[request.connection!]
  if (connection.stage === 'open' || connection.stage === 'lost')
    if (connection.endsAt <= world.now) closeConnection(world, route, connection)
  if (connection.stage === 'closed') beginOpening(world, route, connection, request.serial)
  if (connection.member < 0 && connection.repeatsAt <= world.now) pickMember(world, route, connection, request.serial)
  request.lostBy = connection.lostBy
  return connection
}

function beginOpening(world: World, { w, workload }: Route, connection: Connection, id: number): void {
  const { lifetime } = workload.connections!
  const stream = world.tools.draws.connections(w)
  const isFirst = connection.id === 0
  if (isFirst) connection.key = stream.uint32()
  connection.stage = 'opening'
  connection.id = id
  // The first connections have the ages of the long run. Otherwise those with a constant lifetime would end together.
  if (lifetime !== undefined) connection.endsAt = world.now + (isFirst ? sampleEquilibrium : sample)(lifetime, stream)
}

/** Asks the balancer for a member. Without one, the connection is closed. */
function pickMember(world: World, route: Route, connection: Connection, serial: number): void {
  const host = route.host!
  const server =
    route.byLatency === null
      ? choose(world, host, connection).server
      : nextAble(world, route, connection, m => host.plain!.backends[m].eligible)
  if (server < 0) return closeConnection(world, route, connection)
  connection.member = server
  connection.pickedFor = serial
  connection.tried.push(server)
  watchSilence(world, route, connection)
  tellPolicy(world, route, { kind: 'sent', server, id: connection.id, now: world.now })
}

export function closeConnection(world: World, route: Route, connection: Connection, ending = ORDERLY): void {
  const { id, member: server } = connection
  const { now } = world
  connection.stage = 'closed'
  connection.member = connection.lostBy = -1
  connection.tried.length = 0
  watchSilence(world, route, connection)
  tellPolicy(
    world,
    route,
    server < 0 ? { kind: 'gone', id, now } : { kind: 'ended', server, id, now, ending, again: false },
  )
}

function establish({ host }: Route, connection: Connection): void {
  connection.stage = 'open'
  host!.policy.connected?.(host!.state, connection.member, connection.id)
}

/** The connection of an attempt; null if that has closed since, even if another has taken its place. */
export function connectionUnder({ connections }: Route, request: RequestState): Connection | null {
  const connection = connections!.all[request.connection!]
  return connection.stage !== 'closed' && connection.id <= request.serial ? connection : null
}

/** Whether the balancer has given up the member that an attempt went to, and tries to connect again. */
const hasMovedOn = (connection: Connection, { serial }: RequestState): boolean =>
  connection.member < 0 || serial < connection.pickedFor

/** Notes that an attempt has reached a running process. Returns false if that process does not know its connection. */
export function arriveOnConnection({ route, backend, slots }: RouteTarget, request: RequestState): boolean {
  const connection = connectionUnder(route, request)
  if (connection === null || hasMovedOn(connection, request)) return true
  const { whenFull, queue } = route.service
  const isRefused = whenFull === 'refuse' && backend.waiting.length >= queue && backend.working.length >= slots
  if (connection.stage === 'opening' && !isRefused) establish(route, connection)
  return connection.stage !== 'lost'
}

/**
 * Ends the connection of an attempt that got no answer. The balancer may try again only if it has not connected yet,
 * because it cannot send a request twice. All attempts that wait for that connection then follow it.
 *
 * @returns the balancer's decision if it repeats the attempt, otherwise null
 */
export function endOnConnection(world: World, route: Route, request: RequestState, ending: Ending): Retry | null {
  const connection = ending.outcome === 'ok' ? null : connectionUnder(route, request)
  if (connection === null) return null
  const wasSent = request.connected || ending.outcome === 'reset'
  if (hasMovedOn(connection, request)) return wasSent ? null : AT_ONCE
  const isConnecting = connection.stage === 'opening' && !wasSent
  if (!isConnecting && ending.outcome === 'timeout' && outlivesTimeouts(route)) return null
  const retry = isConnecting ? balancersRetry(world, route.s, connection, ending) : null
  if (retry === null || !retry.again) {
    closeConnection(world, route, connection, isConnecting ? ending : ORDERLY)
    return null
  }
  const { id, member: server } = connection
  connection.member = -1
  connection.repeatsAt = world.now + retry.delay
  watchSilence(world, route, connection)
  tellPolicy(world, route, { kind: 'ended', server, id, now: world.now, ending, again: true })
  return AT_ONCE
}

const outlivesTimeouts = ({ workload }: Route): boolean => (workload.connections!.deadAfter ?? 'timeout') !== 'timeout'

/**
 * A client stops waiting before the balancer has ended its attempt, or between two tries to connect. With HTTP/1 it can
 * say so only by closing the connection, which the balancer does not hold against the member.
 */
export function leaveConnection(world: World, route: Route, request: RequestState): void {
  const connection = outlivesTimeouts(route) ? null : connectionUnder(route, request)
  if (connection !== null) closeConnection(world, route, connection)
}

/**
 * With `deadAfter`, a client pings the member of each connection. This starts the wait when the member falls silent, and
 * ends it when the member answers again. A member that is only slow answers pings.
 */
function watchSilence(world: World, route: Route, connection: Connection): void {
  const { deadAfter } = route.workload.connections!
  if (typeof deadAfter !== 'object') return
  const isSilent = connection.member >= 0 && (connection.stage === 'lost' || !answersPings(world, route, connection))
  if (isSilent === connection.giveUp >= 0) return
  if (isSilent) {
    const at = Math.round(world.now + sample(deadAfter, world.tools.draws.connections(route.w)))
    connection.giveUp = world.sim.schedule(Math.min(at, world.plan.to + 1), CONNECTION_DEAD, route.w, connection.index)
  } else {
    world.sim.cancel(connection.giveUp)
    connection.giveUp = -1
  }
}

function answersPings(world: World, route: Route, { member }: Connection): boolean {
  const { node } = targetOf(world, route, member)
  return isLive(world, node) && areLinked(world, node, clientsOf(world, route.w))
}

/** Called when a fault of links has begun or ended. */
export function watchAllConnections(world: World): void {
  for (const route of connectedRoutes(world).filter(outlivesTimeouts))
    for (const connection of route.connections!.all) watchSilence(world, route, connection)
}

function connectedRoutes(world: World): Route[] {
  return world.plan.connected.map(w => routeOf(world, w))
}

/** Opens the connections that the warm-up has not used, so that clients hold all of them when measuring begins. */
export function openUnusedConnections(world: World): void {
  for (const route of connectedRoutes(world)) {
    for (const connection of route.connections!.all) {
      if (connection.id !== 0) continue
      beginOpening(world, route, connection, ++world.state.attempts)
      pickMember(world, route, connection, connection.id)
      if (connection.member >= 0 && isLive(world, targetOf(world, route, connection.member).node))
        establish(route, connection)
    }
  }
}

/**
 * A process that exits or shuts down closes its connections, and their clients hear of it at once. A machine that is
 * lost says nothing, so each of its connections fails one more attempt, even after its return.
 */
export function endConnectionsOn(world: World, n: NodeIndex): void {
  if (world.plan.connected.length === 0) return
  for (const route of connectedRoutes(world)) {
    if (!servicesOn(world, n).includes(route.s)) continue
    const isHeard = isClosed(world, route.s, n) && !isCut(world, n, clientsOf(world, route.w))
    const hasEnded = isHeard || !world.state.nodes[n].running
    if (!hasEnded && !outlivesTimeouts(route)) continue
    const member = memberOn(world, route.s, n)
    const [cause = world.currentSource] = blockersOf(world, n)
    for (const connection of route.connections!.all) {
      if (connection.member !== member) continue
      if (connection.stage === 'open' && isHeard) closeConnection(world, route, connection)
      else if (connection.stage === 'open' && hasEnded) Object.assign(connection, { stage: 'lost', lostBy: cause })
      watchSilence(world, route, connection)
    }
  }
}

/** Called when measuring ends, after the work of the members is known. */
export function countConnections(world: World): void {
  for (const { pool, connections } of connectedRoutes(world)) {
    const tally = pool.attempts!
    for (const member of tally.members) member.connections ??= 0
    for (const { stage, member } of connections!.all) if (stage === 'open') tally.members[member].connections!++
    countBusiest(tally, world.plan.to - world.plan.from)
  }
}
