import { mean } from '../../base/distributions/index.js'
import type { Root } from '../language/root.js'
import type { FaultEffect, Scenario } from '../scenario.js'

/** Nodes that are down at once, and services whose current leader is down. */
export interface SimultaneousLosses {
  readonly nodes: ReadonlySet<number>
  readonly leaders: ReadonlySet<number>
  /** Whether they lose the data that was not on disk. */
  readonly forgets: boolean
}

/**
 * A fault, by its index in the file, with the faults that are active when it begins, and all nodes that are down then.
 */
export interface Overlap {
  readonly fault: number
  readonly during: readonly number[]
  readonly losses: SimultaneousLosses
}

/** Maximum number of scheduled faults that are checked. */
const mostTimes = 1000

/**
 * Scheduled faults that begin while others are active. Random lengths are replaced by their means. Faults marked
 * `meant`, and those that take no node down, are left out.
 */
export function overlaps(
  { faults }: Root,
  scenario: Scenario,
  lossesOf: (effect: FaultEffect) => SimultaneousLosses | null,
): readonly Overlap[] {
  const times = scenario.faults.flatMap(({ when, effect, duration, hits }, fault) => {
    const losses =
      when.kind === 'at' && hits === undefined && faults[fault].value.meant !== true ? lossesOf(effect) : null
    if (losses === null || when.kind !== 'at') return []
    return when.times.map(from => ({ fault, from, to: from + mean(duration), losses }))
  })
  const sorted = times.slice(0, mostTimes).sort((a, b) => a.from - b.from || a.fault - b.fault)
  return sorted.flatMap(({ fault, from, losses }, place) => {
    const before = sorted.slice(0, place).filter(other => other.to > from && other.fault !== fault)
    return before.length === 0 ? [] : [overlap(fault, before, losses)]
  })
}

/**
 * Of the leaders, only one that this fault strikes is counted in addition to the named nodes. A leader that was struck
 * earlier may be among them.
 */
function overlap(
  fault: number,
  before: readonly { fault: number; losses: SimultaneousLosses }[],
  now: SimultaneousLosses,
): Overlap {
  const nodes = new Set(now.nodes)
  for (const { losses } of before) for (const node of losses.nodes) nodes.add(node)
  const forgets = now.forgets && before.every(({ losses }) => losses.forgets)
  return {
    fault,
    during: [...new Set(before.map(other => other.fault))],
    losses: { nodes, leaders: now.leaders, forgets },
  }
}
