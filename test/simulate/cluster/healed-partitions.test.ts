import { describe, expect, it } from 'vitest'
import { between, figuresOf } from '../../support/scripted-figures.js'

const FAILOVER = 'detector: { timeout: 10s }, promotion: 20s'
const DATA = 'replication: { lag: 1ms, writes: 100/s }'
const PLAIN = `standby: { ${FAILOVER} }, ${DATA}`
const mysql = (keys = '') => `protocol: { mysql: { ${FAILOVER}${keys} } }, ${DATA}`
const SEMI_SYNC = ', rpl_semi_sync_source_enabled: ON'

/** The order of the first heartbeats after a partition decides, so it takes many trials. */
const run = (db: string, rest: string, count = 3) =>
  figuresOf(`horizon: 8m\nnodes: { db: { count: ${count} } }\nservices: { db: { on: db, ${db} } }\n${rest}`, 16)
const faults = (...all: string[]) => `faults: [${all.map(one => `{ ${one} }`).join(', ')}]`

describe('when a partition heals', () => {
  it.each([3, 5])('the old primary of %d members yields, and only the lag is lost', count => {
    const { lost, outages } = run(PLAIN, faults('at: 1m, for: 5m, partition: [db-1]'), count)
    expect(lost).toBeLessThan(1)
    expect(outages).toBe(1)
  })

  it('it yields too if a standby that has lost the new primary is heard first', () => {
    const cuts = faults('at: 1m, for: 5m, partition: [db-1]', 'at: 3m, for: 3m, partition: [db-3]')
    expect(run(mysql(), cuts).lost).toBeLessThan(1)
  })

  it('no bystander promotes itself', () => {
    expect(run(PLAIN, faults('at: 1m, for: 2m, partition: [db-3]')).down).toBeLessThan(1)
  })

  it('a stale primary keeps its role if the newer one is gone', () => {
    const gone = faults(
      'at: 30s, for: 2m, crash: db-1',
      'at: 100s, for: 10m, crash: db-2',
      'at: 100s, for: 3m, crash: db-3',
    )
    // 30 s for the first failover. Then none runs for 50 s, and db-1 waits 10 s for its peers and promotes in 20 s.
    expect(run(PLAIN, gone)).toMatchObject({ outages: 2, down: expect.toSatisfy(between(108, 111)) })
  })
})

describe('mysql', () => {
  it('promotes no replica that is cut off', () => {
    expect(run(mysql(), faults('at: 1m, for: 2m, partition: [db-2]'))).toMatchObject({ lost: 0, down: 0 })
  })

  it('does not either when the source dies meanwhile', () => {
    const { lost, outages } = run(mysql(), faults('at: 1m, for: 4m, partition: [db-2]', 'at: 2m, for: 9m, crash: db-1'))
    expect(lost).toBeLessThan(1)
    expect(outages).toBe(1)
  })

  it('replaces a source that is cut off', () => {
    expect(run(mysql(), faults('at: 1m, for: 2m, partition: [db-1]')).down).toSatisfy(between(29, 31))
  })

  // MySQL 9.6.0 stalled for 10.13 s and 10.06 s after such a restart, and then took writes alone.
  const restart = 'at: 10s, for: 5s, kill-process: db-1'
  const quick = mysql(SEMI_SYNC).replace('20s', '0s')

  it('stalls for its timeout after a restart of the source', () => {
    expect(run(quick, faults(restart), 2)).toMatchObject({ lost: 0, down: expect.toSatisfy(between(14.9, 15.1)) })
  })

  it('loses the writes since then, until the replica has connected a minute after the stop', () => {
    const dies = (at: string) => run(quick, faults(restart, `at: ${at}, for: 9m, kill-process: db-1`), 2).lost
    // Writes are acknowledged alone from second 25 on.
    expect(dies('69s')).toBeCloseTo(4400, -1)
    expect(dies('72s')).toBe(0)
  })
})

describe('a rolling restart without a switchover', () => {
  const db = PLAIN.replace('20s', '20s, resync: 10s')
  const patch = (keys = '') => `operations: [{ at: 1m, service: db, restart: { down: 45s${keys} } }]`

  it.each([
    [2, ''],
    [3, ''],
    [3, ', at-once: 3'],
  ])('of %d members%s has one failover, and loses nothing', (count, keys) => {
    expect(run(db, patch(keys), count)).toMatchObject({ outages: 1, lost: 0, down: expect.toSatisfy(between(28, 32)) })
  })

  it('does not wait for a standby that is down', () => {
    const rest = `${patch(', members: [db-1, db-2]')}\n${faults('at: 10s, for: 1h, crash: db-3')}`
    expect(run(db, rest)).toMatchObject({ outages: 1, lost: 0 })
  })
})
