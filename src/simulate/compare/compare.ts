/**
 * Runs a comparison: a fixed number of trials, or batches of trials with a look after each, until the question is
 * settled. `ranking.ts` has the rules of selection.
 *
 * If all trials of a variant use the same sample of requests, the spread between trials lacks the error of that sample.
 * `samplingError` gives it as a half-width, which is added to the interval of each difference.
 */
import { sum } from '../../base/numerics/index.js'
import { nextLook } from '../../base/statistics/decisions/index.js'
import {
  type CompareResult,
  countsFailed,
  type Estimate,
  type ExpectationResult,
  isAbout,
  needsRequests,
  type TrialRow,
} from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import {
  BatchRunner,
  halfWidthOfSample,
  measured,
  mustDrop,
  needsSecondPass,
  rowsOf,
  type Stop,
} from '../study/index.js'
import type { TrialSummary } from '../tallies/index.js'
import type { ComparisonDesign } from './design.js'
import { roughnessOf } from './failed-requests.js'
import { noteHiddenDifferences } from './hidden-differences.js'
import { failuresOf, latencyOf } from './measures.js'
import { LEVEL, levelOfOne } from './ranking.js'
import { affordableTrials, isBeyondReach, MOST_TRIALS } from './reach.js'
import type { Execution } from './request.js'
import { measureImbalance } from './request-figures.js'
import { type ComparisonEnd, resultOf } from './result.js'
import { restsOnSideRuns, selectionStateOf, withDecidingMetric } from './selection-state.js'
import { SideRuns } from './side-runs.js'
import { Tally } from './tally.js'
import { Targets } from './targets.js'
import { withUnmeasuredTargets } from './unmeasured-targets.js'

export interface CompareExecution extends Execution {
  /** Whether the time is over. With this function there is no other default limit. */
  readonly isLate?: () => boolean
  /** Called for each trial of a variant in turn. */
  readonly onRows?: (variant: number, rows: readonly TrialRow[]) => void
  /** Whether the result stores the events of each variant's worst outage. */
  readonly timelines?: boolean
}

/** The variants that need trials from the start. */
export function unsolved({ runs, stored, earlier, by, checks }: ComparisonDesign): number[] {
  const asked = [by, ...checks.map(({ expectation }) => expectation)]
  return [...runs.keys()].filter(v => {
    const { needed, evidence, targets } = runs[v]
    const old = earlier === null ? [] : asked.map(earlier[v].evidence)
    const hasNoFormula = targets.some(({ isMeasured, formula }) => isMeasured && formula === null)
    return (
      stored.save !== undefined || hasNoFormula || [...needed.map(evidence), ...old].some(({ exact }) => exact === null)
    )
  })
}

/**
 * Simulates variants until the question is settled or a limit is reached. The trials are added to the design.
 *
 * @throws KernelLimitError when a trial exceeds the scenario's limit of events
 */
export async function compare(design: ComparisonDesign, execution: CompareExecution): Promise<CompareResult> {
  const run = new ComparisonRunner(design, execution)
  try {
    const ending = await (design.trials === null ? run.untilSettled() : run.fixed(design.trials))
    if (ending.stopped !== 'interrupted') await run.sideRuns.addLast()
    const finished = { ...withDecidingMetric(design), notes: [...design.notes, ...run.sideRuns.notes()] }
    const options = { seed: design.seed, workers: execution.workers, stop: execution.stop }
    const measuredTargets: ExpectationResult[][] = []
    for (const v of design.runs.keys()) measuredTargets.push(await run.targets.finalOf(v, options))
    const targets = await withUnmeasuredTargets(design, measuredTargets, options)
    const studies = design.runs.map((_, v) => run.sideRuns.studyOf(v, design.blamed))
    const stopped = run.sideRuns.isInterrupted || run.targets.isInterrupted ? 'interrupted' : ending.stopped
    const result = resultOf(
      finished,
      { tallies: run.tallies, studies, targets },
      { ...ending, stopped },
      execution.timelines === true,
    )
    const hidden = await noteHiddenDifferences(finished, result, run.tallies, execution)
    return { ...result, notes: [...hidden, ...result.notes] }
  } finally {
    await run.batches.close()
  }
}

/**
 * The interval of a quantile of all requests, from intervals of the answered ones. If a share f of the requests fails,
 * the quantile p of all is the quantile p / (1 - f) of the answers. For example, with 0.5% failed, p99 is about p99.5
 * of the answers. The ends of the interval use the ends of the interval of f.
 */
function amongAll(latency: Measure, seen: (measure: Measure) => Estimate | null): Estimate | null {
  const failed = seen(failuresOf(latency.subject))
  if (failed === null) return null
  const [low, value, high] = [failed.low, failed.value, failed.high].map(share => {
    const quantile = latency.quantile / (1 - share)
    return quantile < 1 || latency.quantile === 1 ? seen({ ...latency, quantile: Math.min(1, quantile) }) : null
  })
  // Where the quantile reaches the failed requests, the interval has no upper end anyway.
  return value === null ? low : { ...value, low: (low ?? value).low, high: (high ?? value).high }
}

/** A mean is the integral of the quantile function. The midpoint rule approximates it by these 20 quantiles. */
const QUANTILES = Array.from({ length: 20 }, (_, i) => (i + 0.5) / 20)

const halfWidthOf = (found: Estimate | null): number =>
  found === null ? 0 : Math.max(found.high - found.value, found.value - found.low)

/** The half-width that sampling adds to a measure. For the mean latency it is the mean half-width of its quantiles. */
function samplingError(measure: Measure, seen: (measure: Measure) => Estimate | null): number {
  if (countsFailed(measure.metric)) return halfWidthOf(amongAll(measure, seen))
  if (!isAbout(measure.metric, 'latency')) return halfWidthOf(seen(measure))
  return sum(QUANTILES.map(quantile => halfWidthOf(seen(latencyOf(measure.subject, quantile))))) / QUANTILES.length
}

/** Whether the figure of a variant is rough, and `most` trials would change that. */
function needsPrecision({ runs, by }: ComparisonDesign, v: number, most: number): boolean {
  const evidence = runs[v].evidence(by)
  const roughness = roughnessOf(evidence)
  // The width of an interval falls with the square root of the trials, so the trials must grow by `roughness` squared.
  return roughness > 1 && evidence.trials * roughness * roughness <= most
}

/** The running trials were dropped before each variant had the two that a variance needs. */
export class NoTrialsError extends Error {
  override readonly name = 'NoTrialsError'
}

class ComparisonRunner {
  readonly batches: BatchRunner
  readonly sideRuns: SideRuns
  readonly targets: Targets
  readonly tallies = new Map<number, Tally>()
  readonly #design: ComparisonDesign
  readonly #execution: CompareExecution
  readonly #stop: Stop
  /** Trials that wait for the second pass of sampled traffic. */
  readonly #unweighted: TrialSummary[][] = []

  constructor(design: ComparisonDesign, execution: CompareExecution) {
    this.#design = design
    this.#execution = execution
    this.#stop = execution.stop ?? { requested: false }
    const scenarios = design.runs.map(({ simulated }) => simulated)
    const needsEveryRequest = isAbout(design.by.metric, 'balance')
    this.batches = new BatchRunner(scenarios, { ...execution, seed: design.seed, needsEveryRequest })
    this.sideRuns = new SideRuns(design, this.batches, this.tallies, this.#stop, name =>
      execution.onProgress?.(() => `runs with forced failures of ${name}`),
    )
    this.targets = new Targets(design, this.batches, this.tallies, this.#stop)
  }

  async fixed(asked: number): Promise<ComparisonEnd> {
    const variants = unsolved(this.#design)
    if (variants.length === 0) return { stopped: 'decided', cutAt: null }
    const trials = await this.#extend(variants, asked)
    if (trials < 2 && this.#stop.requested) throw new NoTrialsError()
    for (const v of variants) {
      if (this.#unweighted[v] !== undefined) await this.#addRequests(v)
      await this.#addImbalance(v)
    }
    const whole = variants.every(v => this.tallies.get(v)?.trials === asked)
    return { stopped: !whole && this.#stop.requested ? 'interrupted' : 'count', cutAt: trials < asked ? trials : null }
  }

  async untilSettled(): Promise<ComparisonEnd> {
    const design = this.#design
    const { maxTrials = this.#execution.isLate === undefined ? null : MOST_TRIALS } = design.input.request
    let affordable: number | null = null
    let trials = 0
    let isHopeless = false
    for (let wanted = unsolved(design); wanted.length > 0; ) {
      if (trials > 0 && this.#isStopped())
        return { stopped: this.#stop.requested ? 'interrupted' : 'limit', cutAt: trials }
      const most = maxTrials ?? affordable
      if (trials === most) return { stopped: 'limit', cutAt: maxTrials }
      const until = Math.min(nextLook(trials), most ?? Infinity)
      const before = trials
      trials = await this.#extend(wanted, until)
      if (trials < until && mustDrop(this.#stop)) {
        if (Math.max(before, trials) < 2) throw new NoTrialsError()
        return { stopped: 'interrupted', cutAt: Math.max(before, trials) }
      }
      const tallies = [...this.tallies.values()]
      affordable ??= affordableTrials(design, sum(tallies.map(tally => tally.events / tally.trials)) / tallies.length)
      await this.sideRuns.addEarly()
      const deciding = withDecidingMetric(design)
      const selection = selectionStateOf(deciding)
      const { unjudged, leader } = selection
      isHopeless = maxTrials === null && isBeyondReach(deciding, selection, affordable)
      const isOver = unjudged.length === 0 && (isHopeless || restsOnSideRuns(deciding, selection.wanted))
      const asked = isOver ? [] : [...selection.wanted, ...unjudged]
      const unfinished = await this.#unfinished(deciding, asked, affordable)
      // The leader keeps up, because only then can it lead.
      const keepsUp = unfinished.length > 0 && design.question === 'ranking' && this.tallies.has(leader)
      wanted = [...new Set([...asked, ...unfinished, ...(keepsUp ? [leader] : [])])]
      if (wanted.length === 0 && trials < until) return { stopped: 'decided', cutAt: trials }
    }
    if (isHopeless) return { stopped: 'limit', cutAt: null }
    // Without the clock, the default limit might end the same comparison earlier.
    return { stopped: 'decided', cutAt: this.#execution.isLate === undefined || trials === 0 ? null : trials }
  }

  /**
   * The variants outside `asked` that have an undecided target or a rough figure, which further trials would settle.
   * The number of trials that they may expect depends on no option, so that `--max-trials` can repeat a comparison that
   * the clock has ended.
   */
  async #unfinished(design: ComparisonDesign, asked: readonly number[], affordable: number): Promise<number[]> {
    const found: number[] = []
    for (const [v, { trials }] of [...this.tallies].sort(([a], [b]) => a - b)) {
      const most = Math.max(affordable, 2 * trials)
      if (!asked.includes(v) && (needsPrecision(design, v, most) || (await this.targets.needTrials(v, most))))
        found.push(v)
    }
    return found
  }

  readonly #isStopped = (): boolean => this.#stop.requested || this.#execution.isLate?.() === true

  #extend(variants: readonly number[], until: number): Promise<number> {
    const { runs, rules } = this.#design
    const have = new Map(variants.map(v => [v, this.tallies.get(v)?.trials ?? 0]))
    const names = variants.map(v => runs[v].name).join(', ')
    const open = rules.sequential
      ? `${variants.length} of ${runs.length} open: ${names}`
      : `${variants.length} variants`
    const sink = (v: number, trials: readonly TrialSummary[]): void => {
      if (!needsSecondPass(this.batches.plans.of(v).plan)) this.#count(v, trials)
      else for (const trial of trials) (this.#unweighted[v] ??= [])[trial.trial - 1] = trial
      this.#execution.onProgress?.(() => `trial ${trials[0].trial}${rules.sequential ? '' : ` of ${until}`}, ${open}`)
    }
    return this.batches.extend(have, until, sink, this.#isStopped)
  }

  #count(v: number, trials: readonly TrialSummary[]): void {
    const { runs, stored } = this.#design
    const { plan } = this.batches.plans.of(v)
    // A baseline has single trials.
    const adds = stored.save === undefined && stored.against === undefined
    const tally = this.tallies.get(v) ?? new Tally(runs[v], plan, runs.length, adds)
    this.tallies.set(v, tally)
    for (const trial of trials) tally.add(trial, next => this.#execution.onRows?.(v, rowsOf(runs[v].name, plan, next)))
  }

  /** The trials of two variants are paired, but their samples are not. So the error of each adds to that of the difference. */
  async #addRequests(v: number): Promise<void> {
    const { runs, rules } = this.#design
    this.#execution.onProgress?.(() => `sampling the requests of ${runs[v].name}`)
    const study = await this.batches.withRequests(v, this.#unweighted[v], this.#stop)
    if (study === null) return
    this.#count(v, study.trials)
    this.tallies.get(v)!.weighted = study
    const level = levelOfOne(LEVEL, runs.length, study.trials.length, rules)
    const seen = (measure: Measure): Estimate | null => measured({ ...study, seenOnly: true }, { ...measure, level })
    for (const measure of runs[v].measures.filter(needsRequests)) {
      const w = study.plan.scenario.workloads.findIndex(({ id }) => id === measure.subject)
      runs[v].evidence(measure).error =
        measure.metric === 'request-availability'
          ? halfWidthOfSample(study.sample!, w, level)
          : samplingError(measure, seen)
    }
  }

  async #addImbalance(v: number): Promise<void> {
    const { runs, requests, input, by, seed } = this.#design
    if (runs[v].simulated.traffic === undefined || !this.tallies.has(v)) return
    if (requests !== null && input.request.balancers !== undefined && !isAbout(by.metric, 'balance'))
      await measureImbalance(runs[v], requests.imbalance, seed)
  }
}
