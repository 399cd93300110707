/** The windows in the time between changes. */
import type { World } from '../world/world.js'
import { bandKey, type Rates } from './load-profile.js'
import { REQUESTS_IN_WINDOW, type WindowTimes } from './plan.js'
import { beginSpan } from './spans.js'
import { planOf, type SteadyPeriod, stateOf } from './state.js'
import { claimSamples, drawUnit, stratumOf } from './strata.js'

/** A load is told apart in this many levels up to its peak. */
const LEVELS = 10
/** Beside the windows that go by time, each stratum gets this share of the quota of a change. */
const SHARE_OF_QUOTA = 1 / 4

const levelOf = (world: World, rates: Rates): string =>
  bandKey(rates.map((rate, i) => Math.ceil((LEVELS * rate) / planOf(world).peaks[i])))

/** The stratum of steady time in the current state, under the current load. */
export function steadyStratum(world: World): number {
  const { rates } = planOf(world).load.at(world.now - world.plan.from)
  const { strata, queues } = stateOf(world)
  const usual = stratumOf(world, 'steady', levelOf(world, rates))
  if (!strata[usual].overloads && !queues.isOverloaded) return usual
  // Under overload a few percent of load matter, and so does whether the queues are already full.
  const exact = stratumOf(world, 'steady', `${bandKey(rates)}/s ${queues.isOverloaded}`)
  strata[exact].overloads = true
  return exact
}

function timesIn(world: World, stratum: number): WindowTimes {
  const { full, brief } = planOf(world)
  return stateOf(world).strata[stratum].isTroubled ? full : brief
}

/**
 * Begins the next span of steady time, which ends at `limit` at the latest.
 *
 * @param hasFoundTrouble true if the lead-in so far was brief, and has turned out to be too short
 */
export function continueSteady(world: World, limit: number, hasFoundTrouble: boolean): void {
  const state = stateOf(world)
  const { now } = world
  const old = state.stretch
  // A random window counts for the stratum that it was drawn for, also if it has found an overload.
  const isDrawn = old !== null && old.left > 0 && old.next <= now
  const goesOn = old !== null && now < old.to && (isDrawn || old.isOverloaded === state.queues.isOverloaded)
  const stretch = goesOn ? old : planSteadyPeriod(world, limit)
  state.stretch = stretch
  const { stratum, isOwed, left, next } = stretch
  const { leadIn, window, longestOpen } = timesIn(world, stratum)
  const to = Math.min(stretch.to, limit)
  if (state.mode === 'off' && now < state.skippedUntil)
    return beginSpan(world, stratum, 'off', Math.min(to, Math.ceil(state.skippedUntil)))
  if (!isOwed && (left === 0 || next > now)) {
    const end = left === 0 ? to : Math.min(next, to)
    // Later requests compete with the retries and calls of those that count.
    const lingers = state.mode === 'counted' && state.queues.isOverloaded
    return beginSpan(world, stratum, lingers ? 'lead-in' : 'off', lingers ? Math.min(end, now + longestOpen) : end)
  }
  if ((state.mode === 'off' || hasFoundTrouble) && to - now > 1)
    return beginSpan(world, stratum, 'lead-in', now + Math.min(leadIn, Math.floor((to - now) / 2)))
  if (isOwed) {
    stretch.isOwed = false
  } else {
    stretch.left--
    stretch.next += stretch.spacing
  }
  state.counts.windows++
  beginSpan(world, stratum, 'counted', Math.min(to, now + window))
}

/** Draws the windows up to the next change of the load. They are evenly spaced from a random start. */
function planSteadyPeriod(world: World, limit: number): SteadyPeriod {
  const { now, plan } = world
  const { strata, queues } = stateOf(world)
  const { steadyRequests, rate, quota } = planOf(world)
  const stratum = steadyStratum(world)
  const { leadIn, window } = timesIn(world, stratum)
  const windows = steadyRequests / Math.max(REQUESTS_IN_WINDOW, rate * window)
  const { counted, overloads } = strata[stratum]
  const to = endOfLoad(world, limit, overloads)
  const length = to - now
  const claimed = claimSamples(world, strata[stratum], length, SHARE_OF_QUOTA * quota)
  // Without trouble, the window that a new stratum is owed is as good as one at a random time.
  const own = counted === 0 && leadIn < planOf(world).full.leadIn ? 0 : claimed
  const left = Math.floor(own + (windows * length) / plan.scenario.horizon + drawUnit(world))
  const spacing = Math.floor(Math.max(0, length - leadIn - window) / Math.max(1, left))
  const next = now + Math.floor(drawUnit(world) * spacing)
  return { to, stratum, isOverloaded: queues.isOverloaded, isOwed: counted === 0 || overloads, left, next, spacing }
}

/** When the load leaves its level, or with `isExact` its band. */
function endOfLoad(world: World, limit: number, isExact: boolean): number {
  const { load } = planOf(world)
  const { from } = world.plan
  const nameOf = (rates: Rates): string => (isExact ? bandKey(rates) : levelOf(world, rates))
  const name = nameOf(load.at(world.now - from).rates)
  let end = world.now
  while (end < limit) {
    const { rates, until } = load.at(end - from)
    if (nameOf(rates) !== name) break
    end = from + Math.ceil(until)
  }
  return Math.min(end, limit)
}
