import { describe, expect, it } from 'vitest'
import { everyNth } from '../support/costly.js'
import { disks, scenarioOf, simulatedLoss, solvedLoss } from '../support/durability.js'
import { sized } from '../support/effort.js'
import { lossOfStripes } from '../support/stripes.js'

const [YEARS, TRIALS] = [sized(50_000, 200_000), sized(1500, 6000)]

const errorOf = (share, count) => 4 * Math.sqrt((share * (1 - share)) / count)

const LAYOUTS = [
  ['RAID 5', { disks: 6, needs: 5, life: 3650 }, 'needs: 5'],
  ['RAID 6', { disks: 8, needs: 6, life: 730 }, 'needs: 6'],
  ['RAID 10', { arrays: 4, disks: 2, needs: 1, life: 3650 }, 'replicas: 2, placement: fixed'],
  ['RAID 60', { arrays: 2, disks: 5, needs: 3, life: 730 }, 'replicas: 5, needs: 3, placement: fixed'],
  ['three copies', { disks: 3, needs: 1, life: 200 }, 'needs: any'],
]
const REBUILDS = [
  ['5d', unit => -5 * Math.log(1 - unit)],
  ['{ constant: 5d }', () => 5],
]

describe.each(everyNth(6, LAYOUTS))('%s', (_, layout, service) => {
  describe.each(REBUILDS)('with rebuilds of %s', (mttr, rebuild) => {
    it.each([0.02, 0.2, 0.7])('loses what its stripes lose, where a disk is unreadable with %d', unreadable => {
      const truth = lossOfStripes({ ...layout, rebuild, unreadable }, YEARS)
      const node = `mtbf: ${layout.life}d, mttr: ${mttr}, effect: erase, unreadable: ${100 * unreadable}%`
      const count = layout.disks * (layout.arrays ?? 1)
      const scenario = scenarioOf(disks(count, node, service, "expect: ['durability(db) >= 1%']"))
      const { low, value, high } = solvedLoss(scenario)
      expect(truth).toBeGreaterThan(low - errorOf(truth, YEARS))
      expect(truth).toBeLessThan(high + errorOf(truth, YEARS))
      // Only exponential rebuilds have an exact formula.
      expect(Math.abs(value - truth)).toBeLessThan(errorOf(truth, YEARS) + (low === high ? 0 : 0.05 * truth))
      const { lost, years } = simulatedLoss(scenario, TRIALS)
      expect(Math.abs(lost / years - truth)).toBeLessThan(errorOf(truth, (years * YEARS) / (years + YEARS)))
    })
  })
})
