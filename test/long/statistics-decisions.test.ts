import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  type Distribution,
  equilibriumSurvival,
  exponential,
  mean,
  quantile,
  weibull,
} from '../../src/base/distributions/index.js'
import { log, pow } from '../../src/base/numerics/index.js'
import { SeedTree, type Stream, sample } from '../../src/base/random/index.js'
import {
  comparePaired,
  meanInterval,
  moreTrialsNeeded,
  noOutageBound,
  positiveMeanInterval,
  quantileInterval,
  type StoppingOptions,
  stoppingRule,
  type TrialDowntime,
  unavailabilityInterval,
} from '../../src/base/statistics/index.js'
import {
  type Coverage,
  coverageCells,
  coverageOf,
  outagesOf,
  studyFrom,
  studyOf,
  type Unit,
  unavailabilityOf,
} from '../base/statistics/renewal.js'
import { plainUnits } from '../base/statistics/units.js'
import { costly, everyNth } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { commandOf, measuredPage, percent } from '../support/measured-page.js'
import { expectCoverage, expectExactCoverage, lowCoverage } from './support/coverage.js'
import { itHolds } from './support/known-miss.js'
import { chosen } from './support/sizes.js'

const REPETITIONS = 1000
const tree = new SeedTree('stopping and comparing')
const COVERAGE = ['covered', 'too high', 'too low']

const page = measuredPage(
  'Stopping, comparing, and other decisions',
  `Made by ${commandOf('statistics-decisions')}: 1,000 runs each, with intervals at 95%.`,
)
afterAll(() => page.write('stopping-and-comparing'))

describe('stopping at a relative precision', () => {
  const rows: string[][] = []
  const rules: Record<string, StoppingOptions> = {
    '±30 %, no guards': { precision: 0.3, batch: 2, maxTrials: 1000, minTrials: 2, minOutages: 0 },
    '±30 %': { precision: 0.3, batch: 10, maxTrials: 1000 },
    '±20 %': { precision: 0.2, batch: 10, maxTrials: 1000 },
    '±10 %': { precision: 0.1, batch: 10, maxTrials: 2000 },
  }
  const cases = chosen(Object.keys(rules), ['±30 %']).flatMap(rule =>
    chosen(Object.keys(plainUnits), ['Weibull 0.7']).map(name => ({ rule, name })),
  )

  costly.each(cases)('$rule, $name', ({ rule, name }) => {
    const unit = plainUnits[name]
    const options = rules[rule]
    const decide = stoppingRule(options).decide
    let trialsDone = 0
    const found = coverageOf(unavailabilityOf(unit), REPETITIONS, tree, ['stop', rule, name], stream => {
      const { trials } = studyOf(unit, options.maxTrials, 2, stream)
      const stop = decide(trials)
      if (stop?.reason !== 'precision') return null
      trialsDone += stop.trials
      return unavailabilityInterval({ trials: trials.slice(0, stop.trials) })
    })
    // The name of a rule is part of its seeds, so only the page has the usual spelling.
    rows.push([rule.replace(' %', '%'), name, (trialsDone / found.seen).toFixed(1), ...coverageCells(found)])
    expect(found.seen).toBe(REPETITIONS)
    if (options.minOutages !== 0) expectExactCoverage(found)
  })

  afterAll(() =>
    page.table(
      'Stopping at a relative precision',
      `Trials with two outages each are added until the half-width is small enough. Coverage must be within 93–97%, except for the first rows. These show
the rule without its minimum of 100 outages and 10 trials.`,
      ['rule', 'distribution', 'mean trials', ...COVERAGE],
      rows,
    ),
  )
})

describe('trials still needed', () => {
  const rows: string[][] = []

  describe.each(sized([1.3], [1.3, 1.15, 0.85]))('threshold at %f of the truth', factor => {
    const unit = plainUnits.exponential
    const truth = unavailabilityOf(unit)
    const threshold = factor * truth
    let asked = 0
    let decided = 0

    beforeAll(() => {
      for (let repetition = 0; repetition < REPETITIONS; repetition++) {
        const { trials } = studyOf(unit, 4000, 2, tree.stream('more', `${factor}`, `${repetition}`))
        // The advice presumes that the present estimate is true: ask it of one that is, to see what it promises.
        const first = unavailabilityInterval({ trials: trials.slice(0, 50) })
        const scale = truth / first.value
        const estimate = { ...first, value: truth, low: first.low * scale, high: first.high * scale }
        const more = moreTrialsNeeded(estimate, threshold, 50)
        if (more === null || more === 0) continue
        asked += 1
        // Trials not seen before.
        const { low, high } = unavailabilityInterval({ trials: trials.slice(50, Math.min(100 + more, 4000)) })
        if (threshold < low || threshold > high) decided += 1
      }
      rows.push([`${factor}`, `${asked}`, percent(decided / asked)])
    })

    it('are enough for 80 % of the studies', () => expectCoverage({ covered: decided, seen: asked }, 0.8))

    const knownMiss =
      factor === 1.3
        ? {
            reason: 'the advice is cautious here, and decides more than 80 %',
            floor: () => expect(decided / asked).toBeLessThanOrEqual(0.86),
          }
        : undefined
    itHolds('are no more than that takes', knownMiss, () => expectExactCoverage({ covered: decided, seen: asked }, 0.8))
  })

  afterAll(() =>
    page.table(
      'Trials still needed',
      `Runs of 50 trials with two outages each, whose interval contains the threshold. The last column is the share that is decided after the advised
number of trials. The advice aims at 80%.`,
      ['threshold / truth', 'undecided', 'decided then'],
      rows,
    ),
  )
})

describe('comparing two variants', () => {
  const rows: string[][] = []
  const cases = everyNth(2, Object.keys(plainUnits)).flatMap(name =>
    sized([1.2], [1, 1.2, 2]).map(slower => ({ name, slower })),
  )

  /** Fifty trials with three outages each; the luck of a trial is the stream of its name. */
  function trialsOf(unit: Unit, horizon: number, path: readonly string[]): TrialDowntime[] {
    const outages = Array.from({ length: 50 }, (_, trial) => outagesOf(unit, horizon, tree.stream(...path, `${trial}`)))
    return [...studyFrom(horizon, outages).trials]
  }

  costly.each(cases)('$name, repairs $slower times as long', ({ name, slower }) => {
    const unit = plainUnits[name]
    const other = { up: unit.up, down: stretched(unit.down, slower) }
    const horizon = Math.round(3 * (mean(unit.up) + mean(unit.down)))
    const ratio = unavailabilityOf(other) / unavailabilityOf(unit)
    const difference = unavailabilityOf(other) - unavailabilityOf(unit)
    let differenceCovered = 0
    let narrower = 0
    const path = ['pair', name, `${slower}`]
    const found = coverageOf(ratio, REPETITIONS, tree, path, stream => {
      const seed = stream.state().join()
      const first = trialsOf(unit, horizon, [...path, seed])
      const paired = comparePaired(first, trialsOf(other, horizon, [...path, seed]))
      const apart = comparePaired(first, trialsOf(other, horizon, [...path, seed, 'apart']))
      if (paired.difference.low <= difference && difference <= paired.difference.high) differenceCovered += 1
      if (paired.ratio === null || apart.ratio === null) return null
      narrower += log(paired.ratio.high / paired.ratio.low) / log(apart.ratio.high / apart.ratio.low)
      return paired.ratio
    })
    const width = percent(narrower / REPETITIONS, 0)
    rows.push([name, `${slower}`, ...coverageCells(found), percent(differenceCovered / REPETITIONS), width])
    expect(found.seen).toBe(REPETITIONS)
    if (slower === 1) expect(found.covered).toBe(REPETITIONS)
    else {
      expectCoverage(found)
      expectCoverage({ covered: differenceCovered, seen: REPETITIONS })
      expect(narrower / REPETITIONS).toBeLessThan(0.6)
    }
  })

  afterAll(() =>
    page.table(
      'Comparing two variants with common random numbers',
      `Fifty trials with three outages each; repairs of the second variant are longer by a factor. The table shows the coverage of the ratio of their
unavailabilities and of the difference. The width (on a logarithmic scale) is relative to a comparison with independent random numbers.

With a factor of one the two variants are the same. Common random numbers cancel so well that the ratio is the same in nearly all runs. Its
interval allows for one unseen outage, which makes it conservative.`,
      ['distribution', 'factor', ...COVERAGE, 'difference covered', 'width'],
      rows,
    ),
  )
})

function stretched(distribution: Distribution, factor: number): Distribution {
  if (distribution.kind === 'exponential') return exponential(distribution.mean * factor)
  if (distribution.kind === 'weibull') return weibull({ shape: distribution.shape, scale: distribution.scale * factor })
  throw new Error(`no stretched ${distribution.kind}`)
}

describe('no outage seen', () => {
  const rows: string[][] = []

  for (const [name, { up }] of Object.entries(plainUnits)) {
    for (const trials of [1, 10, 100]) {
      // The bound on the mean up time is wrong only when nothing was seen though measured / 2.9957 exceeds it, and
      // that is likeliest just beyond.
      const measured = mean(up) / noOutageBound({ trials, measured: 1 }).meanUp
      const wrong = pow(equilibriumSurvival(up, measured / trials), trials)
      rows.push([name, `${trials}`, percent(1 - wrong, 2)])
      const least = name === 'Weibull 0.7' ? { 1: 0.848, 10: 0.921, 100: 0.942 }[trials] : undefined
      const knownMiss = lowCoverage('the bound assumes that failures do not cluster', least, () => ({
        covered: 1 - wrong,
        seen: 1,
      }))
      itHolds(`${name}, ${trials} trials`, knownMiss, () => expect(wrong).toBeLessThanOrEqual(0.05 + 1e-9))
    }
  }

  afterAll(() =>
    page.table(
      'No outage seen: the bound on the mean up time',
      `Minimum coverage of the one-sided 95% bound over all lengths of a run, for a unit that is up and in equilibrium at the start of each trial. It is
computed, not simulated. It is exact for exponential up times and conservative for units that age (shape above 1). For units whose failures cluster
(shape below 1) it is too low, unless trials are short relative to the mean up time.`,
      ['distribution', 'trials', 'covered'],
      rows,
    ),
  )
})

describe('means and quantiles', () => {
  const rows: string[][] = []
  const cases = Object.keys(plainUnits).flatMap(name => [10, 100].map(count => ({ name, count })))

  describe.each(cases)('$count outages, $name', ({ name, count }) => {
    const { down } = plainUnits[name]
    const values = (stream: Stream) => Array.from({ length: count }, () => sample(down, stream))
    const path = ['values', name, `${count}`]
    let positive: Coverage
    let median: Coverage

    beforeAll(() => {
      const plain = coverageOf(mean(down), REPETITIONS, tree, path, stream => meanInterval(values(stream)))
      positive = coverageOf(mean(down), REPETITIONS, tree, path, stream => positiveMeanInterval(values(stream)))
      median = coverageOf(quantile(down, 0.5), REPETITIONS, tree, path, stream => quantileInterval(values(stream), 0.5))
      const shares = [plain, positive, median].map(({ covered }) => percent(covered / REPETITIONS))
      rows.push([name, `${count}`, ...shares])
    })

    const least = name === 'Weibull 0.7' && count === 10 ? 0.91 : undefined
    const knownMiss = lowCoverage('ten values are too few for so skewed a distribution', least, () => positive)
    itHolds('the interval of the mean covers 95 %', knownMiss, () => expectCoverage(positive))
    it('the interval of the median covers 95 %', () => expectCoverage(median))
  })

  afterAll(() =>
    page.table(
      'Means and medians of independent lengths',
      'The t interval for the mean, the one on its logarithm, and order statistics around the median.',
      ['distribution', 'values', 't', 't on the log', 'median'],
      rows,
    ),
  )
})
