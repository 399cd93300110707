/**
 * Measures the steady state of one service in one configuration under a constant load. After a warm-up, the share of
 * failed requests and its variance are estimated by batch means (`batch-means.ts`). The run stops when the 95 %
 * half-width is small enough and neighbouring batches show no correlation, or at its limit of requests.
 */
import { emptyHistogram, type Histogram, mergeHistogram } from '../../../base/statistics/index.js'
import type { SampledTraffic, Scenario, Workload } from '../../../scenario/index.js'
import { compile, LoadProfile, type Rates, startWorld, timingOf, type World } from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import type { WorkloadSummary } from '../../tallies/index.js'
import { WeightedTally } from '../../tallies/index.js'
import { BatchMeans, mostBatches } from './batch-means.js'
import { hasPanicked } from './panics.js'
import { minutesOf, recordMinutes, type SettledMinutes } from './slas/records.js'
import { type BaseScenario, staged } from './staged.js'
import { runInSteps, type Steps } from './steps.js'
import { takeTally } from './tallies.js'

/** A service in a configuration under a load, after both have lasted for some time. */
export interface SettledTask {
  readonly kind: 'settled'
  readonly service: number
  readonly configuration: string
  readonly rates: Rates
  /** The configuration's share of the time of all trials; by default 1. */
  readonly timeShare?: number
  /** A lower limit of requests than that of the scenario, for a rare configuration. */
  readonly most?: number
}

/** The measurement of such a task. */
export interface SettledMeasure {
  readonly service: number
  readonly configuration: string
  readonly rates: Rates
  /** Why it does not settle; empty if it does. */
  readonly unsettled: string
  /** Whether the requested precision was reached. */
  readonly precise: boolean
  /** Number of simulated requests, including those before measuring. */
  readonly simulated: number
  /** Figures of the workloads that call the service, in their order. */
  readonly parts: readonly PartMeasure[]
  /** Whether Envoy was in panic. */
  readonly hadPanic?: boolean
}

/** Number of sections of a run, whose differences show the error of quantiles. */
export const sections = 8

export interface PartMeasure {
  readonly summary: WorkloadSummary
  /** Latencies by section: every eighth batch, from the first, the second and so on. */
  readonly sections: readonly Histogram[]
  /** Share of failed requests, its variance, and the degrees of freedom of the variance. */
  readonly share: number
  readonly variance: number
  readonly dof: number
  /** The design effect: the variance of the share over p (1 - p) / n, that of n independent requests. At least 1. */
  readonly dispersion: number
  /** Requests under way: mean and standard deviation. */
  readonly open: number
  readonly openDeviation: number
  /** Absent unless a target counts minutes. */
  readonly minutes?: SettledMinutes
}

const SECOND = 1e6
/** Initial number of requests in a batch. */
const leastInBatch = 250
/** A run lasts this many times as long as requests affect later ones, so that its two halves can show a trend. */
const MEMORIES_IN_RUN = 4

/**
 * Measures a settled configuration as a pure function of scenario, seed, configuration and load. The run starts without
 * requests, until balancers know their members. Then it continues with requests until the start has no influence. After
 * that it measures batch by batch until the failed share has the requested precision.
 */
export function* measureSettled(base: BaseScenario, seed: string, task: SettledTask): Steps<SettledMeasure> {
  const { service: s, configuration, rates } = task
  const { scenario } = base
  const { most = sampling(scenario).requests, timeShare = 1 } = task
  // Independent errors h in configurations with the shares w of the time add up to √(Σ w² h²). With h = floor / √w
  // that is floor √(Σ w), which is at most the floor.
  const wanted = { ...sampling(scenario), floor: sampling(scenario).floor / Math.sqrt(timeShare) }
  const timing = timingOf(scenario, s)
  const totalRate = rates.reduce((sum, rate) => sum + rate, 0)
  const timeForLeastBatch = Math.ceil((leastInBatch / totalRate) * SECOND)
  // A full queue can fail a health check, so the run spans the detections of a quiet time at least once.
  const shortestRun = Math.max(
    timing.quiet,
    MEMORIES_IN_RUN * (scenario.traffic?.quiet ?? timing.quiet - timing.detect),
  )
  const batch = Math.max(Math.ceil(shortestRun / mostBatches), timeForLeastBatch)
  const from = timing.detect + Math.max(timing.traffic, timeForLeastBatch)
  const horizon = from + batch * (mostBatches + Math.ceil((most * SECOND) / (totalRate * batch)))
  const workloads = new LoadProfile(scenario, s).workloads.map((w, i) =>
    stationary(scenario.workloads[w], rates[i], timing.detect),
  )
  const plan = compile(staged(base, s, [{ at: 0, configuration }], { workloads, horizon }))
  const name = JSON.stringify([seed, 'sampled', 'settled', scenario.services[s].id, configuration, rates])
  const world = startWorld(plan, name, 1)
  recordMinutes(scenario, world, from)
  const run = new BatchedRun(world)
  let precise = false
  let next = mostBatches
  let unsettled = ''
  try {
    yield* run.begin(from)
    for (let b = 1; !precise && run.simulated < most && from + b * batch <= horizon; b++) {
      yield* run.runBatch(from + b * batch)
      // The precision is tested rarely, each time after twice as many batches. Frequent tests would stop when the
      // variance is small by chance.
      if (b === next) {
        precise = run.isPrecise(wanted)
        next *= 2
      }
    }
    unsettled = run.unsettled(sampling(scenario).floor)
  } catch (error) {
    if (!(error instanceof KernelLimitError)) throw error
    unsettled = 'more requests are under way than can be'
  }
  return {
    service: s,
    configuration,
    rates,
    unsettled,
    precise,
    simulated: run.simulated,
    parts: run.parts(),
    hadPanic: hasPanicked(world),
  }
}

export function sampling({ traffic }: Scenario): SampledTraffic {
  if (traffic === undefined) throw new Error('traffic is not sampled')
  return traffic
}

/** The workload with a constant mean rate, and without arrivals before `from`. */
export function stationary(workload: Workload, rate: number, from: number): Workload {
  if (workload.arrivals !== undefined && workload.arrivals.kind !== 'profile') return workload
  const pieces = [
    { at: 0, rate: 0, end: 0 },
    { at: from, rate, end: rate },
  ]
  const arrivals = { kind: 'profile' as const, pieces: from > 0 ? pieces : pieces.slice(1), period: 0 }
  return { ...workload, rate, arrivals }
}

/** A run that is measured batch by batch. */
class BatchedRun {
  simulated = 0
  readonly #world: World
  readonly #counts: Counts[]

  constructor(world: World) {
    this.#world = world
    this.#counts = world.state.workloads.map(() => new Counts())
  }

  /** Drops everything that was counted before. */
  *begin(from: number): Steps {
    yield* runInSteps(this.#world, from)
    for (const { tally } of this.#world.state.workloads) this.simulated += takeTally(tally).requests
  }

  *runBatch(until: number): Steps {
    yield* runInSteps(this.#world, until)
    for (const [w, { tally, open }] of this.#world.state.workloads.entries()) {
      const taken = takeTally(tally)
      this.#counts[w].add(taken, open)
      this.simulated += taken.requests
    }
  }

  isPrecise({ precision, floor }: SampledTraffic): boolean {
    return this.#counts.every(({ batches }) => {
      const { share, half } = batches.share()
      return half <= Math.max(precision * share, floor) && !batches.dependent()
    })
  }

  unsettled(floor: number): string {
    return this.#counts.map(({ batches }) => batches.unsettled(floor)).find(why => why !== '') ?? ''
  }

  parts(): PartMeasure[] {
    return this.#counts.map((counts, w) => ({ ...counts.part(), ...minutesOf(this.#world, w) }))
  }
}

/** The counts of one workload. */
class Counts {
  readonly batches = new BatchMeans()
  readonly #blend = new WeightedTally()
  readonly #sections = Array.from({ length: sections }, emptyHistogram)
  #requests = 0
  #count = 0
  #open = 0
  #openSquares = 0

  add(taken: WorkloadSummary, open: number): void {
    this.batches.add(taken.failed, taken.requests, open)
    this.#blend.add(taken, 1)
    mergeHistogram(this.#sections[this.#count % sections], taken.latency)
    this.#requests += taken.requests
    this.#count++
    this.#open += open
    this.#openSquares += open * open
  }

  part(): PartMeasure {
    const { share, variance, dof, requests } = this.batches.share()
    const open = this.#count > 0 ? this.#open / this.#count : 0
    const binomialVariance = (share * (1 - share)) / Math.max(1, requests)
    return {
      summary: this.#blend.summary(this.#requests),
      sections: this.#sections,
      share,
      variance,
      dof,
      dispersion: binomialVariance > 0 ? Math.max(1, variance / binomialVariance) : 1,
      open,
      openDeviation: this.#count > 1 ? Math.sqrt(Math.max(0, this.#openSquares / this.#count - open * open)) : 0,
    }
  }
}
