import { writeFileSync } from 'node:fs'
import { afterAll, describe, expect, it } from 'vitest'
import { hostilities } from '../algorithms/protocols/support/consensus/hostilities.js'
import { pageOf, type Search, type Sweep, search, sweep } from '../algorithms/protocols/support/consensus/hunt.js'
import { cases } from '../algorithms/protocols/support/consensus/subjects/index.js'

/** HUNT_SHARE=0.2 takes a fifth of the seeds; the page says how many it were. */
const share = Number(process.env['HUNT_SHARE'] ?? 1)
const sweeps: Sweep[] = []
const searches: Search[] = []

for (const of of cases) {
  describe(of.name, () => {
    it.each(hostilities)('holds under %s', hostility => {
      const swept = sweep(of, hostility, share)
      sweeps.push(swept)
      expect(swept.breaches).toEqual([])
    })

    it.each([...of.mutants.entries()].map(([place, { name }]) => [name, place] as const))('%s', (_name, place) => {
      const found = search(of, place)
      searches.push(found)
      // Some are so rare from outside that a hunt of this length may miss them.
      if (of.mutants[place].hunted > 0) expect(found.law).not.toBeNull()
      expect(found.faithful).toBeNull()
    })
  })
}

afterAll(() => writeFileSync('docs/measured/consensus-laws.md', pageOf(sweeps, searches, share)))
