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
