// A rare long request leaves a larger backlog at a busier member. No run here is long enough to meet one.
import { expect, it } from 'vitest'
import { loadScenario, runStudy } from '../../../src/index.js'

const CHECK = 'health-check: { haproxy: { inter: 100ms, timeout: 50ms, fall: 1, rise: 1 } }'
const SAMPLED = 'horizon: 1h\ntraffic: { sampled: { requests: 20000 } }'
const ALWAYS = 'at: 0s, for: 100y'
const AWHILE = 'at: 10s, for: 30s'
const FLASH = '{ flash: { rate: 1/s, peak: 200/s, at: 0s, rise: 1s, for: 60s } }'
const PODS = 'kubernetes: { deployments: { web: { on: app, replicas: 3, anti-affinity: true } } }'
const HEAVY = 'policy: { round-robin: { servers: { app-1: { weight: 1000 } } } }, '

const crashes = (when: string): string => `faults: { f: { ${when}, crash: app-2 }, g: { ${when}, crash: app-3 } }`
const orders = (first: string, second: string): string =>
  `operations: { a: { at: 10s, ${first} }, b: { at: 40s, ${second} } }`

const ONE_MINUTE = {
  head: 'horizon: 1m\ntraffic: full',
  count: 3,
  more: '',
  on: 'app',
  policy: '',
  arrivals: '100/s',
  usual: '8ms',
  long: '10s',
}

/** By how much the upper bound on failed requests grows if one request in 100 million is long. */
async function allowanceOf(changes: Partial<typeof ONE_MINUTE>): Promise<number> {
  const { head, count, more, on, policy, arrivals, usual, long } = { ...ONE_MINUTE, ...changes }
  const upperBound = async (rare: string): Promise<number> => {
    const classes = `usual: { share: 99.999999%, service: { constant: ${usual} } }, rare: { share: 0.000001%, service: { constant: ${rare} } }`
    const text = `version: 1\nname: x\ntrials: 4\n${head}\nnodes: { app: { count: ${count} } }\n${more}
services: { api: { on: ${on}, concurrency: 1, queue: 1000${on === 'app' && count > 1 ? `, balancer: { ${policy}${CHECK} }` : ''} } }
workload: { users: { to: api, arrivals: ${arrivals}, timeout: 1s, classes: { ${classes} } } }
expect: ["request-availability(users) >= 50%"]`
    return (await runStudy(loadScenario(text, 'a.yaml').scenario, { workers: 1 })).expectations[0].observed.high
  }
  return (await upperBound(long)) - (await upperBound(usual))
}

/** A member at 80% of its capacity needs 1 / (1 − 0.8) times the 9 s beyond the timeout, once in a million seconds. */
const AT_80_PERCENT = 45e-6

it.each([
  ['one of two members is away', { count: 2, more: `faults: { f: { ${ALWAYS}, crash: app-2 } }` }, 1],
  ['two faults take two of three members', { more: crashes(ALWAYS) }, 1],
  ['they do so in a sample', { more: crashes(ALWAYS), head: SAMPLED }, 1],
  ['they do so for half of the time', { more: crashes(AWHILE) }, 1 / 2],
  ['they meet by chance', { more: crashes('mtbf: 10s, for: 10s') }, 1 / 4],
  ['two members are cut off', { more: `faults: { f: { ${AWHILE}, partition: [[app-2, app-3]] } }` }, 1 / 2],
  ['two are drained', { more: orders('service: api, drain: [app-2, app-3]', 'service: api, ready: app') }, 1 / 2],
  ['two pods are gone', { on: 'web', more: `${PODS}\n${orders('scale: { web: 1 }', 'scale: { web: 3 }')}` }, 1 / 2],
  ['one member has most of the weight', { policy: HEAVY }, 1],
  ['it has so in a sample', { policy: HEAVY, head: SAMPLED }, 1],
  [
    'an order gives it that weight',
    { more: orders('service: api, weight: { app-1: 1000 }', 'service: api, weight: { app-1: 1 }') },
    1 / 2,
  ],
  [
    'the heavy one of ten members is slow',
    {
      count: 10,
      policy: HEAVY,
      usual: '4ms',
      long: '5s',
      more: `faults: { f: { ${AWHILE}, slow: app-1, factor: 2 } }`,
    },
    1 / 2,
  ],
  // A request of 5 s then takes 10 s, and one of 2.5 s does so under two such faults.
  [
    'the member is slow',
    { count: 1, usual: '4ms', long: '5s', more: `faults: { f: { ${ALWAYS}, slow: app, factor: 2 } }` },
    1,
  ],
  [
    'two faults make it slow',
    {
      count: 1,
      usual: '2ms',
      long: '2.5s',
      more: `faults: { f: { ${AWHILE}, slow: app, factor: 2 }, g: { ${AWHILE}, slow: app, factor: 2 } }`,
    },
    1 / 2,
  ],
])('the bound has the backlog of a busy member while %s', async (_, changes, shareOfTime) => {
  const ratio = (await allowanceOf(changes)) / (shareOfTime * AT_80_PERCENT)
  // The load of a member is measured, and differs a little from 80%.
  expect(ratio).toBeGreaterThan(0.9)
  expect(ratio).toBeLessThan(2)
})

it('the bound has the backlog at the peak of the load', async () => {
  const flash = { count: 1, usual: '4ms', head: 'horizon: 150s\ntraffic: full', arrivals: FLASH }
  expect(await allowanceOf(flash)).toBeGreaterThan(AT_80_PERCENT)
})

it('a rush does not count as slow work', async () => {
  const rush = { count: 2, usual: '1ms', long: '900ms', head: 'horizon: 150s\ntraffic: full', arrivals: FLASH }
  // Such a request ends before the timeout.
  expect(await allowanceOf(rush)).toBeCloseTo(0, 12)
})

it('faults that follow each other leave two of three members', async () => {
  const apart = 'faults: { f: { at: 0s, for: 30s, crash: app-2 }, g: { at: 30s, for: 30s, crash: app-3 } }'
  expect(await allowanceOf({ more: apart })).toBeLessThan(AT_80_PERCENT / 4)
})
