import type { AnyBuiltInProtocol } from './built-in-protocol.js'
import { describedMultiPaxos } from './paxos/multi/descriptor.js'
import { describedSinglePaxos } from './paxos/single/descriptor.js'
import { describedPaxosLock } from './paxos-lock/descriptor.js'
import { describedConsul } from './presets/consul.js'
import { describedEtcd } from './presets/etcd.js'
import { describedKeepalived } from './presets/keepalived/descriptor.js'
import { describedConsulLock, describedEtcdLock, describedKubernetesLease } from './presets/lock/leases.js'
import { describedPatroni } from './presets/lock/patroni.js'
import { describedRedisCluster } from './presets/redis-cluster/descriptor.js'
import { describedSentinel } from './presets/sentinel/descriptor.js'
import { describedZooKeeper } from './presets/zookeeper.js'
import { describedPrimaryBackup } from './primary-backup/descriptor.js'
import { describedRaft } from './raft/descriptor.js'
import { describedVsr } from './vsr/descriptor.js'
import { describedZab } from './zab/descriptor.js'

/** All protocols that come with the program, by the kind that a scenario gives a service. */
export const builtIn = {
  raft: describedRaft,
  'multi-paxos': describedMultiPaxos,
  zab: describedZab,
  vsr: describedVsr,
  paxos: describedPaxosLock,
  'single-paxos': describedSinglePaxos,
  standby: describedPrimaryBackup,
  'redis-sentinel': describedSentinel,
  'redis-cluster': describedRedisCluster,
  patroni: describedPatroni,
  keepalived: describedKeepalived,
  etcd: describedEtcd,
  zookeeper: describedZooKeeper,
  consul: describedConsul,
  'etcd-lock': describedEtcdLock,
  'consul-lock': describedConsulLock,
  'kubernetes-lease': describedKubernetesLease,
} satisfies { readonly [kind: string]: AnyBuiltInProtocol }

type BuiltIn = typeof builtIn
export type BuiltInKind = keyof BuiltIn
export type BuiltInConfig<K extends BuiltInKind> = ReturnType<BuiltIn[K]['configure']>
/** Protocols whose members are told by a failure detector of the host when another member is silent. */
export type WatchedKind = {
  readonly [K in BuiltInKind]: BuiltIn[K]['settings'] extends { readonly detector: unknown } ? K : never
}[BuiltInKind]
