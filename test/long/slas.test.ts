import { describe, expect, it } from 'vitest'
import type { Estimate } from '../../src/results/index.js'
import { runText } from '../simulate/study/support/run-text.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'

const expecting = (targets: string[]) => `expect:\n${targets.map(target => `  - ${target} at 99.9%\n`).join('')}`
const minutes = (subject: string, shares: string[]) => shares.map(share => `good-minutes(${subject}, ${share}) >= 99%`)
const users = (arrivals: string) => `workload: { users: { to: shop, arrivals: ${arrivals} } }\n`

async function observed(text: string, trials: number, traffic: 'full' | 'sampled'): Promise<Estimate[]> {
  return (await runText(text, { trials, traffic })).expectations.map(({ observed }) => observed!)
}

/** The interval must hold the truth, and be narrow enough for that to mean something. */
function expectToHold({ low, high }: Estimate, truth: number, width: number): void {
  expect(low).toBeLessThanOrEqual(truth)
  expect(high).toBeGreaterThanOrEqual(truth)
  expect(high - low).toBeLessThan(width * truth)
}

/** The first terms of a Poisson distribution. */
function poisson(mean: number, terms: number): number[] {
  const chances = [Math.exp(-mean)]
  for (let n = 1; n < terms; n++) chances.push((chances[n - 1] * mean) / n)
  return chances
}

const sum = (values: number[]) => values.reduce((a, b) => a + b, 0)

describe('the share of broken months, after Takács', () => {
  // A month is kept if the repairs of the failures in its 99.9% of up time take at most 43.2 minutes together.
  const kept = sum(poisson(0.999, 30).map((chance, n) => chance * (1 - sum(poisson(43.2 / 30, 30).slice(0, n)))))
  const text = (arrivals: string) => `horizon: 1y
nodes: { web: { mtbf: 30d, mttr: { exponential: 30m } } }
services: { shop: { on: web } }
${users(arrivals)}${expecting([
  'months-broken(shop) <= 5%',
  'months-broken(users) <= 5%',
  'availability(shop) >= 99.9%',
  'request-availability(users) >= 99.9%',
])}`

  it('is 26.2% for a service, and for sampled requests to it', async () => {
    expect(1 - kept).toBeCloseTo(0.262, 3)
    const [service, workload] = await observed(text('60/s'), 600, 'sampled')
    expectToHold(service, 1 - kept, 0.15)
    expectToHold(workload, 1 - kept, 0.2)
  })

  costly('is the same with full and sampled traffic where a month has few requests', async () => {
    const [[, full], [, sampled]] = [
      await observed(text('4/h'), 40, 'full'),
      await observed(text('4/h'), 40, 'sampled'),
    ]
    expectToHold(sampled, full.value, 0.7)
  })
})

describe('bad minutes', () => {
  // An outage of L minutes at a random phase covers at least the share s of L + 1 - 2s minutes on average.
  const truths = [0.05, 0.5, 0.9].map(share => (1.5 + 1 - 2 * share) / (240 + 1.5))
  const shares = ['5%', '50%', '90%']

  costly.each(['depends-on', 'calls'])('of outages behind %s are their length and their ends', async link => {
    const found = await observed(
      `horizon: 40d
traffic: { sampled: { requests: 50000 } }
nodes: { web: {}, db: { mtbf: 4h, mttr: { constant: 90s } } }
services: { db: { on: db }, shop: { on: web, ${link}: [db] } }
${users('3/s')}${expecting([...minutes('db', shares), ...minutes('users', shares)])}`,
      30,
      'sampled',
    )
    for (const [i, estimate] of found.entries()) expectToHold(estimate, truths[i % 3], 0.3)
  })

  /** The chance that at least `least` of `n` requests fail, each with 2%. */
  function tail(n: number, least: number): number {
    const chances = [0.98 ** n]
    for (let k = 1; k < least; k++) chances.push((chances[k - 1] * (n - k + 1) * 0.02) / (k * 0.98))
    return 1 - sum(chances)
  }
  const independent = (percent: number) =>
    sum(poisson(60, 200).map((chance, n) => (n === 0 ? 0 : chance * tail(n, Math.ceil((n * percent) / 100)))))

  costly.each([
    ['full', '1/s', independent(1), independent(5)],
    ['sampled', '1/s', independent(1), independent(5)],
    ['sampled', '{ regular: 1/s }', tail(60, 1), tail(60, 3)],
  ] as const)('of members that answer with errors are a binomial tail: %s, %s', async (traffic, arrivals, ...tails) => {
    const system = 'horizon: 6h\nnodes: { web: {} }\nservices: { shop: { on: web, errors: 2% } }\n'
    const found = await observed(system + users(arrivals) + expecting(minutes('users', ['1%', '5%'])), 20, traffic)
    for (const [i, estimate] of found.entries()) expectToHold(estimate, tails[i], 0.6)
  })

  costly('of crashes that a health check finds are the same with full and sampled traffic', async () => {
    const text = `horizon: 6h
traffic: { sampled: { requests: 100000 } }
nodes: { web: { count: 3, mtbf: 2h, mttr: 10m } }
services: { shop: { on: web, balancer: { policy: haproxy, health-check: haproxy } } }
${users('2/s')}${expecting(minutes('users', ['2%', '3%']))}`
    const [full, sampled] = [await observed(text, sized(10, 20), 'full'), await observed(text, 40, 'sampled')]
    for (const [i, estimate] of sampled.entries()) expectToHold(estimate, full[i].value, 0.7)
  })
})
