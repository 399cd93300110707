import type { World } from '../../world/world.js'
import { drawAlone, pastAlone } from './alone.js'
import type { Clocks } from './clocks.js'
import type { Member, Spell, Standing } from './standing.js'
import { simulatePast } from './standstill.js'

/** A group of fault sources with its state at the start of a trial. */
export interface Begun {
  readonly clocks: Clocks
  readonly standing: Standing
}

/** Times before the start at which a group was down: by its own sources, and for any reason. */
interface Past {
  readonly active: readonly Spell[]
  readonly down: readonly Spell[]
}

/**
 * Draws the equilibrium state of all fault sources. Each group is first drawn as if no other group stopped its ageing.
 * If another group did within the window, that draw becomes the state at the beginning of the window, and the window is
 * simulated. So groups that do not affect each other draw the same numbers whether or not the other exists.
 */
export function drawSteady(world: World): Begun[] {
  const begun: Begun[] = []
  const pasts: Past[] = []
  for (const clocks of world.plan.steadyClocks) {
    const standing = drawAlone(membersOf(world, clocks, 'lifetime'), clocks.boot)
    pasts.push(pastOf(world, clocks, standing, blocksOf(clocks, pasts)))
    begun.push({ clocks, standing })
  }
  return begun
}

/** The times within its window at which earlier groups stopped the ageing of a group, in order. */
function blocksOf({ strikers, strikerGroups, host, window }: Clocks, pasts: readonly Past[]): Spell[] {
  const blocks: Spell[] = []
  for (let i = 0; i < strikers.length; i++) {
    for (const spell of pasts[strikerGroups[i]].active) {
      if (spell.source === strikers[i] && spell.to > -window) blocks.push(spell)
    }
  }
  if (host >= 0) for (const spell of pasts[host].down) if (spell.to > -window) blocks.push(spell)
  return blocks.length < 2 ? blocks : blocks.sort((a, b) => a.from - b.from || a.source - b.source)
}

function pastOf(world: World, clocks: Clocks, standing: Standing, blocks: readonly Spell[]): Past {
  if (clocks.window === 0 && blocks.length === 0) return { active: [], down: [] }
  const purpose = blocks.length > 0 ? 'standstill' : 'past'
  const members = membersOf(world, clocks, purpose)
  const { boot, node, window } = clocks
  const boots = boot && { law: boot, stream: world.streams.of('node', world.plan.scenario.nodes[node].id, purpose) }
  if (blocks.length > 0) return simulatePast(members, boots, standing, blocks, -window)
  const past = pastAlone(members, boots, standing, -window)
  return { active: past, down: past }
}

function membersOf({ plan, streams }: World, clocks: Clocks, purpose: string): Member[] {
  const members: Member[] = []
  for (const { source, lifetime, steps, meanLife, means } of clocks.members) {
    const stream = streams.of('fault', plan.sources[source].id, purpose)
    members.push({ source, lifetime, steps, meanLife, means, stream })
  }
  return members
}
