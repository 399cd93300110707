/** What failures and cuts add to stale reads and conflicts without a primary, to first order and with bounds. */
import {
  certainly,
  type Discrete,
  discreteMean,
  discreteOf,
  discreteSum,
} from '../../../base/distributions/discrete/index.js'
import { type Distribution, mean } from '../../../base/distributions/index.js'
import { expm1, sum } from '../../../base/numerics/index.js'
import { keysWrittenByBoth, sidesOf, writesOverlap } from '../../../scenario/consistency/index.js'
import { onlyIsolates, replicationOf, type Service } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import type { Model } from '../model.js'
import type { Asked } from './steady.js'

/** Equal failures or cuts that affect the members of a service. */
export interface Absence {
  /** Of all of them together. */
  readonly rate: number
  readonly share: number
  /** With the boot that follows. */
  readonly length: Discrete
  /** The number of members that one of them takes away; null for a cut that leaves members apart and at work. */
  readonly members: number | null
  readonly component: Component
}

export function absencesOf({ scenario, components }: Model, nodes: readonly number[]): Absence[] {
  const struckBy = ({ effect }: Component): number[] | null => {
    if (effect.kind === 'stop') return nodes.filter(n => effect.nodes.includes(n))
    return onlyIsolates(nodes, effect.separates) ? nodes.filter(n => effect.separates(-1, n)) : null
  }
  const found = components.flatMap(component => {
    const struck = component.probability > 0 && component.cycle !== undefined ? struckBy(component) : []
    return struck?.length === 0 ? [] : [{ component, struck }]
  })
  const stepsOf = ({ component: { effect, cycle }, struck }: (typeof found)[number]): Distribution[] => {
    const boots = effect.kind === 'stop' && effect.pause !== true ? struck!.map(n => scenario.nodes[n].boot) : []
    return [...cycle!.distributions.repair, ...boots.sort((a, b) => mean(a) - mean(b)).slice(-1)]
  }
  // The domains of one family may differ in their times. A measured distribution is long, so each is read once.
  const texts = new Map<string, number>()
  const numbers = new Map<Distribution, number>()
  for (const distribution of new Set(found.flatMap(stepsOf))) {
    const text = JSON.stringify(distribution)
    if (!texts.has(text)) texts.set(text, texts.size)
    numbers.set(distribution, texts.get(text)!)
  }
  const kinds = Map.groupBy(found, one =>
    [
      one.component.family,
      one.struck?.length ?? one.component.id,
      ...stepsOf(one).map(distribution => numbers.get(distribution)),
    ].join(),
  )
  return [...kinds.values()].map(alike => {
    const [{ component, struck }] = alike
    const length = stepsOf(alike[0]).reduce((all, step) => discreteSum(all, discreteOf(step)), certainly(0))
    const rate = sum(alike.map(one => one.component.rate))
    return { rate, share: rate * discreteMean(length), length, members: struck?.length ?? null, component }
  })
}

/** A share of reads, or a rate of conflicts. */
export interface Addition {
  readonly estimate: number
  readonly least: number
  readonly most: number
}

const total = (each: readonly Addition[]): Addition => ({
  estimate: sum(each.map(one => one.estimate)),
  least: sum(each.map(one => one.least)),
  most: sum(each.map(one => one.most)),
})

/** By side of a cut, the share of the requests whose coordinator is there and reaches `needed` members. */
function sharesOfSides({ members }: Service, { effect }: Component, needed: number): number[] {
  const reaches = (a: number, b: number): boolean => a === b || effect.kind === 'stop' || !effect.separates(a, b)
  const serving = members.filter(n => reaches(-1, n))
  const able = serving.filter(n => members.filter(other => reaches(n, other)).length >= needed)
  const peersOf = (n: number): number =>
    members.reduce((mask, other, m) => (reaches(n, other) ? mask | (1 << m) : mask), 0)
  const sides = sidesOf(members.map(peersOf))
  return sides.map(side => able.filter(n => (peersOf(n) & side) !== 0).length / Math.max(1, serving.length))
}

/**
 * A member that was away for T lacks the last write of a key with the chance 1 − e^(−wT), and keeps lacking it for 1/w.
 * Absences come at the rate λ, and hints cover their first h. A key also goes out of use at the rate u, so with v = w + u
 * the share of time in which the member lacks a key that is read is
 *
 *     L(h) = λ w E[1 − e^(−v max(0, T − h))] / v²
 *
 * An absence of m of n members makes L(h) m / n of the reads stale, if a read may ask only those. During a cut, which takes
 * the share of time λ E[T], reads across it lack the keys written since it began: λ E[T] w / v − L(0), and L(h) afterwards.
 * The upper bounds add 2 d L(0), for a second absence at either end. For example, one of three members that is away once a day
 * for long, without hints, and a key that is written hourly, give 1 / 24 / 3 = 1.4%.
 *
 * @param down the share of time in which some member is away
 */
export function staleAfter(service: Service, absences: readonly Absence[], asked: Asked, down: number): Addition {
  const { acks, copies, hints, readFrom } = replicationOf(service)
  const { steady, shares } = asked
  const lackingFor = ({ rate, length }: Absence, covered: number): number => {
    const ofClass = steady.classes.map(({ lasting, turnover }, k) => {
      const ends = lasting + turnover
      if (lasting === 0 || shares[k] === 0) return 0
      return (shares[k] * lasting * discreteMean(length, T => -expm1(-ends * Math.max(0, T - covered)))) / (ends * ends)
    })
    return rate * sum(ofClass)
  }
  // The share of the reads whose key has been written at all. A visitor may be new.
  const written = sum(
    steady.classes.map(({ lasting, turnover }, k) => (shares[k] * lasting) / (lasting + turnover) || 0),
  )
  return total(
    absences.map(absence => {
      const { members, share, component } = absence
      const after = lackingFor(absence, hints)
      const withoutHints = lackingFor(absence, 0)
      // Another failure can keep hints from their member, and send it more reads.
      const overlaps = 2 * down * withoutHints
      if (members === null) {
        const [writes, reads] = [acks, readFrom as number].map(needed => sharesOfSides(service, component, needed))
        const across = sum(reads.map((side, i) => side * (1 - writes[i] / sum(writes)))) || 0
        return {
          estimate: across * (share * written - withoutHints + after),
          least: 0,
          most: share + withoutHints + overlaps,
        }
      }
      const estimate = members < (readFrom as number) ? 0 : (after * members) / service.members.length
      // Read repair shortens it, and so do writes that are refused meanwhile.
      const isWhole = readFrom === 1 && members + acks <= copies
      return { estimate, least: isWhole ? estimate * component.ageingShare : 0, most: estimate + overlaps }
    }),
  )
}

/**
 * Conflicts need two sets of `acks` replicas that are apart: by a cut, or by absences that overlap. Cuts of length T come at
 * the rate λ, and their sides get the shares p and q of the writes. With B(x, y) as the keys that are written both in a time x
 * and in a time y, conflicts come at the rate
 *
 *     λ E[B(p T, q T)]
 *
 * Another absence is under way with the chance d, or begins within T with at most Λ T, where Λ is the rate of all. With K(T)
 * as the keys written in T, overlaps add at most λ E[(d + Λ T) K(T)] for each kind of absence.
 */
export function conflictsAfter(service: Service, absences: readonly Absence[], { steady }: Asked): Addition {
  const { acks, copies } = replicationOf(service)
  const { classes } = steady
  if (writesOverlap(replicationOf(service))) return total([])
  const ofCuts = absences.flatMap(({ members, rate, length, component }): Addition[] => {
    if (members !== null) return []
    const sides = sharesOfSides(service, component, acks).filter(side => side > 0)
    const inCut = (T: number): number =>
      sum(sides.map((side, i) => (i === 0 ? 0 : keysWrittenByBoth(classes, sum(sides.slice(0, i)) * T, side * T))))
    const estimate = rate * discreteMean(length, inCut)
    return [{ estimate, least: estimate * component.ageingShare, most: estimate }]
  })
  // Two absences that overlap have no more conflicts than keys are written in them, on each of the sides.
  const rate = sum(absences.map(one => one.rate))
  const share = sum(absences.map(one => one.share))
  const keysIn = (T: number): number =>
    sum(
      classes.map(({ count, writes, turnover }) => count * Math.min(writes * T, turnover > 0 ? Infinity : copies - 1)),
    )
  const overlaps = absences.map(one => one.rate * discreteMean(one.length, T => (share + rate * T) * keysIn(T)))
  const isAlone = absences.length === 1 && absences[0].rate === absences[0].component.rate
  return total([...ofCuts, { estimate: 0, least: 0, most: isAlone ? 0 : sum(overlaps) }])
}
