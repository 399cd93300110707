import { afterAll } from 'vitest'
import type { Estimate } from '../../src/results/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { coveragePage } from '../base/statistics/coverage-page.js'
import { knownSystems } from '../base/statistics/printed-intervals.js'
import { type Coverage, coverageCells } from '../base/statistics/renewal.js'
import { costly } from '../support/costly.js'
import { FULL_SIZE, sized } from '../support/effort.js'
import { expectCoverage } from './support/coverage.js'

const STUDIES = sized(30, 200)
const page = coveragePage()
const rows: string[][] = []

costly.each(knownSystems.filter(({ name }) => FULL_SIZE || name !== 'the same, 5 trials'))(
  '$name',
  async ({ name, scenario: text, printed }) => {
    const { scenario } = loadScenario(`version: 1\nname: ${name}\n${text}`, 'known.yaml')
    const found = printed.map(() => ({ repetitions: STUDIES, covered: 0, tooHigh: 0, tooLow: 0, seen: 0 }))
    for (let study = 0; study < STUDIES; study++) {
      const result = await runStudy(scenario!, { workers: 1, file: 'known.yaml', seed: `coverage ${study}` })
      for (const [i, { truth, of }] of printed.entries()) count(found[i], truth, of(result))
    }
    for (const [i, { what }] of printed.entries())
      rows.push([name, what, `${found[i].seen}`, ...coverageCells(found[i])])
    for (const one of found) expectCoverage(one)
  },
)

afterAll(() => {
  page.table(
    'What a report prints',
    `${STUDIES} runs each of the systems in \`test/base/statistics/printed-intervals.ts\`. Some runs see too few events for an interval: "with interval" counts the others.
Downtime, nines and budgets are the unavailability in other units. The time to decide has no formula, so it is missing here. It is a quantile like
that of failovers.`,
    ['system', 'number', 'with interval', 'covered', 'too high', 'too low'],
    rows,
  )
  page.regenerate('interval-coverage')
})

/** Ends that are the same number but for its last bits hold it: a constant repair has an interval without width. */
function count(found: Record<keyof Coverage, number>, truth: number, estimate: Estimate | null | undefined): void {
  if (estimate === null || estimate === undefined) return
  found.seen += 1
  if (estimate.low > truth * (1 + 1e-9)) found.tooHigh += 1
  else if (estimate.high < truth * (1 - 1e-9)) found.tooLow += 1
  else found.covered += 1
}
