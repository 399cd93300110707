import { describe, expect, it } from 'vitest'
import { constant, uniform } from '../../src/base/distributions/index.js'
import { SECOND } from '../../src/base/units/index.js'
import { loadScenario, printResolved } from '../../src/scenario/index.js'

const load = (service, count = 3, more = '') =>
  loadScenario(
    `version: 1\nname: t\nhorizon: 1y\nnodes: { db: { count: ${count}, mtbf: 10d, mttr: 1h } }\nservices:\n  db: { on: db, ${service} }\n${more}`,
    'a.yaml',
  )
const serviceOf = (...text) => load(...text).scenario.services[0]
const codesOf = (...text) => load(...text).problems.map(({ code }) => code)
const textOf = (...text) => JSON.stringify(load(...text).problems.map(({ message, help }) => [message, help]))

it.each(['ON', 'On', 'TRUE', 'True', '1'])('the preset mysql takes %s for on', word =>
  expect(serviceOf(`protocol: { mysql: { rpl_semi_sync_source_enabled: ${word} } }`).replication.acks).toBe(2),
)

describe('the preset kafka', () => {
  it('has the defaults of Kafka', () => {
    expect(serviceOf('protocol: kafka')).toMatchObject({
      redundancy: { kind: 'standby', config: { stale: 'refuse', heartbeat: 2 * SECOND } },
      replication: {
        ...{ acks: 3, minAcks: 1 },
        ...{ fallBack: uniform(7 * SECOND, 9 * SECOND), cutOff: uniform(30 * SECOND, 45 * SECOND) },
      },
    })
  })

  it('takes values as a file of Kafka has them, and durations', () => {
    const kafka = time => `protocol: { kafka: { acks: -1, replica.lag.time.max.ms: ${time} } }`
    for (const time of ['10000', '"10000"']) expect(serviceOf(kafka(time))).toEqual(serviceOf(kafka('10s')))
  })

  it('warns of a floor of one in its own words', () => {
    expect(codesOf('protocol: kafka')).toEqual(['S370'])
    expect(textOf('protocol: kafka')).toContain('min.insync.replicas: 2')
  })
})

describe('the preset mysql', () => {
  const mysql = keys => `protocol: { mysql: { promotion: 20s, ${keys} } }`

  it('is asynchronous by default, and promotes the newest replica', () => {
    expect(serviceOf('protocol: mysql')).toMatchObject({
      redundancy: { kind: 'standby', config: { elect: 'newest' } },
      replication: { acks: 1 },
    })
  })

  it('is the documented block when it is semi-synchronous, under both spellings', () => {
    const { replication } = serviceOf('standby: {}, replication: { acks: 2, fall-back: 10s }')
    for (const keys of ['rpl_semi_sync_source_enabled: true', 'rpl_semi_sync_master_enabled: ON'])
      expect(serviceOf(mysql(keys)).replication).toEqual({ ...replication, preset: 'mysql' })
    const shorter = mysql('rpl_semi_sync_master_enabled: 1, rpl_semi_sync_master_timeout: 3000')
    expect(serviceOf(shorter).replication.fallBack).toEqual(constant(3 * SECOND))
  })

  it('takes a person for the failover', () => {
    expect(serviceOf(mysql('manual: 30m')).manual).toEqual({ fails: 1, time: constant(1800 * SECOND) })
  })

  it('names its timeout when a pause is longer', () => {
    const pause = 'faults: { gc: { mtbf: 1d, for: 20s, pause: db-2 } }'
    expect(textOf(mysql('rpl_semi_sync_master_enabled: ON'), 3, pause)).toContain('rpl_semi_sync_master_timeout')
  })
})

describe('the preset cassandra', () => {
  it('is the documented block, also with shards', () => {
    const block = 'shards: 96, replicas: 3, replication: { acks: majority, read-from: majority, hints: 3h }'
    const { replication, ...plain } = serviceOf(block, 6)
    expect(serviceOf('shards: 96, protocol: { cassandra: { replication_factor: 3, consistency: QUORUM } }', 6)).toEqual(
      {
        ...plain,
        replication: { ...replication, preset: 'cassandra' },
      },
    )
  })

  it('names the level at which the quorums overlap', () => {
    const levels = write => `protocol: { cassandra: { write_consistency: ${write}, read_consistency: ONE } }`
    expect(textOf(levels('ONE'))).toContain('read_consistency: ALL')
    expect(textOf(levels('QUORUM'), 5)).toContain('read_consistency: QUORUM')
  })
})

describe('the keys of Patroni', () => {
  const patroni = keys => `protocol: { patroni: { ${keys} } }`

  it('leave the protocol as it is', () => {
    const { replication, ...service } = serviceOf(patroni('synchronous_mode: true'))
    expect(service).toEqual(serviceOf('protocol: patroni'))
    expect(replication).toMatchObject({ acks: 2, minAcks: 1, awaits: 'first', fallBack: uniform(0, 10 * SECOND) })
  })

  it('wait for any standbys with `quorum`, and keep one if strict', () => {
    const keys = 'synchronous_mode: quorum, synchronous_mode_strict: true, synchronous_node_count: 2'
    const { acks, minAcks, awaits } = serviceOf(patroni(keys)).replication
    expect([acks, minAcks, awaits]).toEqual([3, 2, undefined])
  })

  it('count the largest lag in writes', () => {
    expect(serviceOf(`${patroni('write-size: 2KiB')}, replication: { writes: 9/s }`).replication.maxLag).toBe(512)
    const asInPatroni = patroni('maximum_lag_on_failover: 4096, write-size: 2KiB')
    expect(serviceOf(`${asInPatroni}, replication: { writes: 9/s }`).replication.maxLag).toBe(2)
  })
})

describe('a preset of a store', () => {
  it('takes lag, reads and writes from a block', () => {
    const block = 'replication: { lag: 5ms, read-from: all, writes: 9/s }'
    for (const name of ['kafka', 'mysql', 'cassandra'])
      expect(serviceOf(`protocol: ${name}, ${block}`).replication).toMatchObject({
        ...{ lag: constant(5000), readFrom: 3, load: [{ rate: 9 }] },
      })
  })

  it.each(['kafka', 'mysql', 'cassandra'])('%s prints as a file with the same meaning', name => {
    const loaded = load(`protocol: ${name}, replication: { read-from: all }`)
    const again = loadScenario(printResolved(loaded), 'b.yaml')
    expect(again.scenario?.services).toEqual(loaded.scenario.services)
    expect(again.problems.map(({ code }) => code)).not.toContain('S389')
  })

  it.each([
    ['protocol: kafka, replication: { acks: 2 }', 'S176'],
    ['protocol: { cassandra: { read_consistency: ALL } }, replication: { read-from: any }', 'S176'],
    ['protocol: { patroni: { synchronous_mode: true } }, replication: { fall-back: 1s }', 'S176'],
    ['protocol: { kafka: { release: 4.1, min.insync.replicas: 4 } }', 'S150'],
    ['protocol: { kafka: { acks: 0 } }', 'S106'],
    ['protocol: { kafka: { broker.session.timeout.ms: 1s } }', 'S217'],
    ['protocol: { kafka: { replica.lag.time.max.ms: 0 } }', 'S107'],
    ['protocol: { kafka: { replica.lag.time.max.ms: soon } }', 'S106'],
    ['protocol: { kafka: { min_insync_replicas: 2 } }', 'S101'],
    ['protocol: { mysql: { rpl_semi_sync_master_enabled: perhaps } }', 'S106'],
    ['protocol: { mysql: { fails: 5% } }', 'S102'],
    ['protocol: kafka, shards: 5', 'S234'],
    ['protocol: kafka, standby: {}', 'S110'],
    [
      'protocol: { mysql: { rpl_semi_sync_source_enabled: ON, rpl_semi_sync_source_wait_for_replica_count: 3 } }',
      'S150',
    ],
    ['protocol: { cassandra: { replication_factor: 2 } }', 'S177'],
    ['protocol: { cassandra: { replication_factor: 4 } }', 'S177'],
    ['protocol: { cassandra: { replication_factor: 4 } }, shards: 5', 'S231'],
    ['protocol: { cassandra: { replication_factor: 3 } }, shards: 5, replicas: 2', 'S177'],
    ['protocol: { cassandra: { consistency: ANY } }', 'S106'],
    ['protocol: { patroni: { synchronous_mode: true, synchronous_node_count: 3 } }', 'S150'],
    ['protocol: { patroni: { write-size: 1KiB } }', 'S179'],
    ['protocol: { patroni: { maximum_lag_on_failover: 1048576 } }', 'S390'],
    ['protocol: { patroni: { synchronous_mode_strict: true } }', 'S389'],
    ['protocol: { mysql: { manual: 1h, rpl_semi_sync_source_timeout: 1s } }', 'S389'],
  ])('%s gets only %s', (service, code) => {
    expect(codesOf(service)).toEqual([code])
  })
})
