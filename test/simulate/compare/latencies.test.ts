import { expect, it } from 'vitest'
import { quantileOf } from '../../../src/simulate/compare/latencies.js'

it('a quantile at an exact boundary is the lower latency', () => {
  expect(
    [0.55, 0.56].map(p =>
      quantileOf(
        [
          [10, 55],
          [20, 45],
        ],
        p,
      ),
    ),
  ).toEqual([10, 20])
})
