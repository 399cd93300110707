import { describe, expect, it } from 'vitest'
import { solveScenario } from '../../../src/solve/result/index.js'
import { story, written } from '../../support/stories.js'

const DAY = 86_400
const solved = (text: string, horizon = '100y') =>
  solveScenario(written(text, horizon), { file: '', cutSets: null, reproduce: '' })
const service = (text: string, horizon?: string) => solved(text, horizon).services[0]
const verdict = (text: string, promise: string, horizon?: string) =>
  solved(`${text}\nexpect: ["${promise}"]`, horizon).verdict

/** A failover takes 10.5 s - 0.5 s until it is noticed, and 20 s of promotion. */
const standby = (on: string, more = '') => `network: { default: { latency: 0s } }
services: { db: { on: [${on}], standby: { detector: { timeout: 10500ms }, promotion: 20s, ${more} } } }`
const lasting = (mtbf: string) => `{ mtbf: ${mtbf}, mttr: { constant: 1m } }`
const unequal = `nodes: { a: ${lasting('5d')}, b: ${lasting('200d')}, c: ${lasting('1000d')} }`

describe('the rate of failovers is that of the member that leads', () => {
  // A renewal process: the mean time between failovers is the mean life of the members that take turns.
  it.each([
    ['a, b', 'failback: true', 5],
    ['b, a', 'failback: true', 200],
    ['a, b', '', (5 + 200) / 2],
    ['a, b, c', '', (5 + 200) / 2],
    ['c, a, b', '', (1000 + 5) / 2],
  ])('on %s with `%s`: every %d days', (on, more, days) => {
    const { failover } = service(`${unequal}\n${standby(on, more)}`)
    expect(365 / failover!.perYear / days).toBeCloseTo(1, 1)
  })

  it('and with Raft every member leads in turn', () => {
    const { failover } = service(`${unequal}\nservices: { db: { on: [a, b, c], protocol: { raft: {} } } }`)
    expect(365 / failover!.perYear / ((5 + 200 + 1000) / 3)).toBeCloseTo(1, 2)
  })

  it('and a learner never leads', () => {
    const text = `${unequal.replace('nodes: {', 'nodes: { d: {},')}
services: { db: { on: [a, b, c, d], protocol: { raft: { learners: [d] } } } }`
    expect(365 / service(text).failover!.perYear / ((5 + 200 + 1000) / 3)).toBeCloseTo(1, 2)
  })

  it('so a shaky preferred primary breaks the promise', () => {
    const text = `${unequal}\n${standby('a, b', 'failback: true')}`
    expect(service(text).total / (50 / (5 * DAY))).toBeCloseTo(1, 2)
    expect(verdict(text, 'availability(db) >= 99.998%')).toBe('fail')
    expect(service(text).changes[0].what).toMatch(/^a crash half as often|failover in half/)
  })

  it('and the first leader counts within the horizon', () => {
    // The only failover of a year costs 30 s, 9.5e-7. In the long run there is none.
    const text = `nodes: { a: ${lasting('5d')}, b: {} }\n${standby('a, b')}`
    expect(verdict(text, 'availability(db) >= 99.99999%', '1y')).toBe('unknown')
    expect(verdict(text, 'availability(db) >= 99.999%', '1y')).toBe('pass')
  })

  it('and keepalived hands the address back', () => {
    const settings = 'priority: { a: 150, b: 100 }, clients-learn: 30s'
    const { failover } = service(
      `${unequal}\nservices: { db: { on: [a, b], protocol: { keepalived: { ${settings} } } } }`,
    )
    expect((failover!.unavailability * 5 * DAY) / (failover!.length / 1e6 + 30)).toBeCloseTo(1, 2)
  })
})

describe('a leader that returns before it is suspected', () => {
  const killed = (mttr: string) =>
    `nodes: { db: { count: 2, failures: { oom: { mtbf: 5d, mttr: ${mttr}, effect: kill-process } } } }`

  it.each([
    ['{ constant: 2s }', 2 + 20],
    ['{ constant: 1m }', 10 + 20],
    ['10s', 10 * (1 - Math.exp(-1)) + 20],
  ])('after %s costs the shorter of its repair and the time-out, and a promotion', (mttr, seconds) => {
    expect(service(`${killed(mttr)}\n${standby('db')}`).failover!.length / 1e6).toBeCloseTo(seconds, 6)
  })

  it('costs a whole election in Raft, whose followers wait all the same', () => {
    const length = (mttr: string) =>
      service(
        `nodes: { db: { count: 3, mtbf: 5d, mttr: ${mttr} } }\nservices: { db: { on: db, protocol: { raft: {} } } }`,
      ).failover!.length
    expect(length('1ms')).toBeCloseTo(length('1h'), 3)
  })
})

describe('cuts', () => {
  const cut = (effect: string, more = 'failback: true') =>
    `nodes: { db: { count: 2 } }\n${standby('db', more)}\nfaults: { link: { mtbf: 30d, for: 10m, ${effect} } }`
  const share = 600 / (30 * DAY + 600)

  it.each([
    'partition: [[clients], [db-1]]',
    'one-way: { from: db-1, to: clients }',
    'loss: { from: clients, to: db-1, probability: 100% }',
  ])('from the clients alone last as long as the fault: %s', effect => {
    const { services, notes } = solved(cut(effect))
    expect(services[0].total / share).toBeCloseTo(1, 9)
    expect(services[0].failover!.perYear).toBe(0)
    expect(notes.map(({ code }) => code)).toContain('R427')
  })

  it('from the clients alone cost nothing at a member that never leads', () => {
    expect(service(cut('partition: [[clients], [db-2]]')).total).toBeCloseTo(0, 15)
  })

  it('that isolate a backup cost a hand-back, because it promotes itself', () => {
    expect(service(cut('partition: [[db-2]]')).total / (20 / (30 * DAY))).toBeCloseTo(1, 3)
  })

  it.each(['one-way: { from: db-1, to: db-2 }', 'partition: [[db-1], [db-2]]'])(
    'between members alone are left out, with their whole length as a bound: %s',
    effect => {
      expect(service(cut(effect)).leftOut).toEqual(['failovers of db: link cuts some links only'])
      expect(verdict(cut(effect), 'availability(db) >= 99.9999%')).toBe('unknown')
      expect(verdict(cut(effect), 'availability(db) >= 99.9%')).toBe('pass')
    },
  )
})

describe('`stale: refuse`', () => {
  const text = (more: string) => `nodes: { db: { count: 2, mtbf: 10d, mttr: 1h } }\n${standby('db', more)}`

  it('leaves a verdict open that the waits can change', () => {
    // 73 repairs a year, each followed by 12 h in which the primary fails with 5 %, for an hour: 4.1e-4.
    const refusing = text('resync: 12h, stale: refuse')
    expect(service(refusing).leftOut.join()).toContain('`resync`')
    expect(verdict(refusing, 'availability(db) >= 99.96%')).toBe('unknown')
    expect(verdict(refusing, 'availability(db) >= 99.9%')).toBe('pass')
    expect(verdict(text('resync: 12h'), 'availability(db) >= 99.96%')).toBe('pass')
  })
})

describe('false suspicions', () => {
  const text = (link: string) => `nodes: { db: { count: 2, mtbf: 90d, mttr: 1h } }
network: { default: { ${link} } }
services: { db: { on: db, standby: { detector: { timeout: 2500ms }, promotion: 20s, failback: true } } }`

  // Two heartbeats in a row are lost every 10,000 s, and each time costs two promotions.
  it.each(['loss: 1%', 'latency: { exponential: 150ms }'])('keep the verdict open: %s', link => {
    expect(service(text(link)).leftOut.join()).toContain('lost or late heartbeats')
    expect(verdict(text(link), 'availability(db) >= 99.99%')).toBe('unknown')
  })

  it('do not on a good link', () => expect(verdict(text('loss: 0%'), 'availability(db) >= 99.99%')).toBe('pass'))
})

it('a trial does not begin within the first promotion', () => {
  const text = 'nodes: { db: { count: 2 } }\nservices: { db: { on: db, standby: { promotion: 5m } } }'
  expect(story(written(text)).downtime).toBe(0)
})
