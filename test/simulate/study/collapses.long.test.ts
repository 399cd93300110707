// A rare timeout can start a collapse. The bound of a run that has had none, against runs that have had several.
import { describe, expect, it } from 'vitest'
import { loadScenario, runStudy } from '../../../src/index.js'
import { sized } from '../../support/effort.js'

/** In percent. At 100 requests a second, the common share gives one long request in a trial. */
const SHARE = { rare: 0.00001, common: 0.016 }

const NGINX = 'balancer: { policy: nginx }'
const ONE_SLOT = { count: 1, service: 'concurrency: 1', client: 'timeout: 1s', usual: '6ms', long: '1500ms' }

const rareWork = ({ usual, long }, share: number): string =>
  `service: { mixture: [{ weight: ${(100 - share).toFixed(6)}%, law: ${usual} }, { weight: ${share.toFixed(6)}%, law: ${long} }] }`

function systemOf(
  { count, service, client, call, front = 'concurrency: 1000', fronts = 1, ofFront = '1ms' },
  work: string,
): string {
  const api = `on: app, queue: 1000, ${service}`
  const parts = call
    ? `services: { api: { ${api} }, front: { on: web, queue: 1000, ${front}, calls: [{ to: api, ${call}, ${work} }] } }
workload: { users: { to: front, arrivals: 100/s, ${client}, service: ${ofFront} } }`
    : `services: { api: { ${api} } }\nworkload: { users: { to: api, arrivals: 100/s, ${client}, ${work} } }`
  return `nodes: { app: { count: ${count} }${call ? `, web: { count: ${fronts} }` : ''} }\n${parts}`
}

async function run(system: string, trials: number, seed: string, head = 'horizon: 1m\ntraffic: full') {
  const text = `version: 1\nname: x\ntrials: ${trials}\n${head}\n${system}\nexpect: ["request-availability(users) >= 99.9%"]`
  return (await runStudy(loadScenario(text, 'a.yaml').scenario, { workers: 1, seed })).expectations[0]
}

describe.each([
  ['gets a member of two excluded by nginx', { count: 2, service: `concurrency: 1, ${NGINX}`, usual: '14ms' }],
  ['does so at a member with free slots', { count: 3, service: `concurrency: 8, ${NGINX}`, usual: '200ms' }],
  [
    'makes Finagle give up a member',
    { count: 2, service: 'concurrency: 1, balancer: { policy: finagle }', usual: '17ms', long: '3s' },
  ],
  [
    'makes Envoy eject a member',
    {
      count: 2,
      service: 'concurrency: 1, balancer: { policy: { envoy: { outliers: { max-ejected: 50% } } } }',
      usual: '14ms',
    },
  ],
  ['starts a storm of retries', { client: 'timeout: 1s, retries: 2' }],
  ['starts one of hedged copies', { count: 2, client: 'timeout: 2s, hedge: 100ms', usual: '14ms' }],
  [
    'starts one in HAProxy',
    { service: 'concurrency: 1, balancer: { policy: { haproxy: { retry-on: [response-timeout] } } }' },
  ],
  ['starts one above its caller', { call: 'timeout: 5s', client: 'timeout: 1s, retries: 2' }],
  [
    'opens a breaker',
    { call: 'timeout: 500ms, circuit-breaker: { window: 1s, open-for: 20s }', client: 'timeout: 2s', usual: '3ms' },
  ],
  [
    'stalls a database, so that nginx excludes all its callers',
    { call: 'timeout: 5s', usual: '2ms', fronts: 3, front: `concurrency: 100, ${NGINX}` },
  ],
  [
    'fails their calls, so that Linkerd does',
    {
      call: 'timeout: 300ms',
      usual: '2ms',
      fronts: 3,
      front: 'concurrency: 100, balancer: { policy: { linkerd: { breaker: { least: 20s } } } }',
    },
  ],
  [
    'gets one caller excluded, whose call holds no slot',
    {
      call: 'timeout: 5s',
      service: 'concurrency: 50',
      fronts: 2,
      front: `concurrency: 1, calling: asynchronous, ${NGINX}`,
      ofFront: '14ms',
    },
  ],
])('a rare request that %s', (_, changes) => {
  const system = { ...ONE_SLOT, ...changes }
  const at = (share: number): string => systemOf(system, rareWork(system, share))

  it('raises the upper bound by its harm or more', async () => {
    const harm = ((await run(at(SHARE.common), sized(8, 40), 'harm')).observed.value * SHARE.rare) / SHARE.common
    expect(harm).toBeGreaterThan((200 * SHARE.rare) / 100)
    let measured = 0
    for (let seed = 0; seed < sized(1, 5); seed++) {
      const upperBound = async (share): Promise<number> => (await run(at(share), 2, `${seed}`)).observed.high
      const higher = await upperBound(2 * SHARE.rare)
      // Two trials may leave so many other doubts that the bound cannot rise.
      if (higher === 1) continue
      const allowance = higher - (await upperBound(SHARE.rare))
      measured++
      expect(allowance / harm).toBeGreaterThan(1)
      expect(allowance / harm).toBeLessThan(20)
    }
    expect(measured).toBeGreaterThanOrEqual(sized(1, 3))
  })
})

describe('a target that a few trials seem to meet', () => {
  const verdicts = async (changes, work: string, head?: string): Promise<Set<string>> => {
    const all = new Set<string>()
    for (let seed = 0; seed < sized(2, 10); seed++)
      all.add((await run(systemOf({ ...ONE_SLOT, ...changes }, work), 5, `${seed}`, head)).verdict)
    return all
  }
  const busyPair = { count: 2, service: `concurrency: 1, ${NGINX}` }
  const rare = rareWork({ usual: '14ms', long: '1050ms' }, 0.0002)

  it.each([
    [
      'a queue that grows by chance starts a storm',
      { client: 'timeout: 220ms, retries: 2' },
      'service: { exponential: 7ms }',
    ],
    ['it gets a member excluded', { ...busyPair, client: 'timeout: 400ms' }, 'service: { exponential: 14ms }'],
    [
      'timeouts at both members coincide',
      { count: 2, service: `concurrency: 8, ${NGINX}` },
      rareWork({ usual: '10ms', long: '1050ms' }, 0.008),
    ],
  ])('does not pass if %s', async (_, changes, work) => {
    expect(await verdicts(changes, work)).not.toContain('pass')
    // Only a large run shows that the target is missed.
    if (sized(false, true))
      expect((await run(systemOf({ ...ONE_SLOT, ...changes }, work), 1000, 'truth')).observed.value).toBeGreaterThan(
        0.001,
      )
  })

  it('does not take the usual work of one workload for timeouts of another', async () => {
    const system = systemOf(
      { ...ONE_SLOT, count: 3, service: `concurrency: 8, ${NGINX}` },
      rareWork({ usual: '200ms', long: '1050ms' }, 0.0002),
    )
    const quick = 'quick: { to: api, arrivals: 0.001/s, timeout: 100ms, service: 1ms }, '
    const { verdict, why } = await run(system.replace('users:', `${quick}users:`), 5, '0')
    expect(verdict).toBe('unknown')
    expect(why).toContain('gets members excluded')
  })

  it('does not pass in a sample either', async () => {
    expect(await verdicts(busyPair, rare, 'horizon: 1h\ntraffic: { sampled: { requests: 20000 } }')).not.toContain(
      'pass',
    )
  })

  it.each([
    ['the balancer ignores timeouts', { count: 2 }],
    ['the other members keep up', { count: 2, service: `concurrency: 4, ${NGINX}` }],
    [
      'Envoy may eject no member',
      { count: 2, service: 'concurrency: 1, balancer: { policy: { envoy: { outliers: {} } } }' },
    ],
    ['retries have a budget', { count: 3, client: 'timeout: 1s, retries: 2, retry-budget: 10%' }],
    ['the timeout is far away', { ...busyPair, client: 'timeout: 5s' }],
  ])('passes if %s', async (_, changes) => {
    expect(await verdicts(changes, rareWork({ usual: '14ms', long: '1050ms' }, 0.00002))).toEqual(new Set(['pass']))
  })
})
