/** Attempts whose client has left, and for whose answer the proxy still waits. Each keeps its place in the proxy's limit. */
import { TIMEOUT } from '../world/events.js'
import type { RequestIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { notifyBalancer } from './attempts.js'
import type { Route } from './routes.js'
import type { RequestState } from './state.js'

declare module '../world/state.js' {
  interface WorldState {
    /** By the number of the attempt: its service, and the number that the policy has for it. Absent until there is one. */
    awaited?: Record<number, { readonly service: ServiceIndex; readonly id: number }>
  }
}

/** Lets the proxy wait until the answer comes, or until its own timeout. Both events name an attempt that no request has any more. */
export function awaitAnswer(
  world: World,
  { s, service, workload }: Route,
  r: RequestIndex,
  request: RequestState,
): void {
  const { serial, id, sentAt, connected } = request
  const timeout = connected
    ? workload.timeout
    : Math.min(workload.timeout, service.balancer!.connectTimeout ?? Infinity)
  world.state.awaited ??= {}
  world.state.awaited[serial] = { service: s, id }
  world.sim.schedule(Math.max(world.now, sentAt + timeout), TIMEOUT, r, 0, serial)
}

/** Handles the answer or the timeout of an attempt that its client has given up. */
export function endAwaited(world: World, serial: number): void {
  const { awaited } = world.state
  const attempt = awaited?.[serial]
  if (awaited === undefined || attempt === undefined) return
  delete awaited[serial]
  notifyBalancer(world, attempt.service, { kind: 'gone', id: attempt.id, now: world.now })
}
