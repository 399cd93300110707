import { sample } from '../../../../base/random/index.js'
import type { BootTimes, DownInterval, GroupMember, InitialState } from './initial-state.js'
import type { PendingHits } from './past-shocks.js'

/**
 * Simulates a group from `since` up to the start (time 0), and advances `initial` from its state at `since`. The group
 * does not age during `blocks`, which must be in ascending order. Returns the intervals in which members were active,
 * and those in which the node or domain was down for any reason. `hits` that come while no member is active are blocks too.
 */
export function simulatePast(
  members: readonly GroupMember[],
  boot: BootTimes | null,
  initial: InitialState,
  blocks: readonly DownInterval[],
  since: number,
  hits: PendingHits | null,
): { readonly active: readonly DownInterval[]; readonly down: readonly DownInterval[] } {
  const active: DownInterval[] = []
  const down: DownInterval[] = []
  let at = since
  let downFrom = initial.active >= 0 || initial.boot > 0 ? since : NaN
  const ended = () => {
    hits?.admitUntil(0)
    if (!Number.isNaN(downFrom)) down.push({ source: initial.after, from: downFrom, to: Infinity })
    return { active, down }
  }
  while (at < 0) {
    if (initial.active >= 0) {
      const { source, steps, lifetime, stream } = members[initial.active]
      const from = at
      at += initial.rest
      while (at < 0 && initial.step < steps.length - 1) at += sample(steps[++initial.step], stream)
      active.push({ source, from, to: at < 0 ? at : Infinity })
      initial.after = source
      hits?.dropBefore(at)
      if (at >= 0) {
        initial.rest = at
        return ended()
      }
      initial.left[initial.active] = sample(lifetime, stream)
      initial.active = -1
      initial.boot = drawBoot(boot)
    }
    hits?.admitUntil(at)
    const block = lastingBlock(blocks, at) ?? lastingBlock(hits?.admitted ?? [], at)
    if (block !== null) {
      if (Number.isNaN(downFrom)) downFrom = at
      initial.after = block.source
      initial.boot = block.to >= 0 ? 0 : drawBoot(boot)
      at = block.to
      continue
    }
    const next = Math.min(0, hits?.next ?? 0, blocks.find(({ from }) => from > at)?.from ?? 0)
    if (initial.boot > 0) {
      const booted = at + initial.boot
      initial.boot = Math.max(0, booted - next)
      at = Math.min(booted, next)
      if (initial.boot > 0) continue
    }
    if (!Number.isNaN(downFrom)) down.push({ source: initial.after, from: downFrom, to: at })
    downFrom = NaN
    const life = Math.min(...initial.left)
    const passed = Math.min(life, next - at)
    for (const m of initial.left.keys()) initial.left[m] -= passed
    at = passed < life ? next : at + life
    if (passed < life) continue
    initial.active = initial.left.indexOf(0)
    initial.step = 0
    initial.rest = sample(members[initial.active].steps[0], members[initial.active].stream)
    downFrom = at
  }
  return ended()
}

const drawBoot = (boot: BootTimes | null): number => (boot === null ? 0 : sample(boot.law, boot.stream))

/** Returns the last block of the unbroken sequence of blocks that contains time `at`, or null when no block does. */
function lastingBlock(blocks: readonly DownInterval[], at: number): DownInterval | null {
  let last: DownInterval | null = null
  for (const block of blocks) if (block.from <= (last?.to ?? at) && block.to > (last?.to ?? at)) last = block
  return last
}
