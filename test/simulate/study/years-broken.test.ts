import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'

const head = 'version: 1\nname: years\nseed: years\nstart: steady\n'
const promises = 'expect: [availability(shop) >= 99.9%, years-broken(shop) <= 50%, months-broken(shop) <= 50%]'

async function study(text: string) {
  const { scenario } = loadScenario(head + text, 'years.yaml')
  return runStudy(scenario!, { workers: 1, file: 'years.yaml' })
}

describe('the share of years that break a promise', () => {
  it.each([
    ['one year a trial', '1y', 2000],
    ['ten years a trial', '10y', 200],
  ])('is that of the closed form: %s', async (_, horizon, trials) => {
    const { services, expectations } = await study(`
horizon: ${horizon}
trials: ${trials}
nodes: { web: { mtbf: 1500d, mttr: { constant: 1d } } }
services: { shop: { on: web } }
${promises}`)
    // A year allows 0.365 d, less than one repair. It is kept when no machine fails in the year but for its last 0.365 d, or when a
    // repair from the year before ends in time and the rest of the year is as good.
    const down = 1 / 1501
    const kept = Math.exp(-(365 - 0.365) / 1500) * (1 - down + down * 0.365)
    const { years } = services[0]
    expect(years).toMatchObject({ total: 2000, objective: 0.001 })
    expect(years!.share.low).toBeLessThanOrEqual(1 - kept)
    expect(years!.share.high).toBeGreaterThanOrEqual(1 - kept)
    expect(years!.share.high - years!.share.low).toBeLessThan(0.045)
    const [, judged] = expectations
    expect(judged).toMatchObject({ metric: 'years-broken', verdict: 'pass', unit: 'share', observed: years!.share })
    expect(judged.asWritten).toMatchObject({ value: years!.broken / 2000, op: '<=', threshold: 0.5 })
  })

  // Half a day before three years have passed: of 365 days, of 365.25, and with a leap year among them.
  it.each([
    ['plain', '', 1094.5],
    ['julian', '', 1095.25],
    ['gregorian', 'start-date: 2021-01-01\n', 1094.5],
    ['gregorian', 'start-date: 2022-01-01\n', 1095.5],
  ])('goes by the calendar: %s %s', async (calendar, date, boundary) => {
    const at = async (days: number) => {
      const { services } = await study(`
horizon: 1500d
calendar: ${calendar}
${date}trials: 1
nodes: { web: {} }
services: { shop: { on: web } }
faults: { out: { at: ${days}d, for: 1d, crash: web } }
${promises}`)
      return services[0].years
    }
    // Half a day is more than either year allows.
    expect(await at(boundary)).toMatchObject({ total: 4, broken: 2 })
    expect(await at(boundary - 1)).toMatchObject({ total: 4, broken: 1 })
  })

  it('is not judged when a trial has no whole year, and says so', async () => {
    const text = 'horizon: 364d\ntrials: 1\nnodes: { web: { mtbf: 1d, mttr: 1h } }\nservices: { shop: { on: web } }\n'
    const { services, expectations } = await study(text + promises)
    expect(services[0].years).toBeNull()
    expect(services[0].months).toMatchObject({ total: 12 })
    expect(expectations[1]).toMatchObject({ verdict: 'unknown', observed: null, why: 'a trial has no whole year' })
  })
})
