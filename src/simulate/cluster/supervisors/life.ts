/** The life of the processes of a node whose machine is up: launch, listen, shut down, exit, and restart. */

import type { Plain } from '../../../algorithms/protocols/index.js'
import { sample } from '../../../base/random/index.js'
import { formatDuration } from '../../../base/units/index.js'
import type { Supervisor } from '../../../scenario/index.js'
import { hangsOf, remove } from '../faults/effects.js'
import { haltNode, isHalted, isPaused, startNode } from '../fleet/nodes.js'
import { servicesOn } from '../fleet/placement.js'
import { processesOn } from '../processes/plan.js'
import { stepProcess } from '../processes/step.js'
import { noteDisturbance } from '../services/charges.js'
import { markDirty } from '../services/dirty.js'
import { configOf, protocolOf } from '../services/protocols.js'
import { FAULTS_FIRST, SUPERVISE } from '../world/events.js'
import type { NodeIndex, ProcessIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { type Life, type LifeStep, lifeOf, settingsOf } from './state.js'

declare module '../world/part.js' {
  interface Hooks {
    /** The process of node `n` was launched, or has ended. It need not have served in between. */
    launchChanged(world: World, n: NodeIndex): void
  }
}

/** Replaces the next step of a node's processes. */
function scheduleNext(world: World, n: NodeIndex, next: LifeStep, wait = 0, cause = -1): void {
  const life = lifeOf(world, n)
  if (life.handle >= 0) world.sim.cancel(life.handle)
  life.next = next
  life.cause = cause
  life.due = Math.round(world.now + wait)
  life.handle = next === 'nothing' ? -1 : world.scheduleWithin(life.due, SUPERVISE, n, FAULTS_FIRST)
}

export function onSupervise(world: World, n: NodeIndex): void {
  const life = lifeOf(world, n)
  const { next, cause } = life
  life.handle = -1
  life.next = 'nothing'
  if (cause < world.plan.sources.length) world.currentSource = cause
  if (next === 'launch') restart(world, n, cause)
  else if (next === 'listen') listen(world, n, cause)
  else if (next === 'die') kill(world, n, cause)
  else exit(world, n, cause)
}

/** Kills the processes of a node. Their supervisor restarts them. */
export function kill(world: World, n: NodeIndex, cause: number): void {
  const life = lifeOf(world, n)
  if (life.launched < 0) return
  const { supervisor } = settingsOf(world, n)
  if (supervisor !== null && world.now - life.launched >= supervisor.resetAfter) life.delay = -1
  end(world, n, cause)
  if (supervisor === null || isKeptDown(world, n)) return
  life.delay = nextDelay(supervisor, life.delay)
  if (life.delay > 0) traceNode(world, n, `is restarted in ${formatDuration(Math.round(life.delay))}`)
  scheduleNext(world, n, 'launch', life.delay, cause)
}

function exit(world: World, n: NodeIndex, cause: number): void {
  end(world, n, cause)
  resume(world, n)
}

function end(world: World, n: NodeIndex, cause: number): void {
  scheduleNext(world, n, 'nothing')
  lifeOf(world, n).launched = -1
  markDisturbed(world, n, cause)
  if (world.state.nodes[n].running) haltNode(world, n, cause)
  for (const s of hangsOf(world, n)) remove(world.state.nodes[n].pauses, s)
  world.hooks.launchChanged?.(world, n)
}

/** Asks the processes of a node to end, and kills them after `grace`. They stay down until `release`. */
export function stop(world: World, n: NodeIndex, cause: number, grace = settingsOf(world, n).grace): void {
  const node = world.state.nodes[n]
  addHold(world, n, cause)
  if (!node.running) return end(world, n, cause)
  if (node.closingBy >= 0) return
  node.closingBy = cause
  traceNode(world, n, 'is asked to stop')
  markDisturbed(world, n, cause)
  world.hooks.nodeChanged?.(world, n)
  if (isPaused(world, n)) return scheduleNext(world, n, 'exit', grace, cause)
  const asked = processesOn(world, n).filter(p => hasStopped(world, p) !== undefined)
  scheduleNext(world, n, 'exit', asked.length > 0 ? grace : Math.min(grace, draw(world, n, 'shutdown')), cause)
  for (const p of asked) stepProcess(world, p, { kind: 'stop' })
}

/** Ends a shutdown when all protocols of the node that take part in it are ready. */
export function exitIfStopped(world: World, n: NodeIndex): void {
  const { closingBy } = world.state.nodes[n]
  if (closingBy < 0 || processesOn(world, n).some(p => hasStopped(world, p) === false)) return
  scheduleNext(world, n, 'exit', 0, closingBy)
}

function hasStopped(world: World, p: ProcessIndex): boolean | undefined {
  const service = world.plan.scenario.services[world.plan.processes[p].service]
  return protocolOf(service).stopped?.(configOf(service), world.state.processes[p].state as Plain)
}

/** Removes a cause that keeps processes down. */
export function release(world: World, n: NodeIndex, cause: number): void {
  removeHold(world, n, cause)
  resume(world, n)
}

/** A hold is charged for downtime. So it changes the causes of an outage even if the node is down anyway. */
export function addHold(world: World, n: NodeIndex, cause: number): void {
  world.state.nodes[n].holds.push(cause)
  for (const s of servicesOn(world, n)) markDirty(world, s)
}

export function removeHold(world: World, n: NodeIndex, cause: number): void {
  remove(world.state.nodes[n].holds, cause)
  for (const s of servicesOn(world, n)) markDirty(world, s)
}

/** Launches processes that are down, unless they are held or their supervisor is about to restart them. */
export function resume(world: World, n: NodeIndex): void {
  const life = lifeOf(world, n)
  if (!isHalted(world, n) || life.next !== 'nothing' || isKeptDown(world, n)) return
  life.delay = -1
  life.countedUntil = 0
  launch(world, n, world.state.nodes[n].haltedBy)
}

/** Whether no start is tried. A supervisor keeps trying during a kill, but not during a stop. */
function isKeptDown(world: World, n: NodeIndex): boolean {
  const isAlone = settingsOf(world, n).supervisor === null
  return world.state.nodes[n].holds.some(s => isAlone || world.plan.sources[s]?.effect.kind !== 'kill-process')
}

function restart(world: World, n: NodeIndex, cause: number): void {
  const life = lifeOf(world, n)
  if (countStart(settingsOf(world, n).supervisor!, life, world.now)) return launch(world, n, cause)
  traceNode(world, n, 'has reached its start limit')
  // The end of a fault starts the process again. Without an active fault, the end of the interval does.
  if (world.state.nodes[n].holds.length + life.loops.length === 0)
    scheduleNext(world, n, 'launch', life.countedUntil - world.now, cause)
}

function launch(world: World, n: NodeIndex, cause: number): void {
  const { holds } = world.state.nodes[n]
  lifeOf(world, n).launched = world.now
  if (holds.length > 0) return kill(world, n, holds[0])
  const start = lifeOf(world, n).neverListens ? world.plan.from + world.plan.scenario.horizon : draw(world, n, 'start')
  scheduleNext(world, n, 'listen', start, cause)
  world.hooks.launchChanged?.(world, n)
}

function listen(world: World, n: NodeIndex, cause: number): void {
  const loop = lifeOf(world, n).loops.find(s => lengthOfRun(world, s) === 0)
  if (loop !== undefined) return kill(world, n, loop)
  markDisturbed(world, n, cause)
  startNode(world, n)
}

/** Schedules the death of running processes by a watchdog or a crash loop, or withdraws it. */
export function scheduleKill(world: World, n: NodeIndex): void {
  const { running, closingBy } = world.state.nodes[n]
  if (!running || closingBy >= 0) return
  const life = lifeOf(world, n)
  const watchdog = settingsOf(world, n).supervisor?.watchdog ?? null
  const [cause] = [...(watchdog === null ? [] : hangsOf(world, n)), ...life.loops]
  if (cause === undefined) scheduleNext(world, n, 'nothing')
  else if (life.next !== 'die' || life.cause !== cause)
    scheduleNext(world, n, 'die', lengthOfRun(world, cause) ?? watchdog ?? 0, cause)
}

function lengthOfRun(world: World, source: number): number | null {
  const { effect } = world.plan.sources[source]
  return effect.kind === 'crash-loop' ? effect.after : null
}

/** A supervisor ends with its machine, and forgets its back-off. */
export function resetSupervisor(world: World, n: NodeIndex): void {
  scheduleNext(world, n, 'nothing')
  Object.assign(lifeOf(world, n), { launched: -1, delay: -1, countedUntil: 0 })
}

/** Records that a cause acts on the services of a node now. */
export function markDisturbed(world: World, n: NodeIndex, cause: number): void {
  for (const s of servicesOn(world, n)) {
    noteDisturbance(world, s, cause)
    markDirty(world, s)
  }
}

const draw = (world: World, n: NodeIndex, what: 'start' | 'shutdown'): number =>
  sample(settingsOf(world, n)[what], world.streams.of('node', world.endpointName(n), what))

/** Adds a line about a node to the trace. */
export function traceNode(world: World, n: NodeIndex, text: string): void {
  if (world.trace.story) world.trace.record(world.now, 'story', world.endpointName(n), 'managed', { said: text })
}

/** Returns the delay that follows delay `last`, which is -1 before the first. */
function nextDelay({ firstAtOnce, delay, factor, maxDelay }: Supervisor, last: number): number {
  if (last < 0 && firstAtOnce) return 0
  return last <= 0 ? delay : Math.min(maxDelay, last * factor)
}

/** Counts a start. Returns false if it exceeds the limit. An interval begins with its first start. */
function countStart({ startLimit }: Supervisor, life: Life, now: number): boolean {
  if (startLimit === null) return true
  if (now >= life.countedUntil) {
    life.countedUntil = now + startLimit.interval
    life.starts = 0
  }
  return ++life.starts <= startLimit.burst
}
