import { expect, it } from 'vitest'
import { autoscalerMemory, unsampled } from '../../src/scenario/index.js'
import { scenarioOf } from '../support/durability.js'

/** At 60%, the load needs five pods without its calls. */
const shop = ({
  fault = '',
  min = 2,
  call = '',
  ofShop = '',
  db = 'on: data',
  to = 'shop',
  probe = true,
  top = '',
}) => `
horizon: 30d
nodes: { worker: { count: 3, mtbf: 90d, mttr: 1h }, data: {}, pair: { count: 2 }, edge: {}, other: {} }
kubernetes:
  deployments:
    web: { on: worker, replicas: 12, ${probe ? 'readiness-probe: {},' : ''} autoscaler: { min-replicas: ${min}, max-replicas: 20, target: 60% } }
    back: { on: worker, replicas: 3 }
services:
  shop: { on: web, concurrency: 20, ${call && `calls: [{ to: db, ${call} }],`} ${ofShop} }
  db: { ${db}, concurrency: 1000 }
  ${to === 'gate' ? 'gate: { on: edge, concurrency: 1000, calls: [{ to: shop, service: 100ms }] }' : ''}
workload: { users: { to: ${to}, arrivals: 600/s, service: 100ms, timeout: 5s } }
faults: { ${fault && `trouble: { mtbf: 10d, for: 20m, ${fault} }`} }
${top}`

const measuresRequests = design => autoscalerMemory(scenarioOf(shop(design))) > 0

/** Ten times the load and the slots, so that a sample cannot afford the requests that the autoscaler would measure. */
function reasonsFor(design) {
  const busy = shop(design).replace('600/s', '6000/s').replace('concurrency: 20,', 'concurrency: 200,')
  return unsampled(scenarioOf(busy.replaceAll('concurrency: 1000', 'concurrency: 10000'))).map(({ why }) => why)
}

const SLOW_CALL = 'service: 100ms'
const CHECKED = 'on: pair, balancer: { health-check: haproxy }'

it.each([
  ['slow nodes', { fault: 'slow: worker, factor: 3' }],
  ['a slow database', { call: SLOW_CALL, fault: 'slow: data, factor: 3', min: 12 }],
  ['late messages to a database', { call: SLOW_CALL, fault: 'delay: { from: worker, to: data, by: 1s }' }],
  ['an optional call that fails at once', { call: `${SLOW_CALL}, optional: true`, fault: 'kill-process: data' }],
  ['an optional call that times out', { call: 'service: 1ms, optional: true', fault: 'crash: data', min: 12 }],
  ['an outage that leaves too few pods', { call: SLOW_CALL, fault: 'kill-process: data' }],
  ['a dead member that keeps getting calls', { call: SLOW_CALL, db: 'on: pair', fault: 'crash: pair-1', min: 12 }],
  ['the loss of all members of a call', { call: SLOW_CALL, db: CHECKED, fault: 'crash: pair' }],
  ['an outage of a dependency', { ofShop: 'depends-on: db', fault: 'crash: data' }],
  ['an outage of a caller', { to: 'gate', fault: 'crash: edge' }],
  ['errors in place of work', { fault: 'errors: { service: shop, share: 80% }' }],
  ['clients that are cut off', { fault: 'partition: [[clients], [worker]]' }],
  ['pods that hang without a probe', { fault: 'hang-process: worker-1', probe: false }],
  [
    'maintenance of an optional call',
    {
      call: `${SLOW_CALL}, optional: true`,
      db: CHECKED,
      top: 'operations: { trouble: { at: 1h, service: db, maintenance: pair } }',
    },
  ],
])('an autoscaler must measure requests with %s', (_, design) => {
  expect(measuresRequests(design)).toBe(true)
  expect(unsampled(scenarioOf(shop(design)))).toEqual([])
  expect(reasonsFor(design)).toEqual([expect.stringMatching(/^its autoscaler would .*trouble/)])
})

it('an autoscaler must measure requests with a warm-up', () => {
  expect(reasonsFor({ ofShop: 'warm-up: { for: 2m, factor: 3 }' })).toEqual([
    expect.stringContaining('warm-up of shop'),
  ])
})

it.each([
  ['crashes of its nodes', {}],
  ['crashes of its pods', { fault: 'kill-process: web' }],
  ['pods that hang and have a probe', { fault: 'hang-process: worker-1' }],
  ['rollouts', { top: 'operations: { deploy: { at: 1h, every: 1d, rollout: web } }' }],
  ['slow nodes that it does not use', { fault: 'slow: other, factor: 3' }],
  ['calls to other pods on its nodes', { call: SLOW_CALL, db: 'on: back' }],
  ['a dead member behind a health check', { call: SLOW_CALL, db: CHECKED, fault: 'crash: pair-1' }],
  ['an outage of a quick database', { call: 'service: 10ms', fault: 'crash: data' }],
  ['an outage that leaves enough pods', { call: SLOW_CALL, fault: 'kill-process: data', min: 7 }],
  ['an outage of a caller that leaves enough pods', { to: 'gate', fault: 'crash: edge', min: 5 }],
])('the rates give the load of an autoscaler with %s', (_, design) => {
  expect(measuresRequests(design)).toBe(false)
  expect(reasonsFor(design)).toEqual([])
})
