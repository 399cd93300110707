import { describe, expect, it } from 'vitest'
import { YEAR } from '../../../src/base/units/index.js'
import { ascii } from '../../../src/results/report/document/glyphs.js'
import { progressLine } from '../../../src/results/report/index.js'

const facts = { done: 100, asked: 10_000, simulated: 100 * YEAR, precision: 0.1, unavailability: null }

describe('the line of progress', () => {
  it('expects four times the trials for half the width of the interval', () => {
    // Half-width 20 % after 100 trials in 10 s: 400 trials reach 10 %, and 300 more take 30 s.
    const unavailability = { value: 0.001, low: 0.0008, high: 0.0012, level: 0.95, method: '' }
    expect(progressLine({ ...facts, unavailability }, 10, '', 80)).toContain('30s left')
  })

  it('promises no end while no outage was seen', () => {
    const unavailability = { value: 0, low: 0, high: 0.001, level: 0.95, method: '' }
    expect(progressLine({ ...facts, unavailability }, 10, '', 80)).not.toContain('left')
  })

  it('is cut at the width of the terminal, with three dots where it shows ASCII alone', () => {
    expect(progressLine(facts, 10, 'a-scenario-with-a-long-name', 12, ascii)).toBe('a-scenari...')
  })
})
