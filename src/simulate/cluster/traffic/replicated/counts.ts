/** Replaces the figures from rates by those that were counted. */

import { replicationOf } from '../../../../scenario/index.js'
import type { ReplicationTally } from '../../../tallies/index.js'
import type { WriteRange } from '../../data/primary-state.js'
import { countLost } from '../../data/state.js'
import { writesBetween } from '../../data/write-rate.js'
import type { ServiceIndex } from '../../world/indices.js'
import type { World } from '../../world/world.js'
import { loseWriteRange } from './acknowledged-writes.js'
import { closeConflicts } from './conflicts.js'
import { peersOf } from './peers.js'
import type { Counts } from './state.js'

/** The share of the writes between two times that no workload sends. */
function shareOfFlow({ plan }: World, s: ServiceIndex, from: number, to: number): number {
  const { load } = replicationOf(plan.scenario.services[s])
  const flow = load.filter(({ workload }) => workload === undefined)
  if (flow.length === 0 || to <= from) return 0
  const all = writesBetween(load, from - plan.from, to - plan.from)
  return all > 0 ? writesBetween(flow, from - plan.from, to - plan.from) / all : 0
}

export function countLostWriteRange(world: World, s: ServiceIndex, stretch: WriteRange, cause: number): void {
  const counts = world.state.stores?.[s]?.counts
  if (counts === undefined || counts === null) return
  const writes = loseWriteRange(counts, stretch) + stretch.writes * shareOfFlow(world, s, stretch.from, stretch.to)
  counts.lost.push({ at: world.now - world.plan.from, cause, writes })
}

/** The part `data` has closed its tallies before. */
export function closeCounts(world: World): void {
  for (const [s, store] of world.state.stores?.entries() ?? []) {
    if (store === null || store.counts === null) continue
    closeConflicts(peersOf(world, s), store.counts)
    const { tally } = world.state.data![s]!
    replaceFigures(tally, store.counts, shareOfFlow(world, s, world.plan.from, world.plan.to))
  }
}

function replaceFigures(tally: ReplicationTally, counts: Counts, flow: number): void {
  tally.counted = true
  tally.acknowledged = counts.acknowledged + flow * tally.acknowledged
  tally.waited = counts.waited + flow * tally.waited
  tally.conflicts = counts.conflicts
  if (counts.reads !== null) tally.reads = counts.reads
  tally.lost = 0
  tally.lostBy = []
  for (const { cause, writes } of counts.lost) countLost(tally, cause, writes)
  const records = new Map<number, number>()
  for (const { at, writes } of counts.lost) records.set(at, (records.get(at) ?? 0) + writes)
  // Of several losses in one microsecond, the last takes the writes of all.
  tally.losses = tally.losses.map((loss, i, all) => ({
    ...loss,
    writes: all[i + 1]?.at === loss.at ? 0 : (records.get(loss.at) ?? 0),
  }))
}
