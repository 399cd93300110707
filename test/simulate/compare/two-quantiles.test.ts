import { expect, it } from 'vitest'
import { failoverQuantile, withSecondKind } from '../../../src/simulate/compare/two-quantiles.js'

// Each trial has eight failovers of 5, and two that a repair ended after the wait in the table.
it.each([
  [1800, 1800],
  [1, 5],
])('takes waits of %i into the p90 of failovers only where it grows', (wait, p90) => {
  const trials = Array.from({ length: 50 }, () => withSecondKind([5, 8], [wait, wait]))
  expect(failoverQuantile(trials, 0.9).value).toBe(p90)
})
