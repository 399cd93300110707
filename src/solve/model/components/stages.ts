import { mean } from '../../../base/distributions/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { BootsAfter } from './boots.js'
import type { Component } from './component.js'
import type { ModeGroup } from './interruptions.js'
import { isStop } from './modes.js'

/** A component whose `set` and `probability` are still 0. A copy with the same keys is several times faster. */
export type UnassignedComponent = Component

/** Nodes with the same boot time after a group share a stage. The stages are cumulative. */
interface Stage {
  readonly nodes: readonly number[]
  readonly length: number
  /** Length from the end of the repair to its end. */
  readonly after: BootsAfter
}

/**
 * Components of a group. Each takes down everything that a later one does. So power comes before network, which
 * separates the nodes inside from clients and majorities, and network before boots, the shortest first. Independent
 * draws may then add a later one to an earlier one, which has no effect.
 *
 * @param bootsOf the boots of a node after this group; null if there are none, or if they are part of the repair
 */
export function componentsOfGroup(
  scenario: Scenario,
  { modes, shares, boot = 0 }: ModeGroup,
  ageingShare: number,
  bootsOf: ((n: number) => BootsAfter) | null,
): UnassignedComponent[] {
  const upShare = 1 - shares.reduce((sum, { down }) => sum + down, 0)
  const stops = modes.find(isStop)
  const stages =
    bootsOf === null || stops?.effect.kind !== 'stop' ? [] : stagesOf(scenario, stops.effect.nodes, bootsOf)
  const often = modes.reduce((sum, mode, i) => (isStop(mode) ? sum + shares[i].rate : sum), 0)
  const cuts = [...modes.keys()].filter(i => !isStop(modes[i]))

  const parts = modes.map((mode, i): UnassignedComponent[] => {
    const { id, label, family, part, failure, effect, cycle } = mode
    const { rate, down } = shares[i]
    const main = {
      family,
      part,
      failure,
      meanUp: cycle.meanUp,
      ageingShare,
      id,
      label,
      effect,
      cycle,
      meanDown: cycle.meanRepair + boot,
      unavailability: down,
      repairing: down,
      rate,
      again: 0,
      set: 0,
      probability: 0,
    }
    if (stages.length === 0) return [main]
    if (!isStop(mode)) return [{ ...main, again: rate * (1 - stages[0].after.met[i]) }]

    // A stop is followed by one stage for each length of a boot. Each stage has the time that it adds to the one before.
    const own = often === 0 ? 0 : (upShare * rate) / often
    return stages.map(({ nodes, length, after }, s): UnassignedComponent => {
      const before = s === 0 ? { length: 0, after: { share: 0, met: modes.map(() => 1) } } : stages[s - 1]
      const booting = own * (after.share - before.after.share)
      const metIn = (m: number): number => shares[m].rate * (before.after.met[m] - after.met[m])
      const again = metIn(i) + (s === 0 ? 0 : (rate / often) * cuts.reduce((sum, cut) => sum + metIn(cut), 0))
      const meanDown = length - before.length
      if (s === 0) {
        return { ...main, meanDown: main.meanDown + meanDown, unavailability: Math.min(1, down + booting), again }
      }
      const named = { id: `${id}/boot-${s + 1}`, label: `${label}, slow boots`, bootStage: s + 1 }
      const slow = { kind: 'stop', nodes } as const
      const known = { family, part, failure, meanUp: cycle.meanUp, ageingShare, set: 0, probability: 0 }
      return { ...known, ...named, effect: slow, meanDown, unavailability: booting, repairing: 0, rate: 0, again }
    })
  })

  // The order is by stages, and within a stage by modes.
  if (stages.length < 2) return parts.map(([only]) => only)
  const most = Math.max(0, ...parts.map(part => part.length))
  return Array.from({ length: most }, (_, stage) => parts.flatMap(part => part.slice(stage, stage + 1))).flat()
}

function stagesOf({ nodes }: Scenario, inside: readonly number[], bootsOf: (n: number) => BootsAfter): Stage[] {
  const boots = inside.map(bootsOf)
  const shares = [...new Set(boots.map(({ share }) => share))].sort((a, b) => a - b)
  return shares.map(share => {
    const first = boots.findIndex(boot => boot.share === share)
    return {
      nodes: inside.filter((_, i) => boots[i].share >= share),
      length: mean(nodes[inside[first]].boot),
      after: boots[first],
    }
  })
}
