import { followsReplication } from '../../../scenario/index.js'
import { isLive, isPaused } from '../fleet/nodes.js'
import { nodesOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { deadline, monitorOf } from '../processes/peers.js'
import type { GroupIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { LeapGroup } from './group.js'
import { needsLongerBacklog } from './pauses.js'
import { isCorrect, isDisturbed } from './steady-members.js'

/**
 * With `replication`, who may take over depends on two heartbeats of listening, and a member asks at its next own one.
 * The fourth allows for drift.
 */
const ROUNDS_WITH_REPLICATION = 4

/**
 * Returns until when the members of a group that skips waits only repeat their heartbeats: the first timer or suspicion.
 * Null if that is not certain. It holds once each link has delivered a heartbeat since the last change, because that
 * heartbeat changed nothing, and so will none that repeats it.
 */
export function endOfWait(world: World, g: GroupIndex, group: LeapGroup): number | null {
  const { index, period } = group
  const rounds = followsReplication(world.plan.scenario.services[index]) ? ROUNDS_WITH_REPLICATION : 0
  if (world.now < world.state.groups[g].changedUntil + rounds * period || isDisturbed(world, group)) return null
  if (needsLongerBacklog(world, group)) return null
  const nodes = nodesOf(world, index)
  const first = world.plan.firstProcess[index]
  const monitor = monitorOf(world, index)!
  let end = Number.POSITIVE_INFINITY
  for (let m = 0; m < nodes.length; m++) {
    const { peers, timers, unsynced } = world.state.processes[first + m]
    if (unsynced.length > 0) return null
    if (peers === null || isPaused(world, nodes[m])) continue
    for (const timer of timers) if (timer.period === 0 && timer.due >= 0) end = Math.min(end, timer.due)
    for (let other = 0; other < nodes.length; other++) {
      if (other === m || isCorrect(world, group, monitor, peers[other], nodes[other], nodes[m])) continue
      if (isLive(world, nodes[other]) && !isCut(world, nodes[other], nodes[m])) return null
      end = Math.min(end, deadline(world, first + m, peers[other], monitor))
    }
  }
  return end
}
