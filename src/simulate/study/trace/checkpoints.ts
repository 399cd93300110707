import { protocolFor } from '../../../algorithms/protocols/index.js'
import { type Plan, startWorld, summarise, type WorldSnapshot } from '../../cluster/index.js'
import type { TrialSummary } from '../../tallies/index.js'

/** A snapshot and its simulated time, in microseconds. */
export interface TrialCheckpoint {
  readonly time: number
  readonly snapshot: WorldSnapshot
}

const mostSnapshots = 32
const firstStride = 1000
/** A snapshot copies every node. Large fleets therefore get fewer snapshots, at a longer stride. */
const mostNodeCopies = 200_000
const eventsPerNode = 10

/**
 * Runs a trial to its end and keeps snapshots. There are at most 32, evenly spread over its events within a factor of
 * two. If there are too many, every second one is dropped and the stride doubles.
 * There are none if the state of a protocol cannot be copied.
 */
export function runWithCheckpoints(
  plan: Plan,
  seed: string,
  trial: number,
): { summary: TrialSummary; checkpoints: TrialCheckpoint[] } {
  const world = startWorld(plan, seed, trial)
  if (plan.scenario.services.some(({ redundancy }) => protocolFor(redundancy)?.opaque)) {
    world.run(plan.to)
    return { summary: summarise(world), checkpoints: [] }
  }
  let checkpoints: TrialCheckpoint[] = [{ time: world.now, snapshot: world.snapshot() }]
  const { length } = plan.scenario.nodes
  const most = Math.max(3, Math.min(mostSnapshots, mostNodeCopies / length))
  let stride = Math.max(firstStride, eventsPerNode * length)
  while (world.run(plan.to, stride) === 'events') {
    checkpoints.push({ time: world.now, snapshot: world.snapshot() })
    if (checkpoints.length < most) continue
    checkpoints = checkpoints.filter((_, i) => i % 2 === 0)
    stride *= 2
  }
  return { summary: summarise(world), checkpoints }
}

/** The last checkpoint at or before `time`. */
export function nearest(checkpoints: readonly TrialCheckpoint[], time: number): TrialCheckpoint {
  let best = checkpoints[0]
  for (const checkpoint of checkpoints) if (checkpoint.time <= time) best = checkpoint
  return best
}
