import type { Restart } from '../../../scenario/index.js'
import { beginLook, wake } from '../world/alarm.js'
import { CONTROL } from '../world/events.js'
import type { Part } from '../world/part.js'
import type { Plan } from '../world/plan.js'
import { continueReplacing, parkSpares } from './replacements.js'
import { continueRestart } from './restarts.js'
import type { ReplacementState, RestartState } from './state.js'
import { findSwitchovers, isSwitching } from './switchovers.js'

/** Rolling restarts, and replacements of lost voters. */
export const controllers: Part = {
  name: 'controllers',
  isUsed: ({ scenario }) =>
    scenario.restarts !== undefined || scenario.services.some(({ replacement }) => replacement !== undefined),
  causes: ({ scenario: { restarts = [], services } }) => [
    ...restarts.map(({ id }) => ({ id: `operations/${id}`, label: id })),
    ...services
      .filter(({ replacement }) => replacement !== undefined)
      .flatMap(({ id }) => [
        { id: `replacement/${id}`, label: `${id}: replacement` },
        { id: `replacement/${id}/gone`, label: `${id}: gone but counted` },
      ]),
  ],
  state: plan => ({
    control: { kind: CONTROL, handle: -1, at: 0 },
    restarts: (plan.scenario.restarts ?? []).map(() => ({ next: 0, waiting: [], turns: [] })),
    replacements: firstReplacements(plan),
  }),
  events: {
    [CONTROL](world) {
      beginLook(world, world.state.control)
      for (const r of world.state.restarts.keys()) continueRestart(world, r)
      for (const state of world.state.replacements) continueReplacing(world, state)
    },
  },
  hooks: {
    start(world) {
      for (const state of world.state.replacements) parkSpares(world, state)
    },
    settle(world) {
      const { restarts, replacements, control } = world.state
      if (restarts.length + replacements.length > 0) wake(world, control)
    },
    workEnded(world, s) {
      if (isSwitching(world, s)) wake(world, world.state.control)
    },
    findLeadMoves: findSwitchovers,
    findBoundaries({ state: { control, restarts, replacements, services }, now, plan }, { kind, index, nodes }, at) {
      const own = [...restarts.keys()].filter(r => isOnAny(plan, plan.scenario.restarts![r].service, nodes))
      const replacing = replacements.filter(({ service }) => isOnAny(plan, service, nodes))
      const awaited: number[] = []
      // A later alarm may be for another service, which must not change the history of this one.
      if (control.handle >= 0 && control.at <= now && own.length + replacing.length > 0) at.push(control.at)
      for (const r of own) {
        const restart = plan.scenario.restarts![r]
        for (const time of timesOfRestart(plan, restart, restarts[r])) awaited.push(time)
        if (mayGoOnAtAnyTime(restart, restarts[r], now, kind === 'service' && index === restart.service)) at.push(now)
      }
      for (const one of replacing)
        if (services[one.service].ownUp) for (const time of timesOfReplacement(plan, one)) awaited.push(time)
      for (const time of awaited) if (time > now && time <= plan.to) at.push(Math.ceil(time))
      // A replacement may wait for an election, which a watch does not see.
      if (
        kind === 'watch' &&
        replacing.some(({ change, lostAt }) => change !== null || lostAt.some(since => since >= 0))
      )
        at.push(now)
    },
  },
}

/** The times for which `continueRestart` sets the alarm, unless they have passed. */
function timesOfRestart({ from }: Plan, { times }: Restart, { turns, waiting, next }: RestartState): number[] {
  const isIdle = turns.length + waiting.length === 0
  return isIdle ? [from + (times[next] ?? Infinity)] : turns.flatMap(({ until, drainAt }) => [until, drainAt])
}

/** The same for `continueReplacing`. */
function timesOfReplacement({ scenario }: Plan, { service, change, lostAt }: ReplacementState): number[] {
  const { after } = scenario.services[service].replacement!
  return change === null ? lostAt.filter(since => since >= 0).map(since => since + after) : [change.askAt]
}

/**
 * Whether the next step of a restart has no known time.
 *
 * @param isOwn whether the group is the restarted service. A switchover waits for changes of that group, which no leap skips.
 */
function mayGoOnAtAnyTime({ atOnce }: Restart, { turns, waiting }: RestartState, now: number, isOwn: boolean): boolean {
  // A primary that waits for its turn may lose its role, and then take a free place.
  if (!isOwn && waiting.length > 0 && turns.length < atOnce) return true
  return turns.some(({ stage, until }) => (stage === 'switching' ? !isOwn : until <= now))
}

/** Whether service `s` has a member on one of these nodes. */
function isOnAny({ scenario }: Plan, s: number, nodes: readonly number[]): boolean {
  const { members } = scenario.services[s]
  return nodes.some(n => members.includes(n))
}

function firstReplacements({ scenario: { services, restarts = [] }, firstCause }: Plan): ReplacementState[] {
  return [...services.keys()]
    .filter(s => services[s].replacement !== undefined)
    .map((service, i) => ({
      service,
      cause: firstCause.controllers + restarts.length + 2 * i,
      lostAt: services[service].members.map(() => -1),
      spares: [],
      gone: [],
      change: null,
    }))
}
