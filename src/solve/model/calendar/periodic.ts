/** Components with a fixed period begin in step, and stay so. They are not independent of each other. */

import { sum, sweep } from '../../../base/numerics/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { type CalendarFault, NEGLIGIBLE } from './calendar-faults.js'
import { CalendarTopEvent } from './calendar-top-event.js'

/** A share of time, with bounds. */
export interface BoundedShare {
  readonly value: number
  readonly low: number
  readonly high: number
  /** Why `value` is only the lower bound; null if it is near both. */
  readonly reason: string | null
}

/** A figure stands for its range while the ends are within this share of it. Beyond that, it is printed as a bound. */
export const NEAR = 0.25

const isConstant = ({ cycle, ageingShare, shock }: Component): boolean =>
  shock === undefined && cycle?.lifeVariance === 0 && cycle.repairVariance === 0 && ageingShare === 1

/** Components that stop nodes at exactly the same times are one common cause. */
export function mergeSimultaneous(all: readonly Component[], periodic: ReadonlySet<string>): readonly Component[] {
  if (periodic.size < 2) return all
  const sizes = new Map<number, number>()
  for (const { set } of all) sizes.set(set, (sizes.get(set) ?? 0) + 1)

  // Only constant cycles stay simultaneous. Any other component gets a group of its own.
  const groups = new Map<string, Component[]>()
  for (const [c, one] of all.entries()) {
    const { id, effect, set, meanUp, meanDown, rate } = one
    const mayMerge =
      effect.kind === 'stop' &&
      effect.errors === undefined &&
      periodic.has(id) &&
      isConstant(one) &&
      sizes.get(set) === 1
    const key = mayMerge ? [meanUp, meanDown, rate, effect.pause === true, effect.ends === true].join() : `${c}`
    groups.set(key, [...(groups.get(key) ?? []), one])
  }

  // A group stops the nodes of all its components.
  return [...groups.values()].map(([first, ...others]): Component => {
    if (others.length === 0 || first.effect.kind !== 'stop') return first
    const group = [first, ...others]
    const nodes = [...new Set(group.flatMap(({ effect }) => (effect.kind === 'stop' ? effect.nodes : [])))]
    const families = new Set(group.map(({ family }) => family))
    const family = families.size === 1 ? first.family : listed([...families])
    return { ...first, label: listed(group.map(({ label }) => label)), family, effect: { ...first.effect, nodes } }
  })
}

const listed = (labels: readonly string[]): string =>
  labels.length <= 2 ? labels.join(' and ') : `${labels[0]} and ${labels.length - 1} others`

interface Known {
  readonly scenario: Scenario
  readonly components: readonly Component[]
  readonly periodic: ReadonlySet<string>
  readonly probabilities: Float64Array
}

/** The probability of a question, with bounds for the ways in which its periodic components can meet. */
export function withPeriodic(
  { scenario, components, periodic, probabilities }: Known,
  topEvent: CompiledTopEvent,
): BoundedShare {
  const value = topEvent.probability(probabilities)
  const own = topEvent.components.filter(c => periodic.has(components[c].id) && components[c].rate > 0)
  const parts = own.map(c => components[c])
  const error = relativeError(scenario, parts)
  if (own.length < 2 && error === 0) return { value, low: value, high: value, reason: null }

  // The probability of the question while exactly these periodic components are active.
  const given: Given = active => {
    const trial = probabilities.slice()
    for (const c of own) trial[c] = 0
    for (const i of active) trial[own[i]] = 1
    return topEvent.probability(trial)
  }

  // The ends come from the calendar or the schedule where one is known, and otherwise allow for any overlap.
  const ends =
    own.length < 2
      ? { low: value, high: value }
      : topEvent instanceof CalendarTopEvent
        ? byCalendar(topEvent, value, probabilities, parts, given)
        : ((parts.every(isConstant) ? bySchedule(parts, given, scenario.horizon) : null) ?? anyOverlap(parts, given))
  const margin = error === 0 ? 0 : error * Math.max(0, value - given([]))
  const low = Math.max(0, Math.min(value, ends.low) - margin)
  const high = Math.min(1, Math.max(value, ends.high) + margin)

  if (low >= (1 - NEAR) * value && high <= (1 + NEAR) * value) return { value, low, high, reason: null }
  const reason = `${listed(parts.map(({ label }) => label))}: they are periodic, so they do not meet by chance`
  return { value: low, low, high, reason }
}

/** A smaller relative error is one of rounding. */
const ROUNDING = 1e-9

/**
 * The share by which the downtime that these parts add may be off. It is linear in the probability of each, so the
 * factors of their errors multiply.
 */
function relativeError({ faults }: Scenario, parts: readonly Component[]): number {
  const factor = parts.reduce((all, { part }) => {
    const { error = 0 }: Partial<CalendarFault> = part.kind === 'fault' ? faults[part.index] : {}
    return all * (1 + error)
  }, 1)
  return factor - 1 > ROUNDING ? factor - 1 : 0
}

/** Whether it is known which periodic outages run into each other. Otherwise the rate of outages has no formula. */
export function hasKnownOverlaps({ components, periodic }: Known, topEvent: CompiledTopEvent): boolean {
  const own = topEvent.components.filter(c => periodic.has(components[c].id) && components[c].rate > 0)
  return own.length < 2 || (topEvent instanceof CalendarTopEvent && topEvent.overlaps !== null)
}

/** The probability while exactly these of the periodic components are down. */
type Given = (active: readonly number[]) => number
type Ends = Pick<BoundedShare, 'low' | 'high'>

/** Any single component gives a lower bound, so only a few are tried. */
const MOST_ALONE = 10

/** Bounds for any times. At worst, each of them has the effect of all together. */
function anyOverlap(parts: readonly Component[], given: Given): Ends {
  const none = given([])
  const alone = parts.slice(0, MOST_ALONE).map(({ unavailability }, i) => unavailability * (given([i]) - none))
  const any = parts.reduce((sum, { unavailability }) => sum + unavailability, 0)
  return { low: none + Math.max(...alone), high: none + any * (given([...parts.keys()]) - none) }
}

/** `value` has the overlaps of the calendar. Some occurrences may come at other times, and have random lengths. */
function byCalendar(
  topEvent: CalendarTopEvent,
  value: number,
  probabilities: Float64Array,
  parts: readonly Component[],
  given: Given,
): Ends {
  if (topEvent.overlaps === null) return anyOverlap(parts, given)
  const { displaced, crowding, own, errors } = topEvent.overlaps
  const any = displaced === 0 ? { low: value, high: value } : anyOverlap(parts, given)
  const byCrowding = crowding > NEGLIGIBLE ? crowding * Math.abs(value - topEvent.byChance(probabilities)) : 0
  const overlap = sum(
    errors.flatMap((row, i) => row.map((error, j) => error * probabilities[own[i]] * probabilities[own[j]])),
  )
  // An overlap changes the probability by no more than all of the parts together do.
  const off = byCrowding + (overlap === 0 ? 0 : overlap * (given([...parts.keys()]) - given([])))
  return {
    low: Math.max(0, value + displaced * (any.low - value) - off),
    high: value + displaced * (any.high - value) + off,
  }
}

/** Limits of a schedule: its faults, and the different sets of components that are down together. */
const MOST_FAULTS = 50_000
const MOST_SETS = 200

/**
 * Follows constant cycles through the horizon, and on to the end of the longest cycle. Each component keeps its share of
 * time of the long run, and the schedule says how much of it is shared with others. Null beyond the limits.
 */
function bySchedule(parts: readonly Component[], given: Given, horizon: number): Ends | null {
  const longest = Math.max(...parts.map(({ rate }) => 1 / rate))
  const whole = Math.ceil(horizon / longest) * longest
  if (parts.length > MOST_SETS || parts.reduce((sum, { rate }) => sum + rate * whole, 0) > MOST_FAULTS) return null
  const [inWhole, inHorizon] = [whole, horizon].map(until => overlaps(parts, until))
  if (inWhole.size > MOST_SETS) return null
  const none = given([])
  const alone = parts.map((_, i) => given([i]) - none)
  const [usual, early] = [inWhole, inHorizon].map(shares => {
    let sum = parts.reduce((all, { unavailability }, i) => all + unavailability * alone[i], none)
    for (const [key, share] of shares) {
      const active = key.split(',').map(Number)
      sum += share * (given(active) - none - active.reduce((all, i) => all + alone[i], 0))
    }
    return Math.max(0, sum)
  })
  return { low: usual, high: Math.max(usual, early) }
}

/** The share of the time up to `until` in which each set of two or more components is down. */
function overlaps(parts: readonly Component[], until: number): Map<string, number> {
  const down = parts.flatMap(({ rate, meanUp, meanDown }, i) =>
    Array.from({ length: Math.max(0, Math.ceil((until - meanUp) * rate)) }, (_, k) => meanUp + k / rate).map(at => ({
      of: i,
      from: at,
      to: Math.min(until, at + meanDown),
    })),
  )
  const shares = new Map<string, number>()
  for (const { active, length } of sweep(down)) {
    if (length < 1 || active.length < 2) continue
    const key = active.sort((a, b) => a - b).join()
    shares.set(key, (shares.get(key) ?? 0) + length / until)
  }
  return shares
}
