import { expect, it } from 'vitest'
import { systemOf } from '../../src/app/library/system/index.js'
import { leadService, loadScenario } from '../../src/scenario/index.js'
import { fileOf } from '../support/durability.js'

const SERVICES = ['jobs: { on: n }', 'db: { on: n }', 'shop: { on: n, depends-on: db }']
const USERS = 'workload: { users: { to: shop, arrivals: 1/h }, reports: { to: db, arrivals: 9/h } }'

const loaded = (services, rest) =>
  loadScenario(
    fileOf(`nodes: { n: {} }\nservices: { ${services} }\ncosts: { per-outage-hour: 1000 }\n${rest}`),
    'a.yaml',
  )

it.each([
  ['the target', 'expect: [availability(db) >= 99%]', 'db'],
  ['the workload of the target', `${USERS}\nexpect: [request-availability(reports) >= 99%]`, 'db'],
  ['the outermost workload', USERS, 'shop'],
])('the main service is that of %s, in any order', (_, rest, id) => {
  for (const services of [SERVICES, SERVICES.toReversed()]) {
    const { scenario, problems } = loaded(services, rest)
    const priced = scenario.services.filter((_, s) => scenario.costs.perOutageHour[s] > 0).map(({ id }) => id)
    expect([scenario.services[leadService(scenario)].id, systemOf(scenario).subject, ...priced]).toEqual([id, id, id])
    expect(problems.map(({ code }) => code)).not.toContain('S361')
  }
})

it('a price that only the order assigns gets a warning', () => {
  expect(loaded(SERVICES, '').problems.map(({ code }) => code)).toContain('S361')
})
