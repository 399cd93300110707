import { afterAll, beforeAll, describe } from 'vitest'
import { SeedTree } from '../../src/base/random/index.js'
import {
  meanInterval,
  relativeHalfWidth,
  sampleQuantile,
  unavailabilityInterval,
} from '../../src/base/statistics/index.js'
import { coveragePage } from '../base/statistics/coverage-page.js'
import { type Coverage, coverageCells, coverageOf, studyOf, unavailabilityOf } from '../base/statistics/renewal.js'
import { redundantStudy, stormyStudy, stormyUnavailability } from '../base/statistics/systems.js'
import { HOUR, heavyUnits, plainUnits } from '../base/statistics/units.js'
import { costly, everyNth } from '../support/costly.js'
import { FULL_SIZE, sized } from '../support/effort.js'
import { percent } from '../support/measured-page.js'
import { expectCoverage, expectExactCoverage, lowCoverage } from './support/coverage.js'
import { itHolds } from './support/known-miss.js'

const REPETITIONS = 1000
const tree = new SeedTree('interval coverage')
const COVERAGE = ['covered', 'too high', 'too low']

const CLUSTERED = 'a single short trial does not show how much clustered failures vary'
const HEAVY_TAIL = 'most samples lack the rare long outages, so the interval is too low'

const page = coveragePage()
afterAll(() => page.regenerate('interval-coverage'))

describe('a repairable unit with 100 outages and more', () => {
  const rows: string[][] = []
  const splits = [
    [1, 100],
    [2, 50],
    [5, 20],
    [9, 12],
    [10, 10],
    [20, 5],
    [50, 2],
    [100, 1],
    ...sized(
      [[1, 500]],
      [
        [1000, 0.1],
        [1, 500],
        [10, 50],
        [100, 5],
      ],
    ),
  ]
  const cases = everyNth(3, Object.keys(plainUnits)).flatMap(name =>
    splits.map(([trials, each]) => ({ name, trials, each })),
  )

  costly.each(cases)('$name, $trials trials with $each each', ({ name, trials, each }) => {
    const unit = plainUnits[name]
    const truth = unavailabilityOf(unit)
    // The names of the short test, so that both measure the same studies.
    const path = [name, trials * each > 110 ? `${trials} x ${each}` : `${trials}`]
    const widths: number[] = []
    const found = coverageOf(truth, REPETITIONS, tree, path, stream => {
      const interval = unavailabilityInterval(studyOf(unit, trials, each, stream))
      widths.push(relativeHalfWidth(interval))
      return interval
    })
    const plain = coverageOf(truth, REPETITIONS, tree, path, stream =>
      meanInterval(studyOf(unit, trials, each, stream).trials.map(trial => trial.downtime / trial.measured)),
    )
    const width = percent(sampleQuantile(widths, 0.5))
    const textbook = plain.seen === 0 ? '–' : percent(plain.covered / plain.seen)
    rows.push([name, `${trials} × ${each}`, ...coverageCells(found), width, textbook])
    expectExactCoverage(found)
  })

  afterAll(() =>
    page.table(
      'A repairable unit, 100 outages and more',
      `The mean up time is 1000 h and the mean outage 10 h, from the steady state. Both follow the distribution of the row. Every row must be within 93–97%. The
interval comes from cycles below ten trials, and from trials otherwise. The half-width is relative, a median. The last column is the coverage of a
plain t interval over the trials.`,
      ['distribution', 'trials × outages', ...COVERAGE, 'half-width', 'plain t'],
      rows,
    ),
  )
})

describe('few outages', () => {
  const rows: string[][] = []
  const cases = Object.keys(plainUnits).flatMap(name =>
    [1, 2, 5, 10, 20, 50].flatMap(outages => [1, 100].map(trials => ({ name, outages, trials }))),
  )

  describe.each(cases)('$name, $outages expected in $trials trials', ({ name, outages, trials }) => {
    let found: Coverage
    const unit = plainUnits[name]
    const path = ['few', name, `${trials} x ${outages}`]

    beforeAll(() => {
      found = coverageOf(unavailabilityOf(unit), REPETITIONS, tree, path, stream => {
        const study = studyOf(unit, trials, outages / trials, stream)
        return study.lengths.length === 0 ? null : unavailabilityInterval(study)
      })
      rows.push([name, `${outages}`, `${trials}`, `${found.seen}`, ...coverageCells(found)])
    })

    const floors = name === 'Weibull 0.7' && trials === 1 ? { 1: 0.88, 2: 0.9, 5: 0.89, 10: 0.91, 20: 0.92 } : {}
    itHolds(
      'covers 95 %',
      lowCoverage(CLUSTERED, floors[outages], () => found),
      () => expectCoverage(found),
    )
  })

  afterAll(() =>
    page.table(
      'Few outages',
      `Only runs that saw an outage give an interval with two ends; the others give a bound. Few outages lower the degrees of freedom. Coverage stays near
95% down to a single outage, except for clustered failures in a short trial.`,
      ['distribution', 'outages expected', 'trials', 'saw one', ...COVERAGE],
      rows,
    ),
  )
})

describe('heavy tails', () => {
  const rows: string[][] = []
  const sizes = [
    [1, 100],
    [100, 100],
    [100, 1000],
    [100, 10_000],
  ] as const
  const cases = [
    ...Object.keys(heavyUnits).flatMap(name => sizes.map(([trials, outages]) => ({ name, trials, outages }))),
    ...Object.keys(plainUnits).flatMap(name =>
      sizes.slice(1, 3).map(([trials, outages]) => ({ name, trials, outages })),
    ),
  ].filter(({ outages }) => FULL_SIZE || outages < 10_000)
  /** The coverage of the known misses, by trials and outages. */
  const floors = {
    'lognormal repair, sigma 1.4': { '1 x 100': 0.92, '100 x 100': 0.91 },
    'lognormal repair, sigma 2': { '1 x 100': 0.85, '100 x 100': 0.87, '100 x 1000': 0.89 },
    'Pareto repair, shape 1.5': { '1 x 100': 0.83, '100 x 100': 0.87, '100 x 1000': 0.85, '100 x 10000': 0.84 },
  }

  describe.each(cases)('$name, $outages outages in $trials trials', ({ name, trials, outages }) => {
    const heavy = name in heavyUnits
    const unit = heavy ? heavyUnits[name] : plainUnits[name]
    const truth = unavailabilityOf(unit)
    let found: Coverage

    beforeAll(() => {
      found = coverageOf(truth, REPETITIONS, tree, ['tail', name, `${trials} x ${outages}`], stream =>
        unavailabilityInterval(studyOf(unit, trials, outages / trials, stream)),
      )
      rows.push([name, `${outages}`, `${trials}`, ...coverageCells(found)])
    })

    const miss = lowCoverage(HEAVY_TAIL, floors[name]?.[`${trials} x ${outages}`], () => found)
    itHolds('covers 95 %', miss, () => expectCoverage(found))
  })

  afterAll(() =>
    page.table(
      'Heavy tails',
      `Up times are exponential, except for the Weibull units. Repairs at LANL are near the first row (cv² 6 to 7). With a Pareto tail of shape 1.5 the
variance is infinite, and no interval of this kind reaches its nominal coverage.

A sample without its rare long outages looks harmless and has a low estimate. A test of the sample alone would miss such runs.
That is why warning R401 judges repair times by their distributions in the scenario.`,
      ['repair', 'outages', 'trials', ...COVERAGE],
      rows,
    ),
  )
})

describe('systems that are no renewal processes', () => {
  const rows: string[][] = []
  const unit = { up: plainUnits.exponential.down, down: { kind: 'exponential', mean: HOUR } } as const
  const u = unavailabilityOf(unit)
  /** Hours between outages; k of n by the binomial distribution, their frequency from the flow over the border (1/10 per hour and unit). */
  const systems = {
    'both of two units': {
      truth: u * u,
      cycle: 10 / (2 * u * (1 - u)),
      study: redundantStudy(2, 2, unit),
    },
    'two of three units': {
      truth: 3 * u * u * (1 - u) + u * u * u,
      cycle: 5 / (3 * u * (1 - u) * (1 - u)),
      study: redundantStudy(3, 2, unit),
    },
    'bad months and good ones': { truth: stormyUnavailability, cycle: 2 / (1 / 30 + 1 / 300), study: stormyStudy },
  }
  const sizes = [
    [1, 100],
    [1, 1000],
    [20, 100],
    [20, 1000],
  ] as const
  const cases = [
    ...Object.keys(systems).flatMap(name => sizes.map(([trials, outages]) => ({ name, trials, outages }))),
    { name: 'bad months and good ones', trials: 1, outages: 5000 },
  ].filter(({ outages }) => FULL_SIZE || outages === 100)

  describe.each(cases)('$name, $outages outages in $trials trials', ({ name, trials, outages }) => {
    const { truth, cycle, study } = systems[name as keyof typeof systems]
    const horizon = Math.round((outages / trials) * cycle * HOUR)
    let found: Coverage

    beforeAll(() => {
      found = coverageOf(truth, REPETITIONS, tree, ['system', name, `${trials} x ${outages}`], stream =>
        unavailabilityInterval(study(trials, horizon, stream)),
      )
      rows.push([name, `${outages}`, `${trials}`, ...coverageCells(found)])
    })

    const misses = name === 'bad months and good ones' && trials === 1 && outages === 100
    itHolds(
      'covers 95 %',
      lowCoverage(CLUSTERED, misses ? 0.85 : undefined, () => found),
      () => expectCoverage(found),
    )
  })

  afterAll(() =>
    page.table(
      'Systems whose outages are not independent',
      `Some units have exponential up times of 10 h and repairs of 1 h. Another service fails ten times as often in bad months as in good ones. Each of these
months has a random length, 30 days on average, with 24 outages and 2.4. Intervals over several trials have the right coverage. In a single trial with
clustered outages the interval is too narrow, until batches are longer than clusters.`,
      ['system', 'outages', 'trials', ...COVERAGE],
      rows,
    ),
  )
})
