import type { Scenario } from '../scenario.js'
import { servicesUsed } from '../services/nesting.js'
import { readIdOf } from '../services/reads.js'

/**
 * The services whose state can reach a target; all of them without targets. Null if a target is about anything but a
 * service or a workload, or if parts affect each other through people, spares, dormancy, alerts or a scheduler.
 */
export function targetedServices(scenario: Scenario): ReadonlySet<number> | null {
  const { services, workloads, expectations, differences = [], crews, spares, pagers, kubernetes } = scenario
  if ((crews ?? spares ?? pagers ?? kubernetes) !== undefined) return null
  if (services.some(({ dormancy }) => dormancy !== undefined)) return null
  const targets = [...expectations, ...differences]
  const found = new Set(targets.length === 0 ? services.keys() : [])
  const others = new Set([...scenario.nodes, ...scenario.domains, ...scenario.detectors].map(({ id }) => id))
  for (const { subject, metric } of targets) {
    const named = services.flatMap(({ id }, s) => (id === (readIdOf(subject) ?? subject) ? [s] : []))
    const loaded = workloads.flatMap(({ id, service }) => (id === subject ? [service] : []))
    if (metric === 'cost' || others.has(subject) || named.length + loaded.length === 0) return null
    for (const s of [...named, ...loaded]) found.add(s)
  }
  const neighbours = neighboursOf(scenario)
  for (const s of found) for (const next of neighbours(s)) found.add(next)
  return found
}

/**
 * The services that can affect a service. Beside those that it uses, a caller changes its load, and a service on the
 * same node decides where a fault on its leader strikes.
 */
function neighboursOf({ services, workloads, nodes }: Scenario): (s: number) => number[] {
  const linked = services.map(servicesUsed)
  const link = (a: number, b: number): void => {
    linked[a].push(b)
    linked[b].push(a)
  }
  for (const { caller, service } of workloads) if (caller !== undefined) link(caller, service)
  const firstOnNode = nodes.map(() => -1)
  for (const [s, { members, replication }] of services.entries()) {
    if (replication?.controllers !== undefined) linked[s].push(replication.controllers)
    for (const n of members) {
      if (firstOnNode[n] < 0) firstOnNode[n] = s
      else link(s, firstOnNode[n])
    }
  }
  return s => linked[s]
}
