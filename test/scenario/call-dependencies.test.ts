import { describe, expect, it } from 'vitest'
import { callsThatTimeCannotCount, linesToWrite, loadScenario, timeOnly } from '../../src/scenario/index.js'
import { digestsOfReleases } from '../../src/stored/index.js'
import { folder } from '../support/comparing.js'
import { fileOf, scenarioOf } from '../support/durability.js'

const system = (web: string, db = '', rest = '') => `horizon: 1y
nodes: { app: {}, store: { count: 3 } }
services:
  web: { on: app, ${web} }
  db: { on: store, ${db} }
  spare: { availability: 99% }
  either: { of: [db, spare] }
  redis: { on: app, concurrency: 100, cache: { entries: 10 } }
${rest}`

function dependenciesOf(text: string): string[] {
  const { services } = scenarioOf(text)
  return services[0].dependsOn.map(({ service, kind, share }) => `${services[service].id}: ${share ?? kind}`)
}

describe('a needed call is a dependency', () => {
  it.each([
    ['calls: [db]', '', ['db: hard']],
    ['calls: [{ to: db, share: 10% }]', '', ['db: 0.1']],
    ['calls: [{ to: db, share: 50% }, { to: db, share: 50% }]', '', ['db: 0.75']],
    ['calls: [{ to: db, share: 10% }, db]', '', ['db: hard']],
    ['calls: [{ to: db, count: 5, needs: 3 }]', '', ['db: hard']],
    ['calls: [{ to: db, each: true, needs: 2 }]', 'needs: 2', ['db: hard']],
    ['calls: [db]', 'shards: 8, replicas: 3', ['db: hard']],
    ['calls: [{ to: db, optional: true }]', '', []],
    ['calls: [{ to: db, share: 0% }]', '', []],
    ['calls: [db], depends-on: { db: soft }', '', ['db: soft']],
    ['calls: [db], cache: { entries: 10 }, depends-on: { db: 5% }', '', ['db: 0.05']],
    ['calls: [{ to: db, share: 10%, fallback: spare }]', '', ['db or spare: 0.1']],
    ['calls: [{ to: db, fallback: spare }], depends-on: { db: soft }', '', ['db: soft', 'db or spare: hard']],
    ['calls: [{ to: db, fallback: spare }], depends-on: either', '', ['either: hard']],
    ['calls: [{ to: redis, fallback: db }], depends-on: { db: 5% }', '', ['db: 0.05', 'redis or db: hard']],
  ])('%s to a service with "%s"', (web, db, expected) => {
    expect(dependenciesOf(system(web, db))).toEqual(expected)
    expect(callsThatTimeCannotCount(scenarioOf(system(web, db)))).toEqual([])
  })

  it.each([
    ['calls: [first]', 0.1],
    ['calls: [{ to: first, share: 30% }]', 0.03],
    ['calls: [{ to: first, fallback: second }]', 0.02],
  ])('for run and solve: %s', async (calls, unavailability) => {
    const { json } = folder({
      'x.yaml': fileOf(`horizon: 1y\ntrials: 4\nnodes: { app: {} }
services: { web: { on: app, ${calls} }, first: { availability: 90% }, second: { availability: 80% } }
expect: [availability(web) >= 99%]`),
    })
    for (const command of ['run', 'solve']) {
      const { verdict, expectations } = await json(`${command} x.yaml`)
      expect(verdict).toBe('fail')
      expect(expectations[0].observed.value ?? expectations[0].observed).toBeCloseTo(unavailability, 2)
    }
  })

  it('in the scenarios that advice tries', () => {
    const { draft } = loadScenario(fileOf(system('calls: [db]')), 'x.yaml')
    expect(draft.withNode('store', 'db').scenario().services[0].dependsOn).toHaveLength(1)
  })

  it.each([
    ['calls: [db]', 'e2aa349a76f1'],
    ['calls: [{ to: db, fallback: spare }]', '023d27209087'],
    ['calls: [db], cache: { entries: 10 }', 'b8507cbffd8c'],
  ])('and the digest of version 1.4.0 is still known: %s', (web, digest) => {
    expect(digestsOfReleases(scenarioOf(system(web))).map(one => one.slice(0, 12))).toContain(digest)
  })
})

describe('a call whose failures the file does not give is left out, with a reason', () => {
  const RISK = 'faults: { bug: { at: 1d, for: 1h, errors: { service: db, share: 10% } } }'

  it.each([
    ['calls: [db], cache: { entries: 10 }', '', '', '`depends-on: { db: 10% }`'],
    ['calls: [{ to: redis, fallback: db }]', '', '', '`depends-on: { db: 10% }`'],
    ['calls: [{ to: db, each: true }]', '', '', 'write `needs: 3` under `services.db`'],
    [
      'calls: [{ to: db, each: true, needs: 2 }]',
      'needs: all',
      '',
      'write `depends-on: { db: hard }` under `services.web`',
    ],
    ['calls: [{ to: db, count: 5 }]', '', RISK, 'sends 5 requests to db'],
    ['calls: [db]', 'shards: 8, replicas: 1', '', 'only some shards'],
    ['calls: [either]', 'shards: 8, replicas: 1', '', 'only some shards'],
    ['calls: [{ to: db, reads: 90% }]', 'standby: {}, replication: { acks: 2 }', '', 'reads from db'],
    ['calls: [db]', 'depends-on: web', '', 'needs web in turn'],
  ])('%s to a service with "%s"', (web, db, rest, why) => {
    const text = system(web, db, rest)
    expect(dependenciesOf(text)).toEqual([])
    for (const scenario of [scenarioOf(text), timeOnly(scenarioOf(text))]) {
      const said = callsThatTimeCannotCount(scenario).map(call => [
        call.service,
        `${call.why}; ${linesToWrite(scenario, ...call.lines)}`,
      ])
      expect(said).toEqual([[0, expect.stringContaining(why)]])
    }
  })

  // 100 queries a second of 100 ms keep 10 slots busy, which is over 90% of three members with 3 slots.
  it.each([
    [3, 1],
    [4, 0],
  ])('a fallback with %i slots a member has %i reasons', (slots, count) => {
    const web = 'concurrency: 100, calls: [{ to: spare, fallback: { to: db, service: 100ms } }]'
    const text = system(web, `concurrency: ${slots}`, 'workload: { users: { to: web, arrivals: 100/s } }')
    expect(callsThatTimeCannotCount(scenarioOf(text))).toHaveLength(count)
    expect(dependenciesOf(text)).toEqual(['spare or db: hard'])
  })
})
