// The gate of a release tries hundreds of systems with `npm run sampling`, which takes hours.
// `npm run sampling -- SEED 1 --verbose` repeats the runs of a seed, and keeps their files.

import { expect, it } from 'vitest'
import * as nines from '../../src/index.js'
import { compareSystem } from '../support/sampled-systems/compare.js'
import { countsOf, describeRun, listFailures } from '../support/sampled-systems/counts.js'
import { generateSystem } from '../support/sampled-systems/generate.js'
import { comparePair } from '../support/sampled-systems/pairs.js'
import { simulateTruth } from '../support/sampled-systems/truth.js'

function expectRightVerdicts(comparison) {
  const runs = comparison.runs.map(run => describeRun(comparison, run)).join('\n')
  expect(listFailures(countsOf([comparison]), 0), runs).toEqual([])
  expect(comparison.runs.length, comparison.why).toBeGreaterThan(0)
}

it.each([1001, 1007, 1102])('sampled runs of the generated system %i agree with its full simulation', async seed => {
  expectRightVerdicts(await compareSystem(nines, generateSystem(seed), text => simulateTruth(nines, text)))
})

it('the sampled difference of a generated pair agrees with its full simulation', async () => {
  expectRightVerdicts(await comparePair(nines, generateSystem(5054)))
})

it.each([
  [{ intervals: 300, hold: 270 }, 300, []],
  [{ intervals: 300, hold: 269 }, 300, ['Only 269 of 300 intervals hold.']],
  [{ intervals: 299, hold: 299 }, 300, ['The runs have 299 intervals, and need 300.']],
  [{ intervals: 2, hold: 1 }, 0, []],
  [{ intervals: 2, hold: 2, 'false PASS': 1, errors: 1 }, 0, ['false PASS: 1', 'errors: 1']],
])('judges the counts %j where %i intervals are needed', (counts, leastIntervals, failures) => {
  expect(listFailures(counts, leastIntervals)).toEqual(failures)
})
