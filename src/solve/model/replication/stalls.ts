/**
 * The time in which enough members are up for the structure function, and writes still wait: for a fall-back, for a
 * replica that copies, or for a member that may take over.
 */

import { mean } from '../../../base/laws/index.js'
import { expm1, sum } from '../../../base/numerics/index.js'
import { type Replication, refusesStale, type Service, standbyOf, writtenIndex } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import type { FailoverDowntime, FailoverEstimate, OmittedCause } from '../failover/failover.js'
import { withBoot } from '../failover/leader-faults.js'
import { lengthOf, type NestedModel } from '../failover/member-failovers.js'
import { componentImportances } from '../structure/importance.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { tiedAbsencesOf } from '../ties/ties.js'
import { awaitingOf, copiesNeeded, firstNeeded, resyncOf } from './awaited.js'
import type { Stall } from './strikes.js'

/**
 * The share by which a figure for one fault at a time may be wrong, if members are unready for this share of the time.
 *
 * @param isExact whether only further faults can make it wrong
 */
export const errorFor = (unready: number, isExact = false): number => (isExact ? 0 : 0.05) + 4 * unready

/** The chances that components are down, or ended less than `after` ago. */
export const lately = (components: readonly Component[], after: (one: Component) => number): Float64Array =>
  Float64Array.from(components, one => {
    const { probability, rate } = one
    return probability === 1 || rate === 0
      ? probability
      : probability - (1 - probability) * expm1((-rate * after(one)) / (1 - probability))
  })

/** Whether other probabilities give the right figure. They do not for parts that fail together or wait for each other. */
export const isOfIndependentParts = ({ components }: NestedModel, topEvent: CompiledTopEvent): boolean =>
  topEvent.shocks === null && topEvent.components.every(c => components[c].dependence === undefined)

/** A service whose primary waits for replicas, or its reads from that primary. */
interface Asked {
  readonly model: NestedModel
  readonly service: Service
  readonly replication: Replication
  readonly failover: FailoverDowntime
  /** The event that no member reaches so many copies. */
  fewerThan(copies: number): CompiledTopEvent
  /** The event that any member is silent. */
  readonly anySilent: CompiledTopEvent
  /** The mean share of time in which a member is down or copies. */
  readonly unready: number
}

interface Found {
  readonly stall?: Stall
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
  const unready = anySilent.probability(lately(model.components, () => resyncOf(service)))
  const asked = { model, service, replication, failover, fewerThan, anySilent, unready }
  const all =
    written === s
      ? [untilFallBack(asked), whileCopying(asked), withoutCandidate(asked, replication.minAcks), ofFirst(asked)]
      : [withoutCandidate(asked, 1), behindCuts(asked)]
  const stalls = all.flatMap(({ stall }) => (stall !== undefined && stall.most > 0 ? [stall] : []))
  return {
    estimate: {
      ...failover,
      unavailability: Math.min(1, failover.unavailability + sum(stalls.map(({ estimate }) => estimate))),
      stalls,
      omissions: [
        ...failover.omissions,
        ...all.flatMap(({ omitted }) => (omitted && omitted.most > 0 ? [omitted] : [])),
      ],
    },
  }
}

/** Outages of an event in a microsecond. */
export const rateOf = (model: NestedModel, topEvent: CompiledTopEvent, probabilities = model.probabilities): number =>
  sum(componentImportances(topEvent, model.components, probabilities).map(({ rate }) => Math.max(0, rate)))

function untilFallBack({ model, service, replication, failover, fewerThan, anySilent, unready }: Asked): Found {
  const { acks, minAcks, fallBack, awaits } = replication
  if (fallBack === undefined) return {}
  const { rate = 0, time = 0 } = failover.untilFallBack ?? {}
  const error = errorFor(unready)
  // Where the fall-back is about as long as a failover, their order decides.
  const either = (failover.rate * Math.min(mean(fallBack), lengthOf(failover))) / 2
  const stall: Stall = {
    ...{ kind: 'fall-back', rate, estimate: time },
    ...{ least: Math.max(0, time * (1 - error) - either), most: time && time * (1 + error) + either },
  }
  const levels = awaits === 'first' ? [anySilent] : acks > minAcks ? [fewerThan(acks)] : []
  const isCounted = service.of === undefined && isOfIndependentParts(model, anySilent)
  const alone = (level: CompiledTopEvent): number =>
    isCounted ? rateOf(model, level, new Float64Array(model.components.length)) : 0
  const further = sum(levels.map(level => Math.max(0, rateOf(model, level) - alone(level))))
  const reason = 'writes wait for the fall-back after several faults at once'
  const between = service.of === undefined ? reason : 'writes wait for the fall-back of a member'
  return { stall, omitted: { reason: between, most: further && further * (acks - minAcks + 1) * mean(fallBack) } }
}

/** A member that was stopped copies data before it counts. So does one that a cut took out of the in-sync set. */
function whileCopying({ model, service, replication, failover, fewerThan, anySilent, unready }: Asked): Found {
  const [resync, needed] = [resyncOf(service), copiesNeeded(service)]
  // Between services, a short outage of the active member may end with a promotion that no other figure has.
  const promotions = service.of !== undefined && needed > 1 ? rateOf(model, fewerThan(needed)) * lengthOf(failover) : 0
  const omitted = { reason: 'a promotion may outlast the outage of a member', most: promotions }
  if (resync === 0 || needed === 1) return { omitted }
  const topEvent = model.ask(model.structure.ownDown(model.scenario.services.indexOf(service)))
  const added = (copies: (one: Component) => boolean): number => {
    const chances = lately(model.components, one => (copies(one) ? resync : 0))
    return Math.max(0, topEvent.probability(chances) - topEvent.probability(model.probabilities))
  }
  const isStop = ({ effect }: Component): boolean => effect.kind === 'stop' || service.of !== undefined
  const [least, most] = [added(isStop), added(() => true)]
  const estimate = replication.fallBack === undefined ? least : most
  // A primary that is back before it is replaced has nothing to copy.
  const mayStay = service.of !== undefined || service.manual !== undefined
  if (!isOfIndependentParts(model, anySilent)) {
    const strikes = sum(anySilent.components.map(c => model.components[c].rate))
    return { omitted, stall: { kind: 'resync', rate: 0, estimate, least: 0, most: Math.max(most, strikes * resync) } }
  }
  // Members that a shared fault has stopped copy at the same time, and the slowest may decide.
  const isShared = ({ effect }: Component): boolean => effect.kind === 'cut' || effect.nodes.length > 1
  const shared = needed > 2 || replication.copies > 2 ? added(isShared) : 0
  const error = errorFor(unready)
  const bounds = {
    least: mayStay ? 0 : Math.max(0, least * (1 - error) - shared),
    most: most * (1 + error) + (needed - 1) * shared,
  }
  return { omitted, stall: { kind: 'resync', rate: 0, estimate, ...bounds } }
}

/** An outage that only the return of the primary ends lasts for the whole repair of the fault that began it. */
function wholeRepairs({ components }: NestedModel, topEvent: CompiledTopEvent, chances: Float64Array): number {
  const each = topEvent.eachDownAndUp(chances)
  return sum(topEvent.components.map((c, i) => components[c].unavailability * (each[i].down - each[i].up)))
}

/** What that adds to the time in which all members are down, if the others were down or copying before. */
function untilLastReturns({ model, service, fewerThan }: Asked): number {
  const [allDown, chances] = [fewerThan(1), lately(model.components, () => resyncOf(service))]
  return Math.max(0, wholeRepairs(model, allDown, chances) - allDown.probability(model.probabilities))
}

/**
 * The time in which a primary is lost, and no member that is up may take over.
 *
 * @param needed the copies that the structure function asks for
 */
function withoutCandidate(asked: Asked, needed: number): Found {
  const { model, service, replication, failover, fewerThan, anySilent, unready } = asked
  const { components, probabilities } = model
  const { copies, acks, minAcks, fallBack, maxLag } = replication
  const reason = 'no member takes over that may lack a write'
  const error = errorFor(unready)
  if (maxLag !== undefined) return { omitted: { reason, most: 2 * (1 + error) * untilLastReturns(asked) } }
  const isStandby = standbyOf(service) !== null
  if (!isStandby && fallBack === undefined) return {}
  // A product may have its own rule against stale members.
  const isClean = refusesStale(service) || !isStandby
  const toAsk = Math.min(copies - acks + 1, isClean ? copies : minAcks)
  const beyond = (share: (tooFew: CompiledTopEvent) => number): number =>
    toAsk <= needed ? 0 : Math.max(0, share(fewerThan(toAsk)) - fewerThan(needed).probability(probabilities))
  if (fallBack === undefined) {
    const most = beyond(tooFew => tooFew.probability(probabilities))
    // The last of the faults must strike the primary.
    return { stall: { kind: 'in-sync', rate: 0, estimate: most / toAsk, least: 0, most } }
  }
  const window = Math.max(mean(fallBack), mean(replication.cutOff ?? fallBack)) + lengthOf(failover)
  const isIndependent = isOfIndependentParts(model, anySilent)
  const recent = Float64Array.from(components, ({ probability, rate }) => Math.min(probability, rate && rate * window))
  const together = beyond(tooFew => wholeRepairs(model, tooFew, isIndependent ? recent : probabilities))
  if (!isClean && minAcks <= needed) return { omitted: { reason, most: together } }
  const last = untilLastReturns(asked)
  if (!isClean || needed > 1 || !isIndependent) return { omitted: { reason, most: together + 2 * (1 + error) * last } }
  // A member that has been silent for less than the fall-back is still in sync.
  const left = anySilent.components.map(c => {
    const { cycle, meanDown } = components[c]
    return meanDown > 0 ? 1 - withBoot(cycle, meanDown)(window) / meanDown || 0 : 1
  })
  const [estimate, surely] = [Math.max(0, ...left), Math.min(1, ...left)].map(share => share * last)
  const least = copies === 2 && isStandby ? Math.max(0, surely * (1 - error) - (last - surely)) : 0
  return {
    stall: { kind: 'in-sync', rate: 0, estimate, least, most: last * (1 + error) },
    omitted: { reason, most: together },
  }
}

/** The structure function takes the primary to be among the members that are awaited first. */
function ofFirst({ model, service, replication, anySilent }: Asked): Found {
  if ([0, replication.copies].includes(firstNeeded(service))) return {}
  const rules = standbyOf(service)
  if (rules !== null && rules.elect === undefined) return {}
  const own = model.ask(model.structure.ownDown(model.scenario.services.indexOf(service)))
  const most = anySilent.probability(model.probabilities) - own.probability(model.probabilities)
  return { omitted: { reason: 'a later member may be the primary', most } }
}

/** A primary that is cut off stays one while no replica could write in its place. */
function behindCuts({ model, service, replication, anySilent }: Asked): Found {
  if (replication.minAcks === 1 || service.redundancy.kind !== 'standby') return {}
  const cuts = anySilent.components.map(c => model.components[c]).filter(({ effect }) => effect.kind === 'cut')
  const most = sum(cuts.map(({ unavailability }) => unavailability))
  return { omitted: { reason: 'no replica replaces a primary that is cut off, unless it can write', most } }
}
