/**
 * Draws the monthly requests and bad minutes of each trial from the sample of traffic, and widens the intervals of
 * figures that are computed from them. On each side of an estimate, these errors are treated as independent, and
 * combined as the root of the sum of their squares:
 *
 * - The error between trials, which is the given interval.
 * - The error of the settled shares: how far the figure moves when all of them are at that end of their intervals.
 * - The error of the simulated changes, by the bootstrap: Student's t times the root mean square of how far the figure
 *   moves when their records are resampled.
 * - On the upper side only, harmful changes that no simulation showed. A Poisson count of zero has a mean below -ln α,
 *   with α = (1 - level) / 2. That is multiplied by the largest number of unsimulated changes per record in any pool,
 *   and by the effect of one such change.
 */
import { log, studentQuantile, sum } from '../../../../base/numerics/index.js'
import { SeedTree, type Stream } from '../../../../base/random/index.js'
import type { Estimate } from '../../../../results/index.js'
import { errorSharesOf } from '../../../../scenario/index.js'
import type { Plan } from '../../../cluster/index.js'
import { type ChangeRecord, openMinutes, type TrialSummary, type WindowCounts } from '../../../tallies/index.js'
import { type Chances, chancesOf, type End, type SettledShare } from './chances.js'
import { type Conditions, DrawnTrial, type LoadSteps } from './drawn-trial.js'
import { spreadRest } from './rest-of-change.js'

/** Changes that are alike: their number in all trials, and the records of those that were simulated. */
export interface ChangePool {
  readonly changes: number
  readonly records: readonly ChangeRecord[]
}

interface SettledPiece {
  readonly configuration: string
  readonly until: number
}

/** A trial is a sequence of these. */
export type Piece =
  | SettledPiece
  /** The first `skip` of the record is before the trial, and it ends by `latest`. `next` is the piece that follows. */
  | { readonly pool: ChangePool; readonly skip: number; readonly latest: number; readonly next: SettledPiece }

/** What a sample says about the requests of one workload. */
export interface WorkloadSample {
  readonly steps: LoadSteps
  readonly pools: readonly ChangePool[]
  /** In the order of the trials. */
  readonly trials: readonly (readonly Piece[])[]
  /** Undefined where the configuration has no requests under that load. */
  settled(configuration: string, load: number): SettledShare | undefined
}

/** Number of times that the records of changes are resampled. */
const RESAMPLES = 8

/**
 * The months and minutes of one workload, drawn for each trial. A settled configuration fails requests at random by its
 * measured share. A change has the requests of a random simulation of its kind.
 */
export class SampledCounts {
  readonly #plan: Plan
  readonly #seeds: SeedTree
  readonly #id: string
  readonly #sample: WorkloadSample
  readonly #errorShares: readonly number[]
  readonly #drawn = new Map<string, WindowCounts[]>()

  constructor(plan: Plan, seed: string, w: number, sample: WorkloadSample) {
    this.#plan = plan
    this.#seeds = new SeedTree(seed)
    this.#id = plan.scenario.workloads[w].id
    this.#sample = sample
    this.#errorShares = errorSharesOf(plan.scenario, { subject: this.#id, ofWorkload: true })!
  }

  /** The counts of all trials. */
  get counts(): readonly WindowCounts[] {
    return this.#draw('value', 0, 0)
  }

  /**
   * Adds the error of the sample to `seen`, the interval of a figure between trials. The figure must grow with the
   * failures.
   *
   * @param ofOne what one harmful change adds to the figure
   */
  widened(seen: Estimate, figure: (all: readonly WindowCounts[]) => number, ofOne: number): Estimate {
    const { value, level } = seen
    const [low, high] = (['low', 'high'] as const).map(end => figure(this.#draw(end, level, 0)))
    const unsimulatedPerRecord = this.#sample.pools.reduce(
      (most, { changes, records }) => Math.max(most, changes / records.length - 1),
      0,
    )
    const bootstrapDeviations = Array.from(
      { length: this.#sample.pools.some(({ records }) => records.length > 1) ? RESAMPLES : 0 },
      (_, r) => figure(this.#draw('value', 0, r + 1)) - value,
    )
    const bootstrapHalfWidth =
      studentQuantile((1 + level) / 2, RESAMPLES) * Math.sqrt(sum(bootstrapDeviations.map(x => x * x)) / RESAMPLES)
    const unseen = -log((1 - level) / 2) * unsimulatedPerRecord * ofOne
    const rootSumOfSquares = (...errors: number[]): number => Math.sqrt(sum(errors.map(x => (x > 0 ? x * x : 0))))
    return {
      ...seen,
      low: Math.max(0, value - rootSumOfSquares(value - seen.low, value - low, bootstrapHalfWidth)),
      high: Math.min(1, value + rootSumOfSquares(seen.high - value, high - value, bootstrapHalfWidth, unseen)),
      method: `${seen.method}; drawn from sampled requests, with the error of their sample`,
    }
  }

  /**
   * The counts of all trials, with the settled shares at `end`. A `resample` of 0 uses the original records. All
   * variants use the same random numbers for a trial, so that they differ only by the sample.
   */
  #draw(end: End, level: number, resample: number): WindowCounts[] {
    const key = `${end} ${level} ${resample}`
    if (!this.#drawn.has(key)) {
      const conditionsOf = this.#conditions(end, level)
      const stream = this.#stream('resample', resample)
      // The plain bootstrap understates the variance of a mean by (n - 1) / n. Drawing n - 1 of the n records corrects
      // that.
      const resampled = (all: readonly ChangeRecord[]): readonly ChangeRecord[] =>
        resample === 0 || all.length < 2 ? all : all.slice(1).map(() => all[stream.below(all.length)])
      const donors = new Map(this.#sample.pools.map(pool => [pool, resampled(pool.records)]))
      this.#drawn.set(
        key,
        this.#sample.trials.map((_, t) => this.#drawTrial(t, end, conditionsOf, donors)),
      )
    }
    return this.#drawn.get(key)!
  }

  #stream(purpose: string, number: number): Stream {
    return this.#seeds.stream('sampled', 'months', this.#id, purpose, `${number}`)
  }

  #drawTrial(
    t: number,
    end: End,
    conditionsOf: (configuration: string) => Conditions,
    donors: ReadonlyMap<ChangePool, readonly ChangeRecord[]>,
  ): WindowCounts {
    const { scenario, windows } = this.#plan
    const stream = this.#stream('trial', t + 1)
    const tally = openMinutes({ from: 0, to: scenario.horizon, windows }, this.#errorShares)
    const drawn = new DrawnTrial(tally, this.#sample.steps, scenario.horizon, stream)
    for (const piece of this.#sample.trials[t]) {
      if ('until' in piece) {
        drawn.settle(conditionsOf(piece.configuration), piece.until)
        continue
      }
      // The record of another change may be longer or shorter. The next settled time makes up for that.
      const others = donors.get(piece.pool)!
      const record = others[Math.floor(stream.unit() * others.length)]
      drawn.follow(record, drawn.at - piece.skip, piece.latest)
      if (record.rest === undefined) continue
      const { until, configuration } = piece.next
      const load = drawn.load
      const room = {
        length: until - drawn.at,
        load: this.#sample.steps.loads[load],
        settled: conditionsOf(configuration)(load),
      }
      const rest = spreadRest(record.rest, room, this.#errorShares, end)
      drawn.settle(() => rest.chances, drawn.at + rest.length)
    }
    return drawn.close()
  }

  #conditions(end: End, level: number): (configuration: string) => Conditions {
    const known = new Map<string, Conditions>()
    const { steps, settled } = this.#sample
    return configuration => {
      if (known.has(configuration)) return known.get(configuration)!
      const conditions = byLoad(load => {
        const found = settled(configuration, load)
        return found && chancesOf(found, steps.loads[load], this.#errorShares, end, level)
      })
      known.set(configuration, conditions)
      return conditions
    }
  }
}

function byLoad(chancesAt: Conditions): Conditions {
  const known: (Chances | undefined)[] = []
  return load => (known[load] ??= chancesAt(load))
}

/** The workloads whose months or minutes are counted. */
export const countedWorkloads = ({ scenario }: Plan): number[] =>
  scenario.workloads.flatMap(({ id }, w) =>
    errorSharesOf(scenario, { subject: id, ofWorkload: true }) === null ? [] : [w],
  )

/** Trials whose workloads have the drawn counts, with the draws by workload. Without such workloads nothing changes. */
export function withSampledCounts(
  plan: Plan,
  seed: string,
  trials: readonly TrialSummary[],
  sampleOf: (w: number) => WorkloadSample,
): { readonly trials: readonly TrialSummary[]; readonly drawn?: ReadonlyMap<number, SampledCounts> } {
  const drawn = new Map(countedWorkloads(plan).map(w => [w, new SampledCounts(plan, seed, w, sampleOf(w))]))
  if (drawn.size === 0) return { trials }
  const counted = trials.map((trial, t) => ({
    ...trial,
    workloads: trial.workloads.map((one, w) => (drawn.has(w) ? { ...one, byWindow: drawn.get(w)!.counts[t] } : one)),
  }))
  return { trials: counted, drawn }
}
