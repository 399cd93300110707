/** What stalled disks and cut links do to a request that a running member has taken. */
import {
  alwaysNeeded,
  followsReplication,
  keepsLog,
  needsDisks,
  replicasNeeded,
  type Service,
} from '../../../scenario/index.js'
import { ascending } from '../../tallies/index.js'
import { isLive } from '../fleet/nodes.js'
import { nodesOf } from '../fleet/placement.js'
import { cuttingFaults } from '../network/cuts.js'
import { stallsOf } from '../services/coordinated-service.js'
import { replicasOfKey } from '../services/sharded-service.js'
import { cutsPreventing } from '../services/working-members.js'
import type { NodeIndex, ServiceIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { RequestState } from './state.js'

/**
 * The faults for which the member of service `s` on node `n` answers with an error, ascending. A log and replicas wait
 * for their disks and links themselves.
 */
export function hindrancesOn(world: World, s: ServiceIndex, n: NodeIndex, request: RequestState): readonly number[] {
  const service = world.plan.scenario.services[s]
  const cuts = cutsFromDependencies(world, s, n)
  if (keepsLog(service) || followsReplication(service)) return cuts
  const stalls = needsDisks(service) ? world.state.nodes[n].stalls : []
  return ascending([...cuts, ...stalls, ...hindrancesOfQuorum(world, s, n, request)])
}

const isNodeless = ({ members, of }: Service): boolean => members.length === 0 && of === undefined

/** A call to nodes meets a cut itself, so that its retries decide. */
function cutsFromDependencies(world: World, s: ServiceIndex, n: NodeIndex): readonly SourceIndex[] {
  if (world.state.networkFaults.length === 0 || !world.plan.hindrances?.[s].length) return []
  const { scenario, uncalled } = world.plan
  const needed = alwaysNeeded(scenario.services[s]).filter(
    other => isNodeless(scenario.services[other]) || uncalled[s].some(one => one.service === other),
  )
  return cutsPreventing(world, members => needed.every(other => members.reaches(n, other)))
}

/** The stalls and cuts for which a member lacks a majority, or the replicas that the shard of a request needs. */
function hindrancesOfQuorum(world: World, s: ServiceIndex, n: NodeIndex, { key }: RequestState): SourceIndex[] {
  const needed = replicasNeeded(world.plan.scenario, s)
  if (needed === null) return []
  const service = world.plan.scenario.services[s]
  const nodes = nodesOf(world, s)
  const peers =
    service.sharding === undefined ? nodes : replicasOfKey(world, s, service.sharding, key).map(m => nodes[m])
  const faults = peers
    .filter(peer => isLive(world, peer))
    .map(peer => [...stallsOf(world, service, peer), ...(peer === n ? [] : cuttingFaults(world, n, peer))])
  return faults.filter(some => some.length === 0).length < needed ? faults.flat() : []
}
