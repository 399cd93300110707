import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { scenarioOf } from '../../support/durability.js'

const NODES = `zones: { a: {}, b: {}, c: {} }
nodes: { web: { count: 2, in: a }, api: { in: a }, db: { count: 3, spread: zones } }`
const USERS = 'workload: { users: { to: it, arrivals: 10/s, timeout: 200ms } }'

/** Each fault lasts for the same 100 s. The figures are those of the service `it`, in seconds. */
function figuresOf(services: string, effects: string[], more = '') {
  const faults = effects.map((effect, i) => `f${i}: { at: 50s, for: 100s, ${effect} }`)
  const scenario = scenarioOf(`horizon: 200s\n${NODES}\nservices: { ${services} }\nfaults: { ${faults} }\n${more}`)
  const trial = runTrial(compile(scenario), 'members', 1)
  const { downtime, degraded } = trial.services[scenario.services.findIndex(({ id }) => id === 'it')]
  const [users] = trial.workloads
  return {
    down: downtime / SECOND,
    degraded: degraded / SECOND,
    failing: users && (200 * users.failed) / users.requests,
  }
}

const shop = (store: string, keys = 'depends-on: store') => `it: { on: web, ${keys} }, store: { on: db, ${store} }`
const sites = (needs: string) => `x: { on: db-1 }, y: { on: db-2 }, z: { on: db-3 }, it: { of: [x, y, z], ${needs} }`
const store = (keys: string) => `it: { on: db, ${keys} }`
const CHAIN = 'it: { on: web, depends-on: mid }, mid: { on: api, depends-on: store }, store: { on: db }'
const ROUTE = 'it: { on: web, depends-on: route }, route: { depends-on: store }, store: { on: db }'
const SHARDS = 'shards: 6, replicas: 3, needs: 2'
const APART = 'partition: [db-1, db-2, db-3]'

// The last two columns are the downtime, and the time that the failed requests stand for.
describe.each([
  ['a cut from a dependency', shop(''), ['partition: [web, db]'], 100, 100],
  ['a one-way cut', shop(''), ['one-way: { from: db, to: web }'], 100, 100],
  ['a total loss', shop(''), ['loss: { between: [web, db], probability: 100% }'], 100, 100],
  ['a cut of one of two members', shop(''), ['partition: [web-1, db]'], 0, 50],
  ['the same where both are needed', shop('', 'needs: 2, depends-on: store'), ['partition: [web-1, db]'], 100, 50],
  ['the same beside a crash of the other', shop(''), ['partition: [web-1, db]', 'crash: web-2'], 100, 100],
  ['zones that leave one member near', shop(''), ['partition: [[a], [b, c]]'], 0, 0],
  ['the same beside its crash', shop(''), ['partition: [[a], [b, c]]', 'crash: db-1'], 100, 100],
  ['zones that leave a minority near', shop('needs: majority'), ['partition: [[a], [b, c]]'], 100, 100],
  ['a cut from a primary', shop('standby: {}'), ['partition: [web, db-1]'], 100, 100],
  ['a cut from its standby', shop('standby: {}'), ['partition: [web, db-2]'], 0, 0],
  ['a cut from Raft', shop('protocol: raft'), ['partition: [web, db]'], 100, 100],
  ['a cut from one replica of each shard', shop(SHARDS), ['partition: [web, db-1]'], 0, 0],
  ['a cut from two', shop(SHARDS), ['partition: [[web], [db-1, db-2]]'], 100, 100],
  ['a cut from a dependency with a share', shop('', 'depends-on: { store: 30% }'), ['partition: [web, db]'], 30, 30],
  ['a cut from a called service', shop('', 'calls: [{ to: store }]'), ['partition: [web, db]'], 100, 100],
  [
    'a cut of a primary from its dependency',
    shop('', 'standby: {}, depends-on: store'),
    ['partition: [web-1, db]'],
    100,
    100,
  ],
  ['a cut behind a dependency', CHAIN, ['partition: [api, db]'], 100, 100],
  ['a cut that the chain goes around', CHAIN, ['partition: [web, db]'], 0, 0],
  ['a cut behind a service without nodes', ROUTE, ['partition: [web, db]'], 100, 100],
  ['a majority of nodes apart', store('needs: majority'), [APART], 100, 100],
  ['the same with one apart', store('needs: majority'), ['partition: [[db-1], [db-2, db-3]]'], 0, 33],
  ['replicas of shards apart', store(SHARDS), [APART], 100, 100],
  ['a majority of services apart', sites('needs: majority'), [APART], 100, 100],
  ['the same with one service apart', sites('needs: majority'), ['partition: [[db-1], [db-2, db-3]]'], 0, 33],
  ['services of which any will do', sites('needs: any'), [APART], 0, 0],
  ['services that are all needed', sites('needs: all'), ['partition: [db-1, db-3]'], 100, 100],
  [
    'one member service cut from a dependency',
    `${sites('depends-on: mid')}, mid: { on: api }`,
    ['partition: [api, db-1]'],
    0,
    33,
  ],
  ['Raft with a crash and a stall', store('protocol: raft'), ['crash: db-1', 'disk-stall: db-2'], 100, 100],
  ['Raft with two stalls', store('protocol: raft'), ['disk-stall: [db-1, db-2]'], 100, 100],
  ['Paxos with two stalls', store('protocol: multi-paxos'), ['disk-stall: [db-1, db-2]'], 100, 100],
  ['a stall of a primary', store('standby: {}'), ['disk-stall: db-1'], 100, 100],
  ['a stall of its standby', store('standby: {}'), ['disk-stall: db-2'], 0, 0],
  [
    'a stall of a primary with replicas',
    store('standby: {}, replication: { lag: 1ms }'),
    ['disk-stall: db-1'],
    100,
    100,
  ],
  ['a majority with a crash and a stall', store('needs: majority'), ['crash: db-1', 'disk-stall: db-2'], 100, 100],
  ['shards with two stalls', store(SHARDS), ['disk-stall: [db-1, db-2]'], 100, 100],
  ['a pool with one stall', store(''), ['disk-stall: db-1'], 0, 33],
  ['a pool with three', store(''), ['disk-stall: db'], 100, 100],
  ['the same without state', store('stateful: false'), ['disk-stall: db'], 0, 0],
  ['a stall of a dependency', shop(''), ['disk-stall: db'], 100, 100],
])('%s', (_, services, effects, down, failing) => {
  it.each(['leap', 'full'])(`is an outage of ${down} s with the fidelity %s`, fidelity => {
    expect(Math.abs(figuresOf(services, effects, `fidelity: ${fidelity}`).down - down)).toBeLessThan(1)
  })

  it(`fails the requests of ${failing} s`, () => {
    const hasWrites = /protocol|replication/.test(services.split('}, store')[0])
    const users = hasWrites ? USERS.replace('timeout', 'reads: 0%, timeout') : USERS
    expect(Math.abs(figuresOf(services, effects, users).failing - failing)).toBeLessThan(5)
  })
})

it('degrades a service that is cut from a soft dependency', () => {
  const found = figuresOf(shop('', 'depends-on: { store: soft }'), ['partition: [web, db]'])
  expect(found).toMatchObject({ down: 0, degraded: 100 })
})

it('cuts pods off with their hosts', () => {
  const pods = 'kubernetes: { deployments: { pod: { on: web, replicas: 2 } } }'
  const services = 'it: { on: pod, depends-on: store }, store: { on: db }'
  expect(figuresOf(services, ['partition: [web, db]'], pods).down).toBe(100)
})

it('counts a stalled disk against the shards on it', () => {
  const scenario = scenarioOf(`horizon: 200s\n${NODES}
services: { it: { on: db, shards: 3, replicas: 1, placement: fixed } }
faults: { hang: { at: 50s, for: 90s, disk-stall: db-1 } }`)
  const [{ downtime, shardDowntime }] = runTrial(compile(scenario), 'members', 1).services
  expect([downtime / SECOND, shardDowntime / SECOND]).toEqual([90, expect.closeTo(30)])
})
