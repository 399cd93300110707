// What a short window of requests does not meet. Each figure is worked out by hand, or comes from full simulation.
import { expect, it } from 'vitest'
import { everyNth } from '../../support/costly.js'
import { printedBy, runOf } from '../../support/request-runs.js'

const firstTarget = async (text: string, flags = '') => (await runOf(text, flags)).expectations[0]

function expectAround({ observed: { low, high } }, right: number) {
  expect(low).toBeLessThan(1.05 * right)
  expect(high).toBeGreaterThan(right / 1.05)
}

const oneServer = (api: string, users: string, target: string, rest = '') => `horizon: 30d\ntraffic: sampled
nodes: { app: {} }
services: { api: { on: app, ${api} } }
workload: { users: { to: api, ${users} } }
expect: ["${target}"]
${rest}`

it('the refill of a cache counts to its end', async () => {
  // Each of 20,000 keys misses once a day, among 432,000 requests, and a miss outlasts the timeout.
  const target = await firstTarget(
    oneServer(
      'concurrency: 16, cache: { entries: 20000, miss: 300ms }',
      'arrivals: 5/s, service: 5ms, keys: 20000, timeout: 200ms',
      'request-availability(users) >= 97%',
      'faults: { deploy: { at: 2h, every: 1d, for: 1s, crash: app } }',
    ),
  )
  expect(target.verdict).toBe('fail')
  expectAround(target, 20_000 / 432_000)
})

it('the long end of a refill counts in minutes', async () => {
  // Rare keys go on missing for over twenty minutes. Full simulation finds 34.5% of the minutes bad.
  const text = oneServer(
    'concurrency: 16, queue: 1000, cache: { entries: 5000, miss: 200ms }',
    'arrivals: 15/s, service: 5ms, keys: { zipf: { keys: 5000, exponent: 0.7 } }, timeout: 150ms',
    'good-minutes(users, 5%) >= 77%',
    'faults: { restart: { at: 1000s, every: 4000s, for: 1s, crash: app } }',
  ).replace('30d\ntraffic: sampled', '13300s\ntraffic: { sampled: { requests: 30000 } }')
  const target = await firstTarget(text)
  expect(target.verdict).not.toBe('pass')
  expectAround(target, 0.345)
})

it.each(['missed 130', 'a', 'b', 'c'])('a few short bursts pass no latency, with the seed %s', async seed => {
  // Long bursts fill the queue, where 400 requests wait for 8 slots. Full simulation finds a p99 of 48 s.
  const text = oneServer(
    'concurrency: 8, queue: 400',
    'arrivals: { mmpp: [{ rate: 2/s, for: 3h }, { rate: 16/s, for: 54s }] }, service: { exponential: 1s }, timeout: 100s',
    'latency(users, p99) <= 32s',
    `trials: 10\nseed: ${seed}`,
  ).replace('30d\ntraffic: sampled', '100000s\ntraffic: { sampled: { requests: 10000 } }')
  expect((await firstTarget(text)).verdict).not.toBe('pass')
})

const RUSH = 'arrivals: { mmpp: [{ rate: 10/s, for: 2d }, { rate: 1000/s, for: 2m }] }, service: 20ms'

it('rare bursts count although no window of the usual load meets one', async () => {
  // A burst brings 120,000 requests and the server does 12,000, among the 1,848,000 of a mean cycle.
  const target = await firstTarget(oneServer('concurrency: 2, queue: 50', RUSH, 'request-availability(users) >= 98%'))
  expect(target.verdict).toBe('fail')
  expectAround(target, 108_000 / 1_848_000)
})

it('rare bursts set a high quantile of the latency', async () => {
  // Those 12,000 are 0.7% of the answers. Each waits for 50 others on two slots, and then takes 20 ms.
  const target = await firstTarget(oneServer('concurrency: 2, queue: 50', RUSH, 'latency(users, p99.9) <= 100ms'))
  expect(target.verdict).toBe('fail')
  expectAround(target, 520_000)
})

it('a rare long request counts with its whole length', async () => {
  // It comes after 400 s on average, and blocks the only slot for 40 s. The requests of its last second are in time.
  const work = 'arrivals: 50/s, service: { mixture: [{ weight: 99.995%, law: 2ms }, { weight: 0.005%, law: 40s }] }'
  const target = await firstTarget(oneServer('', work, 'request-availability(users) >= 95%'))
  expect(target.verdict).not.toBe('pass')
  expectAround(target, 39 / 440)
})

it('a rare class of long requests is bounded where a small sample meets none', async () => {
  // One comes after 500 s on average, and blocks the only slot for 35 s.
  const classes = '{ usual: { share: 99.998%, service: 1ms }, rare: { share: 0.002%, service: 35s } }'
  const text = oneServer('queue: 1000', `arrivals: 100/s, classes: ${classes}`, 'request-availability(users) >= 95%')
  const target = await firstTarget(text.replace('traffic: sampled', 'traffic: { sampled: { requests: 30000 } }'))
  expect(target.verdict).not.toBe('pass')
  expect(target.observed.high).toBeGreaterThan(35 / 535)
})

// One comes in 100,000 s, and blocks the only slot for 10 s. Each waiting request leaves 7 ms of work, of which 0.3 s
// are done in a second, and the wait must fall to the timeout. So 1,000 of them fail requests for 20 s more, and 100 do not.
it.each([
  [1000, 'unknown'],
  [100, 'pass'],
])('the bound of an unseen long request has the backlog in a queue of %i', async (queue, verdict) => {
  const usual = 'usual: { share: 99.99999%, service: { constant: 7ms } }'
  const users = `arrivals: 100/s, classes: { ${usual}, rare: { share: 0.00001%, service: { constant: 10s } } }`
  const target = await firstTarget(oneServer(`queue: ${queue}`, users, 'request-availability(users) >= 99.975%'))
  expect(target.verdict).toBe(verdict)
  if (queue === 1000) expect(target.observed.high).toBeGreaterThan(30 / 100_000)
})

it('long requests that take all slots only together are bounded', async () => {
  // Four are in service on average, so all eight slots are taken for over 5% of the time (Poisson).
  const classes = '{ usual: { share: 99.99%, service: 200us }, rare: { share: 0.01%, service: 80s } }'
  const users = `arrivals: 500/s, timeout: 200ms, classes: ${classes}`
  const target = await firstTarget(
    oneServer('concurrency: 8, queue: 1000', users, 'request-availability(users) >= 86%'),
  )
  expect(target.observed.high).toBeGreaterThan(0.05)
})

it('a restart without a simulation is bounded by more than its usual time, because a cache must fill', async () => {
  // Misses overload the slots. Full simulation fails 14% of the requests.
  const text = oneServer(
    'concurrency: 4, queue: 1000, cache: { entries: 15000, miss: 6ms }',
    'arrivals: 1000/s, service: 150us, keys: 15000, timeout: 30ms',
    'request-availability(users) >= 71.9%',
    'faults: { restart: { at: 25s, every: 100s, for: 1s, crash: app } }\nseed: met 1192',
  ).replace('30d\ntraffic: sampled', '200s\ntraffic: { sampled: { requests: 30000 } }')
  expect((await firstTarget(text)).observed.high).toBeGreaterThan(0.14)
})

it('one long pause counts although rows of short ones last longer', async () => {
  // One pause in twenty outlasts the timeout by 63 ms, and a cycle takes 479 ms.
  const pauses = '{ mixture: [{ weight: 95%, law: 100ms }, { weight: 5%, law: 188ms }] }'
  const text = oneServer(
    'concurrency: 2500, queue: 2500',
    'arrivals: 4000/s, service: 1ms, timeout: 125ms',
    'request-availability(users) >= 99.56%',
    `faults: { stall: { mtbf: 375ms, for: ${pauses}, pause: app } }\nseed: missed 1214`,
  ).replace('30d\ntraffic: sampled', '50s\ntrials: 20\ntraffic: { sampled: { requests: 100000 } }')
  const target = await firstTarget(text)
  expect(target.verdict).not.toBe('pass')
  expectAround(target, 63 / 20 / 479)
})

it.each(everyNth(2, ['a', 'b']))(
  'pauses of which only the longest do harm pass no target, with the seed %s',
  async seed => {
    // A tenth of the pauses outlasts the timeout, by 25 ms on average. That is 2.5 ms of the 30.75 s of a cycle.
    const text = oneServer(
      'concurrency: 2000, queue: 2000',
      'arrivals: 1000/s, service: 1ms, timeout: 950ms',
      'request-availability(users) >= 99.996%',
      'faults: { gc: { mtbf: 30s, for: { uniform: 500ms..1s }, pause: app } }',
    ).replace('30d', '2h')
    const target = await firstTarget(text, `--seed ${seed}`)
    expect(target.verdict).not.toBe('pass')
    expect(target.observed.high).toBeGreaterThan(0.0025 / 30.75)
  },
)

it('an autoscaler removes pods while a call fails at once, as it does with every request', async () => {
  const text = `horizon: 30m\ntrials: 4
nodes: { worker: { count: 3 }, extra: {} }
kubernetes:
  deployments:
    web: { on: worker, replicas: 6, start: 60s, readiness-probe: {}, pre-stop: 5s, autoscaler: { min-replicas: 2, max-replicas: 12, target: 60% } }
services:
  shop: { on: web, concurrency: 16, queue: 16, calls: [{ to: hints, service: 500ms, optional: true }] }
  hints: { on: extra, concurrency: 1000 }
workload: { users: { to: shop, arrivals: 100/s, timeout: 20s } }
faults: { outage: { at: 5m, for: 10m, kill-process: extra } }
expect: ["request-availability(users) >= 99.9%"]`
  const [full, sampled] = [await firstTarget(text, '--traffic full'), await firstTarget(text, '--traffic sampled')]
  expect([full.verdict, sampled.verdict]).toEqual(['fail', 'fail'])
  expectAround(sampled, full.observed.value)
})

const busyShop = (rate: number, target: string, rest = '') => `horizon: 30d
nodes: { web: { count: 4, mtbf: 30d, mttr: 20m } }
services: { shop: { on: web, concurrency: 2000, balancer: { health-check: haproxy } } }
workload: { users: { to: shop, arrivals: ${rate}/s, service: 20ms } }
expect: ["request-availability(users) >= ${target}"]
${rest}`

it('a busy shop with a wide margin passes, although it can afford only one draw of a crash', async () => {
  expect((await firstTarget(busyShop(20_000, '99.9%'))).verdict).toBe('pass')
})

it('no trials are named where the sample keeps a target open', async () => {
  const text = oneServer(
    'concurrency: 1, queue: 1000',
    'arrivals: 20/s, service: { exponential: 10ms }, timeout: 150ms',
    'request-availability(users) >= 99.9994%',
  ).replace('traffic: sampled', 'traffic: { sampled: { requests: 20000 } }')
  // In this M/M/1 queue, the share e^(−80 × 0.15) = 0.0006% is late.
  expect(await firstTarget(text)).toMatchObject({
    verdict: 'unknown',
    moreTrials: null,
    why: expect.stringContaining('requests: 80000'),
  })
})

it('a rate at which one fault has too many events is refused before any is simulated', async () => {
  expect(await printedBy('run a.yaml', busyShop(1e9, '99.9%'))).toContain('error[R410]: the requests of a single fault')
})
