/**
 * The chance that an attempt fails without a fault or a queue: by an error, a lost message, or steps that reach its
 * timeout together. It errs on the high side, because all calls count as awaited and no cache spares any. The bounds of
 * `ordinaryFailureBounds` are strict, but too wide to say whether trials may lack such a failure.
 */
import { type Distribution, survival } from '../../base/distributions/index.js'
import { pow, sum } from '../../base/numerics/index.js'
import { remembered } from '../remembered.js'
import type { LinkClass, Scenario, Workload } from '../scenario.js'
import type { Call } from '../services/calls.js'
import { openShareOfCall } from './breakers.js'
import { calledBy } from './fallbacks.js'
import { timeoutOf } from './long-work.js'
import { linksOfAttempts, waitsOfWrites } from './request-links.js'
import { longestRequest, waitBefore } from './retries.js'
import {
  cutAt,
  delayed,
  inTurn,
  NEVER,
  NO_TIME,
  PARTS,
  type Tails,
  tailsOfTime,
  withChances,
  worstOf,
} from './time-tails.js'
import { onwardWorkloads } from './usual-times.js'

/** The times of attempts and calls up to one limit. */
class AttemptTimes {
  readonly #scenario: Scenario
  readonly #limit: number
  readonly #attempts = new Map<Workload, Tails>()
  readonly #steps = new Map<Distribution, Map<number, Tails>>()

  constructor(scenario: Scenario, limit: number) {
    this.#scenario = scenario
    this.#limit = limit
  }

  ofAttempt(workload: Workload): Tails {
    return remembered(this.#attempts, workload, () => {
      const { workloads, services } = this.#scenario
      if (workload.forwards) return worstOf(workload.forwards.map(w => this.#ofRequest(workloads[w])))
      const stages = services[workload.service].calls?.stages ?? []
      const roundTrip = this.ofRoundTrip(linksOfAttempts(this.#scenario, workload))
      return [roundTrip, ...this.#ofWork(workload), ...stages.map(stage => this.#ofStage(stage))].reduce(inTurn)
    })
  }

  ofRoundTrip(links: readonly LinkClass[]): Tails {
    const ofLink = ({ latency, loss, reorder }: LinkClass): Tails => {
      const once = this.ofStep(latency)
      const travel = reorder > 0 ? inTurn(once, withChances([[reorder, once]])) : once
      return withChances([
        [1 - loss, travel],
        [loss, NEVER],
      ])
    }
    const oneWay = worstOf(links.map(ofLink))
    return inTurn(oneWay, oneWay)
  }

  ofStep(time: Distribution, speed = 1): Tails {
    const bySpeed = remembered(this.#steps, time, () => new Map<number, Tails>())
    return remembered(bySpeed, speed, () => tailsOfTime(time, this.#limit * speed))
  }

  #ofWork({ service, serviceTime, classes = [] }: Workload): Tails[] {
    const { members, work = [], cache, calls } = this.#scenario.services[service]
    const speed = members.reduce((least, n) => Math.min(least, this.#scenario.nodes[n].speed), 1)
    const ofStep = (time: Distribution): Tails => this.ofStep(time, speed)
    const ofClasses = classes.map(one => [one.share, ofStep(one.serviceTime ?? serviceTime)] as const)
    const usual = classes.length > 0 ? withChances(ofClasses) : ofStep(serviceTime)
    const ofMembers = [...new Set(work)].flatMap(time => (time ? [ofStep(time)] : []))
    const further = [cache?.miss, calls?.after].flatMap(time => (time ? [ofStep(time)] : []))
    const waits = waitsOfWrites(this.#scenario, service).map(time => this.ofStep(time))
    return [worstOf([usual, ...ofMembers]), ...further, ...waits]
  }

  /** A fallback follows the call before it. */
  #ofStage(stage: readonly Call[]): Tails {
    const chains: [number, Tails][] = []
    for (const { workload, share, requests, isFallback } of stage) {
      const time = withChances([[requests, this.#ofRequest(this.#scenario.workloads[workload])]])
      if (isFallback) chains[chains.length - 1][1] = inTurn(chains[chains.length - 1][1], time)
      else chains.push([share, time])
    }
    return withChances(chains)
  }

  /** All attempts of a call, from the last to the first. One that has failed is followed by a back-off and the rest. */
  #ofRequest(call: Workload): Tails {
    const partsOf = (time: number): number => Math.ceil((time / this.#limit) * PARTS)
    const timeout = Math.min(PARTS, partsOf(timeoutOf(call)))
    const attempt = cutAt(this.ofAttempt(call), timeout)
    let all = attempt
    for (let retry = call.retries - 1; retry >= 0; retry--) {
      const rest = delayed(all, partsOf(call.backOff ? waitBefore(call.backOff, retry) : 0))
      all = withChances([
        [1, attempt],
        [chanceOfTimeout(this.#scenario, call), delayed(rest, timeout)],
        [chanceOfError(this.#scenario, call), inTurn(attempt, rest)],
      ])
    }
    return cutAt(all, partsOf(longestRequest(call)))
  }
}

interface Known {
  readonly times: Map<number, AttemptTimes>
  readonly errors: Map<Workload, number>
  readonly openings: Map<Workload, number>
}

const known = new WeakMap<Scenario, Known>()

function knownOf(scenario: Scenario): Known {
  if (!known.has(scenario)) known.set(scenario, { times: new Map(), errors: new Map(), openings: new Map() })
  return known.get(scenario)!
}

const timesUpTo = (scenario: Scenario, limit: number): AttemptTimes =>
  remembered(knownOf(scenario).times, limit, () => new AttemptTimes(scenario, limit))

/** The chance that an answer takes `limit` or longer, if its member first does this work. */
export function chanceOfNoAnswer(scenario: Scenario, link: LinkClass, limit: number, work?: Distribution): number {
  const times = timesUpTo(scenario, limit)
  return inTurn(times.ofRoundTrip([link]), work ? times.ofStep(work) : NO_TIME)[PARTS]
}

/** @param slowdown the factor by which the whole attempt takes longer */
export function chanceOfTimeout(scenario: Scenario, workload: Workload, slowdown = 1): number {
  const connectTimeout = scenario.services[workload.service].balancer?.connectTimeout ?? Infinity
  const links = connectTimeout < timeoutOf(workload) ? linksOfAttempts(scenario, workload) : []
  const ofConnecting = Math.max(0, ...links.map(({ latency }) => survival(latency, connectTimeout)))
  const ofAnswer = timesUpTo(scenario, timeoutOf(workload)).ofAttempt(workload)[Math.floor(PARTS / slowdown)]
  return Math.min(1, ofConnecting + ofAnswer)
}

/** The calls whose failure fails a request, and how many of each it makes on average. */
function neededCalls(scenario: Scenario, workload: Workload): { readonly call: Workload; readonly count: number }[] {
  const stages = scenario.services[workload.service].calls?.stages.flat() ?? []
  return onwardWorkloads(scenario, workload).flatMap((w, i) => {
    const call = scenario.workloads[w]
    const { share = 1, requests = 1, optional = false } = stages[i] ?? {}
    return optional || (call.hasFallback && !call.forwarded) ? [] : { call, count: share * requests }
  })
}

/** @param time what is left for the attempt, if that is less than its timeout */
const chanceOfFailure = (scenario: Scenario, call: Workload, time = Infinity): number =>
  Math.min(1, chanceOfTimeout(scenario, call, Math.max(1, timeoutOf(call) / time)) + chanceOfError(scenario, call))

/**
 * The spent tokens of a budget are like the work in a queue whose utilization ρ is the ratio of retries to new tokens.
 * In an M/M/1 queue, which varies more, k or more are spent with the chance ρᵏ.
 */
function chanceOfNoToken({ retryBudget, retries }: Workload, failing: number): number {
  if (retryBudget === undefined || failing === 0) return 0
  const retriesOfRequest = failing * Math.min(retries, 1 / (1 - failing))
  return pow(Math.min(1, retriesOfRequest / retryBudget.share), Math.floor(retryBudget.burst))
}

/** A retry needs a token, and has only the time that earlier timeouts and waits may have left. A request keeps its class. */
function chanceOfAllFailing(scenario: Scenario, call: Workload): number {
  const { retries, classes, backOff, timeout, queueTimeout = 0 } = call
  const first = chanceOfFailure(scenario, call)
  if (classes !== undefined) return first
  const denied = chanceOfNoToken(call, first)
  let reaching = first
  let ofDenied = 0
  let left = call.deadline ?? Infinity
  for (let retry = 0; retry < retries; retry++) {
    left -= timeout + queueTimeout + (backOff ? waitBefore(backOff, retry) : 0)
    if (left <= 0) break
    ofDenied += reaching * denied
    reaching *= (1 - denied) * chanceOfFailure(scenario, call, left)
  }
  return ofDenied + reaching
}

/** The chance of an answer with an error: of the service itself, or after a call that it needs has failed in all its attempts. */
export function chanceOfError(scenario: Scenario, workload: Workload): number {
  return remembered(knownOf(scenario).errors, workload, () => {
    const { errors = [] } = scenario.services[workload.service]
    const ofCalls = neededCalls(scenario, workload).map(({ call, count }) => count * chanceOfAllFailing(scenario, call))
    return Math.min(1, errors.reduce((a, b) => Math.max(a, b), 0) + sum(ofCalls))
  })
}

/** How often in a microsecond such failures open the breaker of a call that a workload needs. Errors then come in a row. */
export function rateOfOpenings(scenario: Scenario, workload: Workload): number {
  const ofOwn = (call: Workload): number =>
    call.breaker
      ? openShareOfCall(scenario, call, chanceOfFailure(scenario, call), call.rate) / call.breaker.openFor
      : 0
  return remembered(knownOf(scenario).openings, workload, () =>
    sum(neededCalls(scenario, workload).map(({ call }) => ofOwn(call) + rateOfOpenings(scenario, call))),
  )
}

/** Whether all requests to service `s` take the same steps, and no retry makes up for one. Only then are these chances close. */
export const areChancesClose = (scenario: Scenario, s: number): boolean =>
  calledBy(scenario, s).every(one => {
    const { cache, nearest, of, calls } = scenario.services[one]
    const isPlain = ({ isFallback, needs, requests, workload }: Call): boolean =>
      isFallback !== true && needs === requests && scenario.workloads[workload].retries === 0
    return (cache ?? nearest ?? of) === undefined && (calls?.stages.flat().every(isPlain) ?? true)
  })
