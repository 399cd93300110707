/** How often a service loses its leader, for the bounds on what trials have not seen. */
import type { Scenario, Service } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { unknownLeader } from './failover.js'
import { handOverDistribution, Warned } from './hand-overs.js'
import { faultsOnMembers } from './leader-faults.js'
import { type LeaderLosses, Leadership } from './leadership.js'
import { successionOf } from './succession.js'

/**
 * The rate at which the leader is lost within the horizon. If it is not known who leads, this is an upper bound.
 *
 * @param isMoved whether operators move the lead, so that any member may have it
 */
export function rateOfStops(
  components: readonly Component[],
  service: Service,
  horizon: number,
  isMoved = false,
): number {
  const succession = successionOf(service)
  const leaderFaults = faultsOnMembers(service, succession.candidates, components)
  const leadership = new Leadership(succession, { notice: 0, rest: 0, period: 0 }, leaderFaults)
  return isMoved || unknownLeader(succession, leaderFaults)
    ? Math.max(0, ...leadership.each.map(({ rate }) => rate))
    : leadership.over(horizon).rate
}

/**
 * The same for a service that acts on warnings: the rates of failovers, and of hand-overs after true warnings and after
 * false alarms.
 */
export function ratesWithWarnings(
  scenario: Scenario,
  components: readonly Component[],
  service: Service,
  isMoved = false,
): Pick<LeaderLosses, 'rate' | 'warned' | 'alarms'> {
  const succession = successionOf(service)
  const strikes = faultsOnMembers(service, succession.candidates, components)
  const warned = new Warned(scenario, service, succession, handOverDistribution(service, 0, 1), strikes)
  const leadership = new Leadership(succession, { notice: 0, rest: 0, period: 0 }, warned.faults)
  const all =
    isMoved || unknownLeader(succession, warned.faults) ? leadership.each : [leadership.over(scenario.horizon)]
  const most = (of: keyof LeaderLosses): number => Math.max(0, ...all.map(one => one[of]))
  return { rate: most('rate') + warned.rateWithoutHeir(false), warned: most('warned'), alarms: most('alarms') }
}
