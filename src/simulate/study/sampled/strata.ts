/** Sorts the time of all trials into strata. */

import { sum } from '../../../base/numerics/index.js'
import { HOUR, SECOND } from '../../../base/units/index.js'
import {
  arrivalCycle,
  BUSY_SHARE,
  hasRandomPlacement,
  hasSlowPhases,
  isProtocol,
  loadShiftsOf,
  overloadedBy,
} from '../../../scenario/index.js'
import { type Plan, phasesOfTrial } from '../../cluster/index.js'
import type { ClusterCondition, TrialSummary } from '../../tallies/index.js'
import { workOfEvent } from '../estimates/work-of-event.js'
import type { RequestGroup } from './counting.js'
import { type Change, describeCondition, divideSurvey } from './course.js'
import { LoadLevels } from './levels.js'
import type { SampleTask } from './sample-tasks.js'
import type { Settling, SettlingAim } from './settling.js'
import type { StratumScales } from './stratum.js'
import { ChangeStratum, LENGTHS, type Occurrence, StateStratum, type Stretch } from './stratum.js'

/** A task runs its trial up to its start. So frequent strata draw only from first trials with the work of this many events. */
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

/** What further draws should do for the failures of some requests. */
export interface Narrowing {
  readonly group: RequestGroup
  readonly scales?: StratumScales
  /** The shares that should be left of the half-width, and of the bound on what the sample has missed. */
  readonly chance: number
  readonly missed: number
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
  /** The sample after further draws with about so many events. This one is of no use afterwards. */
  narrow(aims: readonly Narrowing[], events: number): Promise<TrafficSample>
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
  /** The load of each trial. They differ only by slow phases. */
  readonly loads: readonly LoadLevels[]
  /** The requests of each workload of clients in all trials. */
  readonly sent: readonly number[]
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
  readonly #seed: string
  readonly #hasSlowPhases: boolean
  readonly #loads = new Map<number, LoadLevels>()
  readonly #labels = new Map<ClusterCondition, string>()

  constructor(plan: Plan, seed: string, trials: readonly TrialSummary[], size = plan.scenario.traffic!.requests) {
    this.plan = plan
    this.size = size
    this.#seed = seed
    this.#hasSlowPhases = plan.scenario.workloads.some(hasSlowPhases)
    this.loads = trials.map(({ trial }) => this.loadIn(trial))
    this.sent = this.clients.map((_, i) => sum(this.loads.map(({ ofWorkloads }) => ofWorkloads[i])))
    this.#mayCollapse = loadShiftsOf(plan.scenario).some(shift => overloadedBy(plan.scenario, shift) !== null)
    // Each trial has only one placement of shards, so the first trials may have too few of them.
    const needsAllTrials = plan.scenario.services.some(hasRandomPlacement)
    let spent = 0
    this.#trials = trials.map(({ trial, survey, events }) => {
      const isCheap = needsAllTrials || spent < WORK_OF_POOL
      spent += events * workOfEvent(plan.scenario)
      return { trial, changes: divideSurvey(plan, survey!), isCheap }
    })
    for (const { trial, changes, isCheap } of this.#trials) {
      for (const change of changes) {
        this.loadIn(trial).walk(change.to, change.until, (level, from, to) =>
          this.#findState({ trial, from, to, change }, level, isCheap),
        )
      }
    }
  }

  /** The workloads of clients. */
  get clients(): readonly number[] {
    return this.loads[0].profile.workloads
  }

  loadIn(trial: number): LoadLevels {
    const key = this.#hasSlowPhases ? trial : 0
    if (!this.#loads.has(key))
      this.#loads.set(key, new LoadLevels(this.plan.scenario, phasesOfTrial(this.plan, this.#seed, trial)))
    return this.#loads.get(key)!
  }

  get states(): StateStratum[] {
    return [...this.found.values()].map(({ stratum }) => stratum)
  }

  stateAt(condition: ClusterCondition, level: string): StateStratum | null {
    return this.found.get(`${this.#labelFor(condition)} @ ${level}`)?.stratum ?? null
  }

  /** The task that finds how a state settles. It takes place in its longest stretch. */
  settlingTask({ stratum, longest: { trial, from, to } }: FoundState): SampleTask & SettlingAim {
    const { scenario, sampling } = this.plan
    const forRequests = Math.min(longestRun(this.plan), FIRST_REQUESTS / this.loadIn(trial).rateAt(from))
    const least = Math.ceil(Math.max(forRequests, 2 * sampling!.brief.leadIn, 2 * arrivalCycle(scenario)))
    const isGrave = stratum.condition.grave.length > 0
    return { aim: 'settling', trial, start: from, to: to - 1, least, isGrave, name: `settling ${stratum.key}` }
  }

  /** Gives each moment of each trial to a change or a state, once it is known how the states settle. */
  fill(): void {
    for (const [t, { trial, changes, isCheap }] of this.#trials.entries()) {
      const mostPlaces = isCheap ? POOL.most : POOL.least
      const course: Occurrence[] = []
      for (const change of changes.flatMap(one => this.#divideAtCongestion(trial, one))) {
        const occurrence = this.#occurrenceFor(trial, change, course.at(-1) ?? null)
        const { owns, stratum } = occurrence
        course.push(occurrence)
        const most = this.loadIn(trial).requestsBetween(change.from, this.endOfHarm(occurrence))
        stratum.add(t, occurrence, this.sizeOfChange(occurrence), most, mostPlaces)
        stratum.length += change.to - change.from
        for (const measure of LENGTHS)
          if (occurrence[measure] > (stratum.longest[measure]?.[measure] ?? 0)) stratum.longest[measure] = occurrence
        this.loadIn(trial).walk(owns, change.until, (level, from, to) => {
          const requests = this.loadIn(trial).requestsBetween(from, to)
          if (requests > 0)
            this.stateAt(change.after, level)!.add(t, { trial, from, to, change }, requests, requests, mostPlaces)
        })
      }
      this.courses.push(course)
    }
  }

  /** The time up to which a change without a simulation is taken to fail all requests. */
  endOfHarm({ change: { to, until, touchesCache }, owns, next }: Occurrence): number {
    if (this.#mayCollapse || touchesCache) return until
    const { full } = this.plan.sampling!
    // New requests go on arriving, so at the utilization ρ only the share 1 − ρ of the slots works off a queue.
    const spare = Math.max(1 - BUSY_SHARE, 1 - (next?.settling?.utilization ?? 1))
    return Math.min(until, Math.max(owns, to + Math.ceil(full.leadIn / spare)))
  }

  sizeOfChange({ trial, change: { from, to } }: Occurrence): number {
    const load = this.loadIn(trial)
    return Math.max(load.rateAt(from), load.rateAt(to), LEAST_RATE * load.peak) * SECOND
  }

  #labelFor(condition: ClusterCondition): string {
    if (!this.#labels.has(condition)) this.#labels.set(condition, describeCondition(condition))
    return this.#labels.get(condition)!
  }

  #findState(stretch: Stretch, level: string, isCheap: boolean): void {
    const { trial, from, to, change } = stretch
    const label = this.#labelFor(change.after)
    const key = `${label} @ ${level}`
    let found = this.found.get(key)
    if (found === undefined) {
      const stratum = new StateStratum(key, label, this.loadIn(trial).ratesAt(from), change.after)
      this.found.set(key, (found = { stratum, requests: 0, longest: stretch }))
    }
    found.stratum.time += to - from
    found.requests += this.loadIn(trial).requestsBetween(from, to)
    const longest = found.longest.to - found.longest.from
    if (to - from > (isCheap ? 1 : 2) * longest) found.longest = stretch
  }

  /** Queues and the pods of an autoscaler outlast a level of the load. So where they matter, a new level is a change too. */
  #divideAtCongestion(trial: number, change: Change): Change[] {
    const parts = [change]
    let earlier: StateStratum | null = null
    this.loadIn(trial).walk(change.to, change.until, (level, from) => {
      const state = this.stateAt(change.after, level)!
      if (
        earlier !== null &&
        (this.plan.sampling!.measuresLoad || earlier.settling?.isCongested || state.settling?.isCongested)
      ) {
        const label = `the load changes from ${earlier.key} to ${level}`
        const same = { ...change, before: change.after, suspects: change.laterSuspects, hasOutage: state.hasOutage }
        parts.push(
          { ...parts.pop()!, until: from },
          { ...same, label, from, to: from, stay: 0, touchesCache: false, isUncaused: false, isOfLoad: true },
        )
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
    const key = `${label} ${lengthClass} @ ${this.loadIn(trial).coarseLevelAt(from)}`
    if (!this.changes.has(key))
      this.changes.set(key, new ChangeStratum(key, label, this.loadIn(trial).ratesAt(from), hasOutage))
    const next = to < until ? this.stateAt(after, this.loadIn(trial).fineLevelAt(to)) : null
    const owns = Math.min(until, to + (next?.settling?.leadIn ?? full.leadIn))
    return {
      trial,
      change,
      stratum: this.changes.get(key)!,
      previous,
      next,
      owns,
      length: (change.isOfLoad ? owns : to) - from,
      stay: change.stay,
    }
  }

  /** How the state just before a change has settled; null if that is not known. */
  settlingBefore({ trial, change, previous }: Occurrence): Settling | null {
    if (previous !== null && previous.owns >= change.from && previous.next?.settling?.leadIn !== Infinity) return null
    const level = this.loadIn(trial).fineLevelAt(Math.max(0, change.from - 1))
    return this.stateAt(change.before, level)?.settling ?? null
  }
}
