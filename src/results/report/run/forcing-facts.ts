/** Services whose figures come from importance sampling. */
import type { ServiceResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted, duration, durationInterval } from '../format/numbers.js'

/** The service with the expected downtime in place of what its trials had. */
export function withForcedFigures(service: ServiceResult): ServiceResult {
  if (service.forcing === undefined) return service
  const { downtime, phases, causes, equalCauses } = service.forcing
  return { ...service, downtime, phases, equalCauses, causes: causes.map(cause => ({ ...cause, outages: 0 })) }
}

export const sideRunsText = (sideRuns: number): string => `${counted(sideRuns, 'run')} with forced failures`

/** @param year its length in the scenario's calendar */
export function forcingFacts({ forcing, outages }: ServiceResult, year: number): Fact[] {
  if (forcing === undefined) return []
  const { outagesPerYear: rate, meanOutage, sideRuns } = forcing
  const between = { ...rate, value: year / rate.value, low: year / rate.high, high: year / rate.low }
  return [
    { label: 'outages', value: `${outages.count || 'none'} in the trials; estimated from ${sideRunsText(sideRuns)}` },
    { label: 'MTTR', value: duration(meanOutage) },
    // A rate that may be zero puts no upper end on the time between outages.
    { label: 'MTBF', value: rate.low > 0 ? durationInterval(between) : `at least ${duration(between.low)}` },
  ]
}
