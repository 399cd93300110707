/**
 * Rare long requests, which hold their slots for longer than a short simulation lasts or sees.
 *
 * If requests arrive at the rate λ and hold a slot for the time S, those that have held it for longer than t are Poisson
 * distributed with the mean δ = λ E[(S − t)⁺] (the M/G/∞ queue). A member stalls while they take the k slots that it can
 * spare. For example, one request in 100,000 takes 80 s, and 100 arrive a second. Then δ = 0.08 for any short t, and a
 * member with one slot stalls for 1 − e^(−0.08) = 7.7% of the time.
 */
import {
  type Distribution,
  equilibriumSurvival,
  mean,
  survival,
  survivalQuantile,
} from '../../base/distributions/index.js'
import { gammaP, sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import type { Scenario, Workload } from '../scenario.js'
import { BUSY_SHARE, longestRequest, peakFactor } from './retries.js'
import { countServing, usableSlots } from './slots.js'

/** One step of some requests, during which they hold a slot. */
interface Work {
  /** Requests in a microsecond, at all members together. */
  readonly rate: number
  readonly length: Distribution
  /** The speed of the slowest member. */
  readonly speed: number
  /** A timeout frees the slot after this time. */
  readonly most: number
}

interface Holder {
  readonly service: number
  readonly works: readonly Work[]
  readonly slots: number
  readonly queue: number
  /** The requests in a microsecond, and the share of them that one member gets while another is down. */
  readonly rate: number
  readonly share: number
  /** The members that serve while all are up. */
  readonly serving: number
  readonly timeout: number
}

/** A simulation can be trusted to have met requests of which it expects so many. */
const SEEN = 10

function worksOf(scenario: Scenario, workload: Workload, rate: number, most: number): Work[] {
  const { members, cache, calls, work = [] } = scenario.services[workload.service]
  const { serviceTime, classes = [], forwards = [] } = workload
  const speed = members.reduce((least, n) => Math.min(least, scenario.nodes[n].speed), 1)
  const step = (length: Distribution, share = 1): Work => ({ rate: rate * share, length, speed, most })
  const ofClasses = classes.map(one => step(one.serviceTime ?? serviceTime, one.share))
  const ofMembers = [...new Set(work.flatMap(length => length ?? []))]
  const awaited = [
    ...(calls?.blocking ? calls.stages.flat() : []),
    ...forwards.map(next => ({ workload: next, share: 1, requests: 1 })),
  ]
  return [
    ...(classes.length > 0 ? ofClasses : [step(serviceTime)]),
    ...ofMembers.map(length => step(length, 1 / ofMembers.length)),
    ...[cache?.miss, calls?.after].flatMap(length => (length ? step(length) : [])),
    ...awaited.flatMap(({ workload: w, share, requests }) => {
      const call = scenario.workloads[w]
      return worksOf(scenario, call, rate * share * requests, Math.min(most, longestRequest(call)))
    }),
  ]
}

const known = new WeakMap<Scenario, readonly Holder[]>()

function holdersIn(scenario: Scenario): readonly Holder[] {
  if (known.has(scenario)) return known.get(scenario)!
  const holders = scenario.services.flatMap((service, s): Holder[] => {
    const asking = scenario.workloads.filter(one => one.service === s && one.rate > 0)
    if (asking.length === 0 || service.members.length === 0) return []
    const works = asking.flatMap(one => worksOf(scenario, one, one.rate / SECOND, one.cancel ? one.timeout : Infinity))
    return [
      {
        service: s,
        works,
        slots: usableSlots(service),
        queue: service.queue,
        rate: sum(asking.map(({ rate }) => rate)) / SECOND,
        share: 1 / Math.max(1, countServing(service) - 1),
        serving: Math.max(1, countServing(service)),
        timeout: Math.min(...asking.map(({ timeout, deadline = timeout }) => Math.min(timeout, deadline))),
      },
    ]
  })
  known.set(scenario, holders)
  return holders
}

/** λ E[(S − t)⁺] */
function slotsHeldBeyond({ rate, length, speed, most }: Work, time: number): number {
  if (time >= most) return 0
  const whole = mean(length)
  if (whole === Infinity) return rate * (most - time)
  const beyond = (t: number): number => (whole * equilibriumSurvival(length, t * speed)) / speed
  return rate * Math.max(0, beyond(time) - beyond(most))
}

const slotsHeld = ({ works }: Holder): number => sum(works.map(work => slotsHeldBeyond(work, 0)))

/**
 * @param load the rate of the requests over their mean rate
 * @param ageOf the age from which a request counts as long
 * @param lacking the further long requests that may still be missing for a stall
 */
function chanceOfStall(
  { works, slots, share }: Holder,
  load: number,
  ageOf: (work: Work) => number,
  lacking = 0,
): number {
  const long = load * share * sum(works.map(work => slotsHeldBeyond(work, ageOf(work))))
  if (!(long > 0) || long === Infinity) return Math.min(1, long || 0)
  const short = load * share * sum(works.map(work => slotsHeldBeyond(work, 0))) - long
  const needed = Math.max(1, Math.ceil(BUSY_SHARE * slots - short)) - lacking
  return needed > 0 ? gammaP(needed, long) : 1
}

/** At the peak of the load, the share of time in which a member stalls by requests that began more than `age` ago. */
export const stallsOlderThan = (scenario: Scenario, age: number): number =>
  sum(holdersIn(scenario).map(holder => chanceOfStall(holder, peakFactor(scenario), () => age)))

/** How some members of a service fare. */
export interface Strain {
  /** The share of the requests that they get. */
  readonly share: number
  /** Each is as busy as one of so many equal members. */
  readonly serving: number
  /** The factor on the time for which a request holds a slot. Hits of a cache and faster members bring it below 1. */
  readonly slowdown: number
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

/** Less work than usual shortens no long request, and leaves no member less busy than if all were well. */
const underStrain = (holder: Holder, { serving, slowdown }: Strain): Holder => ({
  ...holder,
  works: holder.works.map(work => ({ ...work, speed: work.speed / Math.max(1, slowdown) })),
  share: Math.max(holder.share, 1 / serving),
  serving: Math.min(holder.serving, serving / Math.min(1, slowdown)),
})

/** Simulations of a steady load. */
interface Simulated {
  /** The rate of their requests over the mean rate. */
  readonly load: number
  readonly length: number
  readonly leadIn: number
  /** The services whose stalls count; absent for all. */
  readonly services?: readonly number[]
  /** It gets the slots that the requests of service `s` would occupy if all members were well. */
  readonly strainsOf: (s: number, usualSlots: number) => readonly Strain[]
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
  const { serving, slots, queue, rate } = holder
  const utilization = Math.min(HIGHEST_UTILIZATION, (load * slotsHeld(holder)) / (serving * slots))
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

function unseenStallsOf(holder: Holder, { load, length, leadIn }: Simulated, harm: Harm): number {
  const { works, queue, rate, share, timeout } = holder
  const seenUpTo = (work: Work): number => {
    const expected = load * work.rate * length
    // Of a class that is rare as a whole, even the shortest requests may be missing.
    return expected <= SEEN ? 0 : survivalQuantile(work.length, SEEN / expected) / work.speed
  }
  const failure = Math.min(timeout, queue / (load * rate * share))
  const ordinary = (ORDINARY_WORK * slotsHeld(holder)) / rate
  const least = { failure, 'long-delay': Math.min(failure, ordinary), delay: 0 }[harm]
  // A stall begins when a long request takes the last spare slot. Simulations may meet many such requests, and no stall.
  const longRequests = load * sum(works.map(one => one.rate * survival(one.length, least * one.speed)))
  const stalls = longRequests * chanceOfStall(holder, load, () => least, 1)
  const ageOf = (work: Work): number =>
    stalls * length < SEEN ? least : Math.max(least, Math.min(leadIn, seenUpTo(work)))
  return Math.min(1, withBacklog(holder, load, chanceOfStall(holder, load, ageOf), stalls, least))
}

/**
 * The share of time in stalls and their backlogs that simulations may lack, because they are too rare for them or longer
 * than their lead-in.
 */
export function unseenStalls(scenario: Scenario, simulated: Simulated, harm: Harm): number {
  const { load, services, strainsOf } = simulated
  const holders = holdersIn(scenario).filter(({ service }) => services?.includes(service) ?? true)
  const shares = holders.flatMap(holder =>
    strainsOf(holder.service, load * slotsHeld(holder)).map(
      strain => strain.share * unseenStallsOf(underStrain(holder, strain), simulated, harm),
    ),
  )
  return Math.min(1, sum(shares))
}
