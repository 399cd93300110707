import { describe, expect, it } from 'vitest'
import {
  closeHealth,
  countSent,
  observeHealth,
  openHealth,
  openHealthWatch,
} from '../../../src/simulate/tallies/health.js'

/** A member under checks that fails at 10, with what happens after that. */
function failing(then: (tally: ReturnType<typeof openHealth>, watch: ReturnType<typeof openHealthWatch>) => void) {
  const tally = openHealth()
  const watch = openHealthWatch()
  observeHealth(tally, watch, 0, { serving: true, held: true })
  observeHealth(tally, watch, 10, { serving: false, held: true })
  then(tally, watch)
  return { spared: tally.spared, last: [tally.lastRequest.count, tally.lastRequest.max] }
}

describe('the failure of a member under checks', () => {
  it('has a last request, or is spared, once the member is back', () => {
    const back = failing((tally, watch) => {
      countSent(tally, watch, 14)
      countSent(tally, watch, 17)
      observeHealth(tally, watch, 30, { serving: true, held: true })
      closeHealth(tally, watch, 100)
    })
    expect(back).toEqual({ spared: 0, last: [1, 7] })
    const quiet = failing((tally, watch) => observeHealth(tally, watch, 30, { serving: true, held: true }))
    expect(quiet).toMatchObject({ spared: 1, last: [0, expect.anything()] })
  })

  it('is neither where the checks have not seen it when measuring ends: more requests may follow', () => {
    const unseen = failing((tally, watch) => {
      countSent(tally, watch, 14)
      closeHealth(tally, watch, 20)
    })
    expect(unseen).toMatchObject({ spared: 0, last: [0, expect.anything()] })
    const untouched = failing((tally, watch) => closeHealth(tally, watch, 20))
    expect(untouched).toMatchObject({ spared: 0, last: [0, expect.anything()] })
  })

  it('has its last request where the checks have seen it when measuring ends', () => {
    const seen = failing((tally, watch) => {
      countSent(tally, watch, 14)
      observeHealth(tally, watch, 16, { serving: false, held: false })
      closeHealth(tally, watch, 20)
    })
    expect(seen).toEqual({ spared: 0, last: [1, 4] })
  })
})
