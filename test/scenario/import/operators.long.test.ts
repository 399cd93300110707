import { describe, expect, it } from 'vitest'
import { runText } from '../../simulate/study/support/run-text.js'
import { imported } from './importing.js'

const resource = (api: string, kind: string, spec: string, metadata = 'name: db'): string =>
  `---\n{ apiVersion: ${api}, kind: ${kind}, metadata: { ${metadata} }, spec: { ${spec} } }\n`

const cloudNative = (spec: string, metadata?: string) =>
  imported({ a: resource('postgresql.cnpg.io/v1', 'Cluster', `instances: 3, ${spec}`, metadata) })

const synchronous = (keys: string, parameters = ''): string =>
  `postgresql: { synchronous: { number: 1, ${keys} }, parameters: { ${parameters} } }`

describe('CloudNativePG', () => {
  const annotated = (value: string): string => `name: db, annotations: { alpha.cnpg.io/failoverQuorum: "${value}" }`

  it.each([
    [synchronous(''), undefined, 'any'],
    [synchronous('failoverQuorum: false'), undefined, 'any'],
    [synchronous('failoverQuorum: true'), undefined, 'refuse'],
    [synchronous(''), annotated('true'), 'refuse'],
    [synchronous('failoverQuorum: true'), annotated('false'), 'any'],
    [synchronous('failoverQuorum: true', 'synchronous_commit: local'), undefined, undefined],
    ['', annotated('true'), undefined],
    ['', 'name: db, annotations: { last-applied: "synchronous number: 1" }', undefined],
  ])('with %s and %s has stale: %s', async (spec, metadata, stale) => {
    expect((await cloudNative(spec, metadata)).said.services.db.standby.stale).toBe(stale)
  })

  it.each([
    ['any', 'fail'],
    ['allow', 'pass'],
    ['refuse', 'pass'],
  ])('a lone replica that is behind, with stale: %s', async (stale, verdict) => {
    const result = await runText(`horizon: 1h
nodes: { db: { count: 3 } }
services: { db: { on: db, standby: { elect: newest, stale: ${stale} }, replication: { acks: 2 } } }
faults:
  behind: { at: 10m, for: 2m, crash: db-3 }
  primary: { at: 710s, for: 40m, crash: db-1 }
  other: { at: 710s, for: 10m, crash: db-2 }
expect: ["lost-writes(db) <= 0"]`)
    expect(result.verdict).toBe(verdict)
  })

  it.each([
    [synchronous('method: any'), { acks: 2 }],
    [synchronous('method: first'), { acks: 2, awaits: 'first', 'fall-back': '5s', 'min-acks': 2 }],
    [
      synchronous('method: first', 'wal_sender_timeout: 1min'),
      { acks: 2, awaits: 'first', 'fall-back': '1m', 'min-acks': 2 },
    ],
    [synchronous('method: first, dataDurability: preferred'), { acks: 2, awaits: 'first', 'fall-back': '50s' }],
  ])('with %s awaits its standbys', async (spec, replication) => {
    expect((await cloudNative(spec)).said.services.db.replication).toEqual(replication)
  })

  it.each([
    ['affinity: { additionalPodAntiAffinity: { a: b } }', 'additionalPodAntiAffinity'],
    ['affinity: { nodeSelector: { a: b } }', 'nodeSelector'],
    ['affinity: { topologyKey: rack }', 'topologyKey'],
    [synchronous('standbyNamesPre: [far]'), 'standbyNamesPre'],
  ])('lists %s', async (spec, key) => {
    expect((await cloudNative(spec)).comments).toContain(`\`${key}\` is not modelled`)
    expect((await cloudNative('affinity: { topologyKey: topology.kubernetes.io/zone }')).comments).not.toContain(key)
  })
})

describe('placement', () => {
  const APART =
    'affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname }] } }'
  const setsOf = async (a: string) => (await imported({ a })).said.kubernetes['stateful-sets']

  it.each([
    ['', true],
    ['template: { podSet: {} }', undefined],
  ])("a pool of Strimzi with '%s' has the cluster's rule: %s", async (template, rule) => {
    const api = 'kafka.strimzi.io/v1beta2'
    const pool = `replicas: 3, roles: [broker, controller], ${template}`
    const sets = await setsOf(
      resource(api, 'Kafka', `kafka: { template: { pod: { ${APART} } } }`) +
        resource(api, 'KafkaNodePool', pool, 'name: all, labels: { strimzi.io/cluster: db }'),
    )
    expect(sets['db-all']['anti-affinity']).toBe(rule)
  })

  it.each([
    ['', { required: 'nodes', preferred: 'zones' }],
    ['disableDefaultPodScheduling: true', true],
  ])("Crunchy with an affinity and '%s'", async (keys, rule) => {
    const sets = await setsOf(resource('x/v1', 'PostgresCluster', `instances: [{ replicas: 2, ${APART} }], ${keys}`))
    expect(sets.db['anti-affinity']).toEqual(rule)
  })

  it("takes Zalando's spread over, and lists its node affinity", async () => {
    const spread = 'topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone, maxSkew: 2 }]'
    const a = resource('acid.zalan.do/v1', 'postgresql', `numberOfInstances: 3, nodeAffinity: { a: b }, ${spread}`)
    const { said, comments } = await imported({ a })
    expect(said.kubernetes['stateful-sets'].db['topology-spread']).toEqual({ over: 'zones', 'max-skew': 2 })
    expect(comments).toContain('`nodeAffinity` is not modelled')
  })
})

it.each([
  [0, '0s'],
  [-1, undefined],
])("takes MongoDB's catchUpTimeoutMillis: %i as %s", async (value, expected) => {
  const spec = `members: 3, version: "7.0.1", automationConfig: { replicaSet: { settings: { catchUpTimeoutMillis: ${value} } } }`
  const { said } = await imported({ a: resource('x/v1', 'MongoDBCommunity', spec) })
  expect(said.services.db.protocol.mongodb.catchUpTimeoutMillis).toBe(expected)
})
