import { sample } from '../../../../base/random/index.js'
import type { Boots, Member, Spell, Standing } from './standing.js'

/**
 * Simulates a group from `since` up to the start (time 0), and advances `standing` from its state at `since`. The group
 * does not age during `blocks`, which must be in ascending order. Returns the intervals in which members were active,
 * and those in which the node or domain was down for any reason.
 */
export function simulatePast(
  members: readonly Member[],
  boot: Boots | null,
  standing: Standing,
  blocks: readonly Spell[],
  since: number,
): { readonly active: readonly Spell[]; readonly down: readonly Spell[] } {
  const active: Spell[] = []
  const down: Spell[] = []
  let at = since
  let downFrom = standing.active >= 0 || standing.boot > 0 ? since : NaN
  const ended = () => {
    if (!Number.isNaN(downFrom)) down.push({ source: standing.after, from: downFrom, to: Infinity })
    return { active, down }
  }
  while (at < 0) {
    if (standing.active >= 0) {
      const { source, steps, lifetime, stream } = members[standing.active]
      const from = at
      at += standing.rest
      while (at < 0 && standing.step < steps.length - 1) at += sample(steps[++standing.step], stream)
      active.push({ source, from, to: at < 0 ? at : Infinity })
      standing.after = source
      if (at >= 0) {
        standing.rest = at
        return ended()
      }
      standing.left[standing.active] = sample(lifetime, stream)
      standing.active = -1
      standing.boot = boot === null ? 0 : sample(boot.law, boot.stream)
    }
    const block = lastingBlock(blocks, at)
    if (block !== null) {
      if (Number.isNaN(downFrom)) downFrom = at
      standing.after = block.source
      standing.boot = block.to >= 0 || boot === null ? 0 : sample(boot.law, boot.stream)
      at = block.to
      continue
    }
    const next = Math.min(0, blocks.find(({ from }) => from > at)?.from ?? 0)
    if (standing.boot > 0) {
      const booted = at + standing.boot
      standing.boot = Math.max(0, booted - next)
      at = Math.min(booted, next)
      if (standing.boot > 0) continue
    }
    if (!Number.isNaN(downFrom)) down.push({ source: standing.after, from: downFrom, to: at })
    downFrom = NaN
    const life = Math.min(...standing.left)
    const passed = Math.min(life, next - at)
    for (const m of standing.left.keys()) standing.left[m] -= passed
    at = passed < life ? next : at + life
    if (passed < life) continue
    standing.active = standing.left.indexOf(0)
    standing.step = 0
    standing.rest = sample(members[standing.active].steps[0], members[standing.active].stream)
    downFrom = at
  }
  return ended()
}

/** Returns the last block of the unbroken sequence of blocks that contains time `at`, or null when no block does. */
function lastingBlock(blocks: readonly Spell[], at: number): Spell | null {
  let last: Spell | null = null
  for (const block of blocks) if (block.from <= (last?.to ?? at) && block.to > (last?.to ?? at)) last = block
  return last
}
