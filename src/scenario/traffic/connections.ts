import type { Scenario, Workload } from '../scenario.js'
import { policyTraits } from './policy-traits.js'
import type { HeldConnections } from './requests.js'

export type ConnectedWorkload = Workload & { readonly connections: HeldConnections }

/** The workloads that hold connections to service `s`. */
export const connectedTo = ({ workloads }: Pick<Scenario, 'workloads'>, s: number): ConnectedWorkload[] =>
  workloads.filter((one): one is ConnectedWorkload => one.service === s && one.connections !== undefined)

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
  const { placement } = policyTraits(balancer)
  if (placement === 'other') return 'at-once'
  return placement === 'in-turn' && connections.lifetime !== undefined ? 'gradually' : 'never'
}
