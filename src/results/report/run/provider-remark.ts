/** An SLA covers all that can go wrong at a provider, and a file only what its author has thought of. So rented parts look worse. */
import { kindsOf, type ServiceResult } from '../../index.js'
import type { Ranking } from '../document/blocks.js'

export type ServiceCauses = Pick<ServiceResult, 'id' | 'causes' | 'equalCauses'>

/** From this share of the downtime on, the difference can mislead a choice between rented parts and one's own. */
export const MUCH_OF_PROVIDERS = 0.25

export const WHOLE_SLA = 'providers are charged their whole SLA, but your own parts have only the faults in this file'

/** One remark if providers cause much of the downtime, unless the service is such a provider itself. */
export function providerRemarks(service: ServiceCauses): string[] {
  const { id, equalCauses = [] } = service
  if (equalCauses.some(({ fault }) => fault?.isProvider && fault.parts[0] === id)) return []
  return kindsOf(service).some(({ kind, share }) => kind === 'providers' && share >= MUCH_OF_PROVIDERS)
    ? [WHOLE_SLA]
    : []
}

export function withProviderRemark(ranking: Ranking, service: ServiceCauses): Ranking {
  const remarks = providerRemarks(service)
  return remarks.length === 0 ? ranking : { ...ranking, remarks: [...(ranking.remarks ?? []), ...remarks] }
}
