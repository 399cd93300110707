import { expect, it } from 'vitest'
import { imported } from './importing.js'

const workload = (name: string, replicas: number, containers: string, kind = 'StatefulSet', pod = '') => `---
kind: ${kind}
metadata: { name: ${name} }
spec: { replicas: ${replicas}, template: { spec: { containers: [${containers}], ${pod} } } }
`
const env = (variables: object) =>
  `env: ${JSON.stringify(Object.entries(variables).map(([name, value]) => ({ name, value })))}`
const numbered = (name: string, count: number, body: string) =>
  Array.from({ length: count }, (_, i) => `  ${name}${i + 1}: { ${body} }\n`).join('')
const withoutStateful = all =>
  Object.fromEntries(Object.entries(all).map(([name, { stateful: _, ...keys }]) => [name, keys]))
const services = async (a: string, beside = {}) => withoutStateful((await imported({ a }, beside)).said.services)

it.each([
  ['postgres', true],
  ['redis', true],
  ['redis-exporter', undefined],
  ['shop', undefined],
])('says of %s whether it holds data', async (image, stateful) => {
  const { said } = await imported({ a: workload('db', 1, `{ image: ${image} }`) })
  expect(said.services.db.stateful).toBe(stateful)
})

it.each([
  [
    'image: "quay.io/coreos/etcd:v3.5.9", args: [--election-timeout, "2500"]',
    { protocol: { etcd: { release: '3.5.9', 'election-timeout': '2500ms' } } },
  ],
  ['image: "etcd:v2.3.8"', { protocol: 'etcd' }],
  [
    `image: "cp-zookeeper:7.8.0", ${env({ ZOOKEEPER_TICK_TIME: '3000' })}`,
    { protocol: { zookeeper: { tickTime: '3s' } } },
  ],
  [
    `image: "consul:1.20", ${env({ CONSUL_LOCAL_CONFIG: '{"server":true,"performance":{"raft_multiplier":1}}' })}`,
    { protocol: { consul: { release: '1.20', raft_multiplier: 1 } } },
  ],
  ['image: mariadb-galera', { needs: 'majority' }],
  ['image: cassandra', { needs: 2 }],
  ['image: mongo, args: [--replSet, rs0]', { protocol: { mongodb: { w: 'majority' } } }],
  [
    `image: spilo-17, ${env({ SPILO_CONFIGURATION: 'dcs:\n  # ttl: 99\n  ttl: 40\n  synchronous_mode: true' })}`,
    { protocol: { patroni: { store: 'kubernetes-api', ttl: '40s', synchronous_mode: true } } },
  ],
  ['image: postgres', { standby: { manual: '30m', promotion: '10s' }, replication: { acks: 1 } }],
  [
    `image: spilo-17, ${env({ SPILO_CONFIGURATION: 'dcs: { maximum_lag_on_failover: 5000 }' })}`,
    { protocol: { patroni: { store: 'kubernetes-api', maximum_lag_on_failover: '5000B' } } },
  ],
  ['image: spilo-17', { protocol: { patroni: { store: 'kubernetes-api', maximum_lag_on_failover: '32MiB' } } }],
  ['image: "elasticsearch:8.15.0"', { needs: 'majority' }],
  ['image: "rabbitmq:4-management"', { needs: 'majority' }],
  ['image: x, args: [--raft-port, "1"]', { needs: 'majority' }],
  [`image: x, ${env({ FIRST: 'db-0.db:7000' })}`, { needs: 'majority' }],
  ['image: redis-exporter', { needs: 'any' }],
  ['image: kafka-ui', { needs: 'any' }],
  ['image: redis, command: [redis-cli, monitor]', { needs: 'any' }],
  ['image: consul, args: [agent, -retry-join=10.0.0.1]', { needs: 'any' }],
  ['image: shop }, { image: redis', { needs: 'any' }],
])('writes three pods with %s', async (container, rule) => {
  expect(await services(workload('db', 3, `{ ${container} }`))).toEqual({ db: { on: 'db', ...rule } })
})

it('makes Kafka need its controllers, and enough brokers for each partition', async () => {
  const kafka = (roles: string) =>
    `{ image: "cp-kafka:7.8.0", ${env({ KAFKA_PROCESS_ROLES: roles, KAFKA_MIN_INSYNC_REPLICAS: '2' })} }`
  expect(await services(workload('k', 3, kafka('broker,controller')))).toEqual({
    k: {
      on: 'k',
      protocol: { kafka: { release: '3.8', acks: 'all', 'min.insync.replicas': 2 } },
      'depends-on': { 'k-quorum': 'hard' },
    },
    'k-quorum': { on: 'k', needs: 'majority' },
  })
  expect(
    await services(workload('k-broker', 5, kafka('broker')) + workload('k-controller', 3, kafka('controller'))),
  ).toEqual({
    'k-broker': { on: 'k-broker', needs: 4, 'depends-on': { 'k-controller': 'hard' } },
    'k-controller': { on: 'k-controller', needs: 'majority' },
  })
})

it('lets Kafka serve without controllers that are separate', async () => {
  const kafka = (name, roles) => workload(name, 3, `{ image: kafka, ${env({ KAFKA_PROCESS_ROLES: roles })} }`)
  expect((await services(kafka('k-broker', 'broker') + kafka('k-controller', 'controller')))['k-broker']).toEqual({
    on: 'k-broker',
    protocol: { kafka: { acks: 'all', controllers: 'k-controller' } },
  })
})

it('gives an arbiter of MongoDB a vote and no data', async () => {
  const member = 'image: "mongo:7.0", command: --replSet rs'
  expect(await services(`services:\n${numbered('m', 2, member)}  m-arbiter: { ${member} }`)).toEqual({
    m: { on: ['m1', 'm2'], protocol: { mongodb: { release: '7.0', w: 1, arbiters: 'm-arbiter' } } },
  })
})

it('makes every caller of Elasticsearch need its masters and its data, and no peer for discovery', async () => {
  const node = (name, count, roles) => {
    const variables = { ELASTICSEARCH_NODE_ROLES: roles, ELASTICSEARCH_CLUSTER_HOSTS: 'votes,disks,front' }
    return workload(name, count, `{ image: elasticsearch, ${env(variables)} }`)
  }
  const web = workload('web', 1, `{ ${env({ SEARCH_HOST: 'votes' })} }`)
  expect(await services(web + node('votes', 2, 'master') + node('disks', 3, 'data') + node('front', 2, ''))).toEqual({
    web: { on: 'web', 'depends-on': { disks: 'hard' } },
    votes: { on: 'votes', needs: 'majority' },
    disks: { on: 'disks', needs: 2, 'depends-on': { votes: 'hard' } },
    front: { on: 'front', needs: 'any', 'depends-on': { votes: 'hard', disks: 'hard' } },
  })
})

it('asks what a cluster needs whose product is unknown', async () => {
  const { comments } = await imported({ a: `services:\n${numbered('n', 3, 'image: x, environment: [NEXT=n1:7000]')}` })
  expect(comments).toContain('its members name each other. Do they need a quorum')
})

it('gives every backend the dependencies of its containers', async () => {
  const { said } = await imported({
    a: `services:\n${numbered('app', 2, 'image: x, environment: [DB_HOST=db]')}  db: { image: postgres }`,
    b: 'backend one\n server a app1:1\n server b app2:1\nbackend two\n server a app1:2\n server b app2:2\nbackend part\n server a app1:3',
  })
  for (const name of ['one', 'two', 'part'])
    expect(said.services[name]['depends-on']).toEqual({ db: 'hard', haproxy: 'hard' })
})

it.each([
  ['mysql', '--sync-binlog=0', 'sync_binlog', '--sync-binlog=1'],
  ['mysql', '--rpl-semi-sync-master-enabled --port=1', 'rpl_semi_sync_*_enabled', '--rpl-semi-sync-master-enabled=1'],
  ['postgres', '-c synchronous_commit=off', 'synchronous_commit', '-c synchronous_commit=on'],
  ['postgres', '-c synchronous_standby_names=*', 'synchronous_standby_names', '-c synchronous_standby_names='],
  ['redis', '--min-replicas-to-write 1', 'min-replicas-to-write', '--min-replicas-to-write 0'],
  ['etcd', '--unsafe-no-fsync', 'unsafe-no-fsync', '--unsafe-no-fsync=false'],
])('lists a setting of %s that decides about lost writes: %s', async (image, option, name, harmless) => {
  const commentsOf = async args =>
    (await imported({ a: workload('db', 3, `{ image: ${image}, args: ["${args}"] }`) })).comments
  expect(await commentsOf(option)).toContain(`\`${name}\` decides whether writes are lost`)
  expect(await commentsOf(harmless)).not.toContain('decides whether writes are lost')
})

it('gives Cassandra 3 its 256 tokens', async () => {
  expect((await services(`services:\n${numbered('c', 4, 'image: "cassandra:3.11"')}`)).c.shards).toBe(1024)
})

it.each([
  ['postgresql: { synchronous: { number: 1 } }', { acks: 2 }],
  ['postgresql: { synchronous: { number: 1, dataDurability: preferred } }', { acks: 2, 'fall-back': '50s' }],
  ['minSyncReplicas: 1, maxSyncReplicas: 2', { acks: 3, 'fall-back': '50s' }],
  ['postgresql: { synchronous: { number: 1 }, parameters: { synchronous_commit: local } }', { acks: 1 }],
])('writes the replication of CloudNativePG with %s', async (spec, replication) => {
  const a = `{ apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: { name: db }, spec: { instances: 3, ${spec} } }`
  expect((await services(a)).db.replication).toEqual(replication)
})

it.each([
  ['PerconaXtraDBCluster', 'pxc: { size: 3 }', true],
  ['PerconaXtraDBCluster', 'pxc: { size: 3, affinity: { antiAffinityTopologyKey: none } }', undefined],
  ['CassandraDatacenter', 'size: 3', true],
  ['CassandraDatacenter', 'size: 3, allowMultipleNodesPerWorker: true', undefined],
  ['PostgresCluster', 'instances: [{ replicas: 2 }]', { preferred: 'zones' }],
])('keeps the pods of a %s with %s apart as its operator does', async (kind, spec, rule) => {
  const { said } = await imported({
    a: `{ apiVersion: x/v1, kind: ${kind}, metadata: { name: db }, spec: { ${spec} } }`,
  })
  expect(said.kubernetes['stateful-sets'].db['anti-affinity']).toEqual(rule)
})

it('counts members that are workloads of their own', async () => {
  const all = await services([1, 2, 3].map(n => workload(`g${n}`, 1, '{ image: galera }', 'Deployment')).join(''))
  expect(all.g).toEqual({ of: ['g1-pods', 'g2-pods', 'g3-pods'], needs: 'majority' })
})

it('joins Redis with sentinels that are a Deployment', async () => {
  const a = `${workload('redis', 2, '{ image: valkey }')}${workload('sentinel', 3, '{ image: valkey, args: [s.conf, --sentinel] }', 'Deployment', 'volumes: [{ configMap: { name: c } }]')}---
kind: ConfigMap
metadata: { name: c }
data: { s.conf: "sentinel monitor m redis-0.redis 6379 3\\nsentinel down-after-milliseconds m 5000" }`
  expect(await services(a)).toEqual({
    redis: { on: 'redis', protocol: { 'redis-sentinel': { sentinels: 'sentinel', quorum: 3, 'down-after': '5s' } } },
  })
})

it('finds the servers that a sentinel watches, and no others', async () => {
  const all = await services(`services:
  store: { image: redis }
  copy: { image: redis, command: redis-server --replicaof store 6379 }
  grafana-cache: { image: redis }
${numbered('sentinel', 3, 'image: redis, command: redis-sentinel s.conf --sentinel monitor m store 6379 2')}`)
  expect(Object.keys(all).sort()).toEqual(['grafana-cache', 'store'])
  expect(all.store).toMatchObject({ on: ['store', 'copy'], protocol: { 'redis-sentinel': { quorum: 2 } } })
})

it('deals the nodes of Redis Cluster to shards, with the settings of a mounted file', async () => {
  const a = `services:\n${numbered('r', 6, 'image: redis, volumes: ["./r.conf:/r.conf"]')}`
  expect((await services(a, { 'r.conf': 'cluster-enabled yes\ncluster-node-timeout 5000' })).r).toEqual({
    on: ['r1', 'r5'],
    protocol: {
      'redis-cluster': { 'other-masters': ['r2', 'r3'], 'other-replicas': ['r6', 'r4'], 'cluster-node-timeout': '5s' },
    },
  })
})

it('puts Patroni in place of the backend of its proxy, with etcd as its store', async () => {
  const { said } = await imported({
    a: `services:\n${numbered('pg', 2, 'image: x, environment: [PATRONI_SCOPE=s]')}${numbered('e', 3, 'image: x, command: etcd')}  lb: { image: haproxy }`,
    b: 'backend be\n option httpchk /primary\n server a pg1:5432 check\n server b pg2:5432 check',
  })
  expect(withoutStateful(said.services)).toEqual({
    lb: { on: 'lb', 'depends-on': { pg: 'hard' } },
    pg: { on: ['pg1', 'pg2'], protocol: { patroni: { store: ['e1', 'e2', 'e3'] } } },
    e: { on: ['e1', 'e2', 'e3'], protocol: 'etcd' },
  })
})

it('follows pgpool to the servers of repmgr', async () => {
  const nodes = '{ name: PGPOOL_BACKEND_NODES, value: "0:pg-0.pg.$(NS).svc:5432,1:pg-1.pg.$(NS).svc:5432" }'
  const all = await services(
    workload(
      'pg',
      2,
      `{ image: postgresql-repmgr, ${env({ REPMGR_RECONNECT_ATTEMPTS: '2', REPMGR_RECONNECT_INTERVAL: '3' })} }`,
    ) +
      workload(
        'pool',
        1,
        `{ image: pgpool, env: [{ name: NS, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }, ${nodes}] }`,
      ),
  )
  expect(all.pool['depends-on']).toEqual({ pg: 'hard' })
  expect(all.pg.standby.detector).toEqual({ timeout: '6s' })
})

it('joins a source with its replica, and keeps unrelated databases apart', async () => {
  const all = await services(`services:
  db-replica: { image: "mysql:8.4" }
  db: { image: "mysql:8.4", command: --rpl-semi-sync-source-enabled=1 }
${numbered('pg', 2, 'image: postgres')}${numbered('c', 4, 'image: cassandra')}`)
  expect(all.db).toEqual({
    on: ['db', 'db-replica'],
    protocol: { mysql: { release: '8.4', rpl_semi_sync_source_enabled: 'ON', manual: '30m' } },
  })
  expect([all.pg1, all.pg2]).toEqual([{ on: 'pg1' }, { on: 'pg2' }])
  expect(all.c).toMatchObject({ shards: 64, protocol: { cassandra: { replication_factor: 3 } } })
})

it.each([
  [
    'postgresql.cnpg.io/v1',
    'Cluster',
    'instances: 3, postgresql: { synchronous: { number: 1 } }',
    'db-rw',
    { replication: { acks: 2 } },
  ],
  [
    'acid.zalan.do/v1',
    'postgresql',
    'numberOfInstances: 2, patroni: { ttl: 40 }',
    'db',
    { protocol: { patroni: { ttl: '40s' } } },
  ],
  [
    'kafka.strimzi.io/v1beta2',
    'Kafka',
    'kafka: { replicas: 3 }, zookeeper: { replicas: 3 }',
    'db-kafka-bootstrap',
    { 'depends-on': { 'db-zookeeper': 'hard' } },
  ],
  [
    'postgres-operator.crunchydata.com/v1beta1',
    'PostgresCluster',
    'instances: [{ replicas: 2 }], patroni: { leaderLeaseDurationSeconds: 60, dynamicConfiguration: { ttl: 45 } }',
    'db-primary',
    { protocol: { patroni: { ttl: '60s' } } },
  ],
  [
    'mongodbcommunity.mongodb.com/v1',
    'MongoDBCommunity',
    'members: 2, arbiters: 1, version: "6.0.5"',
    'db-svc',
    { protocol: { mongodb: { release: '6.0.5', w: 1, arbiters: 'db-arb' } } },
  ],
  [
    'cassandra.datastax.com/v1beta1',
    'CassandraDatacenter',
    'size: 3, clusterName: Ring',
    'ring-db-service',
    { needs: 2 },
  ],
])('reads a resource of %s', async (api, kind, spec, host, rule) => {
  const resource = `---\n{ apiVersion: ${api}, kind: ${kind}, metadata: { name: db }, spec: { ${spec} } }`
  const all = await services(workload('web', 1, `{ ${env({ DB_HOST: host })} }`) + resource)
  expect(all[Object.keys(all.web['depends-on'])[0]]).toMatchObject(rule)
})
