/** The acknowledged writes that the failovers of a service with a primary lose. */

import {
  type Distribution,
  equilibriumCdf,
  mean,
  quantile,
  survivalQuantile,
} from '../../../base/distributions/index.js'
import { pow, sum } from '../../../base/numerics/index.js'
import { SECOND, yearLength } from '../../../base/units/index.js'
import { countsWrites, isAbout, NO_UPPER_BOUND, type SolvedService } from '../../../results/index.js'
import {
  hasPrimary,
  isPromotedFromOutside,
  keepsLog,
  type Measure,
  refusesStale,
  replicationOf,
  type Scenario,
  type Service,
  standbyOf,
  whyFailoversKeepWrites,
  writeRateOf,
} from '../../../scenario/index.js'
import { type BoundedEstimate, exactly, serviceBounds, widened } from '../bounds.js'
import type { Component } from '../components/component.js'
import { earlyFactors } from '../components/early-failures.js'
import { ASSUMED_FAILOVER_ERROR, type FailoverDowntime } from '../failover/failover.js'
import { faultsOnMembers } from '../failover/leader-faults.js'
import { lengthOf } from '../failover/member-failovers.js'
import { overPageDelays } from '../failover/page-delays.js'
import { type Omission, omissionsOf } from '../left-out.js'
import type { Model } from '../model.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { resyncOf } from './awaited.js'
import { meanOfLeast, type Promotions } from './promotions.js'
import { reconnectionsOf, timeWithoutReplicas } from './reconnections.js'
import { isErasable, type StalePromotions, stalePromotionsOf } from './stale-promotions.js'
import { chancesWithRecovery, isOfIndependentParts, rateOf, relativeErrorFor } from './stalls.js'

interface Losses {
  /** The share of time whose writes are lost. */
  readonly share: BoundedEstimate
  /** The part of its estimate that stale members lose. */
  readonly stale: number
  /** Of all changes of primary, the largest shares that lose less than the lag, and more. */
  readonly smaller: number
  readonly larger: number
  /** The fewest and the most replicas of which the newest takes over. */
  readonly choice: readonly [number, number]
}

const NOTHING: Losses = { share: exactly(0), stale: 0, smaller: 1, larger: 0, choice: [1, 1] }

/** Why a service can lose no acknowledged write, whatever fails; null if it can. */
export function guaranteeOf(scenario: Scenario, s: number): string | null {
  return isErasable(scenario, s) ? null : whyFailoversKeepWrites(scenario.services[s])
}

const known = new WeakMap<Model, (Losses | string)[]>()

/** The losses, or why there is no formula. */
function lossesOf(model: Model, s: number): Losses | string {
  const own = known.get(model) ?? known.set(model, []).get(model)!
  own[s] ??= guaranteeOf(model.scenario, s) === null ? (whyNoFormula(model, s) ?? estimated(model, s)) : NOTHING
  return own[s]
}

const anySilentOf = (model: Model, s: number): CompiledTopEvent =>
  model.ask(model.structure.fewerCopies(s, replicationOf(model.scenario.services[s]).copies))

const unboundedOmission = (model: Model, s: number): Omission | undefined =>
  omissionsOf(model, s).find(({ most }) => most === Infinity)

/** Whether an omitted event keeps the losses of a service from their formula. */
export const lacksEventsForLosses = (model: Model, s: number): boolean => unboundedOmission(model, s) !== undefined

function whyNoFormula(model: Model, s: number): string | null {
  const unknown = unboundedOmission(model, s)
  if (unknown !== undefined) return `formulas leave out ${unknown.reason}; use \`nines run\``
  const service = model.scenario.services[s]
  const isPatroni =
    service.redundancy.kind === 'patroni' && (replicationOf(service).acks === 1 || refusesStale(service))
  if (standbyOf(service) === null && !keepsLog(service) && !isPatroni)
    return 'its protocol promotes a member whatever it lacks; use `nines run`'
  if (mean(replicationOf(service).lag) + resyncOf(service) === Infinity)
    return 'its `lag` or `resync` has no mean; use `nines run`'
  const own = anySilentOf(model, s).components.map(c => model.components[c])
  const odd = own.find(({ id, meanDown }) => model.periodic.has(id) || meanDown === Infinity)
  return odd === undefined ? null : `${odd.label} keeps to given times, or has no end; use \`nines run\``
}

function estimated(model: Model, s: number): Losses {
  const { scenario, components, structure } = model
  const service = scenario.services[s]
  const { acks, copies, lag, maxLag, preset } = replicationOf(service)
  const { estimate: failover } = model.failover(s) as { readonly estimate: FailoverDowntime }
  const anySilent = anySilentOf(model, s)
  const own = anySilent.components.map(c => components[c])
  const unready = anySilent.probability(chancesWithRecovery(components, () => resyncOf(service) + lengthOf(failover)))
  const error = relativeErrorFor(unready, failover.promotions?.isPlain)
  const promotions = promotionsOf(failover, isOfIndependentParts(model, anySilent) ? error : 1)
  const fewest = maxLag === undefined ? promotions.least : 0
  const choice = choiceOf(service)
  const [longest, shortest] = choice.map(count => (acks > 1 ? 0 : meanOfLeast(lag, count)))
  const [rough, rougher] = choice.map(count => (count > 1 && lag.kind !== 'constant' ? ROUNDING : 0))
  // An erased primary loses its lag even if it is back before anyone has noticed.
  const most = Math.max(promotions.most, isErasable(scenario, s) ? failover.rate * (1 + error) : 0)
  const [ofLag, mostOfLag] = [promotions.usual, most * (1 + rough)].map(rate => rate * longest || 0)
  const stale = ofStaleMembers(model, s, failover)
  // Members that fail together leave the lag to chance, and any one of them may boot first.
  const isCovered = acks > 1 && (copies === acks || (refusesStale(service) && !isErasable(scenario, s)))
  const together = isCovered ? 0 : rateOf(model, model.ask(structure.fewerCopies(s, copies - Math.max(2, acks) + 1)))
  // MySQL waits for no replica as soon as it has too few.
  const unawaited = preset === 'mysql' && acks > 2 ? rateOf(model, model.ask(structure.fewerCopies(s, acks - 1))) : 0
  const cuts = (service.of === undefined ? own : components).filter(({ effect }) => effect.kind === 'cut')
  const mistaken = failover.promotions?.mistaken ?? 0
  const split = ofSplitBrains(service, cuts, failover)
  // No writes arrive while the service is down.
  const passing = 1 - (serviceBounds(model, s).high ?? 1)
  const early = Math.max(1, ...earlyFactors(scenario, own))
  const { struck } = reconnectionsOf(service, own, ASSUMED_FAILOVER_ERROR * lengthOf(failover))
  const share = widened(ofLag + stale.estimate + split, [
    [
      'failovers',
      ofLag - (fewest * shortest * (1 - rougher) * passing * shareInTerm(lag, most + together) || 0),
      mostOfLag - ofLag + ((together + unawaited) * mean(lag) || 0),
    ],
    [
      'stale members',
      stale.estimate - stale.least * passing,
      stale.most - stale.estimate + struck * timeWithoutReplicas(service),
    ],
    ['split brains', split, sum(cuts.map(cut => ofCut(cut, failover, lag))) + mistaken - split],
    ['early failures', 0, (early * early - 1) * (mostOfLag + stale.most) || 0],
  ])
  const others =
    stale.rate +
    struck +
    unawaited +
    sum(cuts.map(({ rate }) => 2 * rate)) +
    (mistaken && mistaken / lengthOf(failover))
  const changes = ASSUMED_FAILOVER_ERROR * together + others + Math.max(promotions.most, failover.rate * (1 + error))
  // At most `changes` happen, and at least `fewest` of them are plain promotions, which lose the lag. Even those lose
  // less if the last change was less than a lag ago, which has a chance of at most its rate times the mean lag.
  const smaller = 1 - (fewest / changes || 0) + changes * mean(lag)
  return {
    share,
    stale: stale.estimate,
    choice,
    smaller,
    larger: Math.min(1, (early * (others + (acks > 1 || choice[0] > 1 ? together : 0))) / fewest || 0),
  }
}

/** The relative error of the least of several lags is below this. */
const ROUNDING = 0.01

/** At least the share of its lag for which a primary has led, if failovers come at this rate. Any `time` gives a bound. */
function shareInTerm(lag: Distribution, rate: number): number {
  const time = Math.sqrt(mean(lag) / rate)
  return Math.max(0, 1 - rate * time) * equilibriumCdf(lag, time)
}

/** A rule against stale members does not help if the only copy of a write is erased. */
function ofStaleMembers(model: Model, s: number, failover: FailoverDowntime): StalePromotions {
  const service = model.scenario.services[s]
  const { acks, fallBack } = replicationOf(service)
  // Kafka counts a member as in sync for some time after it has stopped.
  const skipsStaleMembers = refusesStale(service) ? acks > 1 || fallBack === undefined : keepsLog(service) && acks === 1
  if (skipsStaleMembers && !isErasable(model.scenario, s)) return { estimate: 0, least: 0, most: 0, rate: 0 }
  const stale = stalePromotionsOf(model, s, failover)
  return refusesStale(service) ? { ...stale, estimate: 0, least: 0, most: 2 * stale.most } : stale
}

/** Between services, only their number is known, and that roughly. */
function promotionsOf(
  { promotions, rate, omissions }: FailoverDowntime,
  error: number,
): Pick<Promotions, 'usual' | 'least' | 'most'> {
  if (promotions === undefined) {
    return {
      usual: rate,
      least: 0,
      most: omissions.length > 0 ? 2 * ASSUMED_FAILOVER_ERROR * rate : ASSUMED_FAILOVER_ERROR * rate,
    }
  }
  const { usual, least, most } = promotions
  return { usual, least: Math.max(0, least * (1 - error)), most: most * (1 + error) }
}

/** A primary on the wrong side of a cut loses all that it takes meanwhile. */
const ofCut = ({ unavailability, rate }: Component, failover: FailoverDowntime, lag: Distribution): number =>
  unavailability + rate * (ASSUMED_FAILOVER_ERROR * lengthOf(failover) + mean(lag))

/** A standby that loses its primary promotes itself, and the primary steps down when the cut ends. */
function ofSplitBrains(service: Service, cuts: readonly Component[], failover: FailoverDowntime): number {
  const { copies, acks, fallBack } = replicationOf(service)
  if (isPromotedFromOutside(service)) return 0
  if (service.redundancy.kind !== 'standby' || (acks > 1 && (refusesStale(service) || !fallBack))) return 0
  const shares = faultsOnMembers(service, [...service.members.keys()], cuts).map(one => {
    const { kind, members, share, meanDown, within } = one
    const chance = kind === 'isolate' ? 1 - members!.size / copies : Number(kind === 'partial' && copies === 2)
    return chance * share * (1 - within(lengthOf(failover)) / meanDown || 0)
  })
  return sum(shares) * (1 - (service.manual?.fails ?? 0))
}

/** An election by votes, and `elect: newest`, find the newest replica. A product may or may not. */
function choiceOf(service: Service): Losses['choice'] {
  const replicas = replicationOf(service).copies - 1
  const rules = standbyOf(service)
  if (rules?.elect === 'newest' || keepsLog(service)) return [replicas, replicas]
  return [1, rules === null ? replicas : 1]
}

const scaled = ({ observed, low, high, because }: BoundedEstimate, factor: number): BoundedEstimate => ({
  observed: observed * factor,
  low: low * factor,
  because,
  high: high === null ? null : high * factor,
})

/** The time in a year whose writes are lost. */
function lostTimeOf(model: Model, s: number): BoundedEstimate | string {
  const of = (one: Model): BoundedEstimate | string => {
    const losses = lossesOf(one, s)
    return typeof losses === 'string' ? losses : scaled(losses.share, yearLength(one.scenario.calendar))
  }
  return overPageDelays(model, of(model), of)
}

/** `lost-writes` or `data-loss`, or why there is no formula; null for another metric, and without a primary. */
export function lossFor(model: Model, s: number, { metric, quantile: p }: Measure): BoundedEstimate | string | null {
  const service = model.scenario.services[s]
  if (!isAbout(metric, 'lost-data') || !service?.replication || !hasPrimary(service)) return null
  // Formulas know neither restores, nor where between two batches a fault at a given time falls.
  if (
    service.backup !== undefined ||
    (service.replication.batches && model.scenario.faults.some(({ when }) => when.kind === 'at'))
  )
    return null
  if (!countsWrites(metric)) return overPageDelays(model, rpoOf(model, s, p), other => rpoOf(other, s, p))
  const time = lostTimeOf(model, s)
  const rate = writeRateOf(service.replication)
  if (typeof time === 'string' || rate > 0 || time.high === 0)
    return typeof time === 'string' ? time : scaled(time, rate / SECOND)
  return 'it can lose writes, but there is no rate of them; add `writes` to its `replication`'
}

/** A quantile of the time whose writes a failover loses. */
function rpoOf(model: Model, s: number, p: number): BoundedEstimate | string {
  const losses = lossesOf(model, s)
  if (typeof losses === 'string') return losses
  if (losses.share.high === 0) return exactly(0)
  const { acks, lag } = replicationOf(model.scenario.services[s])
  const { smaller, larger, choice } = losses
  const at = (level: number, replicas: number): number => {
    if (acks > 1 || level <= 0) return 0
    return level >= 1 ? quantile(lag, 1) : survivalQuantile(lag, pow(1 - level, 1 / replicas))
  }
  const isCovered = larger === 0 || p + larger < 1
  const observed = at(p, choice[0])
  const high = isCovered ? at(p + larger, choice[0]) : Infinity
  // If a share s of the changes loses nothing, the p-quantile of all is the (p − s) / (1 − s)-quantile of the others.
  const low = smaller < 1 ? at((p - smaller) / (1 - smaller), choice[1]) : 0
  if (!(observed < NO_UPPER_BOUND)) return 'its lag has no maximum; ask for a quantile such as `p99`'
  if (low === high) return exactly(low)
  return {
    observed,
    low,
    high: high < NO_UPPER_BOUND ? high : null,
    because: isCovered ? 'rare failovers' : 'stale members',
  }
}

/** The figures of a service with a primary, as far as there are formulas. */
export function figuresOfLosses(model: Model, s: number): Pick<SolvedService, 'losses'> {
  const service = model.scenario.services[s]
  if (service.replication === undefined || !hasPrimary(service)) return {}
  const time = lostTimeOf(model, s)
  const losses = lossesOf(model, s)
  if (typeof time === 'string' || typeof losses === 'string' || !(time.observed < NO_UPPER_BOUND)) return {}
  const guarantee = guaranteeOf(model.scenario, s)
  return {
    losses: {
      time: { value: time.observed, low: time.low, high: time.high },
      writeRate: writeRateOf(service.replication),
      stale: losses.stale && losses.stale / losses.share.observed,
      ...(guarantee !== null && { guarantee }),
    },
  }
}
