/**
 * Writes are simulated as a rate. The part `data` acts only when nodes, links or roles change, so a year costs as much
 * as its faults. It decides what stalls and what is lost, and a standby asks it who may take over. Single requests
 * (`traffic/replicated`) ask it too, and change nothing in it. Where all of them are simulated, their counts replace
 * those from rates.
 */
import { followsReplication, hasPrimary } from '../../../scenario/index.js'
import { markDirty } from '../services/dirty.js'
import { DATA_DUE } from '../world/events.js'
import type { ServiceIndex } from '../world/indices.js'
import type { Part } from '../world/part.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import { beginFlow, endFlow } from './flow.js'
import { leaderlessCauses } from './leaderless/causes.js'
import { closeLeaderless, eraseLeaderless, updateLeaderless } from './leaderless/update.js'
import { losePending } from './losses.js'
import { positionOf } from './positions.js'
import { checkPrimary, updatePrimary } from './primary.js'
import { awaitsSession, lacksControllers } from './products.js'
import { primaryStateOf } from './queries.js'
import { beginReads, endReads, noteLostKeys } from './replica-reads.js'
import { replicaNodesOf, replicaSetOf } from './replica-set.js'
import { chargeOutage } from './stalls.js'
import { firstData } from './state.js'
import { candidatesAmong, candidatesOf, hasCandidates } from './succession.js'

const hasData = ({ scenario }: Plan): boolean => scenario.services.some(({ replication }) => replication !== undefined)

const hasOnePrimary = (world: World, s: ServiceIndex): boolean => hasPrimary(world.plan.scenario.services[s])

function servicesWithPrimary({ state: { data = [] } }: World): ServiceIndex[] {
  const found: ServiceIndex[] = []
  for (let s = 0; s < data.length; s++) if (data[s]?.withPrimary !== undefined) found.push(s)
  return found
}

/** The copies of services with `replication`: who is in sync, when writes stall, and which are lost. */
export const data: Part = {
  name: 'data',
  isUsed: hasData,
  plan: plan => (hasData(plan) ? { replicaNodes: replicaNodesOf(plan) } : {}),
  causes: leaderlessCauses,
  state: plan => (hasData(plan) ? { data: plan.scenario.services.map(firstData) } : {}),
  events: {
    [DATA_DUE](world, { target }) {
      Object.assign(primaryStateOf(world, target), { handle: -1, dueAt: -1 })
      markDirty(world, target)
    },
  },
  hooks: {
    findStalls(world, s, outage) {
      if (!hasOnePrimary(world, s)) return
      const set = replicaSetOf(world, s)
      updatePrimary(set)
      outage.sets = chargeOutage(set, outage.sets)
    },
    replicationSettled(world, s, share) {
      if (!hasOnePrimary(world, s)) return updateLeaderless(world, s, share)
      const set = replicaSetOf(world, s)
      beginFlow(set, share)
      beginReads(set, share)
    },
    writesLost: noteLostKeys,
    erasureChanged(world, source, active, nodes) {
      for (const s of active ? world.plan.sources[source].services : [])
        if (world.state.data?.[s]?.leaderless !== undefined) eraseLeaderless(world, s, source, nodes)
    },
    findCandidates(world, s, m, found) {
      if (primaryStateOf(world, s).primary < 0) return
      const set = replicaSetOf(world, s)
      if (!hasCandidates(set)) return
      found.push(m < 0 ? candidatesAmong(set, set.live) : awaitsSession(set, m) ? 0 : candidatesOf(set, m))
    },
    findPosition(world, s, m, found) {
      found.push(Math.min(world.plan.to, positionOf(primaryStateOf(world, s), m)))
    },
    findCopyTime(world, s, m, found) {
      const { copiedAt, copyTime } = primaryStateOf(world, s).members[m]
      found.push(copiedAt < 0 ? 0 : copyTime)
    },
    findPeers(world, s, m, found) {
      found.push(replicaSetOf(world, s).peers[m])
    },
    findBoundaries(world, { kind, index, period }, at) {
      // Sampled traffic asks for the whole world.
      const asked = index < 0 ? servicesWithPrimary(world) : kind === 'service' ? [index] : []
      for (const s of asked) {
        if (world.state.data?.[s]?.withPrimary === undefined) continue
        if (!followsReplication(world.plan.scenario.services[s])) continue
        const { dueAt, members } = primaryStateOf(world, s)
        if (dueAt >= 0) at.push(dueAt)
        if (index < 0) continue
        // No fault of its own marks the return of its controllers.
        if (lacksControllers(replicaSetOf(world, s))) at.push(world.now + period)
        // The next heartbeat of a replica that has caught up may begin a hand-over.
        const heardAt = Math.max(...members.map(({ streamsSince }) => streamsSince)) + 2 * period
        if (heardAt > world.now) at.push(heardAt)
      }
    },
    faultApplied(world, source) {
      const { link, erases } = world.plan.sources[source]
      if (world.state.data === undefined || (link === null && !erases)) return
      // Such a fault can change the copies of a service of services, and leave all its members as they are.
      for (const s of servicesWithPrimary(world)) if (world.plan.scenario.services[s].of) markDirty(world, s)
    },
    close(world) {
      for (const s of servicesWithPrimary(world)) {
        const set = replicaSetOf(world, s)
        endReads(world, s, world.plan.to)
        endFlow(set, world.plan.to)
        losePending(set)
      }
      for (const [s, one] of world.state.data?.entries() ?? []) if (one?.leaderless) closeLeaderless(world, s)
    },
  },
  check(world) {
    for (const s of servicesWithPrimary(world)) checkPrimary(replicaSetOf(world, s))
  },
}
