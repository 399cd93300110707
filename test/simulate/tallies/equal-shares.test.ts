import { expect, it } from 'vitest'
import { kOfN } from '../../../src/simulate/tallies/blame.js'
import { maskOf, minimalMasks } from '../../../src/simulate/tallies/fault-mask.js'
import { splitDowntime } from '../../../src/simulate/tallies/split.js'
import { witnesses } from '../../../src/simulate/tallies/witnesses.js'

const faults = (count: number) =>
  Array.from({ length: count }, (_, i) => ({ cause: 3 * i + 1, phase: 'repair' as const }))

it.each([
  [12, 4],
  [33, 23],
  [40, 1],
  [40, 39],
  [64, 20],
])('%d nodes down for a fault each, %d of them missing: the sets that are found one by one', (down, missing) => {
  const charges = faults(down)
  const sets = kOfN(
    missing,
    charges.map(charge => [[charge]]),
  )
  const words = (down + 31) >>> 5
  const found = witnesses(
    missing,
    charges.map((_, i) => [maskOf([i], words)]),
    down,
  )
  const listed = minimalMasks(found).map(mask => charges.filter((_, i) => (mask[i >>> 5] & (1 << (i & 31))) !== 0))
  // One of many is any of them: these sets are few, and all are known.
  if (missing === 1) expect(sets).toHaveLength(down)
  else expect(sets).toEqual(listed)
})

it('downtime is shared to the last bit as set by set, over many splits', () => {
  const charges = faults(33)
  const sets = kOfN(
    23,
    charges.map(charge => [[charge]]),
  )
  const [together, apart] = [new Map<number, number>(), new Map<number, number>()]
  for (let i = 0; i < 200; i++) {
    const length = (i * 7_919_777) % 100_000_007
    const found = splitDowntime(length, sets, key => together.get(key) ?? 0)
    expect(found).toEqual(splitDowntime(length, structuredClone(sets), key => apart.get(key) ?? 0))
    expect(found.reduce((sum, part) => sum + part.downtime, 0)).toBe(length)
    for (const { key, credit } of found) {
      together.set(key, credit)
      apart.set(key, credit)
    }
  }
})
