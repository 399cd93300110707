import type { HostedService } from '../services/protocols.js'
import type { World } from '../world/world.js'
import type { LeapGroup } from './group.js'

/**
 * The protocols that tests validate against full simulation under pauses, refused connections and cut links. A repeated heartbeat
 * or refusal changes nothing in them. Other code may count these, so it is simulated under such faults.
 */
const known: ReadonlySet<HostedService['redundancy']['kind']> = new Set([
  'standby',
  'paxos',
  'raft',
  'multi-paxos',
  'vsr',
  'zab',
  'etcd',
  'consul',
  'zookeeper',
  'mongodb',
  'keepalived',
  'redis-sentinel',
  'redis-cluster',
  'patroni',
  'etcd-lock',
  'consul-lock',
  'kubernetes-lease',
] as const)

/** Whether a group runs one of these protocols, or is a watch, which runs none. */
export function hasKnownProtocol({ plan }: World, { kind, index }: LeapGroup): boolean {
  if (kind === 'watch') return true
  const { redundancy, substitute }: HostedService = plan.scenario.services[index]
  return substitute === undefined && known.has(redundancy.kind)
}
