/**
 * Which faults are alike for requests. A sample of a few occurrences stands for all of a kind, so faults that can differ
 * much in their harm must not share one.
 */
import { dividesKeys, findOwnPolicy, type Scenario } from '../../../scenario/index.js'
import type { Plan } from '../world/plan.js'

/** Keys load members unequally. With more members than this, none has so much that it needs a kind of its own. */
const FEW_MEMBERS = 8

/** A name for each cause of the plan. `called` are the services with requests. */
export function nameCauses({ scenario, causes, sources }: Plan, called: readonly number[]): string[] {
  const { domains } = scenario
  const hasPlaces = scenario.services.some(one => one.nearest) || scenario.workloads.some(one => 'domain' in one)
  const ofNodes = nameNodes(scenario, called, hasPlaces)
  return causes.map(({ id }, cause) => {
    if (cause >= sources.length) return id
    const { failure, node, domain } = sources[cause]
    if (node >= 0) return `${ofNodes[node]}/${failure}`
    return domain < 0 ? id : `${domains[domain][hasPlaces ? 'id' : 'kind']}/${failure}`
  })
}

/** Nodes have the name of their group if all of it are alike, and otherwise that of the first one like them. */
function nameNodes(scenario: Scenario, called: readonly number[], hasPlaces: boolean): string[] {
  const { nodes, services } = scenario
  const traits = nodes.map(({ speed, domain }) => `${speed} ${hasPlaces ? domain : ''}`)
  for (const s of called)
    for (const [m, n] of services[s].members.entries()) traits[n] += describeMember(scenario, s, m)
  const names: string[] = []
  for (const [group, ofGroup] of Map.groupBy([...nodes.keys()], n => nodes[n].group)) {
    const kinds = Map.groupBy(ofGroup, n => traits[n])
    for (const alike of kinds.values()) for (const n of alike) names[n] = kinds.size === 1 ? group : nodes[alike[0]].id
  }
  return names
}

/** The settings that give a member more or less work than others of its service. */
function describeMember({ services }: Scenario, s: number, m: number): string {
  const service = services[s]
  const { balancer, members, work, errors, slots, sharding } = service
  const config = balancer?.config ?? { policy: 'round-robin' }
  const told = 'policy' in config ? { weight: config.weights?.[m] } : { ...config.config.servers[m], name: '' }
  const goesByKeys = dividesKeys(service) || sharding !== undefined || findOwnPolicy(service) !== null
  const place = goesByKeys && members.length <= FEW_MEMBERS ? m : null
  return JSON.stringify([s, told, work?.[m], errors?.[m], slots?.[m], place])
}
