import { expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import { emptyHistogram, record } from '../../../src/base/statistics/index.js'

it('a histogram records values between its extremes as it records new extremes', () => {
  const stream = new SeedTree('histogram').stream('values')
  const values = Array.from({ length: 5000 }, () => stream.below(2 ** stream.below(36)))
  for (let bits = 1; bits < 34; bits++) values.push(2 ** bits - 1, 2 ** bits)
  const mixed = emptyHistogram()
  const ascending = emptyHistogram()
  for (const value of values) record(mixed, value)
  for (const value of values.toSorted((a, b) => a - b)) record(ascending, value)
  expect(mixed).toEqual(ascending)
  for (const wrong of [1.5, -1, Number.NaN]) expect(() => record(mixed, wrong)).toThrow(RangeError)
})
