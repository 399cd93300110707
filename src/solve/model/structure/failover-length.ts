/** Rough upper bounds on the parts of a failover, from the settings alone. */
import { traitsFor } from '../../../algorithms/protocols/index.js'
import { type Distribution, mean, quantile } from '../../../base/distributions/index.js'
import { isProtocol, ownersOf, type Service, silenceUntilSuspicion } from '../../../scenario/index.js'

/**
 * A change of leader is taken to pass through each of its waits this many times, as after a failed attempt or with a
 * failback. It is a heuristic: a change that needs a third attempt takes longer. `unseen-faults.long.test.ts` checks
 * that a rare fault counts with such waits, but does not measure the number of attempts.
 */
const ATTEMPTS = 2

/** This quantile stands for a wait without a finite mean. It is a heuristic, because no length bounds such a mean. */
const LONG_WAIT_QUANTILE = 0.999

/** Twice the sum of the mean waits of a service's protocol, or of its standby between services. */
export function waitsOfFailover(service: Service): number {
  const { redundancy, standby } = service
  if (standby !== undefined) return ATTEMPTS * (lengthOf(standby.promotion) + lengthOf(standby.clientsLearn ?? 0))
  if (!isProtocol(redundancy)) return 0
  const waits = traitsFor(redundancy)?.waits(redundancy.config) ?? []
  // A standby does not list its promotion among its waits.
  const promotion = ('monitor' in redundancy && ownersOf(service).promote?.value) || 0
  return (
    ATTEMPTS * waits.reduce<number>((sum, wait) => sum + lengthOf(wait), Number.isFinite(promotion) ? promotion : 0)
  )
}

/** The silence that the detector of a service tolerates. A protocol without one has its timeouts among its waits. */
export function timeToSuspicion({ redundancy, standby }: Service): number {
  const monitor = standby?.monitor ?? ('monitor' in redundancy ? redundancy.monitor : undefined)
  return monitor === undefined ? 0 : silenceUntilSuspicion(monitor)
}

/** The mean, or a high quantile where there is none. */
function lengthOf(wait: number | Distribution): number {
  if (typeof wait === 'number') return wait
  return Number.isFinite(mean(wait)) ? mean(wait) : quantile(wait, LONG_WAIT_QUANTILE)
}
