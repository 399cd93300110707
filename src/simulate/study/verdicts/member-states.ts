/**
 * The share of time for which members of a service are away or slow. Faults and operations at given times overlap as
 * their times say, each with its mean length. All others are independent of each other.
 */
import type { Plan } from '../../cluster/index.js'
import { remembered } from '../unseen/index.js'
import { type Disturbance, disturbancesOf, type ServingState } from './member-disturbances.js'

/** The shares add up to 1. */
type States = readonly ServingState[]

const WELL: ServingState = { share: 1, away: 0, slowdown: 1 }
const NEGLIGIBLE = 1e-12
const SLOWEST = 1e6

/** Two digits of a slowdown are enough, and keep the number of states small. */
function merged(states: States): States {
  const byKey = new Map<string, ServingState>()
  for (const { share, away, slowdown } of states) {
    const rounded = Number(Math.min(SLOWEST, slowdown).toPrecision(2))
    const key = `${away} ${rounded}`
    byKey.set(key, { away, slowdown: rounded, share: share + (byKey.get(key)?.share ?? 0) })
  }
  return [...byKey.values()].filter(({ share }) => share > NEGLIGIBLE)
}

const together = (first: States, second: States): States =>
  merged(
    first.flatMap(a =>
      second.map(b => ({ share: a.share * b.share, away: a.away + b.away, slowdown: a.slowdown * b.slowdown })),
    ),
  )

function statesBySchedule(all: readonly Disturbance[], horizon: number): States {
  const edges = all.flatMap(({ when }, i) =>
    (typeof when === 'number' ? [] : when).flatMap(({ from, to }) => [
      { at: Math.min(horizon, from), i, step: 1 },
      { at: Math.min(horizon, to), i, step: -1 },
    ]),
  )
  const running = new Map<number, number>()
  const parts: States[] = []
  let since = 0
  const endPart = (at: number): void => {
    const well: States = [{ ...WELL, share: (at - since) / horizon }]
    if (at > since) parts.push(running.keys().reduce((states, i) => together(states, all[i].states), well))
    since = at
  }
  for (const { at, i, step } of edges.sort((a, b) => a.at - b.at)) {
    endPart(at)
    running.set(i, (running.get(i) ?? 0) + step)
    if (running.get(i) === 0) running.delete(i)
  }
  endPart(horizon)
  return merged(parts.flat())
}

interface MemberStates {
  readonly states: States
  /** The most members that are away in the schedule, and by the largest one of the other faults and operations. */
  readonly mostAway: number
}

const known = remembered<MemberStates>()

const mostAwayIn = (states: States): number => states.reduce((most, { away }) => Math.max(most, away), 0)

const forShareOfTime = (states: States, share: number): States => [
  { ...WELL, share: 1 - share },
  ...states.map(one => ({ ...one, share: one.share * share })),
]

export const memberStatesOf = (plan: Plan, s: number): MemberStates =>
  known(plan, `${s}`, () => {
    const all = disturbancesOf(plan, s)
    const bySchedule = statesBySchedule(all, plan.scenario.horizon)
    const others = all.flatMap(({ states, when }) => (typeof when === 'number' ? [forShareOfTime(states, when)] : []))
    return {
      states: others.reduce(together, bySchedule),
      mostAway: mostAwayIn(bySchedule) + mostAwayIn(others.flat()),
    }
  })
