import { describe, expect, it } from 'vitest'
import { constant } from '../../src/base/distributions/index.js'
import { loadScenario } from '../../src/scenario/index.js'

const load = (service, more = '', count = 3) =>
  loadScenario(
    `version: 1\nname: t\nhorizon: 1y\nnodes: { db: { count: ${count}, mtbf: 10d, mttr: 1h } }\nservices:\n  db: { on: db, ${service} }\n${more}`,
  )
const codesOf = (...text) => load(...text).problems.map(({ code }) => code)
const serviceOf = (...text) => load(...text).scenario.services[0]

describe('the block `replication`', () => {
  it('is asynchronous and reads from the primary by default', () => {
    const defaults = { copies: 3, acks: 1, minAcks: 1, lag: constant(0), readFrom: 'primary', hints: 0, load: [] }
    expect(serviceOf('standby: {}, replication: {}').replication).toEqual({ ...defaults, lacksLag: true })
  })

  it('keeps all its acks without a fall-back', () => {
    expect(serviceOf('standby: {}, replication: { acks: all }').replication).toMatchObject({ acks: 3, minAcks: 3 })
    const kafka = serviceOf('standby: {}, replication: { acks: all, fall-back: 30s..45s, min-acks: 2 }')
    expect(kafka.replication).toMatchObject({ acks: 3, minAcks: 2, fallBack: { kind: 'uniform' } })
  })

  it('needs as many members as a write does, if there is no primary', () => {
    const block = 'replication: { acks: majority, read-from: majority }'
    expect(serviceOf(block, '', 5)).toMatchObject({ redundancy: { needs: 3 }, replication: { readFrom: 3 } })
    expect(serviceOf(`shards: 9, replicas: 3, ${block}`, '', 9)).toMatchObject({
      redundancy: { needs: 8 },
      sharding: { needs: 2 },
      replication: { copies: 3, acks: 2 },
    })
  })

  it('knows the requests that reach the service, also through calls', () => {
    const more =
      '  api: { on: db, calls: [{ to: db, count: 2, reads: 50% }] }\nworkload:\n  a: { to: db, arrivals: 10/s, reads: 80% }\n  b: { to: api, arrivals: 3/s }'
    expect(serviceOf('standby: {}, replication: { writes: 7/s }', more).replication.load).toMatchObject([
      { workload: 'a', rate: 10, reads: 0.8 },
      { workload: 'api/db', rate: 6, reads: 0.5 },
      { rate: 7, reads: 0 },
    ])
  })

  it.each([
    ['standby: {}, replication: { acks: 4 }', 'S150'],
    ['replication: { read-from: 4 }', 'S150'],
    ['standby: {}, replication: { acks: 2, min-acks: 3, fall-back: 1s }', 'S151'],
    ['standby: {}, replication: { hints: 3h }', 'S152'],
    ['replication: { acks: 2, fall-back: 1s }', 'S152'],
    ['replication: { read-from: primary }', 'S152'],
    ['protocol: single-paxos, replication: {}', 'S149'],
    ['standby: {}, replication: { mode: sync }', 'S101'],
    ['standby: {}, replication: { acks: all, fall-back: 30s }', 'S370'],
    ['replication: { acks: 2, read-from: 1 }', 'S371'],
    ['standby: {}, replication: { acks: 2, fall-back: 1s, lag: 2s }', 'S372'],
    ['standby: {}, replication: { fall-back: 1s }', 'S373'],
    ['standby: {}, replication: { acks: all, min-acks: 1 }', 'S373'],
  ])('reports %s', (service, code) => expect(codesOf(service)).toEqual([code]))

  it.each([
    ['', 'workload: { w: { to: db, arrivals: 9/s } }', ['S374']],
    ['writes: 9/s', '', ['S374']],
    ['', 'workload: { w: { to: db, arrivals: 9/s, keys: { uniform: 1 } } }', []],
  ])('warns of conflicts on one key that nobody chose: %s%s', (writes, workload, codes) =>
    expect(codesOf(`replication: { ${writes} }`, `${workload}\nexpect: ["conflicts(db) <= 5"]`)).toEqual(codes),
  )

  it.each([
    'standby: {}, replication: { acks: 2 }',
    'standby: {}, replication: { acks: 2, fall-back: 10s, read-from: any }',
    'standby: { stale: refuse }, replication: { acks: all, fall-back: 30s..45s, min-acks: 2 }',
    'protocol: raft, replication: { acks: majority }',
    'replication: { acks: majority, read-from: majority, hints: 3h }',
    'replication: { acks: 1 }',
  ])('has no objection to %s', service => expect(codesOf(service)).toEqual([]))
})
