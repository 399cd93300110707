/**
 * Whether the promotions of a standby can be counted without their length. That is known only if stops alone move its role:
 * a hand-over, a partition or a false suspicion costs a promotion too, and may be no outage while that takes no time.
 */
import { YEAR } from '../../../base/units/index.js'
import {
  hasSwitchovers,
  isProtocol,
  nodesStruck,
  preventionOf,
  type Scenario,
  switchesOver,
} from '../../../scenario/index.js'
import { falseSuspicionsOf, termsOf } from '../failover/failover.js'
import { layoutOf } from './layout.js'
import { askedBy } from './needed.js'

/** The effects that stop a member once, for the whole time of the fault. */
const STOPS: readonly string[] = ['crash', 'power', 'kill-process', 'stop-process']

/** At this rate, promotions of two minutes are an eighth of a second in a year. */
const NEGLIGIBLE_RATE = 1 / (1000 * YEAR)

export function canCountPromotions(scenario: Scenario, s: number): boolean {
  const { services } = scenario
  const service = services[s]
  if (service.of !== undefined) {
    // The failover of a service within may be long enough to start one between the services.
    const within = askedBy(scenario, s).flatMap(n => (n === s ? [] : services[n]))
    const failsOver = within.some(({ redundancy, standby }) => isProtocol(redundancy) || standby !== undefined)
    const members = within.flatMap(one => one.members)
    return !failsOver && areOnlyStopped(scenario, members)
  }
  // A hand-over takes as long as a promotion, unless the file states its time.
  const handsOver = preventionOf(scenario, service) !== null || hasSwitchovers(scenario, s)
  if (handsOver && !switchesOver(service)) return false
  // A detector that learns has no formula, and so no rate of false suspicions.
  if (typeof termsOf(scenario, layoutOf(scenario), service) === 'string') return false
  return areOnlyStopped(scenario, service.members) && falseSuspicionsOf(scenario, service) < NEGLIGIBLE_RATE
}

function areOnlyStopped(scenario: Scenario, members: readonly number[]): boolean {
  const { nodes, domains, faults } = scenario
  const { nodesOfDomain } = layoutOf(scenario)
  const own = new Set(members.flatMap(n => [n, nodes[n].pod?.home ?? n]))
  const isStruck = (struck: readonly number[]): boolean => struck.some(n => own.has(n))
  const parts = [...[...own].map(n => nodes[n]), ...domains.filter((_, d) => isStruck(nodesOfDomain[d]))]
  return (
    parts.every(({ failures }) => failures.every(({ effect }) => STOPS.includes(effect))) &&
    members.every(n => nodes[n].disk.stallEvery === null) &&
    faults.every(({ effect }) => STOPS.includes(effect.kind) || !isStruck(nodesStruck(scenario, effect, nodesOfDomain)))
  )
}
