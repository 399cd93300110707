// The rules by which test/long/sampled-systems.test.ts judges. If they were lax, it would pass whatever the sampler does.
import { expect, it } from 'vitest'
import { agree, thresholdsOf } from '../../support/sampled-systems/compare.js'
import { findingOf } from '../../support/sampled-systems/counts.js'

const around = (value: number, halfWidth: number) => ({ value, low: value - halfWidth, high: value + halfWidth })

it('thresholds lie at their factors from the truth, and never within its interval', () => {
  expect(thresholdsOf(around(6, 1))).toEqual({ missed: 4, met: 12 })
  expect(thresholdsOf({ value: 6, low: 3, high: 20 })).toEqual({ missed: 3, met: 20 })
})

it('intervals that only overlap do not agree', () => {
  expect(agree(around(10, 3), around(14.9, 4))).toBe(true)
  expect(agree(around(10, 3), around(15.1, 4))).toBe(false)
  expect(agree(around(15.1, 4), around(10, 3))).toBe(false)
})

it.each([
  ['missed', 'pass', true, 'false PASS'],
  ['met', 'fail', true, 'false FAIL'],
  ['met', 'pass', false, 'interval misses'],
  ['met', 'unknown', true, undefined],
  ['missed', 'fail', true, undefined],
])('a %s target with the verdict %s', (target, verdict, holds, finding) => {
  expect(findingOf({ target, verdict, holds })).toBe(finding)
})
