import { type Scenario, serviceStruck } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { anyAmongSources } from '../estimates/needed-services.js'
import { strikesByChance } from '../estimates/random-faults.js'
import { stopsServing } from './determined.js'

const hasOperations = ({ operations = [], restarts = [], kubernetes }: Scenario): boolean =>
  operations.length + restarts.length + (kubernetes?.orders.length ?? 0) > 0

/** Whether the scenario has faults or operations, and all of them happen at given times. */
export function isScripted({ scenario, sources }: Plan): boolean {
  return !sources.some(strikesByChance) && (sources.length > 0 || hasOperations(scenario))
}

const hasTimedSource = anyAmongSources(
  ({ lifetime }, _, { scenario }) => lifetime === null || (scenario.start === 'new' && lifetime.kind !== 'exponential'),
)

/** Whether the expected downtime of a service depends on the time: its parts age, or faults come at given times. */
export const variesOverTime = (plan: Plan, s: number): boolean =>
  hasOperations(plan.scenario) || hasTimedSource(plan, s)

/** Whether a random fault can fail requests of the service or of a hard dependency, or stop or cut off a member. */
export const hasRandomOutages = anyAmongSources(
  source => strikesByChance(source) && (stopsServing(source) || serviceStruck(source.effect) >= 0),
)
