/**
 * Decides when requests arrive. Time runs through four phases: `steady`; the `approach` to a change, which is its
 * lead-in; the time `before` it, whose requests may be open when it happens; and the time `after` it.
 */
import { sum } from '../../../base/numerics/index.js'
import type { World } from '../world/world.js'
import { type NextChange, nextChange, noteDisturbances, noteUnsettledChecks, quietAt } from './changes.js'
import type { WindowTimes } from './plan.js'
import { isCongested, judgeQueues, resetQueues } from './queues.js'
import { beginChange, beginSpan, setMode } from './spans.js'
import { planOf, type Stratum, stateOf } from './state.js'
import { continueSteady, steadyStratum } from './steady.js'
import { CONTINUED, drawChange, progressOf, stratumOf } from './strata.js'
import { noteTrouble } from './trouble.js'

/** Changes that follow each other for long are sampled in parts of this many quiet times. */
const PART = 20
/** A kind of change that has never had a lead-in gets requests without one, up to this share of its quota. */
const LEAST = 1 / 4
/** So many further changes are then drawn for sure. One of them probably has the same outcome, such as the leader's crash. */
const FORCED_DRAWS = 10

/** Decides on the time from now on, if the last decision has run out or the cluster has changed. */
export function decide(world: World): void {
  const state = stateOf(world)
  const { now, plan } = world
  if (now >= state.openFrom) {
    state.phase = 'after'
    state.spans.length = 0
    return setMode(world, 'lead-in', plan.to)
  }
  if (now < plan.from) {
    const first = plan.from - planOf(world).full.leadIn
    return now < first ? setMode(world, 'off', first) : setMode(world, 'lead-in', plan.from)
  }
  noteDisturbances(world)
  const { change, phase } = state
  if (change !== null || phase === 'after') noteUnsettledChecks(world)
  const hasFoundTrouble = noteTrouble(world)
  state.change = null
  if (change !== null) resetQueues(world)
  if (change === 'major' || (change !== null && phase !== 'after')) return beginAfter(world)
  if (now < state.until) return
  if (phase === 'after' && quietAt(world) > now) return continueAfter(world)
  const next = nextChange(world)
  if (state.mode !== 'off' && followQueues(world, next)) return
  const times = timesBeforeChange(world)
  const { longestOpen, leadIn } = times
  if (now >= next.at - longestOpen) {
    beginBefore(world, next, times)
  } else if (now >= next.at - longestOpen - leadIn) {
    beginApproach(world, next, times)
  } else {
    // An overload that begins from here on is not the work of the last change.
    if (phase !== 'steady') state.recent = []
    state.phase = 'steady'
    continueSteady(world, Math.min(plan.to, next.at - longestOpen - leadIn), hasFoundTrouble)
  }
}

/** Brief times need the evidence of a window in the current state. */
function timesBeforeChange(world: World): WindowTimes {
  const { brief, full } = planOf(world)
  if (brief === full) return full
  const { counted, isTroubled } = stateOf(world).strata[steadyStratum(world)]
  return counted > 0 && !isTroubled ? brief : full
}

/** Occurrences weight the time before a change, so those of a stratum must be equally long. */
const stratumBefore = (world: World, { kind }: NextChange, { longestOpen }: WindowTimes): number =>
  stratumOf(world, 'change', `${longestOpen} before ${kind}`)

/** Counts every request for as long as a queue neither empties nor levels off. Returns whether that is so. */
function followQueues(world: World, next: NextChange): boolean {
  const state = stateOf(world)
  const own = (state.indices.queues ??= stratumOf(world, 'steady', 'queues'))
  if (judgeQueues(world, sum(state.strata[own].tallies.map(({ failed }) => failed)))) return false
  beginSpan(world, own, 'counted', Math.min(world.now + planOf(world).full.window, next.at))
  return true
}

function beginApproach(world: World, next: NextChange, times: WindowTimes): void {
  const state = stateOf(world)
  const steady = steadyStratum(world)
  state.isDrawn = drawChange(world, stratumBefore(world, next, times))
  state.phase = 'approach'
  const mode = state.strata[steady].counted === 0 ? 'counted' : state.isDrawn ? 'lead-in' : 'off'
  beginSpan(world, steady, mode, next.at - times.longestOpen)
}

function beginBefore(world: World, next: NextChange, times: WindowTimes): void {
  const state = stateOf(world)
  const stratum = stratumBefore(world, next, times)
  if (state.phase !== 'approach') state.isDrawn = drawChange(world, stratum)
  state.phase = 'before'
  // An overload after the change is not the work of the steady time before it.
  state.recent = []
  beginChange(world, stratum, state.isDrawn, next.at)
}

function beginAfter(world: World): void {
  const state = stateOf(world)
  const { quiet, quota } = planOf(world)
  const isFirst = state.phase !== 'after'
  // The chance that requests arrive already depends on what came before, so that must be the same within a stratum.
  const previous: Stratum | undefined = state.strata[state.spans.at(-1)?.stratum ?? -1]
  const stratum = stratumOf(
    world,
    'change',
    `${isFirst ? 'first' : 'later'} ${previous?.signature ?? ''} ${state.cause}`,
  )
  const own = state.strata[stratum]
  const hasLeadIn = state.mode !== 'off'
  if (hasLeadIn && own.isLate) {
    Object.assign(own, { counted: 0, countedLoad: 0, isLate: false })
  } else if (!hasLeadIn && own.counted === 0) {
    own.isLate = true
    if (isFirst && previous !== undefined) previous.owed = FORCED_DRAWS
  }
  const isShort = own.isLate && own.counted < LEAST * quota * progressOf(world)
  if (isFirst || world.now >= state.partEnd) state.partEnd = world.now + PART * quiet
  state.phase = 'after'
  state.afterChange = stratum
  state.stretch = null
  beginChange(world, stratum, hasLeadIn || isShort || own.overloads || state.queues.isOverloaded, endOfStep(world))
  state.counts.changes++
  if (state.mode === 'counted') state.counts.simulatedChanges++
}

/** The next part is drawn one lead-in before it begins. */
function endOfStep(world: World): number {
  const { partEnd } = stateOf(world)
  const { full, brief } = planOf(world)
  const drawAt = partEnd - full.leadIn
  return Math.min(quietAt(world), world.now + brief.aftermath, world.now < drawAt ? drawAt : partEnd)
}

function continueAfter(world: World): void {
  const state = stateOf(world)
  if (world.now >= state.partEnd) {
    const stratum = stratumOf(world, 'change', CONTINUED)
    const isWanted = state.isDrawn || (state.mode !== 'off' && isCongested(world))
    state.partEnd = world.now + PART * planOf(world).quiet
    // The last part is shorter than the others, so parts are weighted by their time.
    return beginSpan(
      world,
      stratum,
      isWanted || state.strata[stratum].counted === 0 ? 'counted' : 'off',
      endOfStep(world),
    )
  }
  state.until = endOfStep(world)
  if (world.now !== state.partEnd - planOf(world).full.leadIn) return
  state.isDrawn = drawChange(world, stratumOf(world, 'change', CONTINUED))
  if (state.isDrawn && state.mode === 'off') beginSpan(world, state.spans.at(-1)!.stratum, 'lead-in', state.until)
}
