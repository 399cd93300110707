/** Recurring windows that trials show one by one, but seldom or never together. */

import { equilibriumSurvival, mean, survival } from '../../../base/distributions/index.js'
import {
  type Fault,
  leastMultiple,
  occurrencesOf,
  type Recurrence,
  rateOf,
  repetitionOf,
  type Scenario,
} from '../../../scenario/index.js'
import { LONGEST_SPAN } from '../calendar/calendar-states.js'
import type { Component } from '../components/component.js'
import { faultEffect } from '../components/fault-effect.js'
import type { Layout } from '../structure/layout.js'
import { asComponents, type Overlap, scheduledOverlapsOf } from './by-chance.js'
import { isPartial } from './in-step.js'

type Window = Fault & { readonly when: { readonly kind: 'at'; readonly recurs: Recurrence } }

/** The indices of the recurring faults that take nodes or services down. */
function windowsOf(scenario: Scenario, layout: Layout): number[] {
  return scenario.faults.flatMap((fault, f) => {
    const effect = 'recurs' in fault.when ? faultEffect(scenario, fault.effect, layout) : null
    return effect === null || isPartial(effect) ? [] : [f]
  })
}

/** The most occurrences of all windows that stand for the long run. */
const MOST_TIMES = 20_000
/** A trial that lacks a smaller share of an overlap has all of it. */
const SAME = 1e-3

/** What the long run has of windows that meet, beyond a trial. A weekly and a monthly one may first meet after months. */
export function lateCoincidencesOf(scenario: Scenario, layout: Layout): Component[] {
  const indices = windowsOf(scenario, layout)
  if (indices.length < 2) return []
  const windows = indices.map(f => scenario.faults[f] as Window)
  const cycles = windows.map(({ when }) => repetitionOf(when.recurs))
  const density = windows.reduce((sum, { when }) => sum + rateOf(when.recurs), 0)
  const most = Math.min(Math.ceil(MOST_TIMES / density), LONGEST_SPAN)
  const common = cycles.reduce((all, { length }) => (all > most ? all : leastMultiple(all, length)), 1)
  const from = Math.max(...cycles.map(cycle => cycle.from))
  const span = Math.min(common, most)
  const later = windows.map((fault): Fault => {
    const { recurs } = fault.when
    // An occurrence may last into the span from before it.
    const times = occurrencesOf(recurs, from + 2 * span, from + span - Math.min(span, mean(fault.duration)))
    return { ...fault, when: { kind: 'at', times: times.map(time => time - from - span) } }
  })
  const inTrial = new Map(
    scheduledOverlapsOf({ ...scenario, faults: windows }, layout).map(one => [one.set.join(), one]),
  )
  const lacking = scheduledOverlapsOf({ ...scenario, horizon: span, faults: later }, layout).flatMap(
    ({ set, share, rate }) => {
      const part = 1 - (inTrial.get(set.join())?.share ?? 0) / share
      return part > SAME ? [{ set: set.map(w => indices[w]), share: part * share, rate: part * rate }] : []
    },
  )
  return asComponents(scenario, layout, lacking, ' in the long run').map(({ component }) => component)
}

/** Less frequent overruns are left out, and so are those of more windows than this. */
const NEGLIGIBLE = 1e-12
const MOST_WINDOWS = 100

/** A window of random length may last until another one begins, although it is over by then on average. */
export function overrunsOf(scenario: Scenario, layout: Layout): Component[] {
  const indices = windowsOf(scenario, layout).slice(0, MOST_WINDOWS)
  const { faults, horizon } = scenario
  const overruns = indices.flatMap(f =>
    faults[f].duration.kind === 'constant'
      ? []
      : indices.flatMap((g): Overlap[] => {
          const { count, time } = f === g ? { count: 0, time: 0 } : overrun(faults[f] as Window, faults[g] as Window)
          return count > NEGLIGIBLE ? [{ set: [f, g], share: time / horizon, rate: count / horizon }] : []
        }),
  )
  return asComponents(scenario, layout, overruns, ' by an overrun').map(({ component }) => component)
}

/** How often a window lasts into the next occurrence of another in a trial, and an upper bound of their common time. */
function overrun(early: Window, late: Window): { readonly count: number; readonly time: number } {
  const gaps = new Map<number, number>()
  let next = 0
  for (const at of early.when.times) {
    while (late.when.times[next] < at) next++
    const gap = late.when.times[next] - at
    if (gap >= mean(early.duration)) gaps.set(gap, (gaps.get(gap) ?? 0) + 1)
  }
  const chance = (early.probability ?? 1) * (late.probability ?? 1)
  let count = 0
  let time = 0
  for (const [gap, times] of gaps) {
    const lasts = survival(early.duration, gap)
    const rest = mean(early.duration) * equilibriumSurvival(early.duration, gap)
    count += chance * times * lasts
    time += chance * times * Math.min(rest, lasts * mean(late.duration))
  }
  return { count, time }
}
