import { expect, it } from 'vitest'
import { renderResults } from '../../../src/index.js'
import { studyOf } from '../../support/studies.js'
import { fake, nines } from './fake-environment.js'

const scenario = body => `version: 1\nname: x\nhorizon: 1y\ntrials: 10\n${body}`
const pair = keys =>
  scenario(`nodes: { db: { count: 2, mtbf: 45d, mttr: 4h } }
services: { orders: { on: db, ${keys} }, shop: { depends-on: orders } }
expect: [availability(shop) >= 99%]`)

const files = {
  'standby.yaml': pair('standby: { manual: 45m }'),
  'pool.yaml': pair('needs: 1'),
  'ages.yaml': scenario(`nodes: { a: { count: 12, mtbf: 100y, mttr: 1m } }
services: { s: { on: a } }
expect: [mean-up(s) >= 1y]`),
  'patroni.yaml': scenario(`nodes: { pg: { count: 3, mtbf: 100y, mttr: 1h } }
services: { db: { on: pg, protocol: patroni } }
expect: [lost-writes(db) <= 0]`),
  'prices.yaml': scenario(`nodes: { web: { count: 1, mtbf: 10d, mttr: 1h } }
services: { shop: { on: web } }
costs: { per-node-month: { web: 10 } }
variants: { today: {}, two: { nodes.web.count: 2 }, three: { nodes.web.count: 3 } }
expect: [availability(shop) >= 99.99%]`),
  'draft.yaml': pair('needs: 1').replace('4h } }', '4h } } # FILL IN'),
  'other.yaml': pair('needs: 2').replace('name: x', 'name: Another design'),
  'causes.csv': `开始时间,结束时间,cause
2026-01-01 10:00,2026-01-01 10:40,Bad release
2026-02-01 10:00,2026-02-01 11:00,network
2026-03-01 10:00,2026-03-01 10:40,bad\u00a0release`,
  'stack.yaml': 'Resources:\n  Db:\n    Type: AWS::RDS::DBInstance\n    Password: "{{resolve:ssm:x}}"\n',
}

it.each([
  ['solve standby.yaml', /any one node, but is down during a failover of orders \(about 4\dm/],
  ['solve ages.yaml', /over a trillion years/],
  ['compare prices.yaml', /two costs 10 a month more than today/],
  ['validate draft.yaml', /draft.yaml:5: nodes: /],
  ['init --import stack.yaml', /not modelled: Terraform and CloudFormation/],
  ['pool.yaml', /Did you mean nines run pool.yaml\?/],
  ['run pool.yaml --json', /Did you mean --format json\?/],
  ['simulate pool.yaml', /Did you mean nines run\?/],
  ['budget 99.9%', /Did you mean nines calc budget\?/],
  ['run pool.yaml --iterations=3', /Did you mean --trials\?/],
  ['check pool.yaml --iterations 3', /Did you mean --runs\?/],
  ['compare pool.yaml --set a=1', /Did you mean --vary\?/],
  ['run pool.yaml --set a=1', /`nines compare --vary` changes a value/],
  ['run pool.yaml --duration 1y', /The `horizon` of the file/],
  ['solve pool.yaml --target 99%', /under `expect`/],
  ['compare pool.yaml other.yaml --trials 2', /^DONE x against Another design .*other: Another design/],
  ['calc history causes.csv', /of downtime Bad release \S+ 2 1h 20m \S+ network \S+ 1 1h \S+ largest/],
])('nines %s', async (line, expected) => {
  const on = fake({ files })
  await nines(line, on)
  expect((on.out() + on.err()).replace(/\s+/g, ' ')).toMatch(expected)
})

it.each([
  ['standby.yaml', /any one node, but is down during a failover of orders \(about 4\dm/],
  ['pool.yaml', /survives the loss of any one node(?!,)/],
  ['patroni.yaml', /states no `lag`/],
])('a run of %s', async (file, expected) => {
  const result = await studyOf(files[file].replace('version: 1\nname: x\n', ''))
  expect(renderResults(result, 'text').replace(/\s+/g, ' ')).toMatch(expected)
})

it('an operation named `failover` is no failover', async () => {
  const kindsWith = async name => {
    const { services } = await studyOf(`horizon: 1h
trials: 1
nodes: { worker: {} }
kubernetes: { deployments: { api: { on: worker } } }
services: { shop: { on: api } }
operations: { ${name}: { at: 1m, delete-node: worker } }`)
    return services[0].kinds
  }
  expect(await kindsWith('failover')).toEqual(await kindsWith('removal'))
})

it.each([
  ['availability(shop) >= 99.9% per month', 'add the target `months-broken(shop) <= 5%`'],
  ['availability(shop) >= 99.9% over 30 days', 'months-broken(shop)'],
  ['request-availability(users) >= 99.9% annually', 'years-broken(users)'],
  ['availability(shop, month) >= 99.9%', 'months-broken(shop)'],
  ['monthly-availability(users) >= 99.9%', 'write `request-availability(users)`; to judge each month'],
  ['downtime(shop) <= 43m per month', 'add `months-broken`'],
  ['99.9% per month', 'add `months-broken`'],
  ['latency(users, p99) <= 1s per month', 'only an availability can be judged in each month'],
  ['{ that: "availability(shop) >= 99.9%", window: 30d }', 'add `months-broken`'],
  ['{ that: "availability(shop) >= 99.9%", hours: Mon-Fri 09:00-17:00 }', 'hours belong to the service'],
  ['availability(users) >= 99.9%', 'did you mean `request-availability`?'],
])('the guessed target `%s` leads to: %s', async (target, hint) => {
  const text = scenario(`nodes: { web: {} }\nservices: { shop: { on: web } }
workload: { users: { to: shop, arrivals: 1/h } }\nexpect:\n  - ${target}`)
  const on = fake({ files: { 'a.yaml': text } })
  await nines('validate a.yaml', on)
  expect(on.err().replace(/\s+/g, ' ')).toContain(hint)
})

it('a joiner stays inside an emoji, and is made visible elsewhere', async () => {
  const on = fake({ files: { 'a.yaml': pair('needs: 1').replace('name: x', 'name: 👩\u200d💻 a\u200db') } })
  await nines('solve a.yaml', on)
  expect(on.out()).toContain('👩\u200d💻 a\\u{200d}b')
})
