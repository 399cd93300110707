import { expect, it } from 'vitest'
import { componentImportances, leftOutOf, Model, serviceBounds } from '../../src/solve/model/index.js'
import { written } from '../support/common-causes.js'
import { sized } from '../support/effort.js'
import { mixedScenario } from '../support/mixed-scenarios.js'
import { meanOver, ofService, trialsOf } from '../support/trials.js'

const SCENARIOS = sized(10, 20)
/** With fewer outages, the mean of the trials is far from normal. */
const ENOUGH = 60
/** Formulas count as exact within this share. */
const TOLERANCE = 0.01

it('has the mean of trials within the bounds of formulas, whichever keys a scenario mixes', () => {
  const misses: string[] = []
  const complete: number[] = []
  for (let i = 0; i < SCENARIOS; i++) {
    const text = mixedScenario(`mixed ${i}`)
    const scenario = written(text)
    const model = new Model(scenario)
    const trials = trialsOf(scenario, 20)
    for (const [s, { id }] of scenario.services.entries()) {
      const summaries = ofService(trials, s)
      const { observed, low, high } = serviceBounds(model, s)
      const { mean, error } = meanOver(summaries.map(({ downtime, measured }) => downtime / measured))
      if (summaries.reduce((sum, { outages }) => sum + outages, 0) < ENOUGH && high !== 0) continue
      const slack = 4.5 * error + TOLERANCE * observed
      if (mean < low - slack || mean > (high ?? 1) + slack)
        misses.push(`${i}, ${id}: ${mean} ± ${error} is outside ${low} to ${high}\n${text}`)
      if (observed === 0 || leftOutOf(model, s).length > 0) continue
      complete.push(Math.abs(mean / observed - 1))
      if (high! - low > TOLERANCE * observed) continue
      const importances = componentImportances(
        model.ask(model.structure.serviceDown(s)),
        model.components,
        model.probabilities,
      )
      const expected = scenario.horizon * importances.reduce((sum, { rate }) => sum + rate, 0)
      const seen = meanOver(summaries.map(({ outages }) => outages))
      if (Math.abs(seen.mean - expected) > 4.5 * seen.error + 3 * TOLERANCE * expected)
        misses.push(`${i}, ${id}: ${seen.mean} ± ${seen.error} outages, not ${expected}\n${text}`)
    }
  }
  expect(misses).toEqual([])
  // Wide bounds alone must not pass: most figures are complete, and near the trials.
  expect(complete.filter(off => off < 0.1).length).toBeGreaterThan(SCENARIOS)
})
