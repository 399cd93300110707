import { strikesProcess } from '../../../scenario/index.js'
import { remove } from '../faults/effects.js'
import { isHalted, isMachineUp } from '../fleet/nodes.js'
import { nodeOfProcess } from '../processes/plan.js'
import { assertSame } from '../world/assert-same.js'
import { SUPERVISE } from '../world/events.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import {
  addHold,
  exitIfStopped,
  kill,
  onSupervise,
  release,
  resetSupervisor,
  resume,
  scheduleKill,
  stop,
} from './life.js'
import { lifeOf } from './state.js'

/** Processes that end while their machine stays up, and the supervisors that restart them. */
export const supervisors: Part = {
  name: 'supervisors',
  state: () => ({ lives: {} }),
  events: { [SUPERVISE]: (world, event) => onSupervise(world, event.target) },
  hooks: {
    faultApplied(world, s, active, nodes) {
      if (!strikesProcess(world.plan.sources[s].effect.kind)) return
      for (const n of nodes) {
        if (active) strike(world, n, s)
        else relieve(world, n, s)
        scheduleKill(world, n)
      }
    },
    nodeStopped(world, n) {
      if (world.state.lives[n] !== undefined && !isHalted(world, n)) resetSupervisor(world, n)
    },
    machineChanged(world, n) {
      resetSupervisor(world, n)
      resume(world, n)
    },
    nodeStarted(world, n) {
      const life = world.state.lives[n]
      if (life === undefined) return
      if (life.launched < 0) life.launched = world.now
      scheduleKill(world, n)
    },
    mayExit: (world, p) => exitIfStopped(world, nodeOfProcess(world, p)),
    findBoundaries({ state, now }, { nodes }, at) {
      for (const n of nodes) {
        const life = state.lives[n]
        // A protocol may end its shutdown at any time.
        if (life !== undefined && life.next !== 'nothing') at.push(life.next === 'exit' ? now : life.due)
      }
    },
  },
  check(world) {
    for (const [n, { running, closingBy, holds }] of world.state.nodes.entries()) {
      const name = world.endpointName(n)
      const next = world.state.lives[n]?.next ?? 'nothing'
      assertSame(`whether ${name} shuts down`, closingBy >= 0, next === 'exit')
      assertSame(`whether ${name} runs although it is held`, running && closingBy < 0 && holds.length > 0, false)
      assertSame(`whether the stopped node ${name} is supervised`, !isMachineUp(world, n) && next !== 'nothing', false)
    }
  },
}

function strike(world: World, n: NodeIndex, s: SourceIndex): void {
  const { kind } = world.plan.sources[s].effect
  if (kind === 'hang-process') return
  if (kind === 'stop-process') return stop(world, n, s)
  if (kind === 'crash-loop') lifeOf(world, n).loops.push(s)
  else addHold(world, n, s)
  kill(world, n, s)
}

function relieve(world: World, n: NodeIndex, s: SourceIndex): void {
  const { kind } = world.plan.sources[s].effect
  if (kind === 'kill-process' || kind === 'stop-process') return release(world, n, s)
  remove(lifeOf(world, n).loops, s)
  if (kind === 'crash-loop') resume(world, n)
}
