/** `stale-reads` and `conflicts`, and `lost-writes` without a primary. */
import { discreteMean } from '../../../base/distributions/discrete/index.js'
import { expm1, sum } from '../../../base/numerics/index.js'
import { SECOND, yearLength } from '../../../base/units/index.js'
import { countsWrites, isAbout } from '../../../results/index.js'
import { breaches, touches } from '../../../scenario/assumptions/index.js'
import {
  clocksDiffer,
  quorumsOverlap,
  readSharesOf,
  SteadyRates,
  withMarginsOfRates,
  writeSharesOf,
  writesOverlap,
} from '../../../scenario/consistency/index.js'
import {
  backupAskedFor,
  type DataSubject,
  dataSubjectOf,
  hasPrimary,
  type Measure,
  mayErase,
  nodesByMember,
  nodesStruck,
  pageWaitsOf,
  replicationOf,
  writeRateOf,
} from '../../../scenario/index.js'
import { type BoundedEstimate, exactly, serviceBounds } from '../bounds.js'
import { isOfShock } from '../components/component.js'
import { earlyFactors } from '../components/early-failures.js'
import { ASSUMED_FAILOVER_ERROR } from '../failover/failover.js'
import { lengthOf } from '../failover/member-failovers.js'
import type { Model } from '../model.js'
import { resyncOf } from '../replication/awaited.js'
import { guaranteeOf, lossFor } from '../replication/losses.js'
import { reconnectionsOf } from '../replication/reconnections.js'
import { type Absence, type Addition, absencesOf, conflictsAfter, staleAfter } from './absences.js'
import { type Asked, mostOnItsWay, steadySharesOf } from './steady.js'

/**
 * The figures hold if no further member is away at three moments: when an absence begins, when it ends, and at the request
 * that reveals what was missed. Each fails with a chance of at most `down`, so all hold with at least 1 − 3 `down`. The
 * lower end counts nothing otherwise. This is first order: an absence wholly between two of the moments is ignored.
 */
const MOMENTS = 3

/** The figure, or why there is no formula; null for another metric. */
export function consistencyFor(model: Model, measure: Measure): BoundedEstimate | string | null {
  const { scenario } = model
  const { metric } = measure
  const subject = isAbout(metric, 'stale-reads') || countsWrites(metric) ? dataSubjectOf(scenario, measure) : null
  if (subject === null || backupAskedFor(scenario, measure)) return null
  const s = subject.service
  const service = scenario.services[s]
  const isLed = hasPrimary(service)
  const ofReads = isAbout(metric, 'stale-reads')
  if (isLed && !ofReads) return isAbout(metric, 'conflicts') ? exactly(0) : null
  const nodes = nodesByMember(scenario.services, s).flat()
  const destroying = isAbout(metric, 'conflicts') ? null : whatDestroysWrites(model, nodes, isLed)
  const keepsWrites = destroying === null && (!isLed || guaranteeOf(scenario, s) !== null)
  const overlaps = (ofReads ? quorumsOverlap : writesOverlap)(replicationOf(service))
  if (keepsWrites && (overlaps || service.members.length === 1)) return exactly(0)
  return boundConsistency(model, subject, metric, destroying)
}

/**
 * A figure has a part while all members are up, and a part that their absences add. With
 *
 * - s₁ … sₙ as the first part under each primary or kind of copyset, as a share of the requests,
 * - A as the number of requests: 1 for a share of the reads, or the writes of a year,
 * - a as the second part, with its bounds a₋ and a₊, in the same unit,
 * - d as the share of time in which some member is away, and b as that in which the service takes no writes,
 * - w as the most requests that meet a write on its way, and e ≥ 1 as the factor for failures that come early in a life:
 *
 *       estimate = A mean(s) + a
 *       low      = (A min(s) + a₋) (1 − 3 d − b)       b counts only for writes
 *       high     = (A (max(s) + d w) + e² a₊) / (1 − d)   the divisor only for reads, of which those in an absence may fail
 *
 * The factor e is squared because a₊ has terms with two failures. For example, s = 1%, a = a₋ = a₊ = 0.1%, d = 0.1%, w = 2%
 * and e = 1 give 1.097% to 1.103% of the reads.
 *
 * @param destroying what can take away writes, for which there is no upper bound
 */
function boundConsistency(
  model: Model,
  subject: DataSubject,
  metric: string,
  destroying: string | null,
): BoundedEstimate | string {
  const { scenario } = model
  const s = subject.service
  const service = scenario.services[s]
  const ofReads = isAbout(metric, 'stale-reads')
  const nodes = nodesByMember(scenario.services, s).flat()
  const asked = describeRequests(model, subject, ofReads)
  const steady = steadySharesOf(model, s, asked)
  if (steady === null) return 'its shards have too many different links between their replicas; use `nines run`'

  const absences = absencesOf(model, nodes)
  const leftOut = destroying ?? whatIsLeftOut(model, s, nodes, absences)
  const failing = absences.map(({ component }) => component)
  const early = Math.max(1, ...earlyFactors(scenario, failing))
  const down = Math.min(1, early * sum(absences.map(({ share }) => share)))
  const blocked = service.dependsOn.length + scenario.faults.length > 0 ? (serviceBounds(model, s).high ?? 1) : 0
  const added = leftOut === null ? addAbsences(model, s, absences, asked, down) : UNBOUNDED

  // Conflicts are added as a rate, so they are scaled to a year.
  const scale = ofReads ? 1 : yearLength(scenario.calendar)
  const all = ofReads ? 1 : (writeRateOf(replicationOf(service)) / SECOND) * scale
  const least = Math.min(...steady)
  const most = Math.max(...steady)
  const undisturbed = Math.max(0, 1 - MOMENTS * down - (ofReads ? 0 : blocked))
  const low = (least * all + added.least * scale) * undisturbed
  const high = (most + down * mostOnItsWay(model, s, asked)) * all + early * early * added.most * scale
  const answered = ofReads ? 1 - down : 1
  const observed = Math.min(all, (sum(steady) / steady.length) * all + added.estimate * scale)
  const found = withMarginsOfRates(
    scenario,
    s,
    metric,
    [Math.min(observed, low), Math.min(all, high / answered || 0)],
    all,
  )

  // The reason names whatever makes the bounds widest.
  const ofPlaces = least < most ? 'the places of the replicas' : ''
  const own = leftOut ?? (down > 0 || blocked > 0 ? 'failures' : ofPlaces)
  const because = (found.high - found.low > 2 * (high - low) && found.because) || own || found.because
  return { observed, low: found.low, high: leftOut === null ? Math.max(observed, found.high) : null, because }
}

const UNBOUNDED: Addition = { estimate: 0, least: 0, most: Infinity }

function addAbsences(model: Model, s: number, absences: readonly Absence[], asked: Asked, down: number): Addition {
  const service = model.scenario.services[s]
  if (hasPrimary(service)) return behindPrimary(model, s, absences, asked)
  return asked.reads === null ? conflictsAfter(service, absences, asked) : staleAfter(service, absences, asked, down)
}

function describeRequests({ scenario }: Model, { service: s, loads }: DataSubject, ofReads: boolean): Asked {
  const steady = new SteadyRates(scenario, s)
  if (!ofReads) return { steady, reads: null, shares: writeSharesOf(steady.classes) }
  const rates = replicationOf(scenario.services[s]).load.map(({ rate, reads }, l) =>
    loads.includes(l) ? rate * reads : 0,
  )
  const reads = rates.map((rate, l) => readSharesOf(steady.classes, l).map(share => (share * rate) / sum(rates)))
  return { steady, reads, shares: steady.classes.map((_, k) => sum(reads.map(ofLoad => ofLoad[k]))) }
}

/** What can take away a write that its replicas had; null if nothing can. */
function whatDestroysWrites({ scenario }: Model, nodes: readonly number[], isLed: boolean): string | null {
  if (mayErase(scenario, nodes)) return 'erased members'
  return !isLed && clocksDiffer(scenario, nodes) ? 'clocks that differ' : null
}

/** What `absences` lacks or gets wrong; null if the members fail at random, and independently. */
function whatIsLeftOut(model: Model, s: number, nodes: readonly number[], absences: readonly Absence[]): string | null {
  const { scenario, components, layout } = model
  if (breaches(scenario, 'complete-fault-tree').some(breach => touches(breach, nodes))) return 'omitted events'
  const isDelayed = scenario.faults.some(
    ({ effect }) =>
      effect.kind === 'delay' && nodesStruck(scenario, effect, layout.nodesOfDomain).some(n => nodes.includes(n)),
  )
  if (isDelayed) return 'delayed messages'
  const own = components.filter(({ effect }) => effect.kind === 'cut' || effect.nodes.some(n => nodes.includes(n)))
  if (own.some(one => isOfShock(one) || one.dependence !== undefined)) return 'failures that depend on each other'
  if (pageWaitsOf(scenario).length > 0) return 'waits for pages'
  if (own.some(({ meanDown }) => meanDown === Infinity)) return 'failures without an end'
  const isSplit = scenario.services[s].sharding !== undefined && absences.some(({ members }) => members === null)
  return isSplit ? 'cuts among shards' : null
}

/**
 * A replica that answers reads is behind while writes are down, while it is cut off, and while it catches up. A lost
 * write is missed for no longer than it took to write it. The upper bound adds up all these shares of time.
 *
 * The estimate counts only the catching up. Members return at the rate λ, each copies for the time c, and one that was away
 * for T lacks a key that is written at the rate w with the chance 1 − e^(−wT). It gets one of n reads, so the share is
 *
 *     λ c E[1 − e^(−wT)] / n
 */
function behindPrimary(model: Model, s: number, absences: readonly Absence[], { steady, shares }: Asked): Addition {
  const service = model.scenario.services[s]
  const replication = replicationOf(service)
  const lost = lossFor(model, s, { metric: 'lost-writes', subject: service.id, quantile: 0 })
  const failover = model.failover(s)
  if (lost === null || typeof lost === 'string' || lost.high === null || failover === null || 'why' in failover)
    return UNBOUNDED
  const ofLost = (lost.high * SECOND) / writeRateOf(replication) / yearLength(model.scenario.calendar)
  if (replication.readFrom === 'primary') return { estimate: 0, least: 0, most: ofLost }
  const apart = sum(absences.map(({ members, share }) => (members === null ? share : 0)))
  const copying = resyncOf(service) * sum(absences.map(({ rate, members }) => rate * (members ?? replication.copies)))
  const afterFailovers = resyncOf(service) * ASSUMED_FAILOVER_ERROR * failover.estimate.rate
  const faults = absences.map(({ component }) => component)
  const reconnecting = reconnectionsOf(service, faults, ASSUMED_FAILOVER_ERROR * lengthOf(failover.estimate)).share
  const most = ofLost + apart + copying + reconnecting + afterFailovers + (serviceBounds(model, s).high ?? Infinity)
  // A member that catches up lacks the keys that were written while it was away.
  const lackingAfter = (T: number): number =>
    sum(steady.classes.map(({ lasting }, k) => -shares[k] * expm1(-lasting * T)))
  const returns = absences.map(({ rate, members, length, component: { effect } }) =>
    effect.kind === 'stop' && effect.pause !== true ? rate * members! * discreteMean(length, lackingAfter) : 0,
  )
  const isSingle = replication.readFrom === 'replicas' || replication.readFrom === 1
  return { estimate: isSingle ? (sum(returns) * resyncOf(service)) / replication.copies : 0, least: 0, most }
}
