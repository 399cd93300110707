import { expect, it } from 'vitest'
import { grouped } from '../../../src/base/units/index.js'
import { logFromZero } from '../../../src/results/report/drawing/scales.js'

it.each([
  [
    [2000, 9000],
    ['0', '1,000', '10,000'],
  ],
  [
    [20_000, 90_000],
    ['0', '10,000', '1e5'],
  ],
  [
    [2e6, 9e6],
    ['0', '1e6', '1e7'],
  ],
])('a logarithmic axis for %j has labels that fit a phone', (values, labels) => {
  expect(logFromZero(values, grouped).ticks.map(({ label }) => label)).toEqual(labels)
})
