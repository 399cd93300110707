import type { Estimate, RunResult, ServiceResult, UnplannedResult } from '../../index.js'
import { withForcedFigures } from './forcing-facts.js'
import { withLeadingFigures } from './maintenance.js'

const withoutInterval = (estimate: Estimate): Estimate => ({ ...estimate, low: estimate.value, high: estimate.value })

const printed = <T extends UnplannedResult>(one: T): T =>
  one.exact ? { ...one, unavailability: withoutInterval(one.unavailability) } : one

/** The service with the downtime and causes of its formula. Its phases keep the shares that the trials had. */
function withFormulaCauses(service: ServiceResult): ServiceResult {
  const { formula, formulaCauses, measured } = service
  if (formula === undefined || formulaCauses === undefined) return service
  const downtime = formula * measured
  const causes = formulaCauses.map(({ ids, label, share, planned }) => ({
    ...(planned && { planned }),
    id: ids[0],
    label,
    downtime: share * downtime,
    outages: 0,
  }))
  const scale = service.downtime === 0 ? 0 : downtime / service.downtime
  const phases = Object.fromEntries(Object.entries(service.phases).map(([phase, time]) => [phase, time * scale]))
  return { ...service, downtime, causes, equalCauses: formulaCauses, phases: { ...service.phases, ...phases } }
}

/** A result as it is printed: an exact figure has no confidence interval, and figures count what their targets count. */
export function withExactFigures(result: RunResult): RunResult {
  return withLeadingFigures({
    ...result,
    services: result.services.map(one => ({
      ...printed(withFormulaCauses(withForcedFigures(one))),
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
