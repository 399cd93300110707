import type { SourceIndex } from '../../world/indices.js'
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
  const { steadyClocks, sources, scenario } = world.plan
  const pasts: Past[] = []
  const groupOf = new Map(steadyClocks.flatMap(({ members }, g) => members.map(({ source }) => [source, g] as const)))
  const streamOf = (s: SourceIndex, purpose: string) => world.streams.of('fault', sources[s].id, purpose)
  return steadyClocks.map((clocks): Begun => {
    const { boot, node, strikers, host, window } = clocks
    // The spread comes last. V8 creates a hidden class for every object that gains a field after a leading spread.
    const members = (purpose: string): Member[] =>
      clocks.members.map(member => ({ stream: streamOf(member.source, purpose), ...member }))
    const boots = (purpose: string) =>
      boot === null ? null : { law: boot, stream: world.streams.of('node', scenario.nodes[node].id, purpose) }
    const standing = drawAlone(members('lifetime'), boot)
    const struck = strikers.flatMap(s => pasts[groupOf.get(s) as number].active.filter(spell => spell.source === s))
    const blocks = [...struck, ...(host < 0 ? [] : pasts[host].down)]
      .filter(({ to }) => to > -window)
      .sort((a, b) => a.from - b.from || a.source - b.source)
    if (blocks.length > 0) {
      pasts.push(simulatePast(members('standstill'), boots('standstill'), standing, blocks, -window))
    } else {
      const past = window === 0 ? [] : pastAlone(members('past'), boots('past'), standing, -window)
      pasts.push({ active: past, down: past })
    }
    return { clocks, standing }
  })
}
