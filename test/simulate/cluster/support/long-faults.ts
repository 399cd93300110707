/** Protocols and faults for the tests of skipping under faults. The service `s` runs on `db-1` to `db-3`. */

export const protocols: { readonly [name: string]: string } = {
  standby: '{ standby: { promotion: 10s } }',
  'standby with a resync': '{ standby: { resync: 20s, elect: newest } }',
  paxos: 'paxos',
  raft: 'raft',
  'raft with pre-vote': '{ raft: { pre-vote: true } }',
  'raft with leases': '{ raft: { reads: lease } }',
  'multi-paxos with leases': '{ multi-paxos: { reads: lease } }',
  'multi-paxos': 'multi-paxos',
  'vsr with leases': '{ vsr: { reads: lease } }',
  zab: 'zab',
  etcd: 'etcd',
  consul: 'consul',
  zookeeper: 'zookeeper',
  mongodb: 'mongodb',
  kafka: 'kafka',
  keepalived: 'keepalived',
}

/** These poll, and cost thousands of events for any fault. Short timeouts keep that low. */
export const pollingPresets: { readonly [name: string]: string } = {
  'redis-sentinel': '{ redis-sentinel: { down-after: 2s, failover-timeout: 10s } }',
  'redis-cluster': '{ redis-cluster: { other-masters: more, cluster-node-timeout: 3s } }',
  patroni: '{ patroni: { store: aux, ttl: 8s, loop_wait: 2s, retry_timeout: 3s } }',
  'etcd-lock with fencing': '{ etcd-lock: { ttl: 6s, resource: disk, fencing: true } }',
  'consul-lock': '{ consul-lock: { store: aux, ttl: 10s } }',
  'kubernetes-lease': '{ kubernetes-lease: { store: aux-1 } }',
}

export const faults: { readonly [name: string]: string } = {
  'paused leader': 'pause-leader: s',
  'hung member': 'hang-process: db-2',
  'paused majority': 'pause: [db-1, db-3]',
  'stopped leader': 'stop-leader: s',
  'cut link': 'partition: [[db-1], [db-2]]',
  'other cut link': 'partition: [[db-2], [db-3]]',
  'one-way cut': 'one-way: { from: db-1, to: db-3 }',
}

const cuts = ['cut link', 'other cut link', 'one-way cut']

/** The faults under which members may go on changing their roles, or trying to. Nothing need be skipped then. */
const busy: { readonly [protocol: string]: readonly string[] } = {
  paxos: ['cut link', 'one-way cut'],
  raft: ['one-way cut'],
  'multi-paxos': cuts,
  'multi-paxos with leases': cuts,
  'vsr with leases': cuts,
  zab: ['one-way cut'],
  zookeeper: ['one-way cut'],
  keepalived: ['cut link', 'one-way cut'],
  'redis-cluster': cuts,
}

export const mayBeBusy = (protocol: string, fault: string): boolean => busy[protocol]?.includes(fault) === true
