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
    findBoundaries({ state: { control, restarts, replacements }, now, plan }, { kind, index, nodes }, at) {
      const own = [...restarts.keys()].filter(r => mayReach(plan, r, nodes))
      if (control.handle >= 0 && own.length + replacements.length > 0) at.push(control.at)
      for (const r of own) {
        const restart = plan.scenario.restarts![r]
        if (mayGoOnAtAnyTime(restart, restarts[r], now, kind === 'service' && index === restart.service)) at.push(now)
      }
      // A replacement may wait for an election, which a watch does not see.
      if (
        kind === 'watch' &&
        replacements.some(({ change, lostAt }) => change !== null || lostAt.some(since => since >= 0))
      )
        at.push(now)
    },
  },
}

/**
 * Whether the next step of a restart has no known time. Otherwise the alarm has it.
 *
 * @param isOwn whether the group is the restarted service. A switchover waits for changes of that group, which no leap skips.
 */
function mayGoOnAtAnyTime({ atOnce }: Restart, { turns, waiting }: RestartState, now: number, isOwn: boolean): boolean {
  // A primary that waits for its turn may lose its role, and then take a free place.
  if (!isOwn && waiting.length > 0 && turns.length < atOnce) return true
  return turns.some(({ stage, until }) => (stage === 'switching' ? !isOwn : until <= now))
}

/** Whether rolling restart `r` may affect these nodes. */
function mayReach({ scenario }: Plan, r: number, nodes: readonly number[]): boolean {
  const { members } = scenario.services[scenario.restarts![r].service]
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
