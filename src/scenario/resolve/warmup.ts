import { healthCheckNamed } from '../../algorithms/balancers/index.js'
import { detectorFor } from '../../algorithms/detectors/index.js'
import { traitsFor } from '../../algorithms/protocols/index.js'
import { type Distribution, quantile } from '../../base/distributions/index.js'
import type { BalancerUse, DetectorGroup, Monitor, Scenario, Service } from '../scenario.js'
import { ownersOf } from '../services/failover-owners.js'
import { isProtocol } from '../services/service-shape.js'

/** Default length of the warm-up, as a multiple of the longest wait. */
const waits = 10

/** The default warm-up, which is at least `least`, and the defaults of earlier releases where they differ. */
export function defaultWarmups(
  services: readonly Service[],
  detectors: readonly DetectorGroup[],
  least: number,
): Pick<Scenario, 'warmup' | 'warmupWithoutLockDelay' | 'earlierWarmup'> {
  const undelayed = services.map(withoutLockDelay)
  const warmup = Math.max(defaultWarmup(services, detectors), least)
  const warmupWithoutLockDelay = Math.max(defaultWarmup(undelayed, detectors), least)
  const earlierWarmup = timeToSettle(undelayed, detectors)
  return {
    warmup,
    ...(warmupWithoutLockDelay !== warmup && { warmupWithoutLockDelay }),
    ...(earlierWarmup !== warmupWithoutLockDelay && { earlierWarmup }),
  }
}

function withoutLockDelay(service: Service): Service {
  const { redundancy } = service
  if (redundancy.kind !== 'consul-lock') return service
  return { ...service, redundancy: { ...redundancy, config: { ...redundancy.config, lockDelay: 0 } } }
}

/** The time to settle, or ten promotions if the first primary would not serve by then. */
function defaultWarmup(services: readonly Service[], detectors: readonly DetectorGroup[]): number {
  const settled = timeToSettle(services, detectors)
  const promotions = services.map(service => ('monitor' in service.redundancy && ownersOf(service).promote?.value) || 0)
  // Two of the waits may pass before a promotion begins.
  const tooLong = promotions.filter(time => time > ((waits - 2) / waits) * settled && time < Infinity)
  return Math.max(settled, ...tooLong.map(time => waits * Math.ceil(time)))
}

/** Time for protocols and detectors to settle: ten times the longest election timeout or detector horizon, or 0. */
function timeToSettle(services: readonly Service[], detectors: readonly DetectorGroup[]): number {
  const lengths = [...services.flatMap(waitsOf), ...detectors.map(group => silenceUntilSuspicion(group.monitor))]
  return waits * lengths.reduce((longest, length) => Math.max(longest, length), 0)
}

function waitsOf({ redundancy, balancer }: Service): number[] {
  const check = balancer === null ? [] : checksOf(balancer)
  if (!isProtocol(redundancy)) return check
  const waits = traitsFor(redundancy)?.waits(redundancy.config) ?? []
  const monitored = 'monitor' in redundancy ? [silenceUntilSuspicion(redundancy.monitor)] : []
  return [...waits.map(wait => (typeof wait === 'number' ? wait : longestOf(wait))), ...monitored, ...check]
}

/** Health checks of products start with assumed states, and settle after some checks. */
function checksOf({ monitor, check }: BalancerUse): number[] {
  const known = check === undefined ? null : healthCheckNamed(check.name)
  const period = known === null || check === undefined ? [] : [known.check.period(check.config)]
  return [...(monitor === null ? [] : [silenceUntilSuspicion(monitor)]), ...period]
}

/** The silence until a suspicion. It is exact for a detector without memory, and typical for others. */
export function silenceUntilSuspicion({ heartbeat, detector }: Monitor): number {
  return detectorFor(detector).silence(detector, heartbeat)
}

/** The maximum of a distribution, or its 99.9 % quantile if it has no maximum, in whole microseconds. */
export function longestOf(distribution: Distribution): number {
  return Math.ceil(distribution.kind === 'uniform' ? distribution.high : quantile(distribution, 0.999))
}
