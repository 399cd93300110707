/** Where the clients of a balancer are, for the policies that keep requests in their zone. */
import { asReceived } from '../resolve/routing.js'
import type { Domain, Scenario, Workload } from '../scenario.js'

/** The zone around a domain, or the domain itself if it is in no zone; null outside all domains. */
export function zoneOfDomain(domains: readonly Domain[], inner: number): string | null {
  for (let at = inner; at >= 0; at = domains[at].parent) if (domains[at].kind === 'zone') return domains[at].id
  return inner < 0 ? null : domains[inner].id
}

/** A pod has the latencies of its first node wherever it runs, and so it has the zone of that node. */
export const zoneOfNode = ({ nodes, domains }: Scenario, n: number): string | null =>
  zoneOfDomain(domains, nodes[nodes[n].pod?.home ?? n].domain)

/** The zone of a workload's clients, or that of each member of its caller. */
export function zonesOfClients(scenario: Scenario, workload: Workload): (string | null)[] {
  const { workloads, services, nodes, domains } = scenario
  if (workload.forwarded) {
    const w = workloads.indexOf(workload)
    return zonesOfClients(scenario, workloads.find(({ forwards }) => forwards?.includes(w))!)
  }
  if (workload.caller === undefined) return [zoneOfDomain(domains, workload.domain ?? -1)]
  return services[workload.caller].members.filter(n => !nodes[n].pod?.vacant).map(n => zoneOfNode(scenario, n))
}

/** The mean rate of requests to a service from each zone. The members of a caller are taken to send equal shares. */
export function ratesByZone(scenario: Scenario, s: number): Record<string, number> {
  const { workloads, services } = scenario
  const rates = new Map<string, number>()
  for (const workload of workloads.filter(({ service }) => service === s)) {
    const zones = zonesOfClients(scenario, workload)
    const rate = asReceived(workload, services, workloads).rate / zones.length
    for (const zone of zones) if (zone !== null) rates.set(zone, (rates.get(zone) ?? 0) + rate)
  }
  return Object.fromEntries(rates)
}
