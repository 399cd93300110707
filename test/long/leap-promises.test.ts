import { describe, expect, it } from 'vitest'
import {
  simulatedIsFull,
  snapshotsOfRandomHold,
  steadyMembersStay,
  sumsHold,
} from '../simulate/cluster/support/leap-promises.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'

// What test/simulate/cluster/leap holds for a few systems put together by chance, for many.
const seeds = Array.from({ length: sized(10, 50) }, (_, i) => `long ${i}`)

describe('in many systems put together by chance', () => {
  costly('what is certified as steady does not change before the boundary, in full simulation', () => {
    expect(seeds.reduce((sum, seed) => sum + steadyMembersStay(seed).certified, 0)).toBeGreaterThan(25 * seeds.length)
  })

  costly('a leapt trial ends, and what it reports adds up', () => {
    expect(seeds.flatMap(sumsHold).filter(share => share > 0.2).length).toBeGreaterThan(seeds.length / 4)
  })

  costly('a leapt run goes on to the same bytes from a snapshot', () => {
    expect(seeds.reduce((sum, seed) => sum + snapshotsOfRandomHold(seed), 0)).toBeGreaterThan(2 * seeds.length)
  })

  it('where nothing can be leapt the two fidelities are one', () => {
    expect(seeds.filter(simulatedIsFull).length).toBeGreaterThan(0.75 * seeds.length)
  })
})
