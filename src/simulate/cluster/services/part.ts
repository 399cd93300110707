import { closeLedger } from '../../tallies/index.js'
import { memberOn, nodesOf, servicesOn } from '../fleet/placement.js'
import { assertSame } from '../world/assert-same.js'
import { MANUAL_DONE, SWITCH } from '../world/events.js'
import type { NodeIndex } from '../world/indices.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import { causes, noteDisturbance } from './charges.js'
import { observeNow, settleServices } from './conditions.js'
import { markDirty } from './dirty.js'
import { findWakeUps } from './dormancy.js'
import { beginManualWork, nextManualStep, onManualDone } from './manual-failover.js'
import { servicesOf } from './plan.js'
import { noteReplicas, tallyShards } from './sharded-service.js'
import { settleSplitBrain } from './split-brain.js'
import { changeMember, startStandby } from './standby/condition.js'
import { firstService } from './state.js'

/** Tracks whether each service is available, and charges its downtime to causes. */
export const services: Part = {
  name: 'services',
  plan: servicesOf,
  causes: () => causes,
  channels: ({ scenario }) => scenario.services.map(({ id }) => ['service', id] as const),
  state: plan => ({ services: plan.scenario.services.map(service => firstService(plan, service)) }),
  tools: ({ plan }) => ({
    views: [],
    placements: [],
    dirty: plan.scenario.services.map(() => false),
    dirtyPlaces: { first: 0, last: -1 },
  }),
  events: {
    [SWITCH](world, { target }) {
      const { nodeStandby } = world.state.services[target]
      if (nodeStandby !== undefined) nodeStandby.handle = -1
      markDirty(world, target)
    },
    [MANUAL_DONE]: (world, { target }) => onManualDone(world, target),
  },
  hooks: {
    start(world) {
      for (const [s, service] of world.state.services.entries()) {
        if (world.plan.standbys?.[s]) service.nodeStandby = startStandby(world, s)
        markDirty(world, s)
      }
    },
    measure(world) {
      for (const [s, service] of world.state.services.entries()) {
        observeNow(world, s)
        // A member that is still starting is watched from here on.
        if (service.standby !== undefined) markDirty(world, s)
      }
    },
    settle: settleServices,
    close(world) {
      for (const s of world.state.services.keys()) tallyShards(world, s, 0, world.plan.to)
      for (const service of world.state.services) {
        settleSplitBrain(world, service, world.plan.to)
        closeLedger(service.ledger, world.plan.to)
        for (const ledger of Object.values(service.maintenance ?? {})) closeLedger(ledger, world.plan.to)
      }
    },
    nodeStarted: markServicesDirty,
    machineChanged: markServicesDirty,
    servingChanged(world, n) {
      const change = world.state.nodes[n].serving ? 1 : -1
      for (const s of servicesOn(world, n)) {
        const service = world.state.services[s]
        service.servingMembers += change
        if (service.nodeStandby !== undefined)
          changeMember(world, s, memberOn(world, s, n), change > 0, world.currentSource)
        noteReplicas(world, s, n)
      }
      markServicesDirty(world, n)
    },
    faultChanged(world, source) {
      const { services, effect } = world.plan.sources[source]
      for (const s of services) {
        if (effect.kind !== 'errors') noteDisturbance(world, s, source)
        markDirty(world, s)
      }
      // A service of services has no nodes for the fault to strike.
      const { hindrances } = world.plan
      if (hindrances === undefined) return
      for (const [s, sources] of hindrances.entries()) if (sources.includes(source)) markDirty(world, s)
    },
    personArrived(world, s, work) {
      work.doneAt = beginManualWork(world, s)
      markDirty(world, s)
    },
    findBoundaries(world, group, at) {
      findWakeUps(world, group, at)
      if (group.kind === 'service') at.push(nextManualStep(world, group.index))
      // Sampled traffic asks for the whole world.
      else if (group.index < 0) for (const s of world.state.services.keys()) at.push(nextManualStep(world, s))
    },
    repairStep(world, source) {
      for (const s of world.plan.sources[source].services) markDirty(world, s)
    },
  },
  check(world) {
    for (const [s, { servingMembers }] of world.state.services.entries()) {
      const serving = nodesOf(world, s).filter(n => world.state.nodes[n].serving).length
      assertSame(`the number of members that serve ${world.plan.scenario.services[s].id}`, servingMembers, serving)
    }
  },
}

/**
 * Marks all services on a node that started or changed. A node that boots while it is cut off does not serve, but the
 * fault before the boot is no longer a cause.
 */
function markServicesDirty(world: World, n: NodeIndex): void {
  for (const s of servicesOn(world, n)) markDirty(world, s)
}
