/** Small scenarios with round figures, for tests that compare a bound with its derivation. */
import { expect } from 'vitest'
import { HOUR } from '../../../../src/base/units/index.js'
import { compile } from '../../../../src/simulate/cluster/index.js'
import { scenarioOf } from '../../../support/durability.js'

/** A pair with the shortest silence T = 3 s, the slack S = 2 s, and a failover bound F of 10 T = 30 s. */
export const STANDBY = 'standby: { heartbeat: 1s, detector: { timeout: 3s }, promotion: 0s }'

/** The timing of a fault that takes exactly 1 h in 1,000 h. */
export const HOUR_IN_1000 = 'mtbf: 999h, for: { constant: 1h }'
/** The same for each node of a group. */
export const DOWN_HOUR_IN_1000 = 'mtbf: 999h, mttr: { constant: 1h }'
export const ONCE_IN_1000_HOURS = 1 / (1000 * HOUR)

export const wholePlanOf = (text: string) => compile(scenarioOf(`calendar: plain\n${text}`))

/** The service s on the nodes n. Trials last a year of 365 days unless `rest` has a horizon. */
export const planOf = (nodes: string, service: string, rest = '') =>
  wholePlanOf(`nodes: { n: { ${nodes} } }\nservices: { s: { on: n, ${service} } }\n${rest}`)

/** The same from a steady start, where trials have each fault as often as the long run does. */
export const steadyPlanOf = (nodes: string, service: string, rest = '') =>
  planOf(nodes, service, `start: steady\n${rest}`)

/** The fault f of a plan, as it affects the first service or group of detectors. */
export function impactIn(plan, length: number) {
  const source = plan.sources.find(({ id }) => id === 'f')
  return { plan, source, effect: source.effect, length, place: 0 }
}

/** Matches a number within a relative error. An absolute one would accept any rate, as rates are per microsecond. */
export const about = (value: number, error = 1e-6) =>
  value === 0 || value === Infinity ? value : expect.closeTo(value, -Math.log10(2 * error * Math.abs(value)))

/** Matches an object that has these figures, each within a relative error. */
export const figures = (expected: Record<string, number>, error = 1e-6) =>
  expect.objectContaining(Object.fromEntries(Object.entries(expected).map(([key, n]) => [key, about(n, error)])))

export const labelled = (causes, part: string) => causes.filter(({ label }) => label.includes(part))

export const totalOf = (causes, figure: string): number => causes.reduce((sum, cause) => sum + cause[figure], 0)

/** A cause without a formula that trials have too seldom. */
export const causeWith = fields => ({
  ...{ label: 'c', rate: 0, share: 0, longest: 0, events: 1, perTrial: 0, growth: 0 },
  ...{ cutOff: false, exact: false, parts: [], assumed: 0 },
  ...fields,
})
