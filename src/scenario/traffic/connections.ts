import { placementBy } from '../../algorithms/balancers/index.js'
import type { BalancerUse, PolicyUse, Scenario, Workload } from '../scenario.js'
import type { HeldConnections } from './requests.js'

export type ConnectedWorkload = Workload & { readonly connections: HeldConnections }

/** The workloads that hold connections to service `s`. */
export const connectedTo = ({ workloads }: Pick<Scenario, 'workloads'>, s: number): ConnectedWorkload[] =>
  workloads.filter((one): one is ConnectedWorkload => one.service === s && one.connections !== undefined)

export const namedPolicy = ({ config }: BalancerUse): PolicyUse =>
  'policy' in config ? { name: config.policy, config: { servers: [] } } : config

/**
 * Whether chance decides how many connections of a workload each member has: `never`, `at-once`, or `gradually`, where
 * they begin even and drift apart as they are replaced.
 */
export function chanceInPlacement(
  { services }: Scenario,
  { service, connections }: ConnectedWorkload,
): 'never' | 'gradually' | 'at-once' {
  const { balancer, members } = services[service]
  if (balancer === null || members.length < 2) return 'never'
  const { name, config } = namedPolicy(balancer)
  const placement = placementBy(name, config)
  if (placement === 'other') return 'at-once'
  return placement === 'in-turn' && connections.lifetime !== undefined ? 'gradually' : 'never'
}
