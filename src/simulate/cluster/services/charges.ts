import type { ChargePhase } from '../../../base/units/index.js'
import type { Charge, ChargeSets } from '../../tallies/index.js'
import { hasFault } from '../faults/state.js'
import type { ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import type { ConditionWorld } from './service-world.js'

declare module '../world/part.js' {
  interface Hooks {
    /** A fault, an order or a controller disturbs a service. */
    disturbed(world: World, service: ServiceIndex, cause: number): void
  }
}

/**
 * The condition of a service without its dependencies. `sets` has the causes of an outage and is empty when the service
 * is up.
 */
export interface OwnCondition {
  readonly up: boolean
  readonly sets: ChargeSets
}

/** For each service, whether it is up, and the causes if it is not. */
export type Conditions = readonly { readonly up: boolean; readonly charges: ChargeSets }[]

/**
 * Returns the phase of an outage that a fault's repair is in. While a node boots after the fault, the phase is
 * `restore`. So is that of an operation.
 */
export function phaseOf(world: ConditionWorld, s: SourceIndex): ChargePhase {
  const { sources } = world.state
  return s < sources.length && hasFault(sources[s]) ? world.plan.sources[s].repair[sources[s].step].phase : 'restore'
}

export const chargeFor = (world: ConditionWorld, s: SourceIndex): Charge => ({ cause: s, phase: phaseOf(world, s) })

/** The causes of downtime for which neither a fault nor an operator's order is responsible. */
export const causes = [
  { id: 'false-suspicion', label: 'false suspicion' },
  { id: 'start-up', label: 'start-up' },
]

/** Returns the cause number of a suspicion without a fault. */
export const falseSuspicion = (plan: Plan): number => plan.firstCause.services
/** Returns the cause number of the time before a service first comes up. */
export const startUp = (plan: Plan): number => plan.firstCause.services + 1

/**
 * Records that `cause` disturbs a service now. If the service loses its leader within its settling time, the outage is
 * charged to this cause.
 */
export function noteDisturbance(world: World, service: ServiceIndex, cause: number): void {
  const state = world.state.services[service]
  state.lastDisturbance = cause
  state.disturbedAt = world.now
  world.hooks.disturbed?.(world, service, cause)
}
