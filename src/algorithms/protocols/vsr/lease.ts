import { endOfLease } from '../leases.js'
import { leaseDuration, type VsrConfig } from './config.js'
import { type Out, quorumOf, type VsrState } from './state.js'

/**
 * Whether no later view can have begun (6.3). f other members heard this primary so recently that none of them takes
 * part in a view change, for any clocks within the bound.
 */
export function holdsLease(config: VsrConfig, state: VsrState, out: Out): boolean {
  return config.reads === 'lease' && out.clock() < leasedUntil(config, state)
}

/** The end of the lease by the primary's clock; 0 without a lease. */
export function leasedUntil(config: VsrConfig, { epoch, progress, self }: VsrState): number {
  if (config.reads !== 'lease') return 0
  return endOfLease(quorumOf(epoch), self, progress, leaseDuration(config))
}
