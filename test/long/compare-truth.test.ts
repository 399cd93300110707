import { afterAll, expect, it } from 'vitest'
import { sobolIndices } from '../../src/base/statistics/decisions/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { ComparisonInput, compare, designOf } from '../../src/simulate/compare/index.js'
import { ishigami, selectAmong, server, trap } from '../support/comparing.js'
import { costly } from '../support/costly.js'
import { FULL_SIZE, sized } from '../support/effort.js'
import { commandOf, measuredPage, percent } from '../support/measured-page.js'

const REPETITIONS = sized(250, 400)
/** Three standard errors below 95 %. */
const atLeast = (repetitions: number): number => 0.95 - 3 * Math.sqrt((0.95 * 0.05) / repetitions)
const AT_LEAST = atLeast(REPETITIONS)

const page = measuredPage(
  'Comparisons',
  `Made by ${commandOf('compare-truth')}. Shares are of ${REPETITIONS} repetitions with different seeds; the nominal level is 95%.`,
)
afterAll(() => page.write('comparisons'))

async function repeated(text: string, request: object, times = REPETITIONS, prepare = _ => {}) {
  const file = { file: 'test.yaml', ...loadScenario(text, 'test.yaml') }
  const results = []
  for (let i = 0; i < times; i++) {
    const design = designOf(new ComparisonInput([file], { ...request, simulate: true, seed: `${i}` }))
    prepare(design)
    results.push(await compare(design, { workers: 1 }))
  }
  return results
}

const mean = values => values.reduce((sum, value) => sum + Number(value), 0) / values.length
const meanTrials = results => mean(results.map(({ variants }) => mean(variants.map(({ trials }) => trials)))).toFixed(0)
const down = (days: number, minutes: number) => minutes / (days * 1440 + minutes)

const station = `version: 1
name: M/M/1
horizon: 5s
warmup: 1s
network: { default: { latency: 0s } }
nodes: { web: {} }
services: { shop: { on: web } }
workload: { users: { to: shop, arrivals: { poisson: 50/s }, service: { exponential: 10ms }, timeout: 1m } }`

costly('intervals of differences hold together', async () => {
  const known = [{ vary: ['mttr=60m,50m,90m with mtbf=30d,30d,60d'] }, [down(30, 60), down(30, 50), down(60, 90)]]
  const none = [{ vary: ['mttr=1h,2h,3h with mtbf=30d,60d,90d'] }, [0, 0, 0]]
  const skewed = server('', 'mtbf: 30d, mttr: { lognormal: { mean: 1h, cv: 2 } }')
  const cases = [
    ['three servers, known differences', server(), { trials: 20 }, ...known],
    ['the same with selection', server(), { maxTrials: 100 }, ...known],
    ['three servers, no difference', server(), { trials: 20 }, ...none],
    ['the same with selection', server(), { maxTrials: 100 }, ...none],
    ['two servers, no difference', server(), { trials: 50 }, { vary: ['mttr=1h,2h with mtbf=30d,60d'] }, [0, 0]],
    [
      'ten outages in all',
      server('', 'mtbf: 2y, mttr: 1h'),
      { trials: 21 },
      { vary: ['mttr=1h,5m'] },
      [down(730, 60), down(730, 5)],
    ],
    ['lognormal repairs, cv 2', skewed, { trials: 20 }, { vary: ['mean=1h,30m'] }, [down(30, 60), down(30, 30)]],
    [
      'p90 of exponential outages',
      server(),
      { trials: 20, by: 'outage-length(shop, p90)' },
      { vary: ['mttr=1h,50m with mtbf=30d,20d'] },
      [36e8 * Math.LN10, 30e8 * Math.LN10],
    ],
    [
      'p90 of latency in M/M/1',
      station,
      { trials: 20, by: 'latency(users, p90)' },
      { vary: ['exponential=10ms,8ms'] },
      [100, 125].map(rate => (1e6 * Math.LN10) / (rate - 50)),
    ],
  ]
  const rows = []
  // Below full size: those whose coverage is nearest to 95 %, with few trials.
  const tight = ['three servers, no difference', 'ten outages in all']
  for (const [name, text, effort, request, truths] of cases.filter(([name]) => FULL_SIZE || tight.includes(name))) {
    const results = await repeated(text, { ...request, ...effort })
    const covers = ({ variants }) =>
      variants.every(({ at, difference }) => {
        if (difference === null) return true
        const truth = truths[at[0]] - truths[variants.find(other => other.name === difference.to).at[0]]
        return difference.estimate.low <= truth && truth <= difference.estimate.high
      })
    rows.push([name, meanTrials(results), percent(mean(results.map(covers)))])
    expect.soft(mean(results.map(covers)), name).toBeGreaterThan(AT_LEAST)
  }
  page.table(
    'Simultaneous intervals',
    'Simulated scenarios whose differences are known in closed form.',
    ['case', 'trials of a variant', 'all intervals hold'],
    rows,
  )
})

costly('the guard keeps the probability of a correct selection', async () => {
  const blind = ({ runs, by }) => {
    for (const { evidence } of runs) Object.defineProperty(evidence(by), 'kinds', { get: () => [], set() {} })
  }
  const times = sized(20, 100)
  const rows = []
  for (const [name, request, prepare] of [
    ['`--matters 10m/year`', { matters: '10m/year' }],
    ['no smallest difference', {}],
    ['`--matters 10m/year`, guard removed', { matters: '10m/year' }, blind],
  ]) {
    const results = await repeated(trap, request, times, prepare)
    const correct = mean(results.map(({ best }) => best === 'often'))
    rows.push([name, meanTrials(results), percent(correct)])
    expect.soft(correct > atLeast(times), name).toBe(prepare === undefined)
  }
  page.table(
    'A rare outage',
    `One outage of 24 hours in 50 years against five of one minute in each year, in trials of a year. ${times} repetitions.`,
    ['rule', 'trials of a variant', 'correct'],
    rows,
  )
})

costly('the selection keeps its probability on the standard test problems', () => {
  const gap = 0.3
  const slippage = k => Array.from({ length: k }, (_, v) => (v === k - 1 ? 0 : gap))
  const monotone = k => Array.from({ length: k }, (_, v) => gap * (k - 1 - v))
  const problems = [
    ['slippage', slippage(2)],
    ['slippage', slippage(5)],
    ...sized(
      [],
      [
        ['slippage', slippage(10)],
        ['monotone', monotone(10)],
      ],
    ),
  ]
  const rows = problems.flatMap(([name, means]) =>
    [0, 0.9].map(correlation => {
      const cells = [gap, null].flatMap(matters => {
        const all = Array.from({ length: REPETITIONS }, (_, i) => selectAmong(means, correlation, matters, `${i}`))
        const correct = mean(all.map(({ leader }) => leader === means.length - 1))
        expect.soft(correct).toBeGreaterThan(AT_LEAST)
        return [percent(correct), mean(all.map(({ trials }) => trials)).toFixed(0)]
      })
      return [name, `${means.length}`, `${correlation}`, ...cells]
    }),
  )
  const text = `Normal variants with variance 1. In the slippage configuration the best leads all others by ${gap}, which is the smallest difference that
matters. With monotone means each leads the next by that much.`
  page.table(
    'Standard test problems',
    text,
    [
      'means',
      'variants',
      'correlation',
      'Kim and Nelson: correct',
      'trials in all',
      'zone-free: correct',
      'trials in all',
    ],
    rows,
  )
})

it('shared draws reduce the variance as predicted', async () => {
  const rows = []
  for (const c of [0.5, 0.8, 0.9]) {
    const results = await repeated(server(), { vary: [`mttr=60s,${60 * c}s`], trials: 100 }, 20)
    const [found, predicted] = [
      mean(results.map(({ variants }) => variants[1].difference.pairing)),
      (1 + c * c) / (1 - c) ** 2,
    ]
    rows.push([`${c}`, predicted.toFixed(1), found.toFixed(1)])
    expect.soft(found / predicted).toBeCloseTo(1, 1)
  }
  const text =
    'With repairs c times as long, the downtime of every trial is c times as long. Pairing then divides the variance by (1 + c²) / (1 − c)².'
  page.table('Common random numbers', text, ['c', 'predicted', 'reported, mean of 20'], rows)
})

costly('Sobol indices are those of the Ishigami function', () => {
  const all = Array.from({ length: REPETITIONS }, (_, i) => sobolIndices(ishigami.rows(300, 0, `${i}`), 0.95).inputs)
  const many = sobolIndices(ishigami.rows(200_000, 0, 'many'), 0.95).inputs
  const rows = ['first', 'total'].flatMap(kind =>
    ['x', 'y', 'z'].map((name, i) => {
      const truth = ishigami[kind][i]
      const covered = mean(all.map(inputs => inputs[i][kind].low <= truth && truth <= inputs[i][kind].high))
      expect.soft(covered, `${kind} of ${name}`).toBeGreaterThan(AT_LEAST)
      expect.soft(Math.abs(many[i][kind].value - truth)).toBeLessThan(0.01)
      return [`${name}, ${kind}`, truth.toFixed(3), many[i][kind].value.toFixed(3), percent(covered)]
    }),
  )
  page.table(
    'Sobol indices',
    'The Ishigami function sin x + 7 sin² y + 0.1 z⁴ sin x.',
    ['index', 'closed form', '200,000 points', 'intervals of 300 points hold'],
    rows,
  )
})
