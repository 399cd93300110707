/**
 * Upper bounds for a primary that stops and is back before it is replaced, where its replicas connect again only at
 * intervals. For up to one interval and a resync, no replica has its new writes.
 */
import { cdf, type Distribution } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { reconnectIntervalOf, type Service } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { resyncOf } from './awaited.js'

/** The longest mean time for which a primary that has restarted is without replicas. */
export const timeWithoutReplicas = (service: Service): number => reconnectIntervalOf(service) + resyncOf(service)

/**
 * At least the chance that a stopped primary is back before it is replaced. Either the failover waits for a person, or
 * the repair is shorter than the failover, and then so is each of its steps. For example, an exponential repair of 1 h
 * beats a failover of 36 s once in 100 times.
 *
 * @param repair its steps; empty if the length of the stop is not known
 */
export function chanceToKeepRole({ manual }: Service, repair: readonly Distribution[], failover: number): number {
  const isQuick = Math.min(1, ...repair.map(step => cdf(step, failover)))
  return Math.min(1, (manual?.fails ?? 0) + isQuick)
}

export interface Reconnections {
  /** The restarts of the primary in a microsecond, as if each member were the primary. */
  readonly rate: number
  /** The share of time without replicas that follows them. */
  readonly share: number
  /** The faults in a microsecond that strike a member in that time. */
  readonly struck: number
}

/**
 * With λ as the rate of the members' faults, p as `chanceToKeepRole` and w as `timeWithoutReplicas`, the rate is λ p,
 * the share λ p w, and a further fault strikes at the rate λ p w λ. For example, 36 faults a year with p = 0.01 and
 * w = 60 s give 21.6 s a year without replicas, and a fault in that time once in 40,000 years.
 *
 * @param faults those that silence a member
 * @param failover a length that few failovers exceed
 */
export function reconnectionsOf(service: Service, faults: readonly Component[], failover: number): Reconnections {
  if (reconnectIntervalOf(service) === 0) return { rate: 0, share: 0, struck: 0 }
  const stops = faults.filter(({ effect }) => effect.kind === 'stop' && effect.pause !== true)
  const chanceOf = ({ cycle }: Component): number =>
    chanceToKeepRole(service, cycle?.distributions.repair ?? [], failover / (cycle?.factors.down ?? 1))
  const rate = sum(stops.map(stop => stop.rate * chanceOf(stop)))
  const share = Math.min(1, rate * timeWithoutReplicas(service))
  return { rate, share, struck: share * sum(faults.map(fault => fault.rate)) }
}
