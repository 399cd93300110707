/** Without `network`, all links take the same half millisecond, also between regions. */

import { say, words } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import { isAbout, needsRequests } from '../../results/index.js'
import type { Root } from '../language/root.js'
import type { Scenario, Workload } from '../scenario.js'
import { classOfDomains, nearestFirst } from '../services/link-classes.js'
import { isProtocol } from '../services/service-shape.js'
import { nodesByMember } from '../services/standby.js'
import type { Warn } from './warn.js'

const DEFAULT_LATENCY = 500

export function warnOfUnstatedLinks(root: Root, scenario: Scenario, warn: Warn): void {
  const targets = [...scenario.expectations, ...(scenario.differences ?? [])].filter(needsRequests)
  const hasDefault = root.network.classes.some(({ name }) => name === 'default')
  for (const { metric, subject } of hasDefault ? [] : targets) {
    const pair = isAbout(metric, 'latency') ? defaultLinkBetweenRegions(scenario, subject) : undefined
    const entry = root.workload.find(({ name }) => name === subject) ?? root.workload[0]
    if (pair === undefined) continue
    warn(
      'S397',
      entry.namePlace,
      say`requests of ${subject} cross ${words(pair)}, and that link takes 500µs by default`,
      [say`write ${'network: { between-regions: { latency: 40ms } }'}, with your time for one way`],
    )
    break
  }
  // A file for a comparison often has no target on requests.
  const asked = new Set(
    targets.length === 0 ? scenario.workloads : targets.flatMap(({ subject }) => workloadsBehind(scenario, subject)),
  )
  for (const [s, { name, namePlace }] of root.services.entries()) {
    if (scenario.services[s].nearest !== true || domainsOf(scenario, s).length < 2) continue
    const from = [...asked].filter(({ service }) => service === s).flatMap(one => originsOf(scenario, one))
    if (from.length === 0 || from.some(domain => nearestFirst(scenario, s, domain).length > 1)) continue
    warn('S395', namePlace, say`${'nearest'} of ${name} has no effect, because all its members are equally near`, [
      from.includes(null)
        ? say`place the workload with ${'in'}, and state the latencies under ${'network'}`
        : say`state the latencies within and between its zones or regions under ${'network'}`,
    ])
  }
}

/** `between us and eu`, for the first two regions whose link is on the way of these requests and has no class. */
export function defaultLinkBetweenRegions(scenario: Scenario, subject: string): string | undefined {
  const { domains, network, services } = scenario
  if (mean(network.classes[0].latency) !== DEFAULT_LATENCY) return undefined
  const regionOf = (d: number): number => (d < 0 || domains[d].kind === 'region' ? d : regionOf(domains[d].parent))
  for (const workload of workloadsBehind(scenario, subject)) {
    const { redundancy, replication } = services[workload.service]
    const to = domainsOf(scenario, workload.service)
    const talks = isProtocol(redundancy) || replication !== undefined
    for (const a of [...originsOf(scenario, workload).filter(d => d !== null), ...(talks ? to : [])]) {
      for (const b of to) {
        const x = regionOf(a)
        const y = regionOf(b)
        if (x >= 0 && y >= 0 && x !== y && classOfDomains(scenario, a, b) === 0)
          return `between ${domains[x].id} and ${domains[y].id}`
      }
    }
  }
  return undefined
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
