import { describe, expect, it } from 'vitest'
import { constant, type Distribution, exponential, weibull } from '../../../src/base/distributions/index.js'
import { SeedTree, type Stream, sample } from '../../../src/base/random/index.js'
import type { Estimate } from '../../../src/results/index.js'
import { meanBetweenStarts, meanOutage, meanUp, outageLength } from '../../../src/simulate/study/estimates/index.js'
import {
  closeLedger,
  observe,
  openLedger,
  type ServiceSummary,
  summariseLedger,
} from '../../../src/simulate/tallies/index.js'
import { outagesOf } from '../../base/statistics/renewal.js'

const DAY = 86_400_000_000
const tree = new SeedTree('outages')

function summaryOf(
  horizon: number,
  outages: readonly { start: number; length: number }[],
  keep = 1000,
): ServiceSummary {
  const ledger = openLedger(0, { keep })
  for (const { start, length } of outages) {
    observe(ledger, start, { up: false, degraded: false, sets: [[{ cause: 0, phase: 'repair' }]] })
    if (start + length < horizon) observe(ledger, start + length, { up: true, degraded: false, sets: [] })
  }
  closeLedger(ledger, horizon)
  return { ...summariseLedger(ledger), failovers: [], decisions: [], dual: 0 }
}

/** A trial of a unit that begins new. */
function newUnit(up: Distribution, down: Distribution, horizon: number, stream: Stream): ServiceSummary {
  const outages: { start: number; length: number }[] = []
  for (let now = Math.round(sample(up, stream)); now < horizon;) {
    const length = Math.max(1, Math.round(sample(down, stream)))
    outages.push({ start: now, length })
    now += length + Math.max(1, Math.round(sample(up, stream)))
  }
  return summaryOf(horizon, outages)
}

/** Of 60 studies of 30 trials, those whose interval holds the truth: 57 expected; chance gives fewer than 50 once in 6,000. */
function held(truth: number, trial: (stream: Stream) => ServiceSummary, estimate: (of: ServiceSummary[]) => Estimate) {
  let covered = 0
  for (let study = 0; study < 60; study++) {
    const stream = tree.stream(`${study}`)
    const { low, high } = estimate(Array.from({ length: 30 }, () => trial(stream)))
    if (low <= truth && truth <= high) covered++
  }
  return covered
}

describe('repairs of five days in trials of thirty', () => {
  const unit = { up: exponential(20 * DAY), down: exponential(5 * DAY) }
  const steady = (stream: Stream) => summaryOf(30 * DAY, outagesOf(unit, 30 * DAY, stream))

  it.each([
    ['mean outage', 5 * DAY, (of: ServiceSummary[]) => meanOutage(of, 0.95)!],
    ['median outage', 5 * DAY * Math.log(2), (of: ServiceSummary[]) => outageLength(of, 0.5, 0.95)!],
    ['mean time up', 20 * DAY, (of: ServiceSummary[]) => meanUp(of, 0.95, null)!],
    ['mean time between starts', 25 * DAY, (of: ServiceSummary[]) => meanBetweenStarts(of, 0.95, null)!],
  ])('the %s is in its interval as often as that says', (_, truth, estimate) => {
    expect(held(truth, steady, estimate)).toBeGreaterThanOrEqual(50)
  })

  it('a constant repair is exact, though the end cuts some off', () => {
    const trials = Array.from({ length: 20 }, (_, i) =>
      summaryOf(
        30 * DAY,
        [{ start: (i < 18 ? i : 27.5) * DAY, length: 5 * DAY }].filter(({ start }) => start > 0),
      ),
    )
    // Of two of them half was seen, and each counts half.
    expect(meanOutage(trials, 0.95)?.value).toBeCloseTo(5 * DAY, -1)
    expect(outageLength(trials, 0.5, 0.95)).toMatchObject({ value: 5 * DAY, low: 5 * DAY, high: 5 * DAY })
  })
})

describe('a part that ages and began new', () => {
  const life = weibull({ shape: 3, mean: 20 * DAY })
  const aging = (stream: Stream) => newUnit(life, exponential(DAY), 40 * DAY, stream)

  it('has its mean uptime in the interval, although its first life is longer', () => {
    expect(held(20 * DAY, aging, of => meanUp(of, 0.95, { kind: 'renewal' })!)).toBeGreaterThanOrEqual(50)
  })

  it('has an exact mean uptime if its lifetime is constant', () => {
    const trials = Array.from({ length: 10 }, (_, i) =>
      newUnit(constant(20 * DAY), constant(DAY), 70 * DAY, tree.stream('clock', `${i}`)),
    )
    expect(meanUp(trials, 0.95, { kind: 'renewal' })).toMatchObject({ low: 20 * DAY, high: 20 * DAY })
    expect(meanBetweenStarts(trials, 0.95, { kind: 'renewal' })).toMatchObject({ low: 21 * DAY, high: 21 * DAY })
  })

  it('gets no mean uptime if most lives outlast the trials', () => {
    const trials = Array.from({ length: 20 }, (_, i) =>
      newUnit(life, constant(DAY), 16 * DAY, tree.stream('short', `${i}`)),
    )
    expect(trials.some(trial => trial.outages > 0)).toBe(true)
    expect(meanUp(trials, 0.95, { kind: 'renewal' })).toBeNull()
    expect(meanUp(trials, 0.95, { kind: 'settles', from: 15 * DAY })).toBeNull()
  })
})

describe('outages of which no record was kept', () => {
  it('count in the mean and in the quantiles of lengths', () => {
    const outages = Array.from({ length: 100 }, (_, i) => ({ start: 2000 * i + 1, length: i < 50 ? 100 : 200 }))
    const trials = Array.from({ length: 10 }, () => summaryOf(200_000, outages, 5))
    expect(meanOutage(trials, 0.95)?.value).toBe(150)
    expect(outageLength(trials, 0.5, 0.95)).toMatchObject({ value: 100, low: 100 })
    expect(meanOutage(trials.slice(0, 1), 0.95)?.value).toBe(150)
  })
})
