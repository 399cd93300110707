import { expect, it } from 'vitest'
import { helpOf } from '../../src/base/diagnostics/index.js'
import { loadScenario, scenarioJsonSchema } from '../../src/scenario/index.js'

const file = ({ node = '', service = '', provider = '', mttr = '1h', top = '' }) => `version: 1
name: x
horizon: 1y
nodes: { web: { mtbf: 60d, mttr: ${mttr}, ${node} }, san: {} }
services:
  pay: { availability: 99.9%, ${provider} }
  shop: { on: web, ${service} }
workload: { browse: { to: shop, arrivals: 5/s } }
${top}`

const fault = keys => ({ top: `faults: { deploy: { ${keys}, for: 15m, crash: web } }` })
const target = text => ({ top: `expect: ["${text}"]` })
const errorsOf = (text, options?) => loadScenario(text, 'x.yaml', options).problems.filter(p => p.severity === 'error')

it.each([
  [{ node: 'concurrency: 4' }, 'services: { shop: { concurrency: 4 } }'],
  [{ service: 'promotion: 1m' }, 'belongs under `standby`'],
  [{ node: 'count: 2', service: 'promotion: 1m' }, 'services: { shop: { standby: { promotion: 1m } } }'],
  [{ service: 'timeout: 1s' }, 'workload: { browse: { timeout: 1s } }'],
  [{ service: 'pool: 10' }, '`concurrency: 10`'],
  [{ node: 'cpu: 4' }, 'services: { shop: { concurrency: 4 } }'],
  [{ node: 'weight: 3', service: 'balancer: random' }, '{ random: { servers: { web: { weight: 3 } } } }'],
  [{ service: 'balancer: { pool: 10 }' }, 'lists the keys'],
  [{ service: 'balancer: { health-check: { count: 3 } }' }, 'the allowed keys are'],
  [{ service: 'latency: { p50: 5ms, p95: 40ms }' }, 'service-time: { lognormal: { median: 5ms, p99: 95ms } }'],
  [target('p99(shop) < 1s'), '`latency(browse, p99)`'],
  [target('error-rate(shop) < 1%'), '`request-availability(browse) >= '],
  [{ node: 'workers: 8' }, 'the `concurrency` and `queue` of a service'],
  [{ service: 'rate-limit: 5/s' }, 'not modelled: rate limits'],
  [{ service: 'protocol: galera' }, 'Write `needs: majority`'],
  [{ provider: 'latency: 300ms' }, 'a provider has no nodes'],
  [{ service: 'flibber: 1' }, '`nines explain services.shop` lists the keys'],
  [{ service: 'depends-on: san' }, 'add `services: { san: { on: san } }`'],
  [{ service: 'depends-on: browse' }, '`browse` is a workload'],
  [{ service: 'depends-on: jobs', top: 'queues: { jobs: {} }' }, 'depend on a broker'],
  [{ node: 'crew: [a, b]' }, 'write it without brackets'],
  [target('p99(browse) < 1s'), '`latency(browse, p99)`'],
  [target('error-rate(browse) < 1%'), '`request-availability(browse) >= '],
  [{ mttr: 'next business day' }, 'needs a crew'],
  [{ mttr: 'half an hour' }, '`mttr: 30m`'],
  [fault('every: weekday'), 'at: Mon-Fri 10:00'],
  [fault('every: twice a week'), '`every: 84h`'],
  [fault('at: Sun 02:00, every: monthly'), '`every: 4w`'],
  [fault('at: first Sunday of the month'), 'every: 4w'],
])('%j gets one error, with the hint %s', (guess, hint) => {
  expect(errorsOf(file(guess)).map(error => helpOf(error).join('\n'))).toEqual([expect.stringContaining(hint)])
})

it('a file and a variant may change a key under its other spelling', () => {
  const base = `version: 1
name: x
horizon: 1h
nodes: { r: { count: 3 } }
services: { db: { on: r, protocol: { redis-sentinel: { down-after: 30s } } } }`
  const digestOf = (text, options?) => loadScenario(text, 'x.yaml', options).scenario.services[0].redundancy
  const direct = digestOf(base.replace('30s', '5s'))
  const over =
    'extends: base.yaml\nservices: { db: { protocol: { redis-sentinel: { down-after-milliseconds: 5000 } } } }'
  expect(digestOf(over, { readFile: () => ({ file: 'base.yaml', text: base }) })).toEqual(direct)
  const varied = `${base}\nvariants: { v: { services.db.protocol.redis-sentinel.down-after-milliseconds: 5000 } }`
  expect(digestOf(varied, { variant: 'v' })).toEqual(direct)
})

it('an editor has a sentence for every pattern of the schema', () => {
  const bare = []
  JSON.stringify(scenarioJsonSchema(), (_, part) => {
    if (typeof part?.pattern === 'string' && !/^Expected .{3,150}$/.test(part.errorMessage)) bare.push(part.pattern)
    return part
  })
  expect(bare).toEqual([])
})
