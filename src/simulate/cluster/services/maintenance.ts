/** Divides the downtime of a service into maintenance and the rest. */
import {
  type Charge,
  type ChargeSets,
  type FailingShares,
  observe,
  type ServiceCondition,
} from '../../tallies/index.js'
import type { ServiceIndex } from '../world/indices.js'
import { lostOn, sharesOfSets } from './failing-shares.js'
import { keeping } from './fault-paths.js'
import { partialOutageOf } from './partial-outages.js'
import type { ConditionWorld } from './service-world.js'

const UP: ServiceCondition = { up: true, degraded: false, sets: [] }

/** Records the current condition of a service in its ledgers of planned and of unplanned downtime. */
export function observeMaintenance(world: ConditionWorld, s: ServiceIndex): void {
  const { now, plan } = world
  const { up, charges: sets, partial, maintenance } = world.state.services[s]
  if (maintenance === undefined) return
  const { planned, unplanned } = maintenance
  const isPlanned = ({ cause }: Charge): boolean => plan.plannedCauses.has(cause)
  // The end of any one set would bring the service back. So maintenance alone keeps it down if it is in all of them.
  const isPlannedOutage = (causes: ChargeSets): boolean => causes.every(set => set.some(isPlanned))
  if (!up && isPlannedOutage(sets)) {
    observe(planned, now, { ...UP, up: false, sets })
    observe(unplanned, now, UP)
    // An outage that lasts through maintenance stays one outage.
    if (unplanned.open !== null && !sets.flat().every(isPlanned)) observe(unplanned, now, { ...UP, failing: [] })
    return
  }
  const outage = up ? partial : plan.errorSources.length > 0 ? partialOutageOf(world, s) : undefined
  const paths = outage?.paths ?? []
  const plannedShare = lostOn(
    world,
    paths.map(path => keeping(path, source => plan.plannedCauses.has(source), isPlannedOutage)),
  )
  const failing = outage?.failing ?? []
  observe(planned, now, partly(failing.filter(isPlanned), plannedShare))
  if (!up && plannedShare === 0) return observe(unplanned, now, { ...UP, up: false, sets })
  const others = up ? failing.filter(charge => !isPlanned(charge)) : sharesOfSets(sets)
  observe(unplanned, now, partly(others, (up ? (partial?.share ?? 0) : 1) - plannedShare))
}

/** A partial outage of this share, divided among the charges in their proportion. */
function partly(failing: FailingShares, share: number): ServiceCondition {
  const whole = failing.reduce((sum, charge) => sum + charge.share, 0)
  if (whole === 0 || share <= 0) return UP
  return { ...UP, failing: failing.map(charge => ({ ...charge, share: (share * charge.share) / whole })) }
}
