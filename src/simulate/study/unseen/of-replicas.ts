/**
 * Upper bounds on what replicas that answer late, or still copy, do to the writes of a service. Trials show a replica
 * that is always too late. They leave out one that is late by chance, so no number of them replaces these bounds.
 *
 * The bounds on lateness start from the chance c that one write is late (`boundLateness`). By the union bound, one of m
 * writes is late with at most the chance m c. A fault has the rate λ and takes the share u of the time.
 */

import { sum } from '../../../base/numerics/index.js'
import {
  hasPrimary,
  nodesByMember,
  refusesStale,
  replicationOf,
  waitLimitsOf,
  writtenIndex,
} from '../../../scenario/index.js'
import { atLeast, neededBy, resyncOf, type ShareAndRate } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { causes } from './causes.js'
import { boundAddedLag, boundLateness, type Disturbance, linksOf, writesIn } from './lateness.js'
import { type MemberFault, memberFaultsOf } from './member-faults.js'
import { boundUnseenCause, FOREVER, type MissedCause, remembered, unknownEffect } from './missed.js'
import { stallsBeforeReconnection } from './of-reconnections.js'
import { startUpShare } from './start.js'
import { withinHours } from './within-hours.js'
import { ofCombinations } from './without-formula.js'

const lists = remembered<readonly MissedCause[]>()

/** The outages that the SLO of a service counts. */
export const boundUnseenOutages = (plan: Plan, s: number): readonly MissedCause[] =>
  withinHours(plan, s, outagesAtAllHours(plan, s))

/** The outages of a service and its hard dependencies, with those in which writes wait for a replica. */
export function outagesAtAllHours(plan: Plan, s: number): readonly MissedCause[] {
  const usual = causes.outages(plan, s)
  if (plan.replicaNodes === undefined) return usual
  return lists(plan, `${s}`, () => {
    const waits = neededBy(plan.scenario, s).flatMap(one =>
      lists(plan, `waits ${one}`, () => boundUnseenWaits(plan, one)),
    )
    return waits.length === 0 ? usual : [...usual, ...waits].sort((a, b) => b.share - a.share)
  })
}

function boundUnseenWaits(plan: Plan, s: number): MissedCause[] {
  const { services } = plan.scenario
  const { replication } = services[s]
  // Reads from the primary need one, and that may have to wait for a member which copies.
  if (services[s].readsFrom === 'primary') return ofFirstCopies(plan, writtenIndex(plan.scenario, s), false)
  if (replication === undefined) return []
  const waits =
    replication.acks === 1
      ? []
      : [...ofSilentReplicas(plan, s), ...ofLateReplicas(plan, s), ...stallsBeforeReconnection(plan, s)]
  return [...waits, ...ofFirstCopies(plan, s, true)]
}

/** Smaller shares of time are dropped. */
const NEGLIGIBLE = 1e-15

/** A cause of which trials have nothing. */
function leftOut(label: string, why: string, longRun: ShareAndRate, longest: number): MissedCause[] {
  const none = { trials: { rate: 0, share: 0 }, begun: 0, ended: 0 }
  return longRun.share > NEGLIGIBLE
    ? boundUnseenCause({ ...unknownEffect, ...none, label, longRun, longest, leftOut: why })
    : []
}

/** The replicas that may be silent while writes go on. */
function spareOf({ scenario }: Plan, s: number): number {
  const { copies, acks, awaits } = replicationOf(scenario.services[s])
  return awaits === 'first' ? 0 : copies - acks
}

type Disturbing = MemberFault & { readonly disturbance: Disturbance }

/** The faults that make the replicas of a primary late, and the loss that links always have. */
function disturbancesOf(plan: Plan, s: number): Disturbing[] {
  const { scenario } = plan
  if (!hasPrimary(scenario.services[s])) return []
  const faults = memberFaultsOf(plan, s).filter((fault): fault is Disturbing => fault.disturbance !== undefined)
  const loss = Math.max(0, ...linksOf(scenario).map(link => link.loss))
  if (loss === 0) return faults

  // The loss of the worst link counts as a fault of all members that never ends.
  const nodes = nodesByMember(scenario.services, s).flat()
  const allTime = { rate: 0, share: 1 }
  const permanentLoss: Disturbing = {
    label: 'packet loss',
    count: 1,
    trials: allTime,
    longRun: allTime,
    age: FOREVER,
    longest: FOREVER,
    members: nodes.length,
    nature: 'silent',
    isScheduled: false,
    hasTimes: false,
    disturbance: { kind: 'loss', from: nodes, to: nodes, loss },
  }
  return [...faults, permanentLoss]
}

/** Whether a fault holds up every write that waits for its replica, in trials too. */
function isAlwaysLate({ scenario }: Plan, s: number, { disturbance }: MemberFault, forClients = true): boolean {
  if (disturbance === undefined || !hasPrimary(scenario.services[s])) return false
  const { fallBack, timeout } = waitLimitsOf(replicationOf(scenario.services[s]), 1)
  return boundLateness(scenario, s, disturbance, forClients ? Math.min(fallBack, timeout) : fallBack).isCertain
}

/**
 * Formulas know members that stop, and cuts between nodes. They do not know stalled disks, cuts between member
 * services, or replicas that are always late. With any of those, the general rule of `ofCombinations` applies.
 */
function ofSilentReplicas(plan: Plan, s: number): MissedCause[] {
  const isOfServices = plan.scenario.services[s].of !== undefined
  const isUnknown = (fault: MemberFault): boolean =>
    fault.nature === 'stall' || (fault.nature === 'cut' && isOfServices) || isAlwaysLate(plan, s, fault)
  return memberFaultsOf(plan, s).some(isUnknown) ? ofCombinations(plan, [s]) : []
}

/**
 * From this share of a fault on, the times in which a replica is late are taken to merge into one that lasts for the
 * whole fault. It is a heuristic: a margin without derivation.
 */
const MOSTLY_LATE = 0.5

const lateByChance = (label: string): string => `trials leave out how ${label} holds up the replicas`

/**
 * A late write fails at its time-out, or stalls the writes behind it until the fall-back. If a share c of the writes is
 * that late, stalls take at most c times the writes in one fall-back time, as a share of the fault. While enough other
 * replicas answer, that matters only during a further fault.
 *
 * For example, a fault takes 0.1% of the time and makes c = 0.00015 of the writes late. With 100 writes a second and a
 * fall-back of 10 s, stalls take at most 0.15 of the fault, or 0.015% of all time.
 */
function ofLateReplicas(plan: Plan, s: number): MissedCause[] {
  const { scenario } = plan
  const replication = replicationOf(scenario.services[s])
  const { fallBack, timeout } = waitLimitsOf(replication, 0)
  return disturbancesOf(plan, s).flatMap(fault => {
    if (isAlwaysLate(plan, s, fault)) return []
    const chanceOf = (limit: number): number => boundLateness(scenario, s, fault.disturbance, limit).chance
    // Without a fall-back, the product is 0 × ∞, which counts as 0.
    const stallShare = chanceOf(fallBack) * writesIn(replication, fallBack) || 0
    const lateShare = Math.min(1, chanceOf(timeout) + stallShare)
    const others = memberFaultsOf(plan, s).filter(other => other !== fault || fault.count > 1)
    const furtherFaultsNeeded = spareOf(plan, s) + 1 - fault.members
    const alwaysMatters = furtherFaultsNeeded <= 0 || (fault.isScheduled && others.some(other => other.isScheduled))
    const groups = others.map(({ longRun, count }) => ({ chance: longRun, count }))
    // One further fault may strike several members, so any one counts, even of the same kind. That errs upwards.
    const exposedShare = alwaysMatters ? 1 : atLeast(1, groups).share
    const share = Math.min(1, fault.count * fault.longRun.share * lateShare * exposedShare)
    const wait = Math.min(fallBack, timeout, fault.longest)
    const longest = lateShare < MOSTLY_LATE ? wait : fault.longest
    return leftOut(fault.label, lateByChance(fault.label), { share, rate: share / wait }, longest)
  })
}

/**
 * A replica returns after a fall-back unless the next one comes first. If that has a chance below one half, the mean
 * number of absences in a row is below 2, and more than 10 have a chance below 0.001. That assumes independent
 * fall-backs.
 */
const MEAN_ABSENCES_IN_ROW = 2
const MOST_ABSENCES_IN_ROW = 10

/**
 * A failover loses more if messages are being sent again, or if a late answer has caused a fall-back. The bound is the
 * rate of failovers during the fault, times the mean time of writes that the replica then lacks. For example, 10
 * failovers a year and a fault that takes 1% of the time and adds a mean lag of 2 s lose the writes of 0.2 s a year.
 */
export function lossesToLateReplicas(plan: Plan, s: number): MissedCause[] {
  const { scenario } = plan
  const service = scenario.services[s]
  const replication = replicationOf(service)
  const { fallBack } = waitLimitsOf(replication, 0)
  return disturbancesOf(plan, s).flatMap(fault => {
    const { label, count, longRun, disturbance } = fault
    // Faults at given times may be meant to meet.
    const chanceToMeet = (other: MemberFault): number =>
      other === fault || (fault.isScheduled && other.isScheduled) ? 1 : Math.min(1, count * longRun.share)
    const failovers = sum(memberFaultsOf(plan, s).map(other => other.count * other.longRun.rate * chanceToMeet(other)))
    const loss = (chance: number, mean: number, longest: number): MissedCause[] =>
      leftOut(label, lateByChance(label), { rate: failovers * chance, share: Math.min(1, failovers * mean) }, longest)
    if (replication.acks === 1) {
      const { chance, mean, longest } = boundAddedLag(replication, disturbance, Math.min(FOREVER, fault.longest))
      return loss(chance, mean, longest)
    }
    if (fallBack === Infinity || isAlwaysLate(plan, s, fault, false)) return []
    const absence = fallBack + resyncOf(service)
    const lateChance = boundLateness(scenario, s, disturbance, fallBack).chance
    const absentChance = Math.min(1, lateChance * writesIn(replication, absence))
    const returnsSoon = absentChance < MOSTLY_LATE
    const meanLoss = returnsSoon ? MEAN_ABSENCES_IN_ROW * absence : fault.longest
    const longestLoss = returnsSoon ? MOST_ABSENCES_IN_ROW * absence : fault.longest
    return loss(absentChance, absentChance * Math.min(FOREVER, meanLoss), longestLoss)
  })
}

/** A trial that lacks a smaller part of the long run's downtime is taken to have all of it. */
const NEGLIGIBLE_SHORTFALL = 1e-3

/**
 * A steady start finds members that are down, but none that has returned and still copies. In the long run each is away
 * for u + λ r of the time, with the resync r. A trial has less of λ r, and the bound is the difference in the time for
 * which too many are away. For example, both members of a pair are needed, and each copies for 1 h in 1,000 h. A trial
 * of 1 h lacks 0.63 of that (`startUpShare`), which is 0.126% of the time.
 */
function ofFirstCopies(plan: Plan, s: number, awaitsCopies: boolean): MissedCause[] {
  const { start, horizon, services } = plan.scenario
  const resync = resyncOf(services[s])
  const { copies, acks, minAcks } = replicationOf(services[s])
  const isNeeded = awaitsCopies && minAcks > 1
  if (start !== 'steady' || resync === 0 || !(isNeeded || refusesStale(services[s]))) return []
  const faults = memberFaultsOf(plan, s).filter(({ hasTimes }) => !hasTimes)
  const absencesWith = (time: number) =>
    faults.map(({ count, longRun: { rate, share } }) => ({
      count,
      chance: { rate, share: Math.min(1, share + rate * time) },
    }))
  const mostMembersPerFault = Math.max(1, ...faults.map(({ members }) => members))
  // The members that may be away while writes go on. A fall-back gives up `acks - minAcks` more, and if writes await no
  // copy, all may be away. Where stale members are refused, one in its resync and the primary are taken to be too many.
  const spare = isNeeded ? spareOf(plan, s) + acks - minAcks : copies
  const fatalAbsences = 1 + (refusesStale(services[s]) ? Math.min(1, spare) : spare)
  const fatalFaults = Math.ceil(fatalAbsences / mostMembersPerFault)
  const longRunShare = atLeast(fatalFaults, absencesWith(resync)).share
  const trialShare = atLeast(fatalFaults, absencesWith((1 - startUpShare(resync, horizon)) * resync)).share
  const why = 'trials begin without a member in its `resync`; use a horizon that is many times as long'
  const share = longRunShare - trialShare
  return share > NEGLIGIBLE_SHORTFALL * longRunShare ? leftOut('resync', why, { rate: 0, share }, 0) : []
}
