import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { ComparisonInput, compare, designOf, whatMatters } from '../../../src/simulate/compare/index.js'
import { folder, server } from '../../support/comparing.js'

const inputOf = (text: string, request = {}) =>
  new ComparisonInput([{ file: 'a.yaml', ...loadScenario(text, 'a.yaml') }], request)
const compared = (text: string, request: object) => compare(designOf(inputOf(text, request)), { workers: 1 })
const trialsOf = ({ variants }) => variants.map(({ trials }) => trials)

describe('variants that cannot win get further trials', () => {
  const request = { vary: ['mttr=1m,59.7m,60m'], simulate: true }

  it.each([{ reference: '60m' }, { expect: ['difference(downtime(shop), 59.7m, 60m) < 0s'] }])('for %j', async more => {
    expect(trialsOf(await compared(server(), request))).toEqual([20, 20, 20])
    const result = await compared(server(), { ...request, ...more })
    expect(result).toMatchObject({ verdict: 'pass', best: 'mttr=1m', open: [] })
    expect(trialsOf(result)[1]).toBeGreaterThan(20)
  })

  it('until rare outages are seen against the reference', async () => {
    const fire = '{ nodes.web.mttr: 2h, nodes.web.failures.fire: { mtbf: 5y, mttr: { constant: 50h } } }'
    const text = server(`variants: { best: { nodes.web.mttr: 1m }, usual: {}, fire: ${fire} }`)
    const result = await compared(text, { simulate: true, reference: 'usual', matters: '1h/year' })
    expect([result.verdict, ...trialsOf(result)]).toEqual(['pass', 68, 68, 68])
  })
})

it('intervals widen with the number of pairs', async () => {
  const width = async (values: string) => {
    const { low, high } = (await compared(server(), { vary: [`mttr=${values}`], trials: 30 })).variants[1].difference
      .estimate
    return high - low
  }
  // The normal quantiles for 5 % and a sixth of it are 1.96 and 2.64. Those of Student are further apart.
  const ratio = (await width('1h,2h,3h,4h')) / (await width('1h,2h'))
  expect(ratio).toBeGreaterThan(2.64 / 1.96)
  expect(ratio).toBeLessThan(1.5)
})

it.each([
  ['3d', false],
  ['20m', true],
])('a solved variant is simulated only beside a close one, here with one more outage of %s', async (length, close) => {
  const { variants } = await compared(
    server(`variants: { more: { faults.once: { at: 9d, for: ${length}, crash: web } } }`),
    {},
  )
  const [base, more] = variants
  expect([base.name, base.exact, more.exact, base.trials > 0, more.difference.finding]).toEqual([
    'base',
    true,
    false,
    close,
    'worse',
  ])
  expect(more.estimate.value).toBeCloseTo(1 / 721 + more.difference.estimate.value, 12)
})

it.each([
  ['availability(web)', 24 / (50 * 8760)],
  ['degraded(front)', 24 / (50 * 8760)],
  ['downtime(shop)', (24 * 36e8) / 50],
  ['outages(shop)', 1 / 50],
  ['longest-outage(shop)', (24 * 36e8) / 50],
  ['months-broken(shop)', 31 / (50 * 365)],
  ['cost', (100 * 24 * 30) / (50 * 365)],
])('a day of outage in 50 years has its effect on %s', async (by, effect) => {
  const text = server(
    'costs: { per-outage-hour: 100 }\nexpect: [availability(shop) >= 99.9%]',
    'mtbf: 50y, mttr: 24h }, edge: {',
  )
  const design = designOf(
    inputOf(text.replace('on: web }', 'on: web }, front: { on: edge, depends-on: { shop: soft } }'), {
      by,
      vary: ['mtbf=50y,1y'],
      trials: 2,
    }),
  )
  await compare(design, { workers: 1 })
  expect(design.runs[0].evidence(design.by).kinds[0].effect / effect).toBeCloseTo(1, 2)
})

const users = 'workload: { users: { to: shop, arrivals: { poisson: 5/s } } }'

it('requests are simulated for availability only where they load a log', () => {
  const text = server(`${users}\nvariants: { log: { services.shop.protocol: raft } }`, 'count: 3, mtbf: 30d, mttr: 1h')
  expect(designOf(inputOf(text)).runs.map(({ simulated }) => simulated.workloads.length)).toEqual([0, 1])
})

it('a difference of sampled traffic allows for the errors of both samples', async () => {
  const text = server(
    `${users}\ntraffic: { sampled: { floor: 1% } }\nexpect: ["request-availability(users) >= 9% at 97.5%"]`,
  )
  const design = designOf(inputOf(text, { vary: ['mttr=1h,9h'], trials: 5 }))
  const { low, high } = (await compare(design, { workers: 1 })).variants[1].difference.estimate
  const [{ observed }] = (await folder({ a: text }).json('run a --trials 5')).expectations
  const { chance, missed } = design.runs[0].evidence(design.by).sample.reachesAt(0.95).above
  const error = chance + missed
  expect([error > 0, error < observed.high - observed.value]).toEqual([true, true])
  expect([low < 9 / 729 - 1 / 721, high > 9 / 729 - 1 / 721]).toEqual([true, true])
})

it('an expectation that needs a baseline is inconclusive when there is none', async () => {
  const { expectations, verdict } = await compared(server('expect: ["difference(downtime(shop)) <= 0s"]'), {
    vary: ['mttr=1h,2h'],
  })
  expect([expectations[0].verdict, verdict]).toEqual(['unknown', 'unknown'])
})

it('a baseline has metrics that were not asked for', async () => {
  const { nines } = folder({ a: server() })
  await nines('compare a --save-baseline old --trials 2')
  expect((await nines('compare a --baseline old --by outages(shop)')).code).toBe(0)
})

it('a range that contains invalid values is refused with their place', async () => {
  const asked = inputOf(server('', 'mtbf: 30d, mttr: { lognormal: { median: { uncertain: 1m..70m }, p99: 1h } }'))
  await expect(whatMatters(asked, undefined, { workers: 1 })).rejects.toThrow('contain a scenario with errors')
  expect(asked.problems.map(({ code }) => code)).toEqual(['S118'])
})
