import { describe, expect, it } from 'vitest'
import { crash, cut, outcomeOf, replicated } from '../../support/replicated.js'

const between = (low, high) => expect.toSatisfy(value => value >= low && value <= high, `from ${low} to ${high}`)

describe('Kafka', () => {
  const kafka = (keys, faults, block = '') =>
    outcomeOf(replicated(block, faults, { count: 3, host: `protocol: { kafka: { ${keys} } }`, horizon: '10m' }))
  const floor = 'min.insync.replicas: 2'

  it.each([
    ['leader', crash(60, 300, 'db-1')],
    ['follower', crash(60, 300, 'db-2')],
    ['isolated leader', 'at: 1m, for: 5m, partition: [db-1]'],
  ])('waits one session for a lost %s', (_, fault) => {
    expect(kafka(floor, [fault], 'lag: 1s')).toMatchObject({ downtime: between(7, 9.1), lost: 0, summary: { dual: 0 } })
  })

  it('waits longer for a follower that is only cut off, unless it dies meanwhile', () => {
    expect(kafka(floor, [cut(60, 300, 'db-1', 'db-2')]).downtime).toEqual(between(30, 45))
    expect(kafka(floor, [cut(60, 300, 'db-1', 'db-2'), crash(65, 300, 'db-2')]).downtime).toEqual(between(12, 14))
  })

  it('does not wait for a follower that shuts down', () => {
    expect(kafka(floor, ['at: 1m, for: 5m, stop-process: db-2']).downtime).toBe(0)
  })

  it('hands over before it stops', () => {
    const { downtime, lost } = kafka(floor, ['at: 1m, for: 5m, stop-process: db-1'], 'lag: 1s')
    expect([downtime, lost]).toEqual([between(0, 0.1), 0])
  })

  describe('with eligible leader replicas', () => {
    const eligible = `${floor}, eligible.leader.replicas.version: 1, unclean.leader.election.enable: false`
    const isolated = (at, length, node) => `at: ${at}s, for: ${length}s, partition: [${node}]`
    const lastLeader = crash(150, 400, 'db-1')

    it('elects the replica that left a set below its minimum', () => {
      const faults = [isolated(60, 190, 'db-3'), isolated(100, 100, 'db-2'), lastLeader]
      // The stall for db-3, and from the loss of db-2 until db-3 is back.
      expect(kafka(eligible, faults)).toMatchObject({ downtime: between(157, 163), lost: 0 })
      expect(kafka(floor, faults).downtime).toBeGreaterThan(450)
    })

    it('elects neither one that left earlier, nor one that has crashed', () => {
      const early = [isolated(60, 140, 'db-3'), isolated(100, 470, 'db-2'), lastLeader]
      const crashed = [isolated(60, 140, 'db-3'), crash(100, 100, 'db-2'), lastLeader]
      expect(kafka(eligible, crashed)).toMatchObject({ downtime: between(457, 463), lost: 0 })
      // The last leader has crashed too, so it waits for the eligible replica.
      expect(kafka(eligible, early)).toMatchObject({ downtime: between(477, 483), lost: 0 })
    })
  })

  describe('without its controllers', () => {
    const withoutQuorum = (faults, fidelity = '') =>
      outcomeOf(
        replicated('', [crash(60, 200, 'kraft'), ...faults], {
          ...{ count: 3, horizon: '10m' },
          host: `protocol: { kafka: { ${floor}, controllers: quorum } }`,
        })
          .replace('nodes: {', 'nodes: { kraft: {},')
          .replace('services: {', 'services: { quorum: { on: kraft },'),
        { fidelity },
      )

    it('goes on serving', () => {
      expect(withoutQuorum([]).summary).toMatchObject({ downtime: 0, degraded: 200e6 })
    })

    it('takes no replica back into the set', () => {
      const faults = [crash(20, 80, 'db-2'), crash(40, 400, 'db-3')]
      expect(withoutQuorum(faults).downtime).toEqual(between(227, 230))
    })

    it.each(['db-1', 'db-2'])('replaces %s only when they are back', node => {
      for (const fidelity of ['leap', 'full'])
        expect(withoutQuorum([crash(100, 400, node)], fidelity).downtime).toEqual(between(160, 163))
    })
  })

  it('hands over after a warning', () => {
    const node = 'mtbf: { constant: 5m }, mttr: { constant: 1h }, warning: { share: 100%, lead: 1m }'
    const text = replicated('', [], { host: `protocol: { kafka: { ${floor} } }`, horizon: '6m' })
      .replace('nodes: {', `nodes: { first: { ${node} },`)
      .replace('on: db', 'on: [first, db]')
    expect(outcomeOf(text).summary.warnings.handOvers).toBe(1)
  })

  it('keeps a leader that the controller hears', () => {
    const alone = [cut(60, 300, 'db-1', 'db-2, db-3')]
    expect(kafka(floor, alone)).toMatchObject({ downtime: between(300, 300.1), losses: [] })
    expect(kafka('', alone)).toMatchObject({ downtime: between(30, 45), losses: [] })
  })

  it.each(['all', '1'])('with acks %s waits for the last in-sync replica, or loses what only it had', acks => {
    const faults = [crash(60, 100, '[db-2, db-3]'), crash(150, 200, 'db-1')]
    const stall = acks === 'all' ? 7 : 0
    expect(kafka(`acks: ${acks}`, faults)).toMatchObject({ downtime: between(200 + stall, 212), lost: 0 })
    const unclean = kafka(`acks: ${acks}, unclean.leader.election.enable: true`, faults)
    expect(unclean.downtime).toBeLessThan(30)
    expect(unclean.lost).toEqual(acks === 'all' ? between(8100, 8300) : expect.closeTo(9000))
  })

  it('loses the lag with acks 1', () => {
    expect(kafka('acks: 1', [crash(60, 300, 'db-1')], 'lag: 50ms').lost).toBeCloseTo(5)
  })
})

describe('MongoDB', () => {
  const mongodb = (keys, faults, count = 3) =>
    outcomeOf(
      replicated('lag: 1s', faults, { count, host: `protocol: { mongodb: { ${keys} } }`, horizon: '10m' }).replace(
        'nodes: {',
        'nodes: { arbiter: {},',
      ),
    )
  const leader = kind => [`at: 1m, for: 5m, ${kind}-leader: db`]

  it('waits for the election after a kill, longer for a silent primary, and hardly for a stop', () => {
    expect(mongodb('', leader('kill'))).toMatchObject({ downtime: between(9, 13.2), lost: 0 })
    expect(mongodb('', leader('pause'))).toMatchObject({ downtime: between(15, 25), lost: 0 })
    expect(mongodb('', leader('stop'))).toMatchObject({ downtime: between(0.01, 0.6), lost: 0 })
  })

  it('limits the catch-up, and loses the lag with w: 1', () => {
    const { downtime, lost } = mongodb('w: 1, catchUpTimeoutMillis: 0s', leader('pause'))
    expect([downtime, lost]).toEqual([between(9, 12.6), expect.closeTo(100)])
  })

  it('refuses an arbiter that is named in `on` too', () => {
    expect(() => mongodb('arbiters: db-1', [])).toThrow('arbiter is also named')
  })

  it.each(['db-1', 'db-2'])('with an arbiter takes writes without %s only with w: 1', node => {
    const away = [`at: 1m, for: 5m, kill-process: ${node}`]
    expect(mongodb('arbiters: arbiter, w: majority', away, 2).downtime).toEqual(between(299, 303))
    expect(mongodb('arbiters: arbiter', away, 2).downtime).toBeLessThan(13)
  })

  it('elects a stale member with the vote of an arbiter', () => {
    const faults = [crash(60, 100, 'db-1'), crash(100, 30, 'db-2'), crash(155, 400, 'db-2')]
    expect(mongodb('arbiters: arbiter', faults, 2)).toMatchObject({
      downtime: between(40, 120),
      lost: between(100, 9600),
    })
  })
})

describe('MySQL', () => {
  it('waits for no replica once it has too few', () => {
    const keys = 'rpl_semi_sync_source_enabled: ON, rpl_semi_sync_source_wait_for_replica_count: 2, promotion: 1s'
    const faults = [crash(60, 1000, 'db-3'), crash(100, 1000, 'db-1')]
    const { lost } = outcomeOf(replicated('lag: 1s', faults, { count: 3, host: `protocol: { mysql: { ${keys} } }` }))
    expect(lost).toBeCloseTo(100)
  })
})
