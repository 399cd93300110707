import { expect, it } from 'vitest'
import { sized } from '../../support/effort.js'
import { bothAnswers, unequalFile, unequalScenario } from './unequal-members.js'

/**
 * A promise passes by formula only above `high`, and fails only below `low`. So no promise has opposite verdicts if that
 * range meets the interval of the trials.
 */
it('no promise passes by formula and fails by trials, or the reverse, on unequal members', () => {
  const seeds = Array.from({ length: sized(5, 60) }, (_, i) => i + 1)
  let complete = 0
  for (const seed of seeds) {
    const { total, low, high, leftOut, simulated, error, outages } = bothAnswers(unequalScenario(seed)!, 8)
    const [least, most] = [simulated - 4 * error, simulated + 4 * error]
    expect(high, unequalFile(seed)).toBeGreaterThanOrEqual(least)
    // With fewer outages, the standard error is too small by chance.
    if (outages < 100) continue
    // The horizon cuts off up to one of twenty periodic faults.
    expect(0.95 * low, unequalFile(seed)).toBeLessThanOrEqual(most)
    if (leftOut.length > 0) continue
    complete++
    expect(1.35 * total, unequalFile(seed)).toBeGreaterThanOrEqual(least)
    expect(total / 1.35, unequalFile(seed)).toBeLessThanOrEqual(most)
  }
  // Leaving everything open would pass the rest of this test.
  expect(complete).toBeGreaterThanOrEqual(seeds.length / 5)
})
