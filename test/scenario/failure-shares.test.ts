// The bounds on exclusions by a share of failures, against the rules themselves with random attempts.
import seedrandom from 'seedrandom'
import { expect, it } from 'vitest'
import { rateOfShare } from '../../src/scenario/traffic/failure-shares.js'

const WINDOWS = 20_000

/** Poisson attempts with `rate` in each unit of time. */
function forEachAttempt(rate, failing, visit) {
  const random = seedrandom('shares')
  for (let now = 0; now < WINDOWS;) {
    const gap = -Math.log(1 - random()) / rate
    now += gap
    visit(now, gap, random() < failing)
  }
}

it.each([
  [5, 0.01],
  [30, 0.07],
])('gives the rate at which a moving average of %i attempts is too high after a failure', (rate, failing) => {
  let average = failing
  let count = 0
  forEachAttempt(rate, failing, (_, gap, hasFailed) => {
    average += (1 - Math.exp(-gap)) * (Number(hasFailed) - average)
    if (hasFailed && average > 0.2) count++
  })
  expect(count / WINDOWS / rateOfShare({ share: 0.2, window: 1 }, failing, rate, Infinity)).toBeCloseTo(1, 0.7)
})

it.each([
  [30, 0.07, 1],
  [10, 0.03, 10],
])('bounds the rate of bad windows of %i attempts', (rate, failing, minimum) => {
  const windows = Array.from({ length: WINDOWS + 9 }, () => ({ all: 0, failed: 0 }))
  forEachAttempt(rate, failing, (now, _, hasFailed) => {
    windows[Math.floor(now)].all++
    windows[Math.floor(now)].failed += Number(hasFailed)
  })
  const seen = windows.filter(({ all, failed }) => all >= minimum && failed >= 0.2 * all).length / WINDOWS
  const ratio = rateOfShare({ share: 0.2, window: 1, minimum }, failing, rate, Infinity) / seen
  expect(ratio).toBeGreaterThan(1)
  expect(ratio).toBeLessThan(20)
})
