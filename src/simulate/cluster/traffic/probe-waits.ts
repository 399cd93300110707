/**
 * The kubelet's probes are answered at once here. In many servers they share the queue of requests, so this file records
 * where they would have failed. It changes no event.
 */
import type { World } from '../world/world.js'
import type { RouteTarget } from './routes.js'

const PROBES = ['readiness', 'liveness'] as const

/** Notes the wait so far of the oldest job in the queue of a member. The queue must not be empty. */
export function noteWait({ now, plan, state }: World, { route, backend }: RouteTarget): void {
  const { pods } = route.service
  if (pods === undefined) return
  const wait = now - backend.waiting[0].queuedAt
  for (const name of PROBES) {
    const probe = plan.scenario.kubernetes!.sets[pods.set][name]
    if (probe === null || wait <= probe.timeout) continue
    const since = ((backend.probesLateSince ??= {})[name] ??= now)
    // The kubelet acts only on several failures in a row, so one slow request is harmless.
    if (now < plan.from || now - since < (probe.failures - 1) * probe.period) continue
    const waits = (state.pools[route.s].probeWaits ??= {})
    waits[name] = Math.max(waits[name] ?? 0, wait)
  }
}
