/**
 * The autoscaler in trials without requests. It gets the busy share of its pods by formula, and it rests while neither
 * the load nor the pods change. Replays with requests use it too where it is known to be right, so that they have the pods of their trial.
 */
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { type Autoscaler, busySlotsPerRequest } from '../../../scenario/index.js'
import { LoadProfile } from '../traffic/load-profile.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import { tickFrom } from './requeue.js'
import { type SetState, slotsOf } from './state.js'

interface LoadOfSets {
  readonly profile: LoadProfile
  /** By set and workload of clients: the time for which one request occupies a whole pod. */
  readonly work: readonly (readonly number[])[]
}

const known = new WeakMap<Plan, LoadOfSets>()

function loadIn(plan: Plan): LoadOfSets {
  if (!known.has(plan)) {
    const { scenario } = plan
    const profile = new LoadProfile(scenario)
    const work = scenario.kubernetes!.sets.map((_, set) =>
      profile.workloads.map(w => busySlotsPerRequest(scenario, set, w)),
    )
    known.set(plan, { profile, work })
  }
  return known.get(plan)!
}

/** By Little's law, over the last period. Requests are spread over the pods in the endpoints, also over those that are lost. */
export function expectBusyShare(world: World, set: SetState, period: number): number {
  const { profile, work } = loadIn(world.plan)
  const now = world.now - world.plan.from
  let busy = 0
  profile.walk(Math.max(0, now - period), now, (rates, from, to) => {
    busy += (sum(rates.map((rate, i) => rate * work[set.index][i])) * (to - from)) / SECOND
  })
  const listed = slotsOf(world, set.index).filter(({ node }) => !world.state.nodes[node].unlisted).length
  return Math.min(1, busy / period / Math.max(1, listed))
}

/** Leaves out the decisions up to the next change of the load, or until a higher advice expires. */
export function beginRest(world: World, set: SetState, { period, window }: Autoscaler): void {
  const { now, plan } = world
  const expiry = set.advice.length > 1 ? set.advice[0].at + window : plan.to + 1
  const until = Math.min(
    expiry,
    plan.from + loadIn(plan).profile.nextChange(now - period - plan.from, plan.to - plan.from),
  )
  if (until <= set.decideAt) return
  set.restsSince = now
  set.decideAt = tickFrom(until, now, period)
}

/** Whatever reconciles the set may have changed its pods. The decisions that were left out would have repeated the last advice. */
export function endRest({ now }: World, set: SetState, { period }: Autoscaler): void {
  if (set.restsSince === undefined || now === set.restsSince) return
  set.decideAt = tickFrom(now, set.restsSince, period)
  set.advice = set.advice.map((one, i, all) => (i < all.length - 1 ? one : { ...one, at: set.decideAt - period }))
  delete set.restsSince
}
