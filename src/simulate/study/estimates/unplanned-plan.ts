import { unplannedTargets } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { ServiceOrBatch } from './batch.js'

const plans = new WeakMap<Plan, Plan>()

/** The plan whose targets are those on unplanned downtime. */
export function unplannedPlanOf(plan: Plan): Plan {
  if (!plans.has(plan))
    plans.set(plan, { ...plan, scenario: unplannedTargets(plan.scenario), withoutMaintenance: true })
  return plans.get(plan)!
}

/** A service with only its unplanned outages. It is the same if nothing is planned. */
export function unplannedOf(service: ServiceOrBatch): ServiceOrBatch {
  const { unplanned, failovers, failoversCutShort } = service
  return unplanned === undefined ? service : { ...unplanned, failovers, failoversCutShort, decisions: [], dual: 0 }
}
