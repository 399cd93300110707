import type { Estimate, RunResult, UnplannedResult } from '../../index.js'
import { withForcedFigures } from './forcing-facts.js'
import { withLeadingFigures } from './maintenance.js'

const withoutInterval = (estimate: Estimate): Estimate => ({ ...estimate, low: estimate.value, high: estimate.value })

const printed = <T extends UnplannedResult>(one: T): T =>
  one.exact ? { ...one, unavailability: withoutInterval(one.unavailability) } : one

/** A result as it is printed: an exact figure has no confidence interval, and figures count what their targets count. */
export function withExactFigures(result: RunResult): RunResult {
  return withLeadingFigures({
    ...result,
    services: result.services.map(one => ({
      ...printed(withForcedFigures(one)),
      ...(one.formula !== undefined && {
        unavailability: withoutInterval({ ...one.unavailability, value: one.formula }),
      }),
      ...(one.unplanned && { unplanned: printed(one.unplanned) }),
    })),
    expectations: result.expectations.map(one =>
      one.exact && one.observed !== null ? { ...one, observed: withoutInterval(one.observed) } : one,
    ),
  })
}
