import { sample } from '../../../base/random/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import { ARRIVALS_FIRST, BOOT, FAULTS_FIRST, HELD_BACK, PEER_CHECK, TIMER, WATCH } from '../world/events.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { DeferredEvent } from './state.js'

declare module '../world/part.js' {
  interface Hooks {
    /** Node `n` stopped. Its processes end. */
    nodeStopped(world: World, n: NodeIndex): void
    /** The processes of node `n` are about to end while its machine stays up. */
    nodeHalting(world: World, n: NodeIndex): void
    /** The machine of node `n` booted or stopped while its processes were down. */
    machineChanged(world: World, n: NodeIndex): void
    /** Node `n` started, stopped, was paused or resumed. */
    nodeChanged(world: World, n: NodeIndex): void
    /** Node `n` started. Its processes start. */
    nodeStarted(world: World, n: NodeIndex): void
    /** All processes on node `n` have started. */
    nodeReady(world: World, n: NodeIndex): void
    /** Adds to `by` the fault sources outside the node that keep node `n` from running, such as a power failure. */
    findBlockers(world: World, n: NodeIndex, by: number[]): void
  }
}

/** Maximum number of events that wait for a paused node. A pause that exceeds it is effectively a crash. */
const maxDeferred = 1_000_000

/** Starts all nodes at time 0, without boot times. */
export function powerUp(world: World): void {
  for (const [n, { pod }] of world.plan.scenario.nodes.entries()) if (pod?.vacant !== true) startNode(world, n)
}

/** Stops a node that crashes or loses power. Its processes end, and unsynced writes are lost. */
export function stopNode(world: World, n: NodeIndex): void {
  const node = world.state.nodes[n]
  if (node.bootHandle >= 0) world.sim.cancel(node.bootHandle)
  node.bootHandle = -1
  node.bootingAfter = -1
  if (node.running) return endProcesses(world, n)
  if (node.haltedBy < 0) return
  node.haltedBy = -1
  world.hooks.machineChanged?.(world, n)
}

/** Ends the processes of a running node. Its kernel lives on, and refuses connections. */
export function haltNode(world: World, n: NodeIndex, cause: number): void {
  world.hooks.nodeHalting?.(world, n)
  world.state.nodes[n].haltedBy = cause
  endProcesses(world, n)
}

/** Whether the kernel of a node runs, with or without its processes. */
export const isMachineUp = (world: World, n: NodeIndex): boolean => world.state.nodes[n].running || isHalted(world, n)

/** Whether the kernel of a node runs without its processes. */
export const isHalted = (world: World, n: NodeIndex): boolean => world.state.nodes[n].haltedBy >= 0

function endProcesses(world: World, n: NodeIndex): void {
  const node = world.state.nodes[n]
  node.running = false
  node.closingBy = -1
  node.incarnation++
  if (node.deferred.length > 0) node.deferred.length = 0
  if (node.stalled.length > 0) node.stalled.length = 0
  node.thisSync = 0
  node.nextSync = 0
  world.hooks.nodeStopped?.(world, n)
  world.hooks.nodeChanged?.(world, n)
  if (world.trace.story) world.trace.record(world.now, 'story', world.endpointName(n), 'stopped')
}

/** Boots node `n` after fault source `s` has ended, unless another fault keeps the node down. */
export function tryBoot(world: World, n: NodeIndex, s: SourceIndex): void {
  const node = world.state.nodes[n]
  if (node.running || node.crashes.length > 0 || externalBlockersOf(world, n).length > 0) return
  const distribution = world.plan.scenario.nodes[n].boot
  if (distribution.kind === 'constant' && distribution.value === 0) return startNode(world, n)
  bootWithin(world, n, s, sample(distribution, world.streams.of('node', world.endpointName(n), 'boot')))
}

/** Schedules the end of a boot after fault source `s`. `length` is the remaining time in microseconds. */
export function bootWithin(world: World, n: NodeIndex, s: SourceIndex, length: number): void {
  const node = world.state.nodes[n]
  node.bootingAfter = s
  node.bootAt = Math.round(world.now + length)
  node.bootHandle = world.scheduleWithin(node.bootAt, BOOT, n, FAULTS_FIRST)
}

export function onBoot(world: World, n: NodeIndex): void {
  world.currentSource = world.state.nodes[n].bootingAfter
  startNode(world, n)
}

/** Brings the machine of a node up, and its processes unless a cause holds them. */
export function startNode(world: World, n: NodeIndex): void {
  const node = world.state.nodes[n]
  node.bootHandle = -1
  node.bootingAfter = -1
  if (node.holds.length > 0) {
    node.haltedBy = node.holds[0]
    return world.hooks.machineChanged?.(world, n)
  }
  node.running = true
  node.haltedBy = -1
  world.hooks.nodeChanged?.(world, n)
  if (world.trace.story && world.now > 0) world.trace.record(world.now, 'story', world.endpointName(n), 'started')
  world.hooks.nodeStarted?.(world, n)
  world.hooks.nodeReady?.(world, n)
}

function externalBlockersOf(world: World, n: NodeIndex): number[] {
  const blockers: number[] = []
  world.hooks.findBlockers?.(world, n, blockers)
  return blockers
}

/**
 * Returns the fault sources that stop a node's progress: crashes, pauses, faults outside the node, and the fault that
 * it is booting after. The cause that ended its processes may also be an operation.
 */
export function blockersOf(world: World, n: NodeIndex): number[] {
  const { crashes, pauses, bootingAfter, holds, haltedBy, closingBy } = world.state.nodes[n]
  const blockers = crashes.slice()
  for (const s of pauses) blockers.push(s)
  world.hooks.findBlockers?.(world, n, blockers)
  if (bootingAfter >= 0) blockers.push(bootingAfter)
  if (holds.length > 0) blockers.push(...holds)
  else if (haltedBy >= 0 || closingBy >= 0) blockers.push(Math.max(haltedBy, closingBy))
  return blockers
}

export function isPaused(world: World, n: NodeIndex): boolean {
  return world.state.nodes[n].pauses.length > 0
}

/** Whether a node is running and not paused, so that its processes make progress. */
export function isLive(world: World, n: NodeIndex): boolean {
  const node = world.state.nodes[n]
  return node.running && node.pauses.length === 0
}

/** Stores an event of a paused node until the node resumes. */
export function defer(world: World, n: NodeIndex, event: DeferredEvent): void {
  const { deferred } = world.state.nodes[n]
  if (deferred.length >= maxDeferred) {
    const message = `more than ${maxDeferred} events wait for the paused node ${world.endpointName(n)}`
    throw new KernelLimitError('max-pending', message, { maxPending: maxDeferred, time: world.now })
  }
  deferred.push(event)
}

export function releaseDeferred(world: World, n: NodeIndex): void {
  if (!isLive(world, n)) return
  release(world, world.state.nodes[n].deferred)
}

export function releaseStalled(world: World, n: NodeIndex): void {
  const node = world.state.nodes[n]
  if (node.stalls.length === 0) release(world, node.stalled)
}

/**
 * Schedules the stored events now: messages first, in the order of their arrival, then timers. Timers run last because
 * a message may have moved their deadline.
 */
function release(world: World, events: DeferredEvent[]): void {
  for (const e of events) {
    const priority = isDeadline(e) ? ARRIVALS_FIRST : HELD_BACK
    world.sim.schedule(world.now, e.kind, e.target, e.a, e.b, e.payload, priority)
  }
  events.length = 0
}

const isDeadline = ({ kind }: DeferredEvent): boolean => kind === TIMER || kind === PEER_CHECK || kind === WATCH
