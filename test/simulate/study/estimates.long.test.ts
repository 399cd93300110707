import { describe, expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import { emptyHistogram, type Histogram, record } from '../../../src/base/statistics/index.js'
import { histogramEstimate } from '../../../src/simulate/study/estimates/index.js'
import { costly } from '../../support/costly.js'

describe('the interval of a quantile from histograms', () => {
  // Three exponential values in a trial: the largest of three says little of a quantile at 0.95.
  const mean = 1e6
  const stream = new SeedTree('estimates').stream('quantile')
  function trial(): Histogram {
    const histogram = emptyHistogram()
    for (let i = 0; i < 3; i++) record(histogram, Math.round(mean * stream.exponential()))
    return histogram
  }

  costly('lies in its interval as often as that says, though a trial holds few values', () => {
    const truth = -mean * Math.log(0.05)
    const studies = 100
    let covered = 0
    for (let study = 0; study < studies; study++) {
      const { low, high } = histogramEstimate(Array.from({ length: 400 }, trial), 0.95, 0.95)!
      if (low <= truth && truth <= high) covered++
    }
    // Of 95 expected, chance gives fewer than 86 once in 7,000.
    expect(covered).toBeGreaterThanOrEqual(86)
  })

  it('reaches further up than down for exponential values', () => {
    // A single interval may lean either way, so that the sum over many counts.
    let lean = 0
    for (let study = 0; study < 50; study++) {
      const { value, low, high } = histogramEstimate(Array.from({ length: 400 }, trial), 0.95, 0.95)!
      lean += high - value - (value - low)
    }
    expect(lean / 50 / mean).toBeGreaterThan(0.02)
  })

  it('allows for values that are correlated within a trial', () => {
    // Half of the trials are three times as slow.
    const slow = (slower: number): Histogram => {
      const histogram = emptyHistogram()
      for (let i = 0; i < 20; i++) record(histogram, Math.round(slower * mean * stream.exponential()))
      return histogram
    }
    // Where exp(-x) + exp(-x / 3) is 0.2, in means.
    const truth = 4.93784 * mean
    let covered = 0
    for (let study = 0; study < 100; study++) {
      const trials = Array.from({ length: 20 }, () => slow(stream.unit() < 0.5 ? 3 : 1))
      const { low, high } = histogramEstimate(trials, 0.9, 0.95)!
      if (low <= truth && truth <= high) covered++
    }
    // Plain order statistics hold it in 75 of 100. Of 95 expected, chance gives fewer than 86 once in 7,000.
    expect(covered).toBeGreaterThanOrEqual(86)
  })

  it('is not given if only one trial has values', () => {
    expect(histogramEstimate([emptyHistogram(), trial()], 0.5, 0.95)).toBeNull()
  })
})
