/** When warnings and false alarms begin and end. */
import { exponential } from '../../../base/distributions/index.js'
import { sample } from '../../../base/random/index.js'
import { lifeLeft, speedOf } from '../faults/ageing.js'
import { memberOn, servicesOn } from '../fleet/placement.js'
import { traceNode } from '../supervisors/life.js'
import { wake } from '../world/alarm.js'
import { ALARM_ENDS, FALSE_ALARM, WARN } from '../world/events.js'
import type { ServiceIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { type MonitorState, monitorsOn } from './state.js'

const monitorOf = (world: World, s: SourceIndex): MonitorState | undefined => world.state.prevention?.monitors[s]

const streamOf = (world: World, s: SourceIndex, purpose: string) =>
  world.streams.of('fault', world.plan.sources[s].id, purpose)

/**
 * Keeps the warning `lead` before the end of the lifetime, which moves when the ageing stops or changes its speed. A
 * shorter lifetime is announced at once.
 */
export function scheduleWarning(world: World, s: SourceIndex): void {
  const monitor = monitorOf(world, s)
  if (monitor === undefined || monitor.isAnnounced) return
  cancelWarning(world, monitor)
  const { stage, due } = world.state.sources[s]
  if (stage !== 'ageing') return
  const lead = drawLead(world, s, monitor)
  if (lead === 0) return
  monitor.handle = world.scheduleWithin(due - lead, WARN, s)
  if (monitor.handle >= 0) monitor.warnAt = Math.max(world.now, Math.round(due - lead))
}

/** Draws once for each lifetime. Both numbers are always drawn, so that variants with another share have the same. */
function drawLead(world: World, s: SourceIndex, monitor: MonitorState): number {
  if (monitor.lead !== null) return monitor.lead
  const { share, lead } = world.plan.warnings.get(s)!
  const stream = streamOf(world, s, 'warning')
  const chance = stream.unit()
  const length = sample(lead, stream)
  monitor.lead = chance < share ? Math.min(length, Number.MAX_SAFE_INTEGER) : 0
  return monitor.lead
}

/**
 * Adds the next times at which the monitor of a source may act. A standby other than `service` may wake its node at any
 * time, which brings the warning nearer.
 */
export function findWarnings(world: World, s: SourceIndex, service: ServiceIndex, at: number[]): void {
  const monitor = monitorOf(world, s)
  if (monitor === undefined) return
  for (const time of [monitor.warnAt, monitor.alarmAt, monitor.alarmUntil]) if (time >= 0) at.push(time)
  const { stage } = world.state.sources[s]
  if (monitor.isAnnounced || speedOf(world, s) === 1 || (stage !== 'ageing' && stage !== 'suspended')) return
  if (world.plan.dormancy!.roles[world.plan.sources[s].node].some(role => role.s !== service))
    at.push(Math.round(world.now + Math.max(0, lifeLeft(world, s) - drawLead(world, s, monitor))))
}

function cancelWarning(world: World, monitor: MonitorState): void {
  if (monitor.handle >= 0) world.sim.cancel(monitor.handle)
  monitor.handle = monitor.warnAt = -1
}

export function onWarn(world: World, s: SourceIndex): void {
  const monitor = monitorOf(world, s)!
  monitor.handle = monitor.warnAt = -1
  monitor.isAnnounced = true
  if (world.plan.dormancy !== undefined) world.state.sources[s].keptSpeed = speedOf(world, s)
  traceNode(world, world.plan.sources[s].node, 'is warned of its failure')
  noteChange(world, s, 'announced')
}

/** A warning outlasts the start of its failure, so that a drained member gets no requests until it is repaired. */
export function noteFault(world: World, s: SourceIndex, isActive: boolean): void {
  const monitor = monitorOf(world, s)
  if (monitor === undefined) return
  if (isActive) {
    cancelWarning(world, monitor)
    monitor.lead = null
    if (world.plan.dormancy !== undefined) delete world.state.sources[s].keptSpeed
  } else if (monitor.isAnnounced) {
    monitor.isAnnounced = false
    noteChange(world, s, null)
    scheduleWarning(world, s)
  }
}

export function scheduleFalseAlarm(world: World, s: SourceIndex): void {
  const { falseEvery } = world.plan.warnings.get(s)!
  if (falseEvery === undefined) return
  const at = Math.round(world.now + sample(exponential(falseEvery), streamOf(world, s, 'false-alarm')))
  monitorOf(world, s)!.alarmAt = world.scheduleWithin(at, FALSE_ALARM, s) < 0 ? -1 : at
}

/** A false alarm during another one prolongs it. A node that is down has none. */
export function onFalseAlarm(world: World, s: SourceIndex): void {
  const monitor = monitorOf(world, s)!
  const { node } = world.plan.sources[s]
  const length = sample(world.plan.warnings.get(s)!.lead, streamOf(world, s, 'false-alarm'))
  scheduleFalseAlarm(world, s)
  if (!world.state.nodes[node].running) return
  const until = Math.min(world.plan.to + 1, Math.round(world.now + length))
  if (until > monitor.alarmUntil) {
    monitor.alarmUntil = until
    world.scheduleWithin(until, ALARM_ENDS, s)
  }
  traceNode(world, node, 'has a false alarm')
  noteChange(world, s, 'falseAlarms')
}

export function onAlarmEnd(world: World, s: SourceIndex): void {
  const monitor = monitorOf(world, s)!
  if (monitor.alarmUntil !== world.now) return
  monitor.alarmUntil = -1
  traceNode(world, world.plan.sources[s].node, 'is cleared of its false alarm')
  noteChange(world, s, null)
}

/** Updates the warned members of the services on the node of a source. */
function noteChange(world: World, source: SourceIndex, count: 'announced' | 'falseAlarms' | null): void {
  const { node } = world.plan.sources[source]
  const { services, alarm } = world.state.prevention!
  const isWarned = monitorsOn(world, node).some(({ isAnnounced, alarmUntil }) => isAnnounced || alarmUntil >= 0)
  for (const s of servicesOn(world, node)) {
    const own = services[s]
    if (own === undefined) continue
    if (count !== null) own.tally[count]++
    const m = memberOn(world, s, node)
    if (isWarned === own.warned.includes(m)) continue
    if (isWarned) own.warned.push(m)
    else own.warned.splice(own.warned.indexOf(m), 1)
    own.changedAt = world.now
    wake(world, alarm)
  }
}
