import { afterAll, describe, expect, it } from 'vitest'
import { hostilities } from '../algorithms/protocols/support/consensus/hostilities.js'
import { pageOf, type Search, type Sweep, search, sweep } from '../algorithms/protocols/support/consensus/hunt.js'
import { cases } from '../algorithms/protocols/support/consensus/subjects/index.js'
import { costly, everyNth } from '../support/costly.js'
import { FULL_SIZE, sized } from '../support/effort.js'
import { writeMeasuredPage } from '../support/measured-page.js'

/** The share of all seeds that is taken. */
const share = sized(0.006, 0.2)
const sweeps: Sweep[] = []
const searches: Search[] = []

for (const of of cases) {
  describe(of.name, () => {
    costly.each(hostilities)('holds under %s', hostility => {
      const swept = sweep(of, hostility, share)
      sweeps.push(swept)
      expect(swept.breaches).toEqual([])
    })

    // Below full size: a quarter of the mutants that `npm test` leaves out and a hunt can find.
    const wanted = [...of.mutants.entries()].filter(
      ([, { within, hunted }]) => FULL_SIZE || (within === 0 && hunted > 0),
    )

    it.each(everyNth(4, wanted.toReversed()).map(([place, { name }]) => [name, place] as const))(
      '%s',
      (_name, place) => {
        const found = search(of, place)
        searches.push(found)
        // Some are so rare from outside that a hunt of this length may miss them.
        if (of.mutants[place].hunted > 0) expect(found.invariant).not.toBeNull()
        expect(found.faithful).toBeNull()
      },
    )
  })
}

afterAll(() => writeMeasuredPage('consensus-invariants', pageOf(sweeps, searches, share)))
