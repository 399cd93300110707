import type { World } from '../../world/world.js'
import type { AgeingGroup } from './ageing-groups.js'
import type { DownInterval, GroupMember, InitialState } from './initial-state.js'
import { simulatePast } from './interrupted.js'
import { drawUninterrupted, drawUninterruptedPast } from './uninterrupted.js'

/** A group of fault sources with its state at the start of a trial. */
export interface GroupStart {
  readonly group: AgeingGroup
  readonly initial: InitialState
}

/** Times before the start at which a group was down: by its own sources, and for any reason. */
interface Past {
  readonly active: readonly DownInterval[]
  readonly down: readonly DownInterval[]
}

/**
 * Draws the equilibrium state of all fault sources. Each group is first drawn as if no other group stopped its ageing.
 * If another group did within the window, that draw becomes the state at the beginning of the window, and the window is
 * simulated. So groups that do not affect each other draw the same numbers whether or not the other exists.
 */
export function drawSteady(world: World): GroupStart[] {
  const starts: GroupStart[] = []
  const pasts: Past[] = []
  for (const group of world.plan.ageingGroups) {
    const initial = drawUninterrupted(membersOf(world, group, 'lifetime'), group.boot)
    pasts.push(pastOf(world, group, initial, blocksOf(group, pasts)))
    starts.push({ group, initial })
  }
  return starts
}

/** The times within its window at which earlier groups stopped the ageing of a group, in order. */
function blocksOf(
  { interrupters, interrupterGroups, host, window }: AgeingGroup,
  pasts: readonly Past[],
): DownInterval[] {
  const blocks: DownInterval[] = []
  for (let i = 0; i < interrupters.length; i++) {
    for (const interval of pasts[interrupterGroups[i]].active) {
      if (interval.source === interrupters[i] && interval.to > -window) blocks.push(interval)
    }
  }
  if (host >= 0) for (const interval of pasts[host].down) if (interval.to > -window) blocks.push(interval)
  return blocks.length < 2 ? blocks : blocks.sort((a, b) => a.from - b.from || a.source - b.source)
}

function pastOf(world: World, group: AgeingGroup, initial: InitialState, blocks: readonly DownInterval[]): Past {
  if (group.window === 0 && blocks.length === 0) return { active: [], down: [] }
  const purpose = blocks.length > 0 ? 'standstill' : 'past'
  const members = membersOf(world, group, purpose)
  const { boot, node, window } = group
  const boots = boot && { law: boot, stream: world.streams.of('node', world.plan.scenario.nodes[node].id, purpose) }
  if (blocks.length > 0) return simulatePast(members, boots, initial, blocks, -window)
  const past = drawUninterruptedPast(members, boots, initial, -window)
  return { active: past, down: past }
}

function membersOf({ plan, streams }: World, group: AgeingGroup, purpose: string): GroupMember[] {
  const members: GroupMember[] = []
  for (const { source, lifetime, steps, meanLife, means } of group.members) {
    const stream = streams.of('fault', plan.sources[source].id, purpose)
    members.push({ source, lifetime, steps, meanLife, means, stream })
  }
  return members
}
