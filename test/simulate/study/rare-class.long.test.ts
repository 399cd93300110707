// The bound for a class that a run has not met, against its harm in runs where it is common enough to be measured.
import { describe, expect, it } from 'vitest'
import { loadScenario, runStudy } from '../../../src/index.js'
import { sized } from '../../support/effort.js'

const FULL = 'horizon: 2m\ntraffic: full'
const SAMPLED = 'horizon: 1h\ntraffic: { sampled: { requests: 20000 } }'
/** In percent. The common share gives 18 long requests in 30 trials at 100 a second, and they seldom overlap. */
const SHARE = { rare: 0.000001, common: 0.005 }

const ONE_SLOT = {
  count: 1,
  fault: '',
  service: 'queue: 1000',
  client: 'arrivals: 100/s, timeout: 2s',
  usual: '3ms',
  long: '1s',
  common: SHARE.common,
}

async function failedShare(system, share: number, head: string, trials: number, seed: string) {
  const { count, fault, service, client, usual, long } = system
  const classes = `usual: { share: ${(100 - share).toFixed(6)}%, service: { constant: ${usual} } }, rare: { share: ${share.toFixed(6)}%, service: { constant: ${long} } }`
  const text = `version: 1\nname: x\ntrials: ${trials}\n${head}\nnodes: { app: { count: ${count} } }
${fault && `faults: { f: { at: 1s, ${fault} } }`}
services: { api: { on: app, concurrency: 1, ${service} } }
workload: { users: { to: api, ${client}, classes: { ${classes} } } }
expect: ["request-availability(users) >= 50%"]`
  return (await runStudy(loadScenario(text, 'a.yaml').scenario, { workers: 1, seed })).expectations[0].observed
}

describe.each([
  ['begins in a brief overload', { fault: 'every: 5s, for: 500ms, slow: app, factor: 10', common: 0.02 }],
  ['meets the backlog of a pause', { fault: 'every: 10s, for: 1800ms, pause: app' }],
  [
    'fills a queue after a pause',
    { fault: 'every: 5s, for: 1s, pause: app', service: 'queue: 180', client: 'arrivals: 100/s, timeout: 10s' },
  ],
  ['ends about at the timeout at a busy member', { usual: '8ms', long: '2020ms', common: 0.002 }],
  [
    'does so beside usual work of a twentieth of the timeout',
    { client: 'arrivals: 12/s, timeout: 1s', usual: '50ms', long: '980ms', common: 0.05 },
  ],
  ['is retried', { client: 'arrivals: 100/s, timeout: 500ms, retries: 2', usual: '1ms', long: '600ms' }],
  [
    'makes nginx exclude every member',
    { count: 2, service: 'queue: 1000, balancer: { policy: nginx }', long: '2100ms' },
  ],
])('a rare request that %s', (_, changes) => {
  const system = { ...ONE_SLOT, ...changes }

  it('raises the upper bound by its harm or more', async () => {
    const harm = ((await failedShare(system, system.common, FULL, 30, 'harm')).value * SHARE.rare) / system.common
    // The long requests themselves would not explain so many failures.
    expect(harm).toBeGreaterThan((2 * SHARE.rare) / 100)
    for (const head of [FULL, SAMPLED]) {
      for (let seed = 0; seed < sized(1, 5); seed++) {
        const upperBound = async (share): Promise<number> => (await failedShare(system, share, head, 4, `${seed}`)).high
        const allowance = (await upperBound(2 * SHARE.rare)) - (await upperBound(SHARE.rare))
        expect(allowance / harm, head).toBeGreaterThan(1)
        expect(allowance / harm, head).toBeLessThan(20)
      }
    }
  })
})
