import { describe, expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { folder, server } from '../../support/comparing.js'
import { everyNth } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { changed, generatedSystem } from '../../support/whole-systems.js'

/** The command would also search for advice, which takes longer than the trials and changes no verdict. */
const run = (text: string, trials: number, variant?: string) =>
  runStudy(loadScenario(text, 'a.yaml', { variant }).scenario!, { trials, workers: 1 })

/** The verdicts of `compare` beside those of `run` for each variant, with as many trials. */
async function verdictsOf(text: string, options: string) {
  const { json } = folder({ 'a.yaml': text })
  const { variants } = await json(`compare a.yaml ${options}`)
  const pairs: { text: string; compared: string; run: string }[] = []
  for (const { name, trials, targets } of variants) {
    const { expectations } = await run(text, trials || 20, name)
    pairs.push(...targets.map(({ text, verdict }, t) => ({ text, compared: verdict, run: expectations[t].verdict })))
  }
  return pairs
}

/** A generated system with two variants, and with targets near the truth, where verdicts could differ. */
async function fileOf(seed: number): Promise<string> {
  const stream = new SeedTree(`targets ${seed}`).stream()
  const system = { version: 1, name: 'Generated', ...generatedSystem(seed) }
  const { unavailability, outages } = (await run(changed(system), 10)).services.find(({ id }) => id === 'shop')!
  const near = (value: number) => value * (0.4 + 1.6 * stream.unit())
  return changed(system, copy => {
    copy.variants = { slow: { 'nodes.web.mttr': '2d' }, base: {} }
    copy.expect = [
      ...[0, 1].map(() => `availability(shop) >= ${(100 - 100 * near(unavailability.value)).toFixed(6)}%`),
      `outages(shop) <= ${near(outages.count / 10).toFixed(2)}`,
      `longest-outage(shop) <= ${Math.ceil(near(outages.longest.length / 1e6))}s`,
      `outage-length(shop, p50) <= ${Math.ceil(near(outages.lengths.p50 / 1e6))}s`,
    ]
  })
}

describe('a comparison never ticks or crosses a target that a run judges otherwise', () => {
  const seeds = Array.from({ length: sized(2, 8) }, (_, seed) => seed)

  it.each(everyNth(8, seeds))('for system %i with a given number of trials', async seed => {
    const pairs = await verdictsOf(await fileOf(seed), `--trials ${[4, 12, 30][seed % 3]}`)
    expect(pairs.filter(({ compared, run }) => compared !== run)).toEqual([])
  })

  it.each(
    everyNth(
      8,
      seeds.filter(seed => seed % 2 === 0),
    ),
  )('for system %i where it chooses their number', async seed => {
    const pairs = await verdictsOf(await fileOf(seed), '--max-trials 45')
    expect(pairs.filter(({ compared, run }) => compared !== 'unknown' && compared !== run)).toEqual([])
    expect(pairs.some(({ compared }) => compared !== 'unknown')).toBe(true)
  })

  it('and fails a latency that too many failed requests make infinite', async () => {
    const load = 'workload: { users: { to: shop, arrivals: 20/s, service: 1ms } }'
    const variants =
      'variants: { base: {}, broken: { faults.bug: { at: 1s, for: 5s, errors: { service: shop, share: 100% } } } }'
    const text = `version: 1\nname: a\nhorizon: 30s\nnodes: { web: {} }\nservices: { shop: { on: web } }\n${load}\n${variants}`
    const pairs = await verdictsOf(`${text}\nexpect: ["latency(users, p90) <= 1s"]`, '--trials 10')
    expect(pairs.map(({ compared, run }) => `${compared} ${run}`)).toEqual(['pass pass', 'fail fail'])
  })

  it('where a rare draw could fail requests', async () => {
    const text = `version: 1
name: A late balancer
horizon: 3m
nodes: { worker: { count: 2 } }
kubernetes:
  endpoint-lag: { lognormal: { median: 3s, p99: 60s } }
  deployments: { api: { on: worker, replicas: 2, start: 10s, pre-stop: 60s, termination-grace-period: 90s, readiness-probe: {} } }
services: { api: { on: api } }
workload: { users: { to: api, arrivals: 10/s } }
operations: { release: { at: 10s, rollout: api } }
variants: { base: {}, prompt: { kubernetes.endpoint-lag: 1s } }
expect: ["request-availability(users) >= 99.9%"]
`
    const pairs = await verdictsOf(text, '--trials 10')
    expect(pairs.map(({ compared, run }) => `${compared} ${run}`).sort()).toEqual(['pass pass', 'unknown unknown'])
  })
})

describe('trials with an occurrence too many', () => {
  // A standby has no formula. Thirty days have five Mondays, where the long run has 4.3.
  const weekly = (variants: string) =>
    server(
      `faults: { restart: { at: Mon 03:00, every: 1w, for: 15m, errors: { service: shop, share: 100% } } }\nvariants: ${variants}`,
      'count: 2, mtbf: 10d, mttr: 1m',
    )
      .replace('horizon: 1y', 'horizon: 30d')
      .replace('{ on: web }', '{ on: web, standby: { promotion: 10s } }')

  it('leave open an order that they could change', async () => {
    // 4.3 × 15 minutes are less than 30 × 140 seconds, and 5 × 15 minutes are more.
    const { json } = folder({ 'a.yaml': weekly('{ weekly: {}, daily: { restart.every: 1d, restart.for: 140s } }') })
    const { best, code, notes } = await json('compare a.yaml --trials 30')
    expect([best, code]).toEqual([null, 3])
    expect(notes.map(({ message }) => message).join()).toContain('a trial has more of restart than the long run')
  })

  it('cancel where both variants have them', async () => {
    const { json } = folder({ 'a.yaml': weekly('{ quick: {}, slow: { standby.promotion: 20s } }') })
    expect(await json('compare a.yaml --trials 200')).toMatchObject({ best: 'quick', tied: [] })
  })
})
