import { traitsFor } from '../../algorithms/protocols/index.js'
import type { Service } from '../scenario.js'
import { followsReplication } from './replication.js'
import { hasPrimary, replicationOf } from './service-shape.js'

/** Whether the members apply a log of commands, as Raft's do. Only such a protocol has a state to take snapshots of. */
const isConsensus = ({ redundancy }: Service): boolean => traitsFor(redundancy)?.orders.snapshot !== undefined

/**
 * Whether `nines check` runs the rules of `replication` in place of the service's protocol. A user's protocol is always
 * checked itself. So is a consensus protocol whose `replication` says what it does anyway.
 */
export function checksReplication(service: Service): boolean {
  if (!followsReplication(service) || service.redundancy.kind === 'own') return false
  const { copies, minAcks, readFrom } = replicationOf(service)
  return !(isConsensus(service) && 2 * minAcks > copies && readFrom === 'primary')
}

/** The members that `nines check` runs for service `s`, as schedules name them. A controller comes last. */
export function checkedMembers(services: readonly Service[], s: number, nodeIds: readonly string[]): string[] {
  const service = services[s]
  const nodes = service.members.map(node => nodeIds[node])
  if (!checksReplication(service)) return nodes
  // All shards follow the same rules, so the first members stand for the replicas of any.
  const names = (service.of?.map(inner => services[inner].id) ?? nodes).slice(0, replicationOf(service).copies)
  if (!hasPrimary(service)) return names
  let controller = 'controller'
  while (names.includes(controller)) controller = `the-${controller}`
  return [...names, controller]
}
