/** Without a primary, any member that clients reach coordinates a request, and must reach enough replicas. */
import type { Hits } from '../faults/fault-kinds.js'
import type { Scenario, Service } from '../scenario.js'
import { hasPrimary, isProtocol } from './service-shape.js'

/** The number of replicas that a coordinator of service `s` must reach; null if it needs no other member. */
export function replicasNeeded({ services }: Pick<Scenario, 'services'>, s: number): number | null {
  const { sharding, readsOf } = services[s]
  const written = services[readsOf ?? s]
  if (hasPrimary(written)) return null
  if (written.replication === undefined) return plainQuorumOf(written)
  const { acks, readFrom } = written.replication
  const needed = readsOf === undefined ? acks : (readFrom as number)
  return sharding?.needs ?? (needed > 1 ? needed : null)
}

/** The size of a quorum of nodes that no block `replication` describes: a majority, or the replicas that a shard needs. */
function plainQuorumOf({ redundancy, sharding, needsMajority, of }: Service): number | null {
  const isMajority = needsMajority === true && of === undefined && !isProtocol(redundancy)
  const needed = sharding?.needs ?? (isMajority ? redundancy.needs : 1)
  return needed > 1 ? needed : null
}

/** Whether it matters to a service which of its members reach each other. */
export const needsPeers = (scenario: Pick<Scenario, 'services'>, s: number): boolean =>
  isProtocol(scenario.services[s].redundancy) || replicasNeeded(scenario, s) !== null

/**
 * Whether a cut takes away exactly those members that it hides from the clients. It then acts like their crash, and it
 * is enough to count the members that serve.
 */
export function onlyIsolates(members: readonly number[], hits: Hits): boolean {
  const separates: Hits = (a, b) => hits(a, b) || hits(b, a)
  const hidden = members.map(n => separates(-1, n))
  return members.every((a, i) => hidden[i] || members.every((b, j) => i === j || separates(a, b) === hidden[j]))
}
