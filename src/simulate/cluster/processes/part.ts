import { isPaused } from '../fleet/nodes.js'
import { nodesOf } from '../fleet/placement.js'
import { assertSame } from '../world/assert-same.js'
import { CLOCK, MESSAGE, PEER_CHECK, REFUSAL, SYNC_SEEN, SYNCED, TIMER } from '../world/events.js'
import type { Part } from '../world/part.js'
import { onArrival, onProcess } from './events.js'
import { HostEffects } from './host-effects.js'
import { leaderOf } from './leader.js'
import { haltProcess, startProcess } from './lifecycle.js'
import { nodeOfProcess, processesOf, processesOn } from './plan.js'
import { tellOfStall } from './stalls.js'
import { firstProcess } from './state.js'
import { stepProcess } from './step.js'

/** Processes that run protocols: their timers, disks, messages and failure detectors. */
export const processes: Part = {
  name: 'processes',
  isUsed: plan => plan.processes.length > 0,
  plan: processesOf,
  state: plan => ({ processes: plan.processes.map(firstProcess) }),
  tools: world => ({ hosts: world.plan.processes.map((_, p) => new HostEffects(world, p)), beating: false }),
  events: {
    [MESSAGE]: onArrival,
    [TIMER]: onProcess,
    [SYNCED]: onProcess,
    [SYNC_SEEN]: onProcess,
    [PEER_CHECK]: onProcess,
    [CLOCK]: onProcess,
    [REFUSAL]: onProcess,
  },
  hooks: {
    nodeStarted(world, n) {
      for (const p of processesOn(world, n)) startProcess(world, p)
      tellOfStall(world, n)
    },
    nodeChanged: tellOfStall,
    faultApplied(world, source, _, nodes) {
      if (world.plan.sources[source].effect.kind === 'disk-stall') for (const n of nodes) tellOfStall(world, n)
    },
    nodeStopped(world, n) {
      for (const p of processesOn(world, n)) haltProcess(world, p)
    },
    failedOverManually(world, s) {
      if (world.plan.firstProcess[s] < 0) return
      // Any input makes a waiting member ask again. A paused one asks when it resumes.
      for (const [m, n] of nodesOf(world, s).entries()) {
        const p = world.plan.firstProcess[s] + m
        if (world.state.processes[p].status?.role === 'waiting' && !isPaused(world, n))
          stepProcess(world, p, { kind: 'timer', name: 'take-over' })
      }
    },
    findLeader(world, service, found) {
      const leader = leaderOf(world, service)
      if (leader >= 0) found.push(nodeOfProcess(world, leader))
    },
  },
  check(world) {
    for (const [p, { state }] of world.state.processes.entries()) {
      const n = nodeOfProcess(world, p)
      assertSame(`whether a process runs on ${world.endpointName(n)}`, state !== null, world.state.nodes[n].running)
    }
  },
}
