import { formatRate, grouped, printRatio } from '../../../base/units/index.js'
import type { SystemFailure, SystemPod, SystemView } from '../../../results/index.js'
import { leadService, machinesOf, type Scenario, writtenServices } from '../../../scenario/index.js'
import type { MapTree } from '../../../scenario/variants/index.js'
import { domainFailures, faultOf, nodeFailures } from './failures.js'
import { queuesOf } from './queues.js'
import { retriesOf } from './retries.js'
import { rolesOf, serviceOf } from './services.js'

/** The parts of a scenario, their places, and what depends on what. With the `written` file, policies keep their names. */
export function systemOf(scenario: Scenario, written?: MapTree): SystemView {
  const profiles: (readonly SystemFailure[])[] = []
  const places = new Map<string, number>()
  const profileOf = (failures: readonly SystemFailure[]): number => {
    // A distribution from a CSV file may have thousands of values, and thousands of nodes share it.
    const key = JSON.stringify(failures, (name, value) => (name === 'values' ? fingerprintOf(value) : value))
    if (!places.has(key)) places.set(key, profiles.push(failures) - 1)
    return places.get(key)!
  }
  const machines = machinesOf(scenario)
  const pods: SystemPod[][] = machines.map(() => [])
  for (const set of scenario.kubernetes?.sets ?? []) {
    for (const slot of set.slots.slice(0, set.replicas).map(n => scenario.nodes[n]))
      pods[slot.pod!.home].push({ id: slot.id, group: set.id, profile: profileOf(nodeFailures(slot)) })
  }
  const services = writtenServices(scenario)
    .filter(({ ofFallbacks }) => !ofFallbacks)
    .map((_, s) => serviceOf(scenario, s, written))
  const roles = rolesOf(scenario)
  return {
    name: scenario.name,
    subject: services[leadService(scenario)]?.id ?? '',
    domains: scenario.domains.map(domain => {
      const { id, kind, parent } = domain
      return { id, kind, parent, profile: profileOf(domainFailures(domain)) }
    }),
    nodes: machines.map((node, n) => {
      const { id, group, domain } = node
      const note = roles.get(n) ?? (node.speed < 1 ? `speed ${printRatio(node.speed)}` : undefined)
      return { id, group, domain, ...(note && { note }), profile: profileOf(nodeFailures(node)), pods: pods[n] }
    }),
    services,
    workloads: scenario.workloads
      .filter(({ caller }) => caller === undefined)
      .map(({ id, service, rate, arrivals }) => ({
        id,
        service,
        load: arrivals?.kind === 'clients' ? `${grouped(arrivals.count)} at once` : formatRate(rate),
      })),
    ...retriesOf(scenario),
    ...queuesOf(scenario),
    faults: scenario.faults.map(fault => faultOf(scenario, fault)),
    profiles,
  }
}

const fingerprintOf = (values: readonly number[]): string => `${values.length} ${values.reduce((a, b) => a + b, 0)}`
