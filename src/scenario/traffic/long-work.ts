/**
 * Rare long requests, which hold their slots for longer than a short simulation lasts or sees.
 *
 * If requests arrive at the rate λ and hold a slot for the time S, those that have held it for longer than t are Poisson
 * distributed with the mean δ = λ E[(S − t)⁺] (the M/G/∞ queue). A member stalls while they take the k slots that it can
 * spare. For example, one request in 100,000 takes 80 s, and 100 arrive a second. Then δ = 0.08 for any short t, and a
 * member with one slot stalls for 1 − e^(−0.08) = 7.7% of the time.
 */
import { type Distribution, equilibriumSurvival, mean } from '../../base/distributions/index.js'
import { gammaP, sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import type { Scenario, Workload } from '../scenario.js'
import { type Repeat, repeatsOf } from './after-timeouts.js'
import { BUSY_SHARE, longestRequest, peakFactor } from './retries.js'
import { countServing, usableSlots } from './slots.js'

/** One step of some requests, during which they hold a slot. */
export interface Work {
  /** Requests in a microsecond, at all members together. */
  readonly rate: number
  readonly length: Distribution
  /** The speed of the slowest member. */
  readonly speed: number
  /** A timeout frees the slot after this time. */
  readonly most: number
  /** The timeout of its own requests. */
  readonly timeout: number
  /** Only for a class: what follows if it times out. */
  readonly repeats?: readonly Repeat[]
  /** The attempts of one request that it stands for. They can hold as many slots at once. */
  readonly inRow?: number
}

export interface Holder {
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
  /** The part of its load that lasts. It is below 1 during a slowdown that ends before a backlog does. */
  readonly lasting: number
  /** The factor by which its works take longer than at members that are well. */
  readonly slowdown: number
}

export const timeoutOf = ({ timeout, deadline = timeout }: Workload): number => Math.min(timeout, deadline)

function worksOf(scenario: Scenario, workload: Workload, rate: number, most: number, timeout: number): Work[] {
  const { members, cache, calls, work = [] } = scenario.services[workload.service]
  const { serviceTime, classes = [], forwards = [] } = workload
  const speed = members.reduce((least, n) => Math.min(least, scenario.nodes[n].speed), 1)
  const step = (length: Distribution, share = 1): Work => ({ rate: rate * share, length, speed, most, timeout })
  const repeats = repeatsOf(workload, scenario.services[workload.service])
  const ofClasses = classes.map(one => ({ ...step(one.serviceTime ?? serviceTime, one.share), repeats }))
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
      return worksOf(scenario, call, rate * share * requests, Math.min(most, longestRequest(call)), timeout)
    }),
  ]
}

const known = new WeakMap<Scenario, readonly Holder[]>()

export function holdersIn(scenario: Scenario): readonly Holder[] {
  if (known.has(scenario)) return known.get(scenario)!
  const holders = scenario.services.flatMap((service, s): Holder[] => {
    const asking = scenario.workloads.filter(one => one.service === s && one.rate > 0)
    if (asking.length === 0 || service.members.length === 0) return []
    const works = asking.flatMap(one =>
      worksOf(scenario, one, one.rate / SECOND, one.cancel ? one.timeout : Infinity, timeoutOf(one)),
    )
    return [
      {
        service: s,
        works,
        slots: usableSlots(service),
        queue: service.queue,
        rate: sum(asking.map(({ rate }) => rate)) / SECOND,
        share: 1 / Math.max(1, countServing(service) - 1),
        serving: Math.max(1, countServing(service)),
        timeout: Math.min(...asking.map(timeoutOf)),
        lasting: 1,
        slowdown: 1,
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

export const slotsHeld = ({ works }: Holder): number => sum(works.map(work => slotsHeldBeyond(work, 0)))

/**
 * @param load the rate of the requests over their mean rate
 * @param ageOf the age from which a request counts as long
 * @param lacking the further long requests that may still be missing for a stall
 */
export function chanceOfStall(
  { works, slots, share, lasting }: Holder,
  load: number,
  ageOf: (work: Work) => number,
  lacking = 0,
): number {
  const held = works.map(work => load * share * slotsHeldBeyond(work, ageOf(work)))
  const long = sum(held)
  if (!(long > 0) || long === Infinity) return Math.min(1, long || 0)
  const short = load * share * sum(works.map(work => slotsHeldBeyond(work, 0))) - long
  const spare = Math.max(1, Math.ceil(BUSY_SHARE * slots - lasting * short))
  const chanceOf = (needed: number, usual: number): number => (needed > lacking ? gammaP(needed - lacking, usual) : 1)
  const ofRepeats = works.map(({ inRow = 1 }, i) =>
    inRow > 1 && held[i] > 0 ? chanceOf(Math.ceil(spare / inRow), held[i]) : 0,
  )
  return Math.max(chanceOf(spare, long), ...ofRepeats)
}

/** At the peak of the load, the share of time in which a member stalls by requests that began more than `age` ago. */
export const stallsOlderThan = (scenario: Scenario, age: number): number =>
  sum(holdersIn(scenario).map(holder => chanceOfStall(holder, peakFactor(scenario), () => age)))
