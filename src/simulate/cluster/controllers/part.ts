import { beginLook, wake } from '../world/alarm.js'
import { CONTROL } from '../world/events.js'
import type { Part } from '../world/part.js'
import type { Plan } from '../world/plan.js'
import { continueReplacing, parkSpares } from './replacements.js'
import { continueRestart } from './restarts.js'
import type { ReplacementState } from './state.js'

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
    findBoundaries({ state: { control, restarts, replacements }, now, plan }, { kind, nodes }, at) {
      const own = restarts.filter((_, r) => mayReach(plan, r, nodes))
      if (control.handle >= 0 && own.length + replacements.length > 0) at.push(control.at)
      // The next member leaves when another has started, which may be outside the group.
      if (own.some(({ turns }) => turns.length > 0)) at.push(now)
      // A replacement may wait for an election, which a watch does not see.
      if (
        kind === 'watch' &&
        replacements.some(({ change, lostAt }) => change !== null || lostAt.some(since => since >= 0))
      )
        at.push(now)
    },
  },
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
