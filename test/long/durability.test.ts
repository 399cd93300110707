import { describe, expect, it } from 'vitest'
import { clopperPearson } from '../../src/base/statistics/index.js'
import { generatedDurability, scenarioOf, simulatedLoss, solvedLoss } from '../support/durability.js'
import { sized } from '../support/effort.js'

/** Trials say little of rarer losses. */
const FREQUENT = 0.05

describe('the bounds of solve on the durability of generated systems', () => {
  it('hold what trials show', () => {
    let compared = 0
    for (let seed = 0; seed < sized(24, 64); seed++) {
      const text = generatedDurability(seed)
      const scenario = scenarioOf(`seed: s${seed}\n${text}`)
      const { low, value, high } = solvedLoss(scenario)
      expect([low <= value, value <= high], text).toEqual([true, true])
      if (value < FREQUENT) continue
      const { lost, years } = simulatedLoss(scenario, 500)
      const seen = clopperPearson(lost, years, 0.999)
      expect([seen.low <= high, low <= seen.high], text).toEqual([true, true])
      compared++
    }
    expect(compared).toBeGreaterThan(sized(3, 10))
  })
})
