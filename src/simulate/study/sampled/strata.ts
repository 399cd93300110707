/** Sorts the time of all trials into strata. */
import { HOUR, SECOND } from '../../../base/units/index.js'
import {
  arrivalCycle,
  BUSY_SHARE,
  isProtocol,
  LONGEST_CYCLE,
  loadShiftsOf,
  overloadedBy,
} from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { ClusterCondition, TrialSummary } from '../../tallies/index.js'
import { workOfEvent } from '../estimates/work-of-event.js'
import { type Change, describeCondition, divideSurvey } from './course.js'
import { LoadLevels } from './levels.js'
import type { Replay } from './replays.js'
import type { Settling, SettlingAim } from './settling.js'
import { ChangeStratum, type Occurrence, StateStratum, type Stretch } from './stratum.js'

/** A replay runs its trial up to its start. So frequent strata draw only from first trials with the work of this many events. */
const WORK_OF_POOL = 50_000
/** The places that a stratum draws from within those trials, and beyond them. */
const POOL = { most: 2000, least: 12 }
/** Changes whose lengths differ by more than this factor are of different kinds. */
const LENGTH_STEP = 4
/** A change without requests at its time can still meet some later. Its size is then this share of the peak. */
const LEAST_RATE = 0.01
/** A first run in a state has about this many requests. */
const FIRST_REQUESTS = 300

/** At low rates a run has fewer requests where health checks and heartbeats would take most of the work. */
export function longestRun({ scenario, sampling }: Plan): number {
  const hasChecks = scenario.services.some(({ balancer }) => Boolean(balancer?.monitor ?? balancer?.check))
  const hasHeartbeats = sampling!.needingHeartbeats.some(s => isProtocol(scenario.services[s].redundancy))
  return hasChecks || hasHeartbeats || scenario.kubernetes !== undefined ? HOUR : scenario.horizon
}

/** The simulated requests of a run. */
export interface TrafficSample {
  readonly strata: Strata
  /** The requests of clients that were simulated, with those of lead-ins. */
  readonly simulated: number
  readonly events: number
  /** Whether it has the requested precision, and whether a lack of that may leave a target open. */
  readonly fine: boolean
  readonly isTooSmall: boolean
}

/** The time that a state takes in all trials, before it is known how much of that belongs to changes. */
export interface FoundState {
  readonly stratum: StateStratum
  requests: number
  longest: Stretch
}

export class Strata {
  readonly plan: Plan
  /** The size of the sample, as `requests` states it. */
  readonly size: number
  readonly levels: LoadLevels
  readonly changes = new Map<string, ChangeStratum>()
  readonly found = new Map<string, FoundState>()
  /** The changes of each trial in order. */
  readonly courses: Occurrence[][] = []
  readonly #trials: readonly {
    readonly trial: number
    readonly changes: readonly Change[]
    readonly isCheap: boolean
  }[]
  /** Whether misses or fallbacks can overload a service, which may then never recover. */
  readonly #mayCollapse: boolean
  readonly #labels = new Map<ClusterCondition, string>()

  constructor(plan: Plan, trials: readonly TrialSummary[], size = plan.scenario.traffic!.requests) {
    this.plan = plan
    this.size = size
    this.levels = new LoadLevels(plan.scenario)
    this.#mayCollapse = loadShiftsOf(plan.scenario).some(shift => overloadedBy(plan.scenario, shift) !== null)
    let spent = 0
    this.#trials = trials.map(({ trial, survey, events }) => {
      const isCheap = spent < WORK_OF_POOL
      spent += events * workOfEvent(plan.scenario)
      return { trial, changes: divideSurvey(plan, survey!), isCheap }
    })
    for (const { trial, changes, isCheap } of this.#trials) {
      for (const change of changes) {
        this.levels.walk(change.to, change.until, (level, from, to) =>
          this.#findState({ trial, from, to, change }, level, isCheap),
        )
      }
    }
  }

  get states(): StateStratum[] {
    return [...this.found.values()].map(({ stratum }) => stratum)
  }

  stateAt(condition: ClusterCondition, level: string): StateStratum | null {
    return this.found.get(`${this.#labelFor(condition)} @ ${level}`)?.stratum ?? null
  }

  /** The replay that finds how a state settles. It takes place in its longest stretch. */
  settlingReplay({ stratum, longest: { trial, from, to } }: FoundState): Replay & SettlingAim {
    const { scenario, sampling } = this.plan
    const forRequests = Math.min(longestRun(this.plan), FIRST_REQUESTS / this.levels.rateAt(from))
    const cycle = Math.min(LONGEST_CYCLE, arrivalCycle(scenario))
    const least = Math.ceil(Math.max(forRequests, 2 * sampling!.brief.leadIn, 2 * cycle))
    const isGrave = stratum.condition.grave.length > 0
    return { aim: 'settling', trial, start: from, to: to - 1, least, isGrave, name: `settling ${stratum.key}` }
  }

  /** Gives each moment of each trial to a change or a state, once it is known how the states settle. */
  fill(): void {
    for (const [t, { trial, changes, isCheap }] of this.#trials.entries()) {
      const mostPlaces = isCheap ? POOL.most : POOL.least
      const course: Occurrence[] = []
      for (const change of changes.flatMap(one => this.#divideAtCongestion(one))) {
        const occurrence = this.#occurrenceFor(trial, change, course.at(-1) ?? null)
        const { owns, stratum } = occurrence
        course.push(occurrence)
        const most = this.levels.requestsBetween(change.from, this.endOfHarm(occurrence))
        stratum.add(t, occurrence, this.sizeOfChange(change), most, mostPlaces)
        stratum.length += change.to - change.from
        this.levels.walk(owns, change.until, (level, from, to) => {
          const requests = this.levels.requestsBetween(from, to)
          if (requests > 0)
            this.stateAt(change.after, level)!.add(t, { trial, from, to, change }, requests, requests, mostPlaces)
        })
      }
      this.courses.push(course)
    }
  }

  /** The time up to which a change without a simulation is taken to fail all requests. */
  endOfHarm({ change: { to, until }, owns, next }: Occurrence): number {
    if (this.#mayCollapse) return until
    const { full } = this.plan.sampling!
    // New requests go on arriving, so at the utilization ρ only the share 1 − ρ of the slots works off a queue.
    const spare = Math.max(1 - BUSY_SHARE, 1 - (next?.settling?.utilization ?? 1))
    return Math.min(until, Math.max(owns, to + Math.ceil(full.leadIn / spare)))
  }

  sizeOfChange({ from, to }: Change): number {
    return Math.max(this.levels.rateAt(from), this.levels.rateAt(to), LEAST_RATE * this.levels.peak) * SECOND
  }

  #labelFor(condition: ClusterCondition): string {
    if (!this.#labels.has(condition)) this.#labels.set(condition, describeCondition(condition))
    return this.#labels.get(condition)!
  }

  #findState(stretch: Stretch, level: string, isCheap: boolean): void {
    const { from, to, change } = stretch
    const label = this.#labelFor(change.after)
    const key = `${label} @ ${level}`
    let found = this.found.get(key)
    if (found === undefined) {
      const stratum = new StateStratum(key, label, this.levels.ratesAt(from), change.after)
      this.found.set(key, (found = { stratum, requests: 0, longest: stretch }))
    }
    found.stratum.time += to - from
    found.requests += this.levels.requestsBetween(from, to)
    const longest = found.longest.to - found.longest.from
    if (to - from > (isCheap ? 1 : 2) * longest) found.longest = stretch
  }

  /** Queues outlast a level of the load. So where they are occupied on either side, a new level is a change too. */
  #divideAtCongestion(change: Change): Change[] {
    const parts = [change]
    let earlier: StateStratum | null = null
    this.levels.walk(change.to, change.until, (level, from) => {
      const state = this.stateAt(change.after, level)!
      if (earlier !== null && (earlier.settling?.isCongested || state.settling?.isCongested)) {
        const label = `the load changes from ${earlier.key} to ${level}`
        const same = { ...change, before: change.after, suspects: change.laterSuspects, hasOutage: state.hasOutage }
        parts.push({ ...parts.pop()!, until: from }, { ...same, label, from, to: from, isUncaused: false })
      }
      earlier = state
    })
    return parts
  }

  #occurrenceFor(trial: number, change: Change, previous: Occurrence | null): Occurrence {
    const { label, from, to, until, after, hasOutage } = change
    const { full, brief } = this.plan.sampling!
    let lengthClass = 0
    for (let length = Math.max(SECOND, brief.leadIn); length < to - from; length *= LENGTH_STEP) lengthClass++
    const key = `${label} ${lengthClass} @ ${this.levels.coarseLevelAt(from)}`
    if (!this.changes.has(key))
      this.changes.set(key, new ChangeStratum(key, label, this.levels.ratesAt(from), hasOutage))
    const next = to < until ? this.stateAt(after, this.levels.levelAt(this.levels.ratesAt(to))) : null
    const owns = Math.min(until, to + (next?.settling?.leadIn ?? full.leadIn))
    return { trial, change, stratum: this.changes.get(key)!, previous, next, owns }
  }

  /** How the state just before a change has settled; null if that is not known. */
  settlingBefore({ change, previous }: Occurrence): Settling | null {
    if (previous !== null && previous.owns >= change.from && previous.next?.settling?.leadIn !== Infinity) return null
    const level = this.levels.levelAt(this.levels.ratesAt(Math.max(0, change.from - 1)))
    return this.stateAt(change.before, level)?.settling ?? null
  }
}
