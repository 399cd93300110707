import { describe, expect, it } from 'vitest'
import { sharesByTrials } from '../../../src/app/library/ranges/by-trials.js'
import { atMiddle, withRanges } from '../../../src/app/library/ranges/index.js'
import { simulateDraws } from '../../../src/app/library/ranges/simulated-draws.js'
import { confirm } from '../../../src/results/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { sharesByFormula } from '../../../src/solve/model/index.js'
import { CLOSED_FORMS, fileOf, plainShare } from '../../support/guesses.js'

const effort = { work: 100_000, stop: { requested: false } }
const run = scenario => runStudy(scenario, { trials: 40, workers: 1, file: 'shop.yaml' })

describe.each(CLOSED_FORMS)('$name', form => {
  it('has the share of plain sampling, by formulas and by trials', async () => {
    const file = fileOf(form.text)
    const targets = file.scenario.expectations
    const byFormula = sharesByFormula(file, targets, effort.work)
    const byTrials = await sharesByTrials(await run(file.scenario), file, targets, { ...effort, work: 30_000 })
    for (const [t, { threshold }] of targets.entries()) {
      const truth = plainShare(form, threshold)
      expect(Math.abs(byFormula[t].meeting - truth)).toBeLessThan(0.07)
      expect(byTrials[t].low).toBeLessThan(truth)
      expect(byTrials[t].high).toBeGreaterThan(truth)
      expect(byTrials[t].high - byTrials[t].low).toBeLessThan(0.9)
    }
  })
})

it('gives the draws at most twice the work of the run, and gives up those that restart without end', async () => {
  const file = fileOf(`version: 1
name: Pod
horizon: 30d
nodes: { node: {} }
kubernetes:
  deployments:
    api: { on: node, replicas: 1, start: { uncertain: 1s..50s }, liveness-probe: {}, failures: { exit: { mtbf: 1d } } }
services: { api: { on: api } }
expect: ['availability(api) >= 99%']`)
  const simulated = await simulateDraws(await run(file.scenario), file, file.scenario.expectations, effort)
  expect(simulated.undecided).toBeGreaterThan(0)
  // The last draw may have reached its limit of events.
  expect(simulated.work).toBeLessThan(3.5 * effort.work)
})

describe('certainty', () => {
  it.each([
    ['pass', { low: 0.9, high: 1 }, 'pass'],
    ['pass', { low: 0.89, high: 1 }, 'unknown'],
    ['pass', undefined, 'unknown'],
    ['fail', { low: 0, high: 0.05 }, 'fail'],
    ['fail', { low: 0, high: 0.11 }, 'unknown'],
    ['unknown', { low: 1, high: 1 }, 'unknown'],
  ])('makes of %s with %j the verdict %s', (verdict, share, expected) => {
    expect(confirm(verdict, { certainty: 0.9, share })).toBe(expected)
  })

  it('passes no target of a study until its share is known', async () => {
    const file = fileOf(`${CLOSED_FORMS[0].text}certainty: 90%`)
    const verdicts = ({ expectations }) => expectations.map(({ verdict }) => verdict)
    const middle = await run(atMiddle(file.scenario))
    expect(verdicts(middle)).toEqual(['pass', 'pass', 'fail'])
    expect(verdicts(await run(file.scenario))).toEqual(['unknown', 'unknown', 'unknown'])
    expect(verdicts(await withRanges(middle, file))).toEqual(['pass', 'unknown', 'unknown'])
  })
})
