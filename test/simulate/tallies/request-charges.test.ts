import { describe, expect, it } from 'vitest'
import {
  chargeRequest,
  countCancelled,
  countSent,
  observeHealth,
  openHealth,
  openHealthWatch,
  openRequests,
  summariseRequests,
} from '../../../src/simulate/tallies/index.js'

const crash = (cause: number) => ({ cause, phase: 'repair' as const })

describe('failed requests are charged whole', () => {
  it('to two alternatives in turns, the lower cause first', () => {
    const tally = openRequests(0, true)
    const counts = Array.from({ length: 5 }, () => {
      chargeRequest(tally, [[crash(3)], [crash(7)]])
      return [tally.charges?.[3].count, tally.charges?.[7].count]
    })
    expect(counts).toEqual([
      [1, 0],
      [1, 1],
      [2, 1],
      [2, 2],
      [3, 2],
    ])
  })

  it('to no cause where none is known, or where charges are not asked for', () => {
    const asked = openRequests(0, true)
    chargeRequest(asked, [])
    expect(asked.charges).toEqual({})
    const unasked = openRequests()
    chargeRequest(unasked, [[crash(3)]])
    expect(unasked.charges).toBeNull()
  })
})

it('cancelled calls are counted, and are neither answered nor failed', () => {
  const tally = openRequests()
  for (let i = 0; i < 3; i++) countCancelled(tally)
  expect(summariseRequests(tally)).toMatchObject({ requests: 0, failed: 0, cancelled: 3 })
})

it('a request that reaches a member at the very start, as it fails, is its last one', () => {
  const [tally, watch] = [openHealth(), openHealthWatch()]
  observeHealth(tally, watch, 0, { serving: true, held: true })
  observeHealth(tally, watch, 0, { serving: false, held: true })
  countSent(tally, watch, 0)
  observeHealth(tally, watch, 30, { serving: true, held: true })
  expect([tally.spared, tally.sent, tally.lastRequest.count]).toEqual([0, 1, 1])
})
