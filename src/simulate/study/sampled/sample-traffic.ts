import { sum } from '../../../base/numerics/index.js'
import { SeedTree } from '../../../base/random/index.js'
import { grouped } from '../../../base/units/index.js'
import { leastEventRate } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { workOfEvent } from '../estimates/work-of-event.js'
import { allocate, allocateFirst } from './allocation.js'
import type { ChangeAim } from './count-change.js'
import { type CountedRequests, requestsOfClients } from './counting.js'
import { drawOccurrence, drawWindow, type PlannedDraw } from './draws.js'
import { type AnyStratum, weighDraws } from './errors.js'
import { judgePrecision } from './goals.js'
import { planNarrowing } from './narrowing.js'
import { type RunTasks, runAll, type SampleResult, type SampleTask } from './sample-tasks.js'
import type { Narrowing } from './strata.js'
import { Strata, type TrafficSample } from './strata.js'
import { LENGTHS, StateStratum } from './stratum.js'
import { findLonger } from './unseen-failures.js'

/** The rarest states, which have this share of `floor` of the requests together, are bounded without a look. */
const NEGLIGIBLE = 1e-3
/** So are those beyond this number. */
const MOST_STATES = 400
/** Numbers of draws double from round to round, so the budget ends a sample long before this does. */
const MOST_ROUNDS = 40
/** A low limit is reached within seconds, and a simulation that it cuts short is bounded. */
const ALWAYS_AFFORDABLE = 3_000_000

/**
 * Simulates a sample of the requests that the trials would have had.
 *
 * @param size a smaller one than `requests`. The sample is then rough: its estimate can rank designs, and its interval decides nothing.
 */
export async function sampleTraffic(
  plan: Plan,
  seed: string,
  trials: readonly TrialSummary[],
  work: RunTasks,
  size?: number,
): Promise<TrafficSample> {
  const workOfTrial = (workOfEvent(plan.scenario) * sum(trials.map(({ events }) => events))) / trials.length
  const sampler = new TrafficSampler(new Strata(plan, seed, trials, size), seed, workOfTrial, work)
  const { strata } = sampler
  refuseHighRate(plan)
  await sampler.settleStates()
  strata.fill()
  const allocateNext = size === undefined ? allocate : allocateFirst
  for (let round = 0; round < MOST_ROUNDS; round++) {
    if (!(await sampler.draw(allocateNext(strata, sampler.events)))) break
    if (size === undefined) await sampler.simulateLongest()
  }
  return sampler.sample()
}

/**
 * No sample can be smaller than one change with the time after it.
 *
 * @throws KernelLimitError (`max-events`)
 */
function refuseHighRate({ scenario, sampling }: Plan): void {
  const { eventsPerTrial: limit } = scenario.limits
  const expected = Number((leastEventRate(scenario) * sampling!.quiet).toPrecision(2))
  if (expected <= Math.max(limit, ALWAYS_AFFORDABLE)) return
  const message = `the requests of a single fault would make about ${grouped(expected)} events; the limit is ${grouped(limit)}`
  const help = 'divide `arrivals`, `concurrency` and `queue` by one factor, or raise `limits: { events-per-trial: … }`'
  throw new KernelLimitError('max-events', message, { expected, maxEvents: limit, help })
}

class TrafficSampler {
  readonly strata: Strata
  simulated = 0
  events = 0
  readonly #seeds: SeedTree
  readonly #eventsOfTrial: number
  readonly #work: RunTasks

  constructor(strata: Strata, seed: string, eventsOfTrial: number, work: RunTasks) {
    this.strata = strata
    this.#seeds = new SeedTree(seed)
    this.#eventsOfTrial = eventsOfTrial
    this.#work = work
  }

  sample(): TrafficSample {
    const { strata, simulated, events } = this
    return { strata, simulated, events, ...judgePrecision(strata), narrow: (...given) => this.#narrow(...given) }
  }

  async #narrow(aims: readonly Narrowing[], events: number): Promise<TrafficSample> {
    const end = this.events + events
    const allocateWithin = planNarrowing(this.strata, aims)
    for (let round = 0; round < MOST_ROUNDS && (await this.draw(allocateWithin(end - this.events))); round++)
      await this.simulateLongest()
    return this.sample()
  }

  async settleStates(): Promise<void> {
    const { plan, found } = this.strata
    const all = [...found.values()].filter(({ requests }) => requests > 0).sort((a, b) => a.requests - b.requests)
    let room = NEGLIGIBLE * plan.scenario.traffic!.floor * sum(all.map(({ requests }) => requests))
    const chosen = all.filter(({ requests }) => (room -= requests) < 0).slice(-MOST_STATES)
    const settlings = await this.#run(chosen.map(state => this.strata.settlingTask(state)))
    for (const [i, { stratum }] of chosen.entries()) stratum.settling = settlings[i]
  }

  /** Raises the numbers of draws, and repeats those whose lead-in has turned out too short. False if nothing was to do. */
  async draw(counts: ReadonlyMap<AnyStratum, number>): Promise<boolean> {
    const { states, changes } = this.strata
    const open = [...states, ...changes.values()].flatMap(stratum =>
      Array.from({ length: counts.get(stratum) ?? stratum.draws.length }, (_, k) => ({
        stratum,
        k,
        ...this.#plan(stratum, k),
      })).filter(({ k, task }) => task.start !== stratum.draws[k]?.task.start),
    )
    if (open.length === 0) return false
    const results = await this.#run(open.map(({ task }) => task))
    for (const [i, { stratum, k, ...planned }] of open.entries())
      stratum.draws[k] = { ...planned, counted: results[i] as CountedRequests }
    this.#noteAftermaths()
    return true
  }

  async simulateLongest(): Promise<void> {
    const longer = [...this.strata.changes.values()].flatMap(one =>
      LENGTHS.flatMap(measure => findLonger(one, measure) ?? []),
    )
    const open = [...new Set(longer)].filter(one => !one.stratum.longestDraws.has(one))
    const planned = open.map(one => drawOccurrence(this.strata, one, 'longest'))
    const results = await this.#run(planned.map(({ task }) => task))
    for (const [i, one] of open.entries())
      one.stratum.longestDraws.set(one, { ...planned[i], counted: results[i] as CountedRequests })
  }

  #plan(stratum: AnyStratum, k: number): PlannedDraw {
    const start = this.#startOf(stratum)
    return stratum instanceof StateStratum
      ? drawWindow(this.strata, stratum, k, start)
      : drawOccurrence(this.strata, stratum.placeOfDraw(k, start).place, `${k}`)
  }

  #startOf({ key }: AnyStratum): number {
    return this.#seeds.stream('sampled', key).unit()
  }

  async #run<T extends SampleTask>(tasks: readonly T[]): Promise<SampleResult<T>[]> {
    if (tasks.length === 0) return []
    const results = await runAll(tasks, this.#eventsOfTrial, this.#work)
    this.simulated += sum(results.map(({ simulated }) => simulated))
    this.events += sum(results.map(({ events }) => events))
    return results
  }

  /** A change that has outlasted its usual time takes that time from the next state, and may reach the next change. */
  #noteAftermaths(): void {
    const { states, changes, plan } = this.strata
    for (const state of states) state.taken = 0
    for (const stratum of changes.values()) {
      const weights = weighDraws(this.strata, stratum)
      for (const [k, { task, counted }] of stratum.draws.entries()) {
        const { to, owns } = task as ChangeAim
        const { next } = stratum.placeOfDraw(k, this.#startOf(stratum)).place
        const assumed = requestsOfClients(plan, counted.assumed ?? [])
        if (next !== null)
          next.taken += weights[k] * (this.strata.loadIn(task.trial).requestsBetween(owns, counted.end) + assumed)
        if (counted.end <= owns && counted.unrecovered === undefined) continue
        // Each new reach may repeat other draws, so it grows in large steps.
        const seen = (counted.end - to) * (counted.unrecovered === undefined ? 1 : 2)
        stratum.reach ||= plan.sampling!.quiet
        while (stratum.reach < seen) stratum.reach *= 2
      }
    }
  }
}
