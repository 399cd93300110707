import { hasLongMemory, plannedCauses, type Scenario } from '../../scenario/index.js'
import { runInScenarioOf } from './crews/run-in.js'
import { parts } from './parts.js'
import { processesOf } from './processes/plan.js'
import { standbysOf } from './standby-eligibility.js'
import { merged } from './world/merged.js'
import type { Cause, ChannelName, Plan } from './world/plan.js'

/**
 * Compiles a scenario for the simulation. The function is pure. Its time is linear in the number of nodes, members and
 * fault sources.
 */
export const compile = (scenario: Scenario): Plan => withoutMessages(compileWithMessages(scenario))

/** Takes the processes from the standbys that need no messages. Returns the same plan if there are none. */
export function withoutMessages(plan: Plan): Plan {
  const standbys = standbysOf(plan)
  if (standbys.every(standby => standby === null)) return plan
  return merged<Plan>([plan, { standbys }, processesOf({ ...plan, standbys })])
}

/** Like `compile`, but every standby exchanges messages, so that a trace or an experiment can see its processes. */
export function compileWithMessages(scenario: Scenario): Plan {
  const past = runInScenarioOf(scenario)
  return planOf(scenario, past === null ? undefined : planOf(past))
}

function planOf(scenario: Scenario, runIn?: Plan): Plan {
  const causes: Cause[] = []
  const channels: ChannelName[] = []
  const firstCause: { [part: string]: number } = {}
  const firstChannel: { [part: string]: number } = {}
  const { warmup, horizon } = scenario
  const forgetful = scenario.traffic ? scenario.services.flatMap((one, s) => (hasLongMemory(one) ? [s] : [])) : []
  const base = { scenario, forgetful, from: warmup, to: warmup + horizon, causes, firstCause, channels, firstChannel }
  const plan = base as unknown as Plan
  for (const part of parts.list) {
    Object.assign(plan, part.plan?.(plan))
    firstCause[part.name] = causes.length
    for (const cause of part.causes?.(plan) ?? []) causes.push(cause)
    firstChannel[part.name] = channels.length
    for (const channel of part.channels?.(plan) ?? []) channels.push(channel)
  }
  const planned = new Set(plannedCauses(scenario))
  Object.assign(plan, { plannedCauses: new Set(causes.flatMap(({ id }, cause) => (planned.has(id) ? [cause] : []))) })
  return merged<Plan>([plan, runIn && { runIn }])
}
