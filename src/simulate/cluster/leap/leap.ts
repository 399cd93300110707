import { isPaused } from '../fleet/nodes.js'
import { beatsLeft } from '../network/beats.js'
import { beatStream, linkIndex, linkOf } from '../network/links.js'
import { nodeOfProcess } from '../processes/plan.js'
import { viewOf } from '../services/views.js'
import { CHECK, LAST } from '../world/events.js'
import type { GroupIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { nextBoundary } from './boundary.js'
import { type Cadence, cadencesOf } from './cadence.js'
import { skipElections, strandedMembers } from './elections.js'
import { usualFinalBeats } from './final-beats.js'
import type { LeapGroup } from './group.js'
import { moveCadences } from './move.js'
import { hasPausedListener } from './pauses.js'
import { hasMessages } from './plan.js'
import { hasSteadyRivals } from './rivals.js'
import { checkStandstill } from './standstill.js'
import { steadyMembers } from './steady-members.js'
import { endOfWait } from './waits.js'
import { eachWay } from './ways.js'

/** Number of consecutive checks, one heartbeat interval apart, that must find a group steady before it leaps. */
const checksBeforeLeap = 3
/**
 * For every `checksPerStep` checks in a row that fail, the time to the next check grows by one heartbeat interval, up to
 * `longestWait` intervals.
 */
const checksPerStep = 16
const longestWait = 32
/**
 * Checks and heartbeats both begin at a restart. If each heartbeat writes to the disk, as with `elect: newest`, every
 * check would find that write under way. So checks that keep failing move by this part of an interval.
 */
const phaseShift = 0.4
/** Minimum number of rounds of a leap. */
const minRounds = 2

/** Schedules the first check of every group that may leap. */
export function beginLeaping(world: World): void {
  if (world.plan.scenario.fidelity === 'full') return
  for (const [g, group] of world.plan.groups.entries()) {
    if (group.treatment !== 'simulated' && hasMessages(world.plan, group)) scheduleCheck(world, g, group.period)
  }
}

/** Schedules a check of group `g` at the current time, for a world restored from before a leap. */
export function checkNow(world: World, g: GroupIndex): void {
  scheduleCheck(world, g, world.now)
}

function scheduleCheck(world: World, g: GroupIndex, at: number): void {
  if (at < world.plan.to) world.sim.scheduleBackground(Math.ceil(at), CHECK, g, 0, 0, null, LAST)
}

/** Checks a group, skips what it can, and schedules the next check. */
export function onCheck(world: World, g: GroupIndex): void {
  const group = world.plan.groups[g]
  if (group.settles !== undefined && (group.skips !== 'timers' || steadyMembers(world, group) === null)) {
    world.state.groups[g].steady = 0
    return scheduleCheck(world, g, checkStandstill(world, g, group, group.settles))
  }
  if (group.skips !== 'elections') return scheduleCheck(world, g, skipHeartbeats(world, g, group))
  const state = world.state.groups[g]
  const stranded = strandedMembers(world, group)
  const next = skipElections(world, g, group, stranded)
  if (stranded !== 0 && stranded === viewOf(world, group.index).live) {
    state.steady = 0
    return scheduleCheck(world, g, next)
  }
  if (world.now >= state.resumesAt) state.resumesAt = skipHeartbeats(world, g, group)
  scheduleCheck(world, g, Math.min(next, state.resumesAt))
}

/** Leaps if a group only waits, or has been steady for several checks. Returns the time of the next check. */
function skipHeartbeats(world: World, g: GroupIndex, group: LeapGroup): number {
  const state = world.state.groups[g]
  const soon = world.now + group.period
  const waits = group.skips === 'waits'
  if (waits && hasSteadyRivals(world, group)) return Math.max(soon, leapWithRivals(world, g, group))
  const found = waits ? endOfWait(world, g, group) : steadyMembers(world, group)
  if (found === null) {
    state.steady = Math.min(0, state.steady) - 1
    const wait = Math.max(1, Math.min(longestWait, Math.floor(-state.steady / checksPerStep)))
    const shift = waits && state.steady % checksPerStep === 0 ? phaseShift : 0
    return Math.max(world.now + (wait + shift) * group.period, endOfSilence(world, group))
  }
  state.steady = Math.max(0, state.steady) + 1
  if (waits) return Math.max(soon, leap(world, g, group, viewOf(world, group.index).live, found))
  return state.steady < checksBeforeLeap ? soon : Math.max(soon, leap(world, g, group, found, Number.POSITIVE_INFINITY))
}

/** While no member sends heartbeats and all wait for timeouts, there is nothing to check before the first of these. */
function endOfSilence(world: World, group: LeapGroup): number {
  if (group.skips !== 'elections') return world.now
  const first = world.plan.firstProcess[group.index]
  let end = Number.POSITIVE_INFINITY
  for (let p = first; p < first + group.nodes.length; p++) {
    if (isPaused(world, nodeOfProcess(world, p))) continue
    for (const { due, period, value } of world.state.processes[p].timers) {
      if (due < 0) continue
      // Timers that stand still were set in the future.
      if (Math.abs(due - (period || value) - world.now) <= group.period) return world.now
      end = Math.min(end, due)
    }
  }
  return Math.min(end, nextBoundary(world, group), world.tools.nextVisit)
}

/** Leaps as far as possible, and not beyond `end`. Returns the time before which no further leap is possible. */
function leap(world: World, g: GroupIndex, group: LeapGroup, mask: number, end: number): number {
  const cadences = cadencesOf(world, group, mask)
  if (cadences === null || !hasFreshHeartbeats(world, g, group, cadences)) return world.now
  // The backlog of a paused member must end with the newest heartbeats.
  const finalBeats = Math.max(group.finalBeats, hasPausedListener(world, group) ? usualFinalBeats : 0)
  return skipRounds(world, g, group, { mask, cadences, end, finalBeats })
}

/** Rivals take turns, in cycles of a few rounds. A leap over a multiple of this number keeps those of 2, 3 and 4. */
const roundsOfRivals = 12

/** Rivals change their epochs in every round, so no heartbeat counts as fresh. Returns the time of the next check. */
function leapWithRivals(world: World, g: GroupIndex, group: LeapGroup): number {
  const { now, tools } = world
  const { period } = group
  const room = Math.min(nextBoundary(world, group), tools.nextVisit, tools.leapsUntil) - now - usualFinalBeats * period
  const cycle = roundsOfRivals * period
  const end = now + Math.floor(room / cycle) * cycle + 1
  const mask = viewOf(world, group.index).live
  // Each new epoch begins the copies of the backups again, so their timers move with the heartbeats.
  const withoutWaits = { ...group, skips: undefined }
  return skipRounds(world, g, withoutWaits, { mask, cadences: cadencesOf(world, group, mask)!, end, finalBeats: 0 })
}

/** The members that leap with their cadences, the latest end, and the rounds that are simulated before that end. */
interface Skip {
  readonly mask: number
  readonly cadences: readonly Cadence[]
  readonly end: number
  readonly finalBeats: number
}

function skipRounds(world: World, g: GroupIndex, group: LeapGroup, { mask, cadences, end, finalBeats }: Skip): number {
  const boundary = Math.min(nextBoundary(world, group), world.tools.nextVisit, end)
  const before = Math.min(boundary, world.tools.leapsUntil) - finalBeats * group.period
  const until = Math.min(before, limitOfBeats(world, g, group, cadences))
  const rounds: number[] = []
  // Without final beats, the present state itself is moved, and not beyond the boundary.
  for (const { tick, period } of cadences) rounds.push(roundsUntil(finalBeats === 0 ? world.now : tick, period, until))
  if (rounds.some(count => count >= minRounds)) {
    const seen = world.tools.leapWatcher?.wants(g, until) ? world.snapshot() : null
    const by = moveCadences(world, g, group, mask, cadences, rounds)
    world.hooks.skipped?.(world, group, until)
    if (seen !== null) world.tools.leapWatcher?.see(g, seen, by)
  }
  return until < before ? until : boundary
}

/**
 * Whether every link has delivered a good heartbeat since a suspicion was last possible. A leap must not postpone a
 * pending suspicion.
 */
function hasFreshHeartbeats(world: World, g: GroupIndex, group: LeapGroup, cadences: readonly Cadence[]): boolean {
  const { firstGoodAt } = world.state.groups[g]
  let all = true
  for (const cadence of cadences) {
    eachWay(world, group, cadence, way => {
      if (firstGoodAt[way] < 0 || firstGoodAt[way] > world.now) all = false
    })
  }
  return all
}

/**
 * Returns the latest time to which rounds can be skipped so that the rounds before a possible suspicion are simulated.
 */
function limitOfBeats(world: World, g: GroupIndex, group: LeapGroup, cadences: readonly Cadence[]): number {
  const state = world.state.groups[g]
  let until = Number.POSITIVE_INFINITY
  if (state.left.length === 0) return until
  for (const cadence of cadences) {
    eachWay(world, group, cadence, (way, from, to) => {
      const link = linkOf(world, linkIndex(world, group.channel, from, to), group.channel, from, to)
      const model = group.models[link.number]
      if (model === null) return
      const stream = beatStream(world, link, group.channel, from, to)
      const left = beatsLeft(model, state, way, stream)
      until = Math.min(until, cadence.tick + (left - 1 - model.margin) * cadence.period)
    })
  }
  return until
}

/** Returns the number of whole rounds by which a time can be moved so that it stays before `until`. */
const roundsUntil = (time: number, period: number, until: number): number =>
  Math.max(0, Math.floor((until - time - 1) / period))
