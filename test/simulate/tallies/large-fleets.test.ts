import { expect, it } from 'vitest'
import { type Charge, kOfN } from '../../../src/simulate/tallies/index.js'

const crash = (cause: number): Charge => ({ cause, phase: 'repair' })

// Twenty nodes are down, ten of them in pairs that share a rack: too many minimal sets to list them all.
const racks = [0, 0, 1, 1, 2, 2, 3, 3, 4, 4]
const nodes = [...racks, ...Array.from({ length: 10 }, (_, i) => 5 + i)]

it.each([3, 8, 13])(
  '%d of 20 nodes must come back, some by the repair of one rack: every set is enough, and no part of it is',
  missing => {
    const sets = kOfN(
      missing,
      nodes.map(fault => [[crash(fault)]]),
    )
    const back = (repaired: readonly number[]) => nodes.filter(fault => repaired.includes(fault)).length
    expect(sets.length).toBeGreaterThan(1)
    for (const set of sets) {
      const repaired = set.map(({ cause }) => cause)
      expect(new Set(repaired).size).toBe(repaired.length)
      expect(back(repaired)).toBeGreaterThanOrEqual(missing)
      for (const one of repaired) expect(back(repaired.filter(other => other !== one))).toBeLessThan(missing)
    }
  },
)

it('all combinations are listed where shared faults leave few, however many nodes are down', () => {
  // Three towers of four floors: a floor is dark until every cable from the ground up to it is repaired.
  const floors = [0, 1, 2].flatMap(tower =>
    [1, 2, 3, 4].map(floor => [Array.from({ length: floor }, (_, cable) => crash(4 * tower + cable))]),
  )
  const sets = kOfN(6, floors)
  // Six floors in all: every way to write 6 as a sum of three numbers from 0 to 4.
  const heights = [0, 1, 2, 3, 4]
  const ways = heights.flatMap(a => heights.flatMap(b => heights.filter(c => a + b + c === 6).map(c => [a, b, c])))
  const found = sets.map(set =>
    [0, 1, 2].map(tower => set.filter(({ cause }) => Math.floor(cause / 4) === tower).length),
  )
  expect(ways).toHaveLength(19)
  expect(found.map(String).sort()).toEqual(ways.map(String).sort())
})
