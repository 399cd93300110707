/** Which plans are replayed, and the plans that record their subsystems. */
import type { Scenario } from '../../../scenario/index.js'
import { compile } from '../compile.js'
import { fitsFastPath } from '../fast-path/eligibility.js'
import { merged } from '../world/merged.js'
import type { Plan } from '../world/plan.js'
import { type Division, divisionOf } from './subsystems.js'

/** With fewer nodes, the fast path simulates a trial about as quickly as it is replayed. */
const FEW_NODES = 50

/** Null if its trials must be simulated whole, or if a replay would gain nothing. */
export function divisionToReplay(plan: Plan): Division | null {
  // The time to a first outage follows the faults behind a service, which a recording lacks.
  if (plan.firstOutages.length > 0) return null
  if (plan.scenario.nodes.length < FEW_NODES && fitsFastPath(plan)) return null
  const division = divisionOf(plan.scenario)
  return division !== null && division.subsystems.length > 1 ? division : null
}

const keeping = new WeakMap<Plan, Plan>()

/** The same plan, whose trials can be given to `recordingOf`. */
export function keepingHistory(plan: Plan): Plan {
  if (!keeping.has(plan)) keeping.set(plan, merged<Plan>([plan, { keepsHistory: true }]))
  return keeping.get(plan)!
}

export const recordingPlanOf = (excerpt: Scenario): Plan => keepingHistory(compile(excerpt))
