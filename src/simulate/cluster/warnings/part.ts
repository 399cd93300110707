import { isProtocol } from '../../../scenario/index.js'
import { beginLook, wake } from '../world/alarm.js'
import { assertSame } from '../world/assert-same.js'
import { ALARM_ENDS, FALSE_ALARM, PREVENT, WARN } from '../world/events.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import { drainWarned } from './drains.js'
import { countHandOver, findHandOver, moveLeadership, noteStop } from './hand-overs.js'
import {
  findWarnings,
  noteFault,
  onAlarmEnd,
  onFalseAlarm,
  onWarn,
  scheduleFalseAlarm,
  scheduleWarning,
} from './monitors.js'
import { causes, firstMonitor, firstPrevention, type Prevention, warningsPlanOf } from './state.js'

/** Heartbeats that are simulated after a change, because the members learn of it from them. */
const ROUNDS = 3

const isBusy = ({ warned, handled }: Prevention): boolean => warned.length + handled.length > 0

/** Warnings before failures, false alarms, and the hand-overs and drains that follow. */
export const warnings: Part = {
  name: 'warnings',
  isUsed: plan => plan.preventing.length > 0,
  plan: warningsPlanOf,
  causes: ({ preventing }) => (preventing.length === 0 ? [] : causes),
  state: plan =>
    plan.preventing.length === 0
      ? {}
      : {
          prevention: {
            alarm: { kind: PREVENT, handle: -1, at: 0 },
            monitors: Object.fromEntries([...plan.warnings.keys()].map(s => [s, firstMonitor()])),
            services: Object.fromEntries(plan.preventing.map(s => [s, firstPrevention()])),
          },
        },
  events: {
    [WARN]: (world, { target }) => onWarn(world, target),
    [FALSE_ALARM]: (world, { target }) => onFalseAlarm(world, target),
    [ALARM_ENDS]: (world, { target }) => onAlarmEnd(world, target),
    [PREVENT]: onPrevent,
  },
  hooks: {
    release(world) {
      for (const s of world.plan.warnings.keys()) scheduleFalseAlarm(world, s)
    },
    ageingChanged: scheduleWarning,
    faultApplied: noteFault,
    nodeStopped(world, n) {
      if (world.state.prevention !== undefined) noteStop(world, n)
    },
    settle(world) {
      const { prevention } = world.state
      if (prevention === undefined) return
      for (const s of world.plan.preventing) {
        countHandOver(world, s, prevention.services[s])
        if (isBusy(prevention.services[s])) wake(world, prevention.alarm)
      }
    },
    findLeadMoves: findHandOver,
    findBoundaries(world, { kind, index, sources, period }, at) {
      const { now } = world
      const { prevention } = world.state
      if (prevention === undefined) return
      for (const s of sources) findWarnings(world, s, kind === 'service' ? index : -1, at)
      const own = kind === 'service' ? prevention.services[index] : undefined
      if (own === undefined) return
      if (own.orders > 0 && own.retryAt > now) at.push(own.retryAt)
      if (own.changedAt >= 0 && now < own.changedAt + ROUNDS * period) at.push(now)
    },
  },
  check({ state: { prevention, sources }, plan }) {
    for (const s of plan.warnings.keys()) {
      const { handle, lead, isAnnounced } = prevention!.monitors[s]
      const isDue = sources[s].stage === 'ageing' && !isAnnounced && lead !== null && lead > 0
      assertSame(
        `whether a warning of ${plan.sources[s].id} is pending`,
        handle >= 0,
        isDue && Math.round(sources[s].due - lead) <= plan.to,
      )
    }
  },
}

function onPrevent(world: World): void {
  const { alarm, services } = world.state.prevention!
  beginLook(world, alarm)
  for (const s of world.plan.preventing) {
    const { redundancy } = world.plan.scenario.services[s]
    if (!isBusy(services[s])) services[s].orders = 0
    else if (!isProtocol(redundancy)) drainWarned(world, s, services[s], redundancy.needs)
    else moveLeadership(world, s, services[s])
  }
}
