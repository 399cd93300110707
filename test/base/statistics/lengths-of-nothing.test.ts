import { expect, it } from 'vitest'
import { lengthMean } from '../../../src/base/statistics/index.js'

it('times up that last no time at all have no interval, and break no result', () => {
  // A service that goes down as soon as measuring begins, in each of three trials.
  const none = [{ length: 0, count: 1, ended: true }]
  expect(lengthMean([none, none, none])).toBeNull()
})
