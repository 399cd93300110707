import { expect, it } from 'vitest'
import { faultsThatCannotAct } from '../../src/scenario/index.js'
import { scenarioOf } from '../support/durability.js'

const system = (store: string, more = '') => `horizon: 20s
nodes: { web: { count: 2 }, db: { count: 3 } }
services: { shop: { on: web, depends-on: [store] }, store: { on: db, ${store} } }
${more}
`
const pool = system('needs: any')
const majority = system('needs: majority')
const replicas = 'replication: { lag: 1ms, acks: 2 }'
const asked = system('needs: any', 'workload: { users: { to: store, arrivals: 5/s } }')
const calling = asked.replace('to: store', 'to: shop').replace('[store] }', '[store], calls: [{ to: store }] }')

function servicesInDoubt(text: string, effect: string): string[] {
  const scenario = scenarioOf(`${text}faults: { f: { at: 5s, ${effect} } }`)
  return faultsThatCannotAct(scenario).flatMap(({ services }) => services.map(s => scenario.services[s].id))
}

it.each([
  ['slow: db, factor: 100', pool, asked, ['store', 'shop']],
  ['slow: db, factor: 100', calling.replace(/workload.*/, ''), calling, ['store', 'shop']],
  ['slow: db, factor: 100', system(replicas), system(`standby: {}, ${replicas}`), ['store', 'shop']],
  [
    'slow: db, factor: 100',
    system('standby: {}, replication: { lag: 1ms, acks: 2, fall-back: 10s }'),
    system(`standby: {}, ${replicas}`),
    ['store', 'shop'],
  ],
  [
    'loss: { between: [db-1, db-2], probability: 90% }',
    system(replicas),
    asked.replace('needs: any', replicas),
    ['store', 'shop'],
  ],
  ['delay: { from: clients, to: db, by: 2s }', pool, asked, ['store', 'shop']],
  ['loss: { between: [web, db], probability: 90% }', asked, calling, ['shop']],
  ['loss: { between: [db-1, db-2], probability: 90% }', majority, system('protocol: raft'), ['store', 'shop']],
  ['partition: [db-1, db-2, db-3]', system('needs: 2'), majority, ['store', 'shop']],
  ['partition: [db-1, db-2, db-3]', system('needs: any, stateful: true'), system('standby: {}'), ['store', 'shop']],
])('names a fault with nothing to act on, until the file has that: %s', (effect, deaf, noticing, services) => {
  expect(servicesInDoubt(deaf, `for: 5s, ${effect}`)).toEqual(services)
  expect(servicesInDoubt(noticing, `for: 5s, ${effect}`)).toEqual([])
})

it('names a slow replica only if it may become the primary', () => {
  const text = system(`standby: {}, ${replicas}`)
  expect(servicesInDoubt(text, 'for: 5s, slow: db-2, factor: 100')).toEqual([])
  expect(servicesInDoubt(text, 'for: 5s, slow: db-2, factor: 100 }, g: { at: 1s, for: 1s, crash: db-1')).toEqual([
    'store',
    'shop',
  ])
})

it.each([
  ['for: 5s, partition: [db-1, db-2, db-3]', pool],
  ['for: 5s, partition: [db-1, db-2, db-3]', system('needs: 2, stateful: false')],
  ['for: 5s, partition: [db-1]', system('needs: 2')],
  ['for: 5s, partition: [web, db]', pool],
  ['for: 5s, disk-stall: db', pool],
  ['clock-step: { node: db-1, by: 5s }', pool],
])('does not name one that acts or is harmless: %s', (effect, text) => {
  expect(servicesInDoubt(text, effect)).toEqual([])
})

it('names a failure that slows a group of nodes once', () => {
  const failures = 'failures: { throttled: { mtbf: 1d, mttr: 1h, effect: slow, factor: 5 } }'
  const scenario = scenarioOf(pool.replace('count: 2', `count: 2, ${failures}`))
  expect(faultsThatCannotAct(scenario).map(({ fault }) => fault)).toEqual(['web/throttled'])
})
