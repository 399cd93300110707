import { describe, expect, it } from 'vitest'
import { examine, weaknessesOf } from '../../scripts/hunt/examine.mjs'
import { unavailabilityOf } from '../../scripts/hunt/oracle/index.mjs'
import { loadScenario, runStudy, solve } from '../../src/index.js'

const server = { mtbf: '30d', mttr: '24h' }
/** The time down of one server for each unit of time up. */
const r = 1 / 30
const down = r / (1 + r)

describe('the oracle of the hunt', () => {
  it.each([
    ['two of three', { count: 3, ...server }, { needs: 2 }, 3 * down ** 2 * (1 - down) + down ** 3],
    // The states with 0, 1 and 2 broken servers have the weights 1, 2r and 2r².
    ['a pair with one repairer', { count: 2, ...server, crew: 'ops' }, {}, (2 * r * r) / (1 + 2 * r + 2 * r * r)],
    // Only the active server ages, so the weights are 1, r and r² / 2. Failovers of a second add little.
    [
      'a cold standby',
      { count: 2, ...server },
      { standby: { detector: { timeout: '1s' }, promotion: '0s', dormancy: '0%' } },
      (r * r) / 2 / (1 + r + (r * r) / 2),
    ],
  ])('has the closed form of %s', (_, nodes, service, exact) => {
    const file = { crews: { ops: {} }, nodes: { a: nodes }, services: { s: { on: 'a', ...service } } }
    const { value, error } = unavailabilityOf(file, 's', { seed: 'closed' })
    expect(error).toBeLessThan(0.02 * exact)
    expect(Math.abs(value - exact)).toBeLessThan(3.5 * error)
  })

  it('has the closed form of the first year of a new server', () => {
    // At the time t it is down with the chance u (1 − exp(−k t)), where k is the sum of both rates and u = 1/2.
    const k = 2 * (365 / 200)
    const exact = 0.5 * (1 - (1 - Math.exp(-k)) / k)
    const file = { nodes: { a: { count: 1, mtbf: '200d', mttr: '200d' } }, services: { s: { on: 'a' } } }
    const { value, error } = unavailabilityOf(file, 's', { seed: 'closed', isFirstYear: true })
    expect(error).toBeLessThan(0.02 * exact)
    expect(Math.abs(value - exact)).toBeLessThan(3.5 * error)
  })
})

describe('the hunt', () => {
  const judging = (verdict: string) => () => ({
    expectations: [0, 1].map(() => ({ verdict, low: 0, high: 1, observed: { low: 0, high: 1 } })),
  })

  it('finds a product that passes everything', async () => {
    const { findings } = await examine({ loadScenario, solve: judging('pass'), runStudy: judging('pass') }, 'a', 1)
    expect(findings).toEqual(['solve gives a false PASS', 'run gives a false PASS with two seeds'])
  })

  it('fails if it judges too few scenarios, or if too many intervals miss', () => {
    const hunt = (judged: number, missed: number) =>
      weaknessesOf(Array.from({ length: 100 }, (_, i) => (i < judged ? { run: { excludesTruth: i < missed } } : {})))
    expect([hunt(81, 9), weaknessesOf([]).length]).toEqual([[], 1])
    expect(hunt(80, 0)).toEqual(['Only 80 of 100 scenarios were judged.'])
    expect(hunt(100, 12)).toEqual(['The 95% interval of run excludes the true value in 12 of 100 scenarios.'])
  })

  // `npm run release` hunts with the seeds of its version.
  it('finds nothing in this one', async () => {
    const report = await examine({ loadScenario, solve, runStudy }, 'a', 1)
    expect(report).toMatchObject({ findings: [], run: { falsePass: false, falseFail: false } })
  })
})
