import { MINUTE } from '../../base/units/index.js'
import type { Fault, Scenario } from '../scenario.js'

export const DEFAULT_OUTAGE = 30 * MINUTE

/** No name in a file has a space. */
export const providerFaultId = (service: string): string => `provider ${service}`

/** The index of the provider whose outages a fault stands for; null for a fault of the file. */
export const providerOf = ({ services }: Scenario, { id, effect }: Fault): number | null =>
  effect.kind === 'errors' && id === providerFaultId(services[effect.service].id) ? effect.service : null
