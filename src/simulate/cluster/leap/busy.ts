import { hasFault } from '../faults/state.js'
import { isLive } from '../fleet/nodes.js'
import { nodesOf } from '../fleet/placement.js'
import type { SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { cadencesOf } from './cadence.js'
import type { LeapGroup } from './group.js'
import { processesOf } from './processes.js'
import { surroundingsOf } from './surroundings.js'

/** The active faults around a group whose heartbeats are being simulated now. There are none during a leap. */
export function faultsOfBusyGroup(world: World, group: LeapGroup): SourceIndex[] {
  const isBusy = dueTimesOf(world, group).some(due => due >= 0 && due <= world.now + group.period)
  if (!isBusy) return []
  return [...new Set(surroundingsOf(world, group).sources)].filter(s => hasFault(world.state.sources[s]))
}

function dueTimesOf(world: World, group: LeapGroup): number[] {
  if (group.kind === 'watch') return cadencesOf(world, group, -1)!.map(({ tick }) => tick)
  const nodes = nodesOf(world, group.index)
  return processesOf(world, group).flatMap(({ timers }, m) =>
    isLive(world, nodes[m]) ? timers.map(({ due }) => due) : [],
  )
}
