/** By default one balancer sees all requests to a service. Callers with a sidecar or a client library each have their own. */
import { say } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { policyTraits } from '../traffic/policy-traits.js'
import { countServing } from '../traffic/slots.js'
import type { Warn } from './warn.js'

export function warnOfSharedBalancers(root: Root, { services, workloads }: Scenario, warn: Warn): void {
  for (const [s, { name, namePlace, value }] of root.services.entries()) {
    const { balancer, members } = services[s]
    if (balancer === null || members.length < 2 || (value.balancer?.instances ?? null) !== null) continue
    if (!policyTraits(balancer).watchesRequests) continue
    const calls = workloads.filter(({ service, forwarded }) => service === s && !forwarded)
    const callers = new Set(calls.flatMap(({ caller }) => (caller === undefined ? [] : [services[caller]])))
    const count = [...callers].reduce((sum, caller) => sum + countServing(caller), 0)
    if (count < 2) continue
    warn('S366', namePlace, say`the ${count} callers of ${name} share one balancer, which sees all their requests`, [
      say`if each has its own, as with sidecars, write ${`instances: ${count}`} in ${'balancer'}; for one proxy, write ${'instances: 1'}`,
    ])
  }
}
