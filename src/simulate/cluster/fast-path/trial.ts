/**
 * Plain systems have a second loop, for nodes, domains, faults, k of n and standbys without messages. A test on generated
 * scenarios checks that it gives the same trials as the world. For standbys and partial outages it calls the world's
 * rules, which need only a `ServiceWorld`. `eligibility.ts` lists what it knows, so a new key of the plan turns it off.
 * The first trial and all traces use the world.
 */
import type { TrialSummary } from '../../tallies/index.js'
import type { Plan } from '../world/plan.js'
import { fitsFastPath } from './eligibility.js'
import { FastPath } from './loop.js'

/** The loops of each plan that are not in a trial; null if the plan does not fit. Trials may pause and overlap. */
const idle = new WeakMap<Plan, FastPath[] | null>()

/**
 * Runs a trial on the fast path, and pauses after every `events` events. Returns null if the general world must run it:
 * the plan does not fit, or the trial has more events than the scenario allows.
 */
export function* fastTrial(
  plan: Plan,
  seed: string,
  trial: number,
  events: number,
): Generator<undefined, TrialSummary | null> {
  if (!idle.has(plan)) idle.set(plan, fitsFastPath(plan) ? [] : null)
  const loops = idle.get(plan)
  if (!loops) return null
  const loop = loops.pop() ?? new FastPath(plan)
  const limit = plan.scenario.limits.eventsPerTrial
  loop.start(seed, trial)
  for (let until = events; !loop.run(Math.min(until, limit)); until += events) {
    if (until >= limit) return null
    yield
  }
  const summary = loop.summarise()
  loops.push(loop)
  return summary
}
