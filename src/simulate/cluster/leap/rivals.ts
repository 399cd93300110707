/**
 * Two primaries that are cut from each other may share their backups. These follow the one with the higher epoch, and the
 * other goes on serving until the link is repaired.
 */

import { survival } from '../../../base/distributions/index.js'
import { nodesOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { linksAmong } from '../network/links-among.js'
import { hasBit, viewOf } from '../services/views.js'
import type { World } from '../world/world.js'
import { unlikely, usualFinalBeats } from './final-beats.js'
import type { LeapGroup } from './group.js'
import { hasKnownProtocol } from './known-protocols.js'
import { needsLongerBacklog } from './pauses.js'
import { processesOf } from './processes.js'
import { areDetectorsCorrect, isDisturbed } from './steady-members.js'

/** A message or a write of rivals may take one part in so many of the heartbeat interval. */
const STEPS_IN_PERIOD = 20

/** Whether the live members of a standby are such rivals and their backups, and nothing but the epochs will change. */
export function hasSteadyRivals(world: World, group: LeapGroup): boolean {
  if (world.state.networkFaults.length === 0 || !areEpochsHarmless(world, group)) return false
  const { index, period } = group
  // Heartbeats must have crossed every link that works, or a suspicion could be pending.
  if (world.now < world.state.services[index].disturbedAt + usualFinalBeats * period) return false
  if (isDisturbed(world, group) || needsLongerBacklog(world, group)) return false
  const nodes = nodesOf(world, index)
  const processes = processesOf(world, group)
  const { live, peers } = viewOf(world, index)
  const members = [...nodes.keys()].filter(m => hasBit(live, m))
  const rivals = members.filter(m => processes[m].status!.serving)
  const backups = members.filter(m => processes[m].status!.role === 'backup')
  return (
    rivals.length > 1 &&
    backups.length > 0 &&
    rivals.length + backups.length === members.length &&
    rivals.every(one => rivals.every(other => one === other || isCut(world, nodes[one], nodes[other]))) &&
    backups.every(backup => rivals.every(rival => hasBit(peers[backup], rival))) &&
    members.every(m => processes[m].unsynced.length === 0) &&
    areDetectorsCorrect(world, group, live)
  )
}

/** Whether nothing depends on which rival is ahead during the leap, and the same one is ahead after it. */
function areEpochsHarmless(world: World, group: LeapGroup): boolean {
  const { plan, state } = world
  const { redundancy, replication, dormancy } = plan.scenario.services[group.index]
  if (redundancy.kind !== 'standby' || !hasKnownProtocol(world, group)) return false
  if (replication !== undefined || dormancy !== undefined) return false
  const { failback, handOver } = redundancy.config
  if (failback === true || handOver !== undefined || state.prevention !== undefined) return false
  // A group needs no final beats if it loses no heartbeat, and its detector remembers no intervals.
  if (group.finalBeats > 0 || group.nodes.some(n => state.nodes[n].slows.length > 0)) return false
  // A new epoch takes three messages and two writes. These must end long before the next heartbeat.
  const latencies = linksAmong(plan, group.nodes).map(({ latency }) => latency)
  const syncs = group.nodes.map(n => plan.scenario.nodes[n].disk.sync)
  return [...latencies, ...syncs].every(
    distribution => survival(distribution, group.period / STEPS_IN_PERIOD) <= unlikely,
  )
}
