/** How often failovers are outages of some length. Rates are per microsecond. */
import { exp, sum } from '../../../base/numerics/index.js'
import { failsOver, hasLeader, type Scenario, type Service, silenceUntilSuspicion } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { ASSUMED_FAILOVER_ERROR } from '../failover/failover.js'
import { faultsOnMembers } from '../failover/leader-faults.js'
import { successionOf } from '../failover/succession.js'
import { omissionsOf } from '../left-out.js'
import type { Model } from '../model.js'
import { failoverCauses, hasConstantRate } from './failover-causes.js'
import { type FailoverStream, failoverStreams, waitsForCrew } from './failover-lengths.js'
import { downtimeOf, singlesOf } from './outage-lengths.js'

/** Whether a service may need a repair to get a leader, while its structure function says that it is up. */
export const mayLackSuccessor = (model: Model, s: number): boolean =>
  model.unelectableTime(s) !== null ||
  omissionsOf(model, s).some(({ kind }) => kind === 'no-successor') ||
  model.needed(s).some(n => restartsWithoutState(model.scenario.services[n]))

const restartsWithoutState = ({ redundancy }: Service): boolean =>
  redundancy.kind === 'vsr' && redundancy.config.keeps === 'nothing'

/** A failover may take a little longer than its steps, for messages. */
const LATE = 0.95

/** At most the chance that a failover lasts so long. Where only the mean is known, the tail is taken to be exponential. */
function mayReach(scenario: Scenario, { most, isKnown, service }: FailoverStream, length: number): number {
  if (waitsForCrew(scenario, service)) return 1
  return isKnown ? most.length.reaches(LATE * length) : Math.min(1, exp(1 - length / most.length.mean))
}

/**
 * At most the rate of failovers without the loss of a leader, and of those of redundant members. A share of time u that
 * consists of outages of at least the length x has a rate of at most u / x. So with p as the chance that a failover is long
 * enough, f as the shortest failover and λ as the rate of cuts that depose a leader:
 *
 *     p (u of usual failovers / f + λ) + u of the others / max(`minLength`, f)
 */
export function rateOfOtherFailovers(model: Model, s: number, minLength: number): number {
  const { scenario, components } = model
  // Callers allow for the order of leaders themselves.
  const omitted = omissionsOf(model, s).filter(
    ({ isOfFailovers, kind }) => isOfFailovers && kind !== 'order-of-leaders',
  )
  if (omitted.some(({ most }) => most === Infinity)) return Infinity
  const streams = failoverStreams(model, model.needed(s), false)
  const shortest = Math.min(...streams.map(({ least }) => least.length.mean))
  const shareOf = (isUsual: boolean): number =>
    sum(omitted.map(one => ((one.kind === 'false-suspicion') === isUsual ? one.most : 0)))
  const usual = shareOf(true) + model.memberFailovers(s).most
  const others = shareOf(false)
  const led = model.needed(s).flatMap(n => (hasLeader(scenario.services[n]) ? [scenario.services[n]] : []))
  const deposing = components.filter(one => led.some(service => mayDepose(one, service)))
  const upsets = sum(deposing.map(one => 1 / one.meanUp))
  const chance = Math.max(0, ...streams.map(stream => mayReach(scenario, stream, minLength)))
  if (chance > 0 && ![...deposing, ...causesInMembers(model, s)].every(hasConstantRate)) return Infinity
  return (
    (chance && chance * ((usual && usual / shortest) + upsets)) + (others && others / Math.max(minLength, shortest))
  )
}

/** The causes of those failovers of redundant members that can be outages. */
function causesInMembers(model: Model, s: number): Component[] {
  if (model.memberFailovers(s).most === 0) return []
  return model
    .needed(s)
    .filter(n => failsOver(model.scenario.services[n]) && !model.inSeries(s).includes(n))
    .flatMap(n => failoverCauses(model, n).map(c => model.components[c]))
}

/** A member that was cut off may depose the leader, and a leader that is cut off only from its peers is replaced. */
function mayDepose({ effect }: Component, service: Service): boolean {
  if (effect.kind !== 'cut') return false
  const cutOff = service.members.filter(a => service.members.some(b => effect.separates(a, b)))
  return (
    cutOff.length > 0 && (successionOf(service).rejoin !== 'nothing' || cutOff.every(n => !effect.separates(-1, n)))
  )
}

/** A member that is down for more of the time is too far from the long run at the start. */
const MOSTLY_UP = 0.25

/** The rate of the strikes that leave a service without a successor. The structure function counts their outages. */
function rateOfFatalStrikes({ scenario, components }: Model, s: number): number {
  const service = scenario.services[s]
  if (!hasLeader(service)) return 0
  const strikes = faultsOnMembers(service, successionOf(service).candidates, components)
  return sum(
    strikes.map(({ kind, isFatal, meanDown, rate }) => (isFatal && kind === 'stop' && meanDown > 0 ? rate : 0)),
  )
}

/**
 * The rates of failovers that last for at least `minLength`, and that are not outages of the structure function too.
 *
 * The lowest rate must count no event twice. So it leaves out the failures of single points of failure, those that an
 * earlier service has counted, and the share of time in which another part is down already.
 */
export function ratesOfFailovers(
  model: Model,
  s: number,
  minLength: number,
): Record<'most' | 'usual' | 'least', number> {
  const { scenario, structure, components } = model
  const rates = { most: rateOfOtherFailovers(model, s, minLength), usual: 0, least: 0 }
  const topEvent = model.ask(structure.serviceDown(s))
  const countedBy = new Map([...singlesOf(model, topEvent)].map(c => [c, -1]))
  const allUp = Math.max(0, 1 - sum(topEvent.components.map(c => components[c].unavailability)))
  for (const stream of failoverStreams(model, model.inSeries(s), false)) {
    const { service, usual, least, most, estimate } = stream
    const { manual, standby } = scenario.services[service]
    const own = [...new Set([...model.ask(structure.ownDown(service)).components, ...failoverCauses(model, service)])]
    // The rate of the long run holds from the start only without ageing.
    const isSteady = own.every(c => components[c].unavailability < MOSTLY_UP && hasConstantRate(components[c]))
    const chance = mayReach(scenario, stream, minLength)
    // An outage of the active member may end before it is detected, and a leader may only lose its clients.
    const hasOthers =
      estimate.cutOff > 0 || (standby !== undefined && minLength <= silenceUntilSuspicion(standby.monitor))
    const withFailback = (one: number): number => (estimate.handBack > 0 ? one * (2 - one) : one)
    // The old primary may be back before a person has come.
    const stays =
      manual === undefined ? 1 : Math.min(1, ...new Set(own.map(c => downtimeOf(model, c).reaches(minLength))))
    for (const c of own) if (!countedBy.has(c)) countedBy.set(c, service)
    const counted = sum(own.map(c => (countedBy.get(c) === service ? 0 : 1 / components[c].meanUp)))
    const fatal = minLength === 0 && estimate.handOvers === undefined ? rateOfFatalStrikes(model, service) : 0
    // The first leader may fail more or less often than the leaders of the long run.
    const { low, high } = estimate.rateRange
    const highest = estimate.rate > 0 ? (most.rate * high) / estimate.rate : ASSUMED_FAILOVER_ERROR * high
    const lowest = estimate.rate > 0 ? allUp * Math.max(0, (least.rate * low) / estimate.rate - counted) : 0
    rates.most +=
      hasOthers || (!isSteady && chance > 0) ? Infinity : Math.max(0, highest - fatal) * withFailback(chance)
    rates.usual += Math.max(0, usual.rate - fatal) * withFailback(usual.length.reaches(minLength))
    rates.least += isSteady ? stays * lowest * least.length.reaches(minLength) : 0
  }
  return rates
}
