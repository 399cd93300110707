import { describe, expect, it } from 'vitest'
import { MINUTE } from '../../../src/base/units/index.js'
import { runResultSchema } from '../../../src/results/json/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { adderOf } from '../../../src/simulate/study/batches/counting.js'
import { TrialBatches } from '../../../src/simulate/study/batches/trial-batches.js'
import { collect } from '../../../src/simulate/study/result/collect.js'
import { vary } from '../../../src/simulate/study/run/variation.js'
import { everyNth } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { alert, ratio } from '../../support/pagers.js'

/** The result of single trials, and that of the same trials in batches. */
function bothResults(text: string, count: number) {
  const loaded = loadScenario(`version: 1\nname: batches\n${text}`, 'batches.yaml')
  if (loaded.scenario === null) throw new Error(JSON.stringify(loaded.problems))
  const { scenario, ...variation } = vary(loaded.scenario, {})
  const plan = compile(scenario)
  const trials = Array.from({ length: count }, (_, i) => runTrial(plan, '1', i + 1))
  const batches = new TrialBatches(plan, 20)
  for (const trial of trials) batches.add(trial)
  const context = { ...variation, seed: '1', asked: count, stopped: 'count', precision: 0, file: '' } as const
  const [single, summed] = [trials, batches.all].map(all => collect(plan, all, context))
  return { plan, trials, batches, single, summed }
}

/** These follow from the widths of intervals, or from how trials were grouped. */
const OWN = /^(method|fingerprint|batches|moreTrials|why|verdict|equalCauses)$/
/** These come from histograms, whose buckets are up to 1/128 wide. */
const BINNED = /\.(p\d+|gain|meanOutage|meanUp|meanBetweenStarts|lengths\.mean)\b/

function differences(a: unknown, b: unknown, path = '', tolerance = 1e-9): string[] {
  if (typeof a === 'number' && typeof b === 'number')
    return Math.abs(a - b) <= Math.max(BINNED.test(path) ? 1 / 128 : 0, tolerance) * Math.abs(a)
      ? []
      : [`${path}: ${a}, ${b}`]
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
    return a === b ? [] : [`${path}: ${JSON.stringify(a)}, ${JSON.stringify(b)}`]
  const [x, y] = [a, b] as Record<string, number>[]
  const isBinned = /p\d+\)|mean-(up|outage)/.test(String(x.text))
  return [...new Set([...Object.keys(x), ...Object.keys(y)])].flatMap(key => {
    if (OWN.test(key)) return []
    // The variance of a hundred batches has an error of its own.
    const end = key === 'low' || key === 'high' ? Math.abs(1 - x.value / x[key]) / 2 + 1 / 128 || 0 : 0
    const own = isBinned ? 1 / 128 : tolerance
    return differences(x[key], y[key], `${path}.${key}`, end > 0 && x.low < x.high ? end : own)
  })
}

const expecting = (...targets: string[]) => `expect:\n${targets.map(target => `  - ${target}\n`).join('')}`

const KINDS = {
  'ageing parts': `horizon: 1y
nodes:
  one: { mtbf: { weibull: { mean: 120d, shape: 2 } }, mttr: 2d }
  two: { count: 2, mtbf: { weibull: { mean: 80d, shape: 2 } }, mttr: 5d }
services: { one: { on: one }, two: { on: two, needs: 2 } }
${expecting('mean-up(one) >= 100d', 'mean-up(two) >= 30d', 'mean-outage(two) <= 9d', 'first-outage(two) >= 1d')}`,
  'months, maintenance and crews': `horizon: 1y
crews: { ops: { count: 1, response: 10m } }
nodes:
  web: { count: 2, mtbf: 100d, mttr: { lognormal: { median: 5m, p99: 2d } }, crew: ops }
  cache: { mtbf: 200d, mttr: 20d }
services: { cache: { on: cache }, shop: { on: web, needs: 2, depends-on: [{ service: cache, soft: true }] } }
faults: { patch: { at: 2h, every: 200d, for: 15m, crash: web-1, planned: true } }
${expecting(
  'availability(shop) >= 99.9%',
  'availability(shop, unplanned) >= 99.95%',
  'availability(web-1) >= 99%',
  'months-broken(shop) <= 20%',
  'years-broken(shop) <= 20%',
  'good-minutes(shop, 5%) >= 99.9%',
  'outages(shop) <= 10',
  'outage-length(shop, p90) <= 1h',
  'outage-length(cache, max) <= 1h',
  'longest-outage(shop) <= 1h',
  'degraded(shop) <= 5%',
  'first-outage(shop) >= 1d',
  'reliability(cache, 5w) >= 50%',
)}`,
  'outages without records': `horizon: 10d
start: steady
limits: { outages-kept: 2 }
nodes: { web: { mtbf: 1d, mttr: 6h } }
services: { shop: { on: web } }
${expecting('mean-up(shop) >= 20h', 'outages(shop) <= 300')}`,
  'a script': `horizon: 1h
nodes: { web: {}, idle: {} }
services: { shop: { on: web }, idle: { on: idle } }
faults: { cut: { at: 10m, for: 7m, crash: web } }
${expecting('availability(shop) >= 80%', 'outages(shop) <= 9000', 'first-outage(shop) >= 10m')}`,
  'failovers and lost writes': `horizon: 2d
nodes: { db: { count: 2, mtbf: 2d, mttr: 1h } }
services:
  db:
    on: db
    standby: { heartbeat: 1m, detector: { timeout: 3m }, promotion: { exponential: 20s } }
    replication: { writes: 40/s, lag: { exponential: 1s } }
${expecting('failover(db, p50) <= 3m', 'data-loss(db, p50) <= 1s', 'data-loss(db, max) <= 1s', 'lost-writes(db) <= 9', 'two-at-once(db) <= 0s')}`,
  requests: `horizon: 32d
nodes: { web: { count: 2, mtbf: 20d, mttr: 3d } }
services: { shop: { on: web, needs: 1, balancer: { policy: round-robin } } }
workload: { users: { to: shop, arrivals: { poisson: 1/d }, service: { exponential: 20ms } } }
${expecting(
  'request-availability(users) >= 90%',
  'months-broken(users) <= 20%',
  'good-minutes(users, 5%) >= 99%',
  'latency(users, p90) <= 50ms',
  'imbalance(shop) <= 2',
)}`,
  pages: `horizon: 1d
nodes: { web: { mtbf: 2d, mttr: 20m } }
services: { shop: { on: web } }
detectors: { pager: { service: shop, prometheus: { rules: [${alert(`${ratio('5m')} > 0.5`)}] } } }
${expecting('detection(pager, p50) <= 10m', 'false-suspicions(pager) <= 1')}`,
}

describe('batches', () => {
  it.each(everyNth(3, Object.entries(KINDS)))('give the figures of their single trials: %s', (_, text) => {
    const count = sized(45, 523)
    const { single, summed, trials } = bothResults(text, count)
    expect(summed.trials).toMatchObject({ done: trials.length, batches: expect.any(Number) })
    expect(differences(single, summed)).toEqual([])
    expect(runResultSchema.parse(JSON.parse(JSON.stringify(summed)))).toEqual(summed)
  })

  // Most outages last exactly ten minutes. A few overlap, and last slightly longer or much longer.
  const overlapping = (limit: string) => `horizon: 1d
nodes: { web: { count: 2, mtbf: 12h, mttr: { constant: 10m } } }
services: { shop: { on: web, needs: 2 } }
${expecting(`outage-length(shop, p50) <= ${limit}`)}`

  it('know on which side of a threshold each length lies', () => {
    const [at, below] = ['10m', '599999ms'].map(limit => bothResults(overlapping(limit), 40).summed)
    expect(at.services[0].outages.lengths!.max).toBeGreaterThan(10 * MINUTE)
    expect([at.verdict, below.verdict]).toEqual(['pass', 'fail'])
  })

  it('stay few, and are the same whoever adds up a block', () => {
    const { plan, trials, batches, summed } = bothResults(
      'horizon: 1y\nnodes: { a: { mtbf: 1y, mttr: 1h } }\nservices: { a: { on: a } }',
      1100,
    )
    const other = new TrialBatches(plan, 20)
    while (other.count < trials.length) {
      const size = other.blockSize(other.count) ?? 0
      if (size === 0 || other.count % size > 0) other.add(trials[other.count])
      else other.add(trials.slice(other.count, other.count + size).reduce(adderOf(plan), undefined)!)
    }
    expect(JSON.stringify(other.all)).toBe(JSON.stringify(batches.all))
    expect(batches.all.map(({ trials }) => trials)).toEqual([...new Array(137).fill(8), 4])
    expect(summed.services[0].unavailability.method).toBe('jackknife on log U, 138 batches of trials')
  })
})
