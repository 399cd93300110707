import { expect, it } from 'vitest'
import { sum } from '../../src/base/numerics/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { compile, runTrial } from '../../src/simulate/cluster/index.js'
import { requestUnavailability } from '../../src/simulate/study/metrics/traffic.js'
import { everyNth } from '../support/costly.js'
import { sized } from '../support/effort.js'

// Windows begin without the requests before them. These designs remember requests in their circuit breakers, or get the
// brief lead-in of a calm system. Each is held to the simulation of every request.

const design = (horizon, nodes, services, users) => `version: 1
name: memory
horizon: ${horizon}
nodes: { ${nodes} }
services: { ${services} }
workload: { users: { to: shop, service: { exponential: 10ms }, ${users} } }
traffic: sampled`

const shop = call => `shop: { on: web, concurrency: 50, calls: [{ to: db, service: 5ms, timeout: 300ms, ${call} }] }`
const db = (more = '') => `db: { on: store, concurrency: 50, ${more} }`
const SLOW = 'arrivals: 5/s, timeout: 2s'
const FAST = 'arrivals: 80/s, timeout: 3s'
const CHECKED = 'concurrency: 50, balancer: { health-check: haproxy }'

// biome-ignore format: a table
const DESIGNS = Object.entries({
  'a breaker that counts attempts': design('2h', 'web: {}, store: { mtbf: 1h, mttr: 2m }', `${shop('circuit-breaker: { open-for: 60s }')}, ${db()}`, SLOW),
  'a breaker that outlasts short outages': design('2h', 'web: {}, store: { mtbf: 40m, mttr: 10s }', `${shop('circuit-breaker: { open-for: 30s, window: 10s, minimum: 10 }')}, ${db()}`, SLOW),
  'breakers that flap before one dead member of two': design('2h', 'web: { count: 2 }, store: { count: 2, mtbf: 2h, mttr: 10m }', `${shop('circuit-breaker: { open-for: 20s, window: 20, minimum: 20, failures: 40% }')}, ${db('balancer: { policy: random }')}`, SLOW),
  'a chain of two breakers': design('2h', 'web: {}, app: {}, store: { mtbf: 1h, mttr: 1m }', `shop: { on: web, concurrency: 50, calls: [{ to: api, service: 5ms, timeout: 1s, circuit-breaker: { open-for: 30s, window: 20, minimum: 20 } }] }, ${shop('circuit-breaker: { open-for: 20s, window: 10, minimum: 10 }').replace('shop: { on: web', 'api: { on: app')}, ${db()}`, SLOW),
  'a breaker with retries and ordinary errors': design('2h', 'web: {}, store: { mtbf: 1h, mttr: 30s }', `${shop('retries: 1, circuit-breaker: { open-for: 30s, window: 40, minimum: 40 }')}, ${db('errors: 1%')}`, SLOW),
  'a breaker with a brief lead-in': design('15m', 'web: {}, store: { mtbf: 7m, mttr: 5s }', `${shop('circuit-breaker: { open-for: 10s, window: 2s, minimum: 20 }')}, ${db()}`, FAST),
  'health checks and retries': design('15m', 'web: { count: 3, mtbf: 40m, mttr: 1m }, store: { count: 3, mtbf: 40m, mttr: 1m }', `${shop('').replace('concurrency: 50', CHECKED)}, db: { on: store, ${CHECKED} }`, `${FAST}, retries: 1`),
  'outages that are shorter than a timeout': design('15m', 'web: {}, store: { mtbf: 3m, mttr: 2s }', `${shop('')}, ${db()}`, `${FAST}, retries: 1`),
  'an overload while one server is down': design('15m', 'web: { count: 3, mtbf: 20m, mttr: 1m }, store: {}', `${shop('').replace('concurrency: 50', 'concurrency: 10, queue: 20, service-time: 250ms, balancer: { health-check: haproxy }')}, ${db()}`, 'arrivals: 80/s, timeout: 6s'),
})

const RUNS = sized(1, 40)
const TRIALS = 10
/** The trials that are also simulated with every request. */
const PAIRED = sized(10, 60)

const failedIn = trials => sum(trials.map(({ workloads }) => workloads[0].failed))
const requestsIn = trials => sum(trials.map(({ workloads }) => workloads[0].requests))

it.each(everyNth(9, DESIGNS))('sampled traffic agrees with every request: %s', (name, text) => {
  const { scenario, problems } = loadScenario(text, 'test.yaml')
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  const plan = compile(scenario)
  const whole = compile({ ...scenario, traffic: undefined })
  const trials = Array.from({ length: RUNS * TRIALS }, (_, i) => runTrial(plan, '0', i + 1))
  const full = trials.slice(0, PAIRED).map(({ trial }) => runTrial(whole, '0', trial))
  // Equal seeds have equal faults, so this ratio is the error of sampling alone.
  const ratio = failedIn(trials.slice(0, PAIRED)) / failedIn(full)
  expect(Math.abs(ratio - 1)).toBeLessThan(sized(0.2, 0.06))
  if (RUNS === 1) return
  // The full simulation corrects the mean of all sampled trials (a ratio estimator).
  const truth = failedIn(trials) / requestsIn(trials) / ratio
  const covering = Array.from({ length: RUNS }, (_, run) => trials.slice(run * TRIALS, (run + 1) * TRIALS))
    .map(some => requestUnavailability({ plan, trials: some, seenOnly: true }, 0, 0.95))
    .filter(({ low, high }) => low <= truth && truth <= high)
  console.log(`${name}: ${covering.length} of ${RUNS} intervals cover; sampled over full ${ratio.toFixed(3)}`)
  // With a coverage of 95%, fewer have a binomial probability of 0.3%.
  expect(covering.length).toBeGreaterThanOrEqual(34)
})
