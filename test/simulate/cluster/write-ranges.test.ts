import { expect, it } from 'vitest'
import { constant } from '../../../src/base/distributions/index.js'
import { SECOND } from '../../../src/base/units/index.js'
import { tidyWriteRanges } from '../../../src/simulate/cluster/data/positions.js'
import { writesBetween } from '../../../src/simulate/cluster/data/write-rate.js'

const stretch = (from, keys) => ({ by: 0, from, to: from + 5, has: 1, writes: 7, window: 5, share: 1, ...keys })

/** The writes of each stretch that is kept. With a lag of 100, the stretches up to `now` − 100 are settled. */
function tidied(stretches, now) {
  const state = { stretches, members: [{}, {}], holders: 3, streaming: 0 }
  tidyWriteRanges({ state, world: { now }, replication: { lag: constant(100) } })
  return state.stretches.map(({ writes }) => writes)
}

it.each([
  ['follows without a gap', stretch(5), 20, [14]],
  ['follows after a gap', stretch(6), 110, [7, 7]],
  ['follows after a gap, and is settled', stretch(6), 111, [14]],
  ['has another share of the load', stretch(5, { share: 0.5 }), 20, [7, 7]],
  ['was acknowledged at one moment', stretch(5, { to: 5, window: 0 }), 20, [7, 7]],
  ['is of another primary', stretch(5, { by: 1 }), 200, [7, 7]],
  ['is on another member', stretch(5, { has: 2 }), 200, [7, 7]],
  ['is on all members', stretch(5, { has: 3 }), 20, [7]],
])('joins a range of writes to the last only if no position inside it is lost: it %s', (_, next, now, writes) => {
  expect(tidied([stretch(0), next], now)).toEqual(writes)
})

it('joins ranges of writes across primaries only if there are more than 64', () => {
  const alternating = length => Array.from({ length }, (_, i) => stretch(5 * i, { by: i % 2 }))
  expect([tidied(alternating(64), 400), tidied(alternating(65), 400)]).toEqual([new Array(64).fill(7), [65 * 7]])
})

// 2/s for 10 s, and then a ramp from 4/s to 8/s in 10 s: 20 and 60 writes in each period.
const pieces = [0, 1].map(p => ({ at: 10 * p * SECOND, rate: 2 + 2 * p, end: 2 + 6 * p }))
const profile = { kind: 'profile', pieces, period: 20 * SECOND }
const replay = every => ({ kind: 'replay', times: [1, 2, 7].map(time => time * SECOND), every: every * SECOND })

it.each([
  ['a profile', 5, 15, profile, 10 + 25],
  ['a profile', 15, 45, profile, 35 + 80 + 10],
  ['a single replay', 2, 30, replay(0), 2],
  ['a repeated replay', 2, 22, replay(10), 2 + 3 + 1],
  ['a repeated replay', -15, 2, replay(10), 1],
])('counts the writes of %s from %i s to %i s', (_, from, to, arrivals, writes) => {
  expect(writesBetween([{ reads: 0, arrivals }], from * SECOND, to * SECOND)).toBeCloseTo(writes, 9)
})
