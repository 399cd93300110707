/** Without `network`, all links take the same half millisecond, so no member is nearer than another. */

import { say } from '../../base/diagnostics/index.js'
import { needsRequests } from '../../results/index.js'
import type { Root } from '../language/root.js'
import type { Scenario, Workload } from '../scenario.js'
import { nearestFirst } from '../services/link-classes.js'
import { nodesByMember } from '../services/standby.js'
import type { Warn } from './warn.js'

export function warnOfUnstatedLinks(root: Root, scenario: Scenario, warn: Warn): void {
  const targets = [...scenario.expectations, ...(scenario.differences ?? [])].filter(needsRequests)
  // A file for a comparison often has no target on requests.
  const asked = new Set(
    targets.length === 0 ? scenario.workloads : targets.flatMap(({ subject }) => workloadsBehind(scenario, subject)),
  )
  for (const [s, { name, namePlace }] of root.services.entries()) {
    if (scenario.services[s].nearest !== true || domainsOf(scenario, s).length < 2) continue
    const from = [...asked].filter(({ service }) => service === s).flatMap(one => originsOf(scenario, one))
    if (from.length === 0 || from.some(domain => nearestFirst(scenario, s, domain).length > 1)) continue
    warn(
      'S395',
      namePlace,
      say`${'nearest'} of ${name} has no effect, because all its members are equally near`,
      [
        from.includes(null)
          ? say`place the workload with ${'in'}, and state the latencies under ${'network'}`
          : say`state the latencies within and between its zones or regions under ${'network'}`,
      ],
      { services: [name], families: ['requests', 'latency', 'balance'] },
    )
  }
}

/** The workload of that name, or those to the service of that name, with all calls that they cause. */
function workloadsBehind({ workloads, services }: Scenario, subject: string): Workload[] {
  const found = new Set(workloads.filter(({ id, service }) => id === subject || services[service].id === subject))
  for (const { service } of found) for (const next of workloads) if (next.caller === service) found.add(next)
  return [...found]
}

/** The innermost domains of the nodes of a service; -1 for a node in none. */
const domainsOf = ({ services, nodes }: Scenario, s: number): number[] => [
  ...new Set(
    nodesByMember(services, s)
      .flat()
      .map(n => nodes[nodes[n].pod?.home ?? n].domain),
  ),
]

/** Null stands for clients outside the cluster. */
const originsOf = (scenario: Scenario, { caller, forwarded, domain }: Workload): (number | null)[] =>
  caller === undefined || forwarded ? [domain ?? null] : domainsOf(scenario, caller)
