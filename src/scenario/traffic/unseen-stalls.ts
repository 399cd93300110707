/** The harm of the stalls of `long-work.ts` that simulations may not have met. */
import { survival, survivalQuantile } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import type { Scenario } from '../scenario.js'
import { type Latencies, type UsedTime, usedTimes } from './headroom.js'
import { chanceOfStall, type Holder, holdersIn, slotsHeld, type Work } from './long-work.js'

/** A simulation can be trusted to have met requests of which it expects so many. */
export const SEEN = 10

/** How some members of a service fare. */
export interface Strain {
  /** The share of the requests that they get. */
  readonly share: number
  /** Each is as busy as one of so many equal members. */
  readonly serving: number
  /** The factor on the time for which a request holds a slot. Hits of a cache and faster members bring it below 1. */
  readonly slowdown: number
  /** The mean of that factor over time, if the members work off a backlog only after the slowdown. */
  readonly meanSlowdown?: number
}

/** Members within this share of the work of the busiest one count as equal. */
const STEP_OF_WORK = 0.1

/**
 * The strains that simulations have measured, whatever their cause: weights, keys, faults or a balancer's choices.
 *
 * @param busy by member, the mean number of its occupied slots
 * @param usualSlots their sum if no request were slower than usual, or 0 to leave the speed as it is
 */
export function measuredStrains(busy: readonly number[], usualSlots: number): Strain[] {
  const all = sum(busy)
  if (!(all > 0)) return [{ share: 1, serving: Infinity, slowdown: 1 }]
  const most = busy.reduce((a, b) => Math.max(a, b))
  const working = busy.filter(slots => slots > 0)
  const groups = Map.groupBy(working, slots => Math.floor((1 - slots / most) / STEP_OF_WORK))
  return [...groups.values()].map(group => ({
    share: sum(group) / all,
    serving: all / group.reduce((a, b) => Math.max(a, b)),
    slowdown: usualSlots > 0 ? all / usualSlots : 1,
  }))
}

/** Attempts in a row count as one long request. */
const withRepeats = (work: Work): Work[] => [
  work,
  ...(work.repeats ?? []).map(({ after, count, inRow }) => ({
    rate: work.rate * count * survival(work.length, after * work.speed),
    length: work.length,
    speed: work.speed / inRow,
    most: work.most * inRow,
    timeout: work.timeout,
    inRow,
  })),
]

/** Less work than usual shortens no long request, and leaves no member less busy than if all were well. */
const underStrain = (holder: Holder, { serving, slowdown, meanSlowdown = slowdown }: Strain): Holder => ({
  ...holder,
  works: holder.works.flatMap(work => withRepeats({ ...work, speed: work.speed / Math.max(1, slowdown) })),
  share: Math.max(holder.share, 1 / serving),
  serving: Math.min(holder.serving, serving / Math.min(1, slowdown)),
  lasting: Math.min(1, meanSlowdown / slowdown),
  slowdown: Math.max(1, slowdown),
})

/** Simulations of a steady load. */
export interface Simulated {
  /** The rate of their requests over the mean rate. */
  readonly load: number
  readonly length: number
  readonly leadIn: number
  /** The services whose stalls count; absent for all. */
  readonly services?: readonly number[]
  /** It gets the slots that the requests of service `s` would occupy if all members were well. */
  readonly strainsOf: (s: number, usualSlots: number) => readonly Strain[]
  readonly latenciesOf: (s: number) => Latencies
}

/** A request's own draws up to this many times their mean are the ordinary variation that queues are made for. */
export const ORDINARY_WORK = 20

/** At a higher utilisation the simulations have long queues of their own. */
const HIGHEST_UTILIZATION = 0.99

/**
 * Adds the time in which a member works off the requests that a stall has left in its queue. At the utilisation ρ, a stall
 * of the length D leaves the work ρD, which shrinks by 1 − ρ in a unit of time. So the two take D / (1 − ρ) together.
 * A member with c slots stalls as soon as it lacks one. So it is left with at most D, which shrinks by c (1 − ρ).
 * Only the requests of the time Q / λ fit into a queue of Q, and those take ρ Q / (λ (1 − ρ)).
 *
 * @param stalled the share of time in stalls, without the time `age` of each
 * @param stalls their number in a microsecond
 */
function withBacklog(holder: Holder, load: number, stalled: number, stalls: number, age: number): number {
  const { serving, slots, queue, rate, lasting } = holder
  const utilization = Math.min(HIGHEST_UTILIZATION, (lasting * load * slotsHeld(holder)) / (serving * slots))
  const backlog = Math.min(1, slots * utilization) / (slots * (1 - utilization))
  const untilFull = (queue * serving) / (load * rate)
  const ofFullQueues = stalls * (age + (untilFull * utilization) / (1 - utilization))
  // An unlimited queue without stalls gives no number.
  return stalled + Math.min(stalled * backlog, ofFullQueues || 0)
}

/**
 * `failure` leaves out the stalls that neither fill a queue nor reach a timeout, and `long-delay` those of them that are
 * also ordinary.
 */
type Harm = 'failure' | 'long-delay' | 'delay'

/** Requests that suffer from the delay `limit`. They have `used` some of it, so a stall harms them from `leastOf`. */
interface Exposed extends UsedTime {
  readonly limit: number
  readonly leastOf: (work: Work) => number
}

/** Exponential work exceeds 6.9 times its mean once in 1,000 draws, and three times that is about `ORDINARY_WORK`. */
const USUAL = { oneIn: 1000, margin: 3 }

/** Work that varies less than an exponential one is unusual sooner, and a rare class is so at any length. */
function longestUsual({ rate, length, speed }: Work, holder: Holder): number {
  const draws = (USUAL.oneIn * rate) / holder.rate
  return draws > 1 ? (USUAL.margin * survivalQuantile(length, 1 / draws)) / speed : 0
}

export function exposedTo(holder: Holder, { load, latenciesOf }: Simulated, harm: Harm): Exposed[] {
  const { service, works, queue, rate, share, timeout } = holder
  const failure = Math.min(timeout, queue / (load * rate * share))
  const ordinary = Math.min(failure, (ORDINARY_WORK * slotsHeld(holder)) / rate)
  const limit = { failure, 'long-delay': ordinary, delay: 0 }[harm]
  if (harm !== 'failure') return [{ share: 1, used: 0, limit, leastOf: () => limit }]
  // The interval over the trials covers the failures of usual work.
  const usual = new Map(works.map(work => [work, Math.min(ordinary, longestUsual(work, holder))]))
  return usedTimes(latenciesOf(service), limit, timeout).map(one => ({
    ...one,
    limit,
    leastOf: work => Math.max(usual.get(work)!, limit - one.used),
  }))
}

/** The stalls that harm one group of requests. */
interface Stalls extends Exposed {
  /** Their number in a microsecond. */
  readonly stalls: number
  /** The simulations have met such stalls up to this length. */
  readonly ageOf: (work: Work) => number
}

/** A stall begins when a long request takes the last spare slot. Simulations may meet many such requests, and no stall. */
export const rateOfStalls = (
  holder: Holder,
  load: number,
  ageOf: (work: Work) => number,
  works = holder.works,
): number =>
  load *
  sum(works.map(one => one.rate * survival(one.length, ageOf(one) * one.speed))) *
  chanceOfStall(holder, load, ageOf, 1)

export function stallsOf(holder: Holder, simulated: Simulated, harm: Harm): Stalls[] {
  const { load, length, leadIn } = simulated
  const seenUpTo = (work: Work): number => {
    const expected = load * work.rate * length
    // Of a class that is rare as a whole, even the shortest requests may be missing.
    return expected <= SEEN ? 0 : survivalQuantile(work.length, SEEN / expected) / work.speed
  }
  const groups = exposedTo(holder, simulated, harm).map(one => ({
    ...one,
    stalls: rateOfStalls(holder, load, one.leastOf),
  }))
  const areSeen = sum(groups.map(({ share, stalls }) => share * stalls)) * length >= SEEN
  const coveredUpTo = (work: Work): number => {
    const met = Math.min(leadIn, seenUpTo(work))
    // An overload has made many usual draws harmful, so the interval over the trials covers those.
    return met > 0 && holder.lasting < 1 ? Math.max(met, longestUsual(work, holder)) : met
  }
  const seen = new Map(holder.works.map(work => [work, areSeen ? coveredUpTo(work) : 0]))
  return groups.map(one => ({ ...one, ageOf: work => Math.max(one.leastOf(work), seen.get(work)!) }))
}

/**
 * A member at which a request waits for the time w has been busy for w / (1 − ρ) on average, as long as it will stay so.
 * A stall anywhere in that time delays the request. So for such a request each stall counts as if it were longer by w.
 */
function unseenStallsOf(holder: Holder, simulated: Simulated, harm: Harm): number {
  const { load } = simulated
  const shares = stallsOf(holder, simulated, harm).map(({ share, used, limit, leastOf, stalls, ageOf }) => {
    // Where the simulations have met harmful stalls of some work, they lack only the further length of longer ones.
    const unmet = holder.works.filter(work => ageOf(work) === leastOf(work))
    const stalled = chanceOfStall(holder, load, ageOf) + used * holder.share * rateOfStalls(holder, load, ageOf, unmet)
    return share * Math.min(1, withBacklog(holder, load, stalled, stalls, limit))
  })
  return sum(shares)
}

/** Adds up a share of time over the services in question, and over the strains of their members. */
export function overStrains(scenario: Scenario, simulated: Simulated, shareAt: (holder: Holder) => number): number {
  const { load, services, strainsOf } = simulated
  const holders = holdersIn(scenario).filter(({ service }) => services?.includes(service) ?? true)
  const shares = holders.flatMap(holder =>
    strainsOf(holder.service, load * slotsHeld(holder)).map(
      strain => strain.share * Math.min(1, shareAt(underStrain(holder, strain))),
    ),
  )
  return Math.min(1, sum(shares))
}

/**
 * The share of time in stalls and their backlogs that simulations may lack, because they are too rare for them or longer
 * than their lead-in.
 */
export const unseenStalls = (scenario: Scenario, simulated: Simulated, harm: Harm): number =>
  overStrains(scenario, simulated, holder => unseenStallsOf(holder, simulated, harm))
