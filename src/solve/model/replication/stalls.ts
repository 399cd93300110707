/**
 * The time in which enough members are up for the structure function, and writes still wait: for a fall-back, for a
 * replica that copies, or for a member that may take over. All figures are shares of time.
 *
 * The examples use a pair whose members are each up for 999 h and down for 1 h on average, so each is down for
 * u = 0.001 of the time.
 */

import { mean, survival } from '../../../base/distributions/index.js'
import { expm1, sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  peakFactor,
  type Replication,
  refusesStale,
  type Scenario,
  type Service,
  standbyOf,
  writeRateOf,
  writtenIndex,
} from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import type { FailoverDowntime, FailoverEstimate, OmittedCause } from '../failover/failover.js'
import { ASSUMED_FAILOVER_ERROR } from '../failover/failover.js'
import { withBoot } from '../failover/leader-faults.js'
import { lengthOf, type NestedModel } from '../failover/member-failovers.js'
import { componentImportances } from '../structure/importance.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { tiedAbsencesOf } from '../ties/ties.js'
import { awaitingOf, copiesNeeded, firstNeeded, resyncOf } from './awaited.js'
import { reconnectionsOf, timeWithoutReplicas } from './reconnections.js'
import type { Stall } from './strikes.js'

/**
 * The two terms of `relativeErrorFor` are heuristics: nothing derives them. `test/long/replication-formulas.test.ts`
 * holds the bounds that contain them against simulations of generated services, to four standard errors. That is
 * evidence for the bounds as a whole, and not for the size of either term.
 */
const BASE_ERROR = 0.05
const ERROR_PER_UNREADY_SHARE = 4

/**
 * The share by which a figure for one fault at a time may be wrong. A second fault changes the figure only if it is
 * there at the same time, so the error grows with the share of time r in which any member is down or copies:
 *
 *     ε = 0.05 + 4 r
 *
 * For example, the pair has r = 0.002 and ε = 0.058.
 *
 * @param isExact whether only further faults can make the figure wrong, so that the first term is left out
 */
export const relativeErrorFor = (unreadyShare: number, isExact = false): number =>
  (isExact ? 0 : BASE_ERROR) + ERROR_PER_UNREADY_SHARE * unreadyShare

/**
 * For each component, the chance that it is down or came back less than a time a ago. With p as its chance to be down
 * and λ as its rate of failures, its mean time up is m = (1 − p) / λ, and:
 *
 *     chance = p + (1 − p) × (1 − e^(−a / m))
 *
 * That is exact for exponential lives, because the time since the last repair is then exponential too. For example, a
 * member of the pair that copies for a = 1 h has the chance 0.0019995.
 */
export const chancesWithRecovery = (
  components: readonly Component[],
  recoveryOf: (component: Component) => number,
): Float64Array =>
  Float64Array.from(components, component => {
    const { probability, rate } = component
    if (probability === 1 || rate === 0) return probability
    return probability - (1 - probability) * expm1((-rate * recoveryOf(component)) / (1 - probability))
  })

/**
 * Whether a top event may be evaluated with changed probabilities. It may not if its parts fail together or wait for
 * each other.
 */
export const isOfIndependentParts = ({ components }: NestedModel, topEvent: CompiledTopEvent): boolean =>
  topEvent.shocks === null && topEvent.components.every(c => components[c].dependence === undefined)

/** A service whose primary waits for replicas, or its reads from that primary. */
interface StallContext {
  readonly model: NestedModel
  readonly service: Service
  readonly replication: Replication
  readonly failover: FailoverDowntime
  /** The event that no member reaches so many copies. */
  fewerThan(copies: number): CompiledTopEvent
  /** The event that any member is silent. */
  readonly anySilent: CompiledTopEvent
  /** The share of time in which any member is down or copies. */
  readonly unreadyShare: number
}

/** What one kind of wait adds to the figures of a service. */
interface StallFigures {
  /** The part that has an estimate. */
  readonly stall?: Stall
  /** The part that has only an upper bound. */
  readonly omitted?: OmittedCause
}

/** Adds the stalls of a service to the estimate of its failovers. */
export function withStalls(model: NestedModel, s: number, found: FailoverEstimate | null): FailoverEstimate | null {
  const written = writtenIndex(model.scenario, s)
  const service = model.scenario.services[written]
  const replication = service.replication?.maxLag === undefined ? awaitingOf(service) : service.replication
  if (replication === null || found === null || 'why' in found) return found
  // An estimate for random moments could be too high as well, and the figure must stay a lower bound.
  if (tiedAbsencesOf(model.scenario, s)?.beginTogether) return found
  const failover = found.estimate
  const fewerThan = (copies: number): CompiledTopEvent => model.ask(model.structure.fewerCopies(written, copies))
  const anySilent = fewerThan(replication.copies)
  const unreadyShare = anySilent.probability(chancesWithRecovery(model.components, () => resyncOf(service)))
  const context = { model, service, replication, failover, fewerThan, anySilent, unreadyShare }
  const isForReads = written !== s
  // A read needs only the primary, so it does not wait for replicas.
  const figures = isForReads
    ? [waitForCandidate(context, 1), waitBehindCuts(context)]
    : [
        waitForFallBack(context),
        waitForResync(context),
        waitForCandidate(context, replication.minAcks),
        waitForFirstReplicas(context),
        waitForReconnection(context),
      ]
  const stalls = figures.flatMap(({ stall }) => (stall !== undefined && stall.most > 0 ? [stall] : []))
  const omissions = figures.flatMap(({ omitted }) => (omitted !== undefined && omitted.most > 0 ? [omitted] : []))
  const unavailability = Math.min(1, failover.unavailability + sum(stalls.map(({ estimate }) => estimate)))
  return { estimate: { ...failover, unavailability, stalls, omissions: [...failover.omissions, ...omissions] } }
}

/** The number of times that an event begins in a microsecond. */
export const rateOf = (model: NestedModel, topEvent: CompiledTopEvent, probabilities = model.probabilities): number =>
  sum(componentImportances(topEvent, model.components, probabilities).map(({ rate }) => Math.max(0, rate)))

/**
 * Where the fall-back is about as long as a failover, their order decides whether writes stall again after the
 * failover. The bounds allow for the shorter of the two times, divided by this. It is a heuristic: a margin without
 * derivation.
 */
const ORDER_MARGIN_DIVISOR = 2

/**
 * Writes wait until a silent replica leaves the in-sync set. `strikes.ts` gives the share of time t for one fault at a
 * time. With f as the rate of failovers:
 *
 *     bounds = t × (1 ± ε) ± f × min(fall-back, length of a failover) / 2
 *
 * For example, let 1,000 h have one stall of 10 s and one failover of 24.5 s. With ε = 0.058, the stalls take 4.4 s to
 * 15.6 s of that time.
 */
function waitForFallBack(context: StallContext): StallFigures {
  const { replication, failover, unreadyShare } = context
  if (replication.fallBack === undefined) return {}
  const fallBack = mean(replication.fallBack)
  const { rate = 0, time = 0 } = failover.untilFallBack ?? {}
  const error = relativeErrorFor(unreadyShare)
  const orderMargin = (failover.rate * Math.min(fallBack, lengthOf(failover))) / ORDER_MARGIN_DIVISOR
  const least = Math.max(0, time * (1 - error) - orderMargin)
  const most = time === 0 ? 0 : time * (1 + error) + orderMargin
  const stall: Stall = { kind: 'fall-back', rate, estimate: time, least, most }
  return { stall, omitted: uncountedFallBacks(context, fallBack) }
}

/**
 * The fall-backs that `strikes.ts` does not count. Their rate is that at which writes lose a replica that they wait
 * for, less the same rate while all other parts are up. Each is given one fall-back for every size of the in-sync set
 * from `acks` down to `min-acks`:
 *
 *     most = rate × (acks − min-acks + 1) × fall-back
 *
 * For example, one such event a year with `acks: 2`, `min-acks: 1` and a fall-back of 10 s adds at most 20 s a year.
 * Nothing is subtracted for members that are services or for parts that depend on each other.
 */
function uncountedFallBacks(context: StallContext, fallBack: number): OmittedCause {
  const { model, service, replication, fewerThan, anySilent } = context
  const { acks, minAcks, awaits } = replication
  const stallEvents = awaits === 'first' ? [anySilent] : acks > minAcks ? [fewerThan(acks)] : []
  const areSingleFaultsCounted = service.of === undefined && isOfIndependentParts(model, anySilent)
  const countedRateOf = (event: CompiledTopEvent): number =>
    areSingleFaultsCounted ? rateOf(model, event, new Float64Array(model.components.length)) : 0
  const rate = sum(stallEvents.map(event => Math.max(0, rateOf(model, event) - countedRateOf(event))))
  const reason =
    service.of === undefined
      ? 'writes wait for the fall-back after several faults at once'
      : 'writes wait for the fall-back of a member'
  return { reason, most: rate === 0 ? 0 : rate * (acks - minAcks + 1) * fallBack }
}

/**
 * A member that was stopped copies data before it counts. So does one that a cut took out of the in-sync set. The added
 * time is the chance that the service is down if components count as down until their resync ends, less the usual
 * chance. The lower bound lengthens only the stops, and the upper bound every fault. Both have the margin ε.
 *
 * For example, the pair has `acks: 2` and a resync of 1 h. A member is then away with the chance 0.0019995 in place of
 * 0.001, so the pair is down for 0.003995 in place of 0.001999. That adds 0.0020, and ε = 0.066 gives 0.00186 to
 * 0.00213.
 */
function waitForResync(context: StallContext): StallFigures {
  const { model, service, replication, failover, fewerThan, anySilent, unreadyShare } = context
  const resync = resyncOf(service)
  const needed = copiesNeeded(service)
  // Between services, a short outage of the active member may end with a promotion that no other figure has.
  const promotions = service.of !== undefined && needed > 1 ? rateOf(model, fewerThan(needed)) * lengthOf(failover) : 0
  const omitted = { reason: 'a promotion may outlast the outage of a member', most: promotions }
  if (resync === 0 || needed === 1) return { omitted }
  const serviceDown = model.ask(model.structure.ownDown(model.scenario.services.indexOf(service)))
  const timeAddedBy = (causesResync: (component: Component) => boolean): number => {
    const chances = chancesWithRecovery(model.components, component => (causesResync(component) ? resync : 0))
    return Math.max(0, serviceDown.probability(chances) - serviceDown.probability(model.probabilities))
  }
  const timeAfterStops = timeAddedBy(({ effect }) => effect.kind === 'stop' || service.of !== undefined)
  const timeAfterAllFaults = timeAddedBy(() => true)
  // Without a fall-back, a replica that is cut off stays in the in-sync set and has nothing to copy.
  const estimate = replication.fallBack === undefined ? timeAfterStops : timeAfterAllFaults
  if (!isOfIndependentParts(model, anySilent)) {
    // However the faults depend on each other, each of them adds at most one whole resync.
    const faultRate = sum(anySilent.components.map(c => model.components[c].rate))
    const most = Math.max(timeAfterAllFaults, faultRate * resync)
    return { omitted, stall: { kind: 'resync', rate: 0, estimate, least: 0, most } }
  }
  // Members that a shared fault has stopped copy at the same time. The fastest may decide, or the slowest of those that
  // are needed, which takes at most the sum of their resyncs.
  const isShared = ({ effect }: Component): boolean => effect.kind === 'cut' || effect.nodes.length > 1
  const timeAfterSharedFaults = needed > 2 || replication.copies > 2 ? timeAddedBy(isShared) : 0
  // A primary that is back before it is replaced has nothing to copy.
  const mayKeepPrimary = service.of !== undefined || service.manual !== undefined
  const error = relativeErrorFor(unreadyShare)
  const least = mayKeepPrimary ? 0 : Math.max(0, timeAfterStops * (1 - error) - timeAfterSharedFaults)
  const most = timeAfterAllFaults * (1 + error) + (needed - 1) * timeAfterSharedFaults
  return { omitted, stall: { kind: 'resync', rate: 0, estimate, least, most } }
}

/**
 * The share of time in an event's outages if each lasts for the whole repair of the fault that began it. With uᵢ as the
 * unavailability of component i, and Bᵢ as the chance that its failure begins the event (Birnbaum's measure):
 *
 *     share = Σ uᵢ × Bᵢ
 *
 * For example, both members of the pair being down has Bᵢ = 0.001, so the share is 2 × 0.001 × 0.001 = 2e-6.
 */
function timeOfWholeRepairs({ components }: NestedModel, topEvent: CompiledTopEvent, chances: Float64Array): number {
  const conditionalChances = topEvent.eachDownAndUp(chances)
  const birnbaumMeasures = conditionalChances.map(({ down, up }) => down - up)
  return sum(topEvent.components.map((c, i) => components[c].unavailability * birnbaumMeasures[i]))
}

/**
 * If the primary fails while all others are down or copying, only its own return ends the outage. This is the time that
 * such outages add to the time in which all members are down, which the structure function has already. For example,
 * the pair without a resync adds 2e-6 − 1e-6 = 1e-6.
 */
function timeUntilLastPrimaryReturns({ model, service, fewerThan }: StallContext): number {
  const allDown = fewerThan(1)
  const chances = chancesWithRecovery(model.components, () => resyncOf(service))
  return Math.max(0, timeOfWholeRepairs(model, allDown, chances) - allDown.probability(model.probabilities))
}

/**
 * The chance that a replica lacks more writes than it may. With n writes in its lag on average, it seldom lacks more than
 * n + 4√n, which are four standard deviations of a Poisson count. That reaches the limit m at n = (√(m + 4) − 2)².
 */
function chanceOfBeingBehind(scenario: Scenario, replication: Replication): number {
  const root = Math.sqrt(replication.maxLag! + 4) - 2
  const rate = (writeRateOf(replication) * peakFactor({ ...scenario, ...scenario.withRequests })) / SECOND
  return rate === 0 ? 0 : survival(replication.lag, (root * root) / rate)
}

/**
 * The factor on `timeUntilLastPrimaryReturns` where that time is not modelled closely enough for an estimate. It is a
 * heuristic: a margin without derivation.
 */
const LAST_PRIMARY_MARGIN = 2

/**
 * The time in which a primary is lost, and no member that is up may take over. That happens in two ways.
 *
 * Too few members answer. A write is on `acks` copies, so any q = copies − acks + 1 members include one that has it,
 * and a new primary asks that many. Without a fall-back, the wait is at most the time in which fewer than q members are
 * up, less the time that the structure function has. For example, four members with u = 0.001 and `acks: 2` have q = 3.
 * Exactly two are down for 6e-6 of the time, which is the upper bound, and the estimate is 6e-6 / q = 2e-6.
 *
 * Or a fall-back has left the primary as the only member in sync, and then it fails: see `waitForLastPrimary`.
 *
 * @param needed the copies that the structure function asks for
 */
function waitForCandidate(context: StallContext, needed: number): StallFigures {
  const { model, service, replication, failover, fewerThan, anySilent, unreadyShare } = context
  const { components, probabilities } = model
  const { copies, acks, minAcks, fallBack, maxLag } = replication
  const reason = 'no member takes over that may lack a write'
  const error = relativeErrorFor(unreadyShare)
  const withMargin = (time: number): number => LAST_PRIMARY_MARGIN * (1 + error) * time
  if (maxLag !== undefined) {
    // If the replicas are too far behind when the primary is lost, the outage lasts for its whole repair.
    const whileBehind = chanceOfBeingBehind(model.scenario, replication) * anySilent.probability(probabilities)
    return { omitted: { reason, most: withMargin(timeUntilLastPrimaryReturns(context)) + whileBehind } }
  }
  const isStandby = standbyOf(service) !== null
  if (!isStandby && fallBack === undefined) return {}
  // A product may have its own rule against stale members.
  const mayRefuseStale = refusesStale(service) || !isStandby
  const electionQuorum = Math.min(copies - acks + 1, mayRefuseStale ? copies : minAcks)
  const timeWithoutQuorum = (timeOf: (noQuorum: CompiledTopEvent) => number): number => {
    if (electionQuorum <= needed) return 0
    return Math.max(0, timeOf(fewerThan(electionQuorum)) - fewerThan(needed).probability(probabilities))
  }
  if (fallBack === undefined) {
    const most = timeWithoutQuorum(noQuorum => noQuorum.probability(probabilities))
    // The last of the faults must strike the primary.
    return { stall: { kind: 'in-sync', rate: 0, estimate: most / electionQuorum, least: 0, most } }
  }
  // A fall-back shrinks the in-sync set, so only faults that begin within this time of each other leave too few to ask.
  const window = Math.max(mean(fallBack), mean(replication.cutOff ?? fallBack)) + lengthOf(failover)
  const isIndependent = isOfIndependentParts(model, anySilent)
  // A component is down by a fault of the last window with a chance of at most rate × window.
  const chancesOfRecentFaults = Float64Array.from(components, ({ probability, rate }) =>
    Math.min(probability, rate === 0 ? 0 : rate * window),
  )
  const chances = isIndependent ? chancesOfRecentFaults : probabilities
  const timeAfterCloseFaults = timeWithoutQuorum(noQuorum => timeOfWholeRepairs(model, noQuorum, chances))
  const omitted = { reason, most: timeAfterCloseFaults }
  if (!mayRefuseStale && minAcks <= needed) return { omitted }
  const lastPrimaryTime = timeUntilLastPrimaryReturns(context)
  const hasEstimate = mayRefuseStale && needed <= 1 && isIndependent
  if (!hasEstimate) return { omitted: { reason, most: timeAfterCloseFaults + withMargin(lastPrimaryTime) } }
  return { stall: waitForLastPrimary(context, lastPrimaryTime, window), omitted }
}

/**
 * The wait for the only member that was in sync. A replica that has been silent for less than the window w is still in
 * sync, so only the rest of its absence counts. For a fault of length D, that rest has the share s = 1 − E[min(D,
 * w)] / E[D]. With t as `lastPrimaryTime`, and the largest and the smallest s of all faults:
 *
 *     estimate = largest s × t    most = t × (1 + ε)    least = smallest s × t × (1 − ε) − (1 − smallest s) × t
 *
 * The upper bound counts the whole absence. The lower bound is used only for a standby pair, and its last term is a
 * margin without derivation. For example, the pair with exponential repairs and w = 36 s has s = e^(−0.01) = 0.99.
 * With t = 1e-6 and ε = 0.058, the bounds are 0.92e-6 and 1.06e-6.
 */
function waitForLastPrimary(context: StallContext, lastPrimaryTime: number, window: number): Stall {
  const { model, service, replication, anySilent, unreadyShare } = context
  const sharesOutOfSync = anySilent.components.map(c => {
    const { cycle, meanDown } = model.components[c]
    return meanDown > 0 ? 1 - withBoot(cycle, meanDown)(window) / meanDown || 0 : 1
  })
  const estimate = Math.max(0, ...sharesOutOfSync) * lastPrimaryTime
  const certainTime = Math.min(1, ...sharesOutOfSync) * lastPrimaryTime
  const uncertainTime = lastPrimaryTime - certainTime
  const error = relativeErrorFor(unreadyShare)
  const isStandbyPair = replication.copies === 2 && standbyOf(service) !== null
  const least = isStandbyPair ? Math.max(0, certainTime * (1 - error) - uncertainTime) : 0
  return { kind: 'in-sync', rate: 0, estimate, least, most: lastPrimaryTime * (1 + error) }
}

/**
 * The structure function takes the primary to be among the members that are awaited first. An election may choose a
 * later one, and then that member is needed too. At worst every member is, so the bound is the time in which any member
 * is silent, less the time that the structure function has. For example, if it needs two of three members with
 * u = 0.001, the bound is 0.002997 − 0.001999 = 0.000998.
 */
function waitForFirstReplicas({ model, service, replication, anySilent }: StallContext): StallFigures {
  if ([0, replication.copies].includes(firstNeeded(service))) return {}
  const standby = standbyOf(service)
  if (standby !== null && standby.elect === undefined) return {}
  const serviceDown = model.ask(model.structure.ownDown(model.scenario.services.indexOf(service)))
  const most = anySilent.probability(model.probabilities) - serviceDown.probability(model.probabilities)
  return { omitted: { reason: 'a later member may be the primary', most } }
}

/**
 * A primary that is cut off stays one while no replica could write in its place, so reads fail too. That lasts no
 * longer than the cut, so the bound is the sum of the shares of all cuts. Two cuts of 1 h in 1,000 h each give 0.002.
 */
function waitBehindCuts({ model, service, replication, anySilent }: StallContext): StallFigures {
  if (replication.minAcks === 1 || service.redundancy.kind !== 'standby') return {}
  const cuts = anySilent.components.map(c => model.components[c]).filter(({ effect }) => effect.kind === 'cut')
  const most = sum(cuts.map(({ unavailability }) => unavailability))
  return { omitted: { reason: 'no replica replaces a primary that is cut off, unless it can write', most } }
}

/**
 * After a restart of the primary, writes stall until its replicas connect or it falls back. With `stale: refuse`, a
 * further fault before they connect is an outage for its whole length, and all faults together take `unreadyShare`.
 */
function waitForReconnection(context: StallContext): StallFigures {
  const { model, service, replication, failover, anySilent, unreadyShare } = context
  const faults = anySilent.components.map(c => model.components[c])
  const { rate, share } = reconnectionsOf(service, faults, ASSUMED_FAILOVER_ERROR * lengthOf(failover))
  if (rate === 0) return {}
  const stall = Math.min(timeWithoutReplicas(service), replication.fallBack ? mean(replication.fallBack) : Infinity)
  const most = rate * stall + (refusesStale(service) ? share * unreadyShare : 0)
  return { omitted: { reason: 'replicas take up to a minute to reconnect to a restarted source', most } }
}
