/** Where the simulations of a stratum take place. */
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { arrivalCycle } from '../../../scenario/index.js'
import type { SampleTask } from './sample-tasks.js'
import { SHARE_OF_ONE } from './settling.js'
import { countedWorkloads } from './slas/sampled-counts.js'
import { longestRun, type Strata } from './strata.js'
import type { ChangeStratum, Draw, Occurrence, StateStratum } from './stratum.js'

export type PlannedDraw = Omit<Draw, 'counted'>

/** The requests of a window in a state that has all the time, and in a rare one. */
const WINDOW = { most: 2500, least: 500 }
/** A window is at least this many lead-ins long. One without a lead-in must outweigh its empty start. */
const LEAD_INS = { calm: 4, common: 3, rare: 1 }
/** A state is common if it has this share of the requests. */
export const COMMON = 0.05

export const shareOfRequests = ({ sent }: Strata, { requests }: StateStratum | ChangeStratum): number =>
  requests / sum(sent)

export function lengthOfWindows(strata: Strata, state: StateStratum): number {
  const { leadIn, isCalm, isUniform } = state.settling!
  const share = shareOfRequests(strata, state)
  const requests = Math.max(WINDOW.least, share * WINDOW.most)
  const leadIns = isCalm ? LEAD_INS.calm : LEAD_INS[share >= COMMON ? 'common' : 'rare']
  return Math.max(
    isUniform ? 0 : leadIns * leadIn,
    Math.min(longestRun(strata.plan), (requests * SECOND) / sum(state.rates)),
    arrivalCycle(strata.plan.scenario),
  )
}

/** A stretch is divided into equal windows, and the draw takes the one at its position. */
export function drawWindow(strata: Strata, state: StateStratum, k: number, start: number): PlannedDraw {
  const { from: warmUp, sampling } = strata.plan
  const { leadIn, isCalm } = state.settling!
  const { place, position } = state.placeOfDraw(k, start)
  const windows = Math.ceil((place.to - place.from) / lengthOfWindows(strata, state))
  const length = Math.max(1, Math.floor((place.to - place.from) / windows))
  // Requests that are open when the next change begins belong to it.
  const latest = place.change.until - 1 - (isCalm ? sampling!.brief.longestOpen : 0) - length
  const from = Math.max(place.change.to, Math.min(latest, place.from + length * Math.floor(position * windows)))
  const begins = isCalm ? from : Math.max(-warmUp, from - leadIn)
  const name = `${state.key} ${k}`
  const load = strata.loadIn(place.trial)
  return {
    task: { aim: 'window', trial: place.trial, start: begins, from, to: from + length, isCalm, name },
    size: load.requestsBetween(from, from + length) || load.requestsBetween(place.from, place.to),
    length,
    stay: length,
  }
}

/** @param name it tells the simulations of a stratum apart */
export function drawOccurrence(strata: Strata, place: Occurrence, name: string): PlannedDraw {
  const { trial, change, stratum, owns, next, length, stay } = place
  const rate = strata.loadIn(trial).rateAt(change.to)
  const { from, to, until, isUncaused } = change
  const most = SHARE_OF_ONE * strata.plan.scenario.traffic!.requests
  const settled = next?.settling?.leadIn === Infinity ? null : next?.settling
  const task: SampleTask = {
    aim: 'change',
    trial,
    start: startOfRequests(strata, place, most),
    name: `${stratum.key} ${name}`,
    from,
    to,
    owns,
    until,
    isUncaused,
    most,
    laterLoad: meanLaterRequests(strata, stratum, most) / ((until - to) * rate || Infinity),
    rate,
    next: settled ? { usual: settled.usual, keys: settled.keys } : null,
  }
  return { task, size: strata.sizeOfChange(place), length, stay }
}

const laterRequests = new WeakMap<ChangeStratum, number>()

/**
 * The mean number of requests up to the next change, where those are too many to simulate. A collapse is assumed to fail
 * that many, because the time of a single draw varies widely.
 */
function meanLaterRequests(strata: Strata, stratum: ChangeStratum, most: number): number {
  if (!laterRequests.has(stratum)) {
    const all = stratum.places.map(({ trial, change }) => strata.loadIn(trial).requestsBetween(change.to, change.until))
    const many = all.filter(requests => requests > most)
    laterRequests.set(stratum, sum(many) / (many.length || 1))
  }
  return laterRequests.get(stratum)!
}

/**
 * The lead-in of a change begins before all earlier ones that may still act on it, as far as `most` requests reach. If
 * they do not reach, those earlier changes were cut short themselves, and the rest of their time is bounded.
 */
function startOfRequests(strata: Strata, occurrence: Occurrence, most: number): number {
  const { plan } = strata
  const load = strata.loadIn(occurrence.trial)
  const { full, forSessions } = plan.sampling!
  // A record of months and minutes begins one longest request before its change.
  const forRecord = countedWorkloads(plan).length > 0 ? full.longestOpen : 0
  const leadInBefore = (one: Occurrence): number => {
    const leadIn = strata.settlingBefore(one)?.leadIn ?? full.leadIn
    return one.change.from - forSessions - forRecord - (leadIn === Infinity ? full.leadIn : leadIn)
  }
  let start = leadInBefore(occurrence)
  const earliest = start - Math.ceil(most / (load.rateAt(occurrence.change.from) || load.peak))
  for (let one = occurrence.previous; one !== null && start > earliest; one = one.previous) {
    const isUnsettled = one.next?.settling?.leadIn === Infinity
    if (!isUnsettled && (one.stratum.reach === 0 || one.change.to + one.stratum.reach <= start)) break
    start = Math.max(earliest, Math.min(start, leadInBefore(one)))
  }
  return Math.max(-plan.from, start)
}
