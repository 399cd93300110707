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

const known = new WeakMap<Scenario, { times: Map<number, AttemptTimes>; errors: Map<Workload, number> }>()

function knownOf(scenario: Scenario) {
  if (!known.has(scenario)) known.set(scenario, { times: new Map(), errors: new Map() })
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

/** The chance of an answer with an error: of the service itself, or after a call that it needs has failed in all its attempts. */
export function chanceOfError(scenario: Scenario, workload: Workload): number {
  return remembered(knownOf(scenario).errors, workload, () => {
    const { errors = [], calls } = scenario.services[workload.service]
    const stages = calls?.stages.flat() ?? []
    const ofCalls = onwardWorkloads(scenario, workload).map((w, i) => {
      const call = scenario.workloads[w]
      const { share = 1, requests = 1, optional = false } = stages[i] ?? {}
      if (optional || (call.hasFallback && !call.forwarded)) return 0
      const failing = Math.min(1, chanceOfTimeout(scenario, call) + chanceOfError(scenario, call))
      // Retries need time before the deadline, and a request keeps its class.
      const attempts = call.classes
        ? 1
        : Math.min(1 + call.retries, Math.ceil((call.deadline ?? Infinity) / call.timeout))
      return share * requests * pow(failing, attempts)
    })
    return Math.min(1, errors.reduce((a, b) => Math.max(a, b), 0) + sum(ofCalls))
  })
}

/** Whether most requests to service `s` may be spared a call or a link that these chances count. */
export const mayBeFarTooHigh = (scenario: Scenario, s: number): boolean =>
  calledBy(scenario, s).some(one => {
    const { cache, nearest, of, calls } = scenario.services[one]
    const isSpared = ({ isFallback, needs, requests }: Call): boolean => isFallback === true || needs < requests
    return (cache ?? nearest ?? of) !== undefined || (calls?.stages.flat().some(isSpared) ?? false)
  })
