import type { Setup } from '../../../algorithms/protocols/support/presets.js'

/** Systems that wait for `length` seconds: for a repair, a promotion or a timeout. */
type Waiting = (length: number) => Setup

const crash = (nodes: string, length: number) => `at: 2m, for: ${length}s, crash: [${nodes}]`
const lostLeader = (length: number) => `at: 2m, for: ${3 * length}s, crash-leader: s`
const cut = (groups: string, length: number) => `at: 2m, for: ${length}s, partition: [${groups}]`

const outage =
  (protocol: string, nodes: string): Waiting =>
  length => ({ protocol: `{ ${protocol} }`, faults: [crash(nodes, length)] })
const failover =
  (protocol: (length: number) => string): Waiting =>
  length => ({ protocol: `{ ${protocol(length)} }`, faults: [lostLeader(length)] })

const locks = {
  patroni: 'store: aux',
  'etcd-lock': 'store: aux',
  'consul-lock': 'store: aux',
  'kubernetes-lease': 'store: aux',
}

const consensus = ['raft', 'multi-paxos', 'vsr', 'zab', 'etcd', 'consul', 'zookeeper'].flatMap(name => {
  const protocol = `{ ${name}: {} }`
  const withFaults = (faults: (length: number) => string[]) => (length: number) => ({
    protocol,
    faults: faults(length),
  })
  return Object.entries({
    'without a majority': withFaults(length => [lostLeader(length), `at: 3m, for: ${length}s, crash-leader: s`]),
    'with one of three left': withFaults(length => [crash('db-1, db-2', length)]),
    'with each member cut off': withFaults(length => [cut('[db-1], [db-2], [db-3]', length)]),
    'with a minority cut off': withFaults(length => [cut('[db-1], [db-2, db-3]', length)]),
  }).map(([what, setup]): [string, Waiting] => [`${name} ${what}`, setup])
})

const others: { readonly [name: string]: Waiting } = {
  'standby with a promotion': failover(length => `standby: { promotion: ${length}s }`),
  'standby with a timeout': failover(length => `standby: { detector: { timeout: ${length}s } }`),
  'standby with a resync': length => ({ protocol: `{ standby: { resync: ${length}s } }`, faults: [lostLeader(20)] }),
  'standby that waits for the best copy': length => ({
    protocol: '{ standby: { stale: refuse } }',
    faults: [crash('db-1', length), crash('db-2, db-3', 60)],
  }),
  'standby cut from its primary': length => ({
    protocol: '{ standby: {} }',
    faults: [cut('[db-1], [db-2, db-3]', length)],
  }),
  'raft with a timeout': failover(length => `raft: { election-timeout: ${length / 10}s..${length / 5}s }`),
  'redis-sentinel without a majority': outage('redis-sentinel: {}', 'db-1, db-2'),
  'redis-sentinel with a timeout': failover(length => `redis-sentinel: { down-after: ${length}s }`),
  'redis-sentinel with slow clients': failover(length => `redis-sentinel: { clients-learn: ${length}s }`),
  'redis-cluster without a majority': outage('redis-cluster: { other-masters: more }', 'db-1, more-1'),
  'redis-cluster with a timeout': failover(
    length => `redis-cluster: { other-masters: more, cluster-node-timeout: ${length}s }`,
  ),
  'keepalived with slow clients': failover(length => `keepalived: { clients-learn: ${length}s }`),
  'keepalived with a delayed preemption': length => ({
    protocol: `{ keepalived: { preempt_delay: ${length}s } }`,
    faults: [lostLeader(20)],
  }),
  'patroni with a timeout': failover(length => `patroni: { store: aux, ttl: ${length}s }`),
  'consul-lock with a delay': failover(length => `consul-lock: { store: aux, lock-delay: ${length / 10}s }`),
}

const ofLocks = Object.entries(locks).flatMap(([name, settings]): [string, Waiting][] => [
  [`${name} without a majority`, outage(`${name}: { ${settings} }`, 'aux-1, aux-2')],
  [`${name} with a promotion`, failover(length => `${name}: { ${settings}, promotion: ${length}s }`)],
])

export const longWaits: readonly (readonly [name: string, setup: Waiting])[] = [
  ...consensus,
  ...Object.entries(others),
  ...ofLocks,
]
