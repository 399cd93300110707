/** Faults at given times that happen by chance. A trial may not show them, as it may not show a random failure. */

import { exponential, mean } from '../../../base/distributions/index.js'
import { sweep } from '../../../base/numerics/index.js'
import { type Fault, isUncertain, type Scenario } from '../../../scenario/index.js'
import type { Component, Effect } from '../components/component.js'
import { faultEffect } from '../components/fault-effect.js'
import type { Layout } from '../structure/layout.js'
import type { ShareAndRate } from './chance.js'
import { isPartial, union } from './in-step.js'

/** The scenario with random faults in their place, which have the same rate and the same share of a trial. */
export function withRandomTimes(scenario: Scenario): Scenario {
  const { horizon } = scenario
  const faults = scenario.faults.map((fault): Fault => {
    const { when, probability, hits, duration } = fault
    if (when.kind !== 'at' || probability === undefined || hits !== undefined) return fault
    const count = probability * when.times.filter(time => time < horizon).length
    if (count === 0) return fault
    const between = horizon / count
    const distribution = exponential(Math.max(between - mean(duration), (1 - probability) * between))
    return { ...fault, when: { kind: 'law', law: distribution }, probability: 1 }
  })
  return faults.every((fault, f) => fault === scenario.faults[f]) ? scenario : { ...scenario, faults }
}

/** Faults that are due at the same time, as one component. */
export interface Coincidence extends Component {
  /** The ids of those of them that happen by chance. */
  readonly uncertain: readonly string[]
}

/** The most faults by chance in one coincidence, the most sets of faults, and the most times of a periodic fault. */
const MOST_UNCERTAIN = 3
const MOST_SETS = 200
const MOST_TIMES = 10_000

/**
 * Faults that are due together meet whenever each of them happens, which is far more often than at random times. A shock
 * counts with all its nodes.
 */
export function coincidencesOf(scenario: Scenario, layout: Layout): Coincidence[] {
  const { faults } = scenario
  if (!faults.some(isUncertain)) return []
  const overlaps = scheduledOverlapsOf(scenario, layout).filter(({ set }) => set.some(f => isUncertain(faults[f])))
  return asComponents(scenario, layout, overlaps).map(({ component, set }) => ({
    ...component,
    uncertain: set.flatMap(f => (isUncertain(faults[f]) ? [faults[f].id] : [])),
  }))
}

/** Faults that are active together, with the expected share of time and rate of that. */
export interface Overlap extends ShareAndRate {
  readonly set: readonly number[]
}

/** The faults that are due together in a trial, for each choice of those among them that happen by chance. */
export function scheduledOverlapsOf(scenario: Scenario, layout: Layout): Overlap[] {
  const { faults, horizon } = scenario
  const effects = faults.map(({ effect }) => faultEffect(scenario, effect, layout))
  const found = new Map<string, { readonly set: readonly number[]; time: number; count: number }>()
  for (const { active, time, count } of dueTogether(scenario, effects)) {
    // Each subset of the uncertain faults may happen, together with all certain ones.
    const subsets: number[][] = [[]]
    for (const f of active.filter(f => isUncertain(faults[f]))) {
      subsets.push(
        ...subsets
          .filter(some => some.length < MOST_UNCERTAIN)
          .slice(0, MOST_SETS)
          .map(some => [...some, f]),
      )
    }
    for (const some of subsets) {
      const set = active.filter(f => some.includes(f) || !isUncertain(faults[f]))
      const known = found.get(set.join()) ?? { set, time: 0, count: 0 }
      if (set.length > 1) found.set(set.join(), { set, time: known.time + time, count: known.count + count })
    }
  }

  // A set happens with the product of its chances.
  return [...found.values()].map(({ set, time, count }) => {
    const chance = set.reduce((product, f) => product * (faults[f].probability ?? 1), 1)
    return { set, share: (chance * time) / horizon, rate: (chance * count) / horizon }
  })
}

/** The most probable overlaps as components. `how` tells them from other overlaps of the same faults. */
export function asComponents(
  scenario: Scenario,
  layout: Layout,
  overlaps: readonly Overlap[],
  how = '',
): { readonly component: Component; readonly set: readonly number[] }[] {
  const { faults } = scenario
  const largest = [...overlaps].sort((a, b) => b.share - a.share).slice(0, MOST_SETS)
  return largest.map(({ set, share, rate }) => {
    const label = set.map(f => faults[f].id).join(' with ')
    // It is maintenance only if all of them are.
    const index = set.find(f => !faults[f].planned) ?? set[0]
    const effect = union(set.map(f => faultEffect(scenario, faults[f].effect, layout)!))
    const component: Component = {
      id: label + how,
      label,
      family: label,
      part: { kind: 'fault', index },
      set: -2 - faults.length,
      effect,
      meanUp: 1 / rate,
      meanDown: share / rate,
      unavailability: share,
      repairing: share,
      probability: share,
      rate,
      again: 0,
      ageingShare: 1,
    }
    return { component, set }
  })
}

/** The sets of two or more faults that are due together, with their time and their number in a trial. */
function dueTogether(scenario: Scenario, effects: readonly (Effect | null)[]) {
  const { faults, horizon } = scenario
  const due = faults.flatMap((fault, f) => {
    const effect = effects[f]
    if (effect === null || isPartial(effect)) return []
    return timesOf(fault, scenario).map(at => ({
      of: f,
      from: Math.max(0, at),
      to: Math.min(horizon, at + mean(fault.duration)),
    }))
  })
  const sets = new Map<string, { readonly active: readonly number[]; time: number; count: number }>()
  for (const { active, length } of sweep(due)) {
    if (active.length < 2) continue
    active.sort((a, b) => a - b)
    const { time = 0, count = 0 } = sets.get(active.join()) ?? {}
    sets.set(active.join(), { active, time: time + length, count: count + 1 })
  }
  return sets.values()
}

/** A fault with a constant interval keeps to its times until it first happens. */
function timesOf(fault: Fault, { start, horizon }: Scenario): readonly number[] {
  const { when, duration } = fault
  if (when.kind === 'at') return when.times.filter(time => time < horizon)
  if (when.law.kind !== 'constant' || start === 'steady') return []
  const first = when.law.value
  const period = first + (isUncertain(fault) ? 0 : mean(duration))
  const length = Math.min(MOST_TIMES, Math.ceil((horizon - first) / period))
  return Array.from({ length: Math.max(0, length) }, (_, i) => first + i * period)
}
