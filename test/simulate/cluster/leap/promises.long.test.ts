import { describe, expect, it } from 'vitest'
import { costly } from '../../../support/costly.js'
import { sized } from '../../../support/effort.js'
import { casesOfFaults, casesOfLoss, type LeapCase } from '../support/leap-cases.js'
import {
  simulatedIsFull,
  snapshotsHold,
  snapshotsOfRandomHold,
  steadyMembersStay,
  sumsHold,
} from '../support/leap-promises.js'

const seeds = (count: number): string[] => Array.from({ length: count }, (_, i) => `${i}`)

describe('in systems put together by chance', () => {
  costly('what is certified as steady does not change before the boundary, in full simulation', () => {
    let certified = 0
    let periods = 0
    for (const seed of seeds(sized(4, 10))) {
      const held = steadyMembersStay(seed)
      certified += held.certified
      periods += held.periods
    }
    expect(certified).toBeGreaterThan(sized(120, 300))
    expect(periods).toBeGreaterThan(sized(6000, 15_000))
  })

  costly('a leapt trial ends, and what it reports adds up', () => {
    const leapt = seeds(sized(10, 25)).flatMap(sumsHold)
    expect(leapt.filter(share => share > 0.2).length).toBeGreaterThan(leapt.length / 3)
  })

  costly(
    'a leapt run goes on to the same bytes from a snapshot taken right before or after a leap, or anywhere',
    () => {
      const broken = seeds(8).reduce((sum, seed) => sum + snapshotsOfRandomHold(seed), 0)
      expect(broken).toBeGreaterThan(15)
    },
  )

  costly('where nothing can be leapt the two fidelities are one, to the last event', () => {
    const same = seeds(10).filter(simulatedIsFull)
    expect(same.length).toBeGreaterThan(7)
  })
})

const some: readonly LeapCase[] = [...casesOfFaults(), ...casesOfLoss()].filter(({ name }) =>
  [
    'Raft of 3, disturbed',
    'Lock of 3, phi, window of 8',
    'phi, exponential at 20 % loss',
    'Heavy tail, in order',
  ].includes(name),
)

describe('a leapt run', () => {
  it.each(some)('goes on to the same bytes from snapshots at twenty leaps: $name', ({ name, scenario }) => {
    expect(snapshotsHold(scenario, name, 20)).toBe(20)
  })
})
