/**
 * Simulates the variants of a comparison: a fixed number of trials, or batches of trials with a look after each, until the question is
 * settled. `ranking.ts` has the rules of selection.
 *
 * Sampled traffic begins with a fixed number of trials. `sampled-looks.ts` says what follows while a difference is open.
 */

import { sum } from '../../base/numerics/index.js'
import { nextLook } from '../../base/statistics/decisions/index.js'
import { isAbout, needsRequests, type TrialRow } from '../../results/index.js'
import {
  BatchRunner,
  mustDrop,
  narrowSample,
  needsSecondPass,
  rowsOf,
  type Stop,
  type StudyTrials,
  workOfEvent,
} from '../study/index.js'
import type { TrialSummary } from '../tallies/index.js'
import type { ComparisonDesign } from './design.js'
import { roughnessOf } from './failed-requests.js'
import { affordableTrials, isBeyondReach, MOST_TRIALS } from './reach.js'
import type { Execution } from './request.js'
import { measureImbalance } from './request-figures.js'
import type { ComparisonEnd } from './result.js'
import { SampledMetric } from './sample-errors.js'
import { growthOfTrials, isWorthWork, narrowingsFor, type UndecidedDifference } from './sampled-looks.js'
import { restsOnSideRuns, selectionStateOf, withDecidingMetric } from './selection-state.js'
import { SideRuns } from './side-runs.js'
import { Tally } from './tally.js'
import { Targets } from './targets.js'
import { isRun, type VariantRun } from './variant-run.js'

export interface CompareExecution extends Execution {
  /** Whether the time is over. With this function there is no other default limit. */
  readonly isLate?: () => boolean
  /** Called for each trial of a variant in turn. */
  readonly onRows?: (variant: number, rows: readonly TrialRow[]) => void
  /** Whether the result stores the events of each variant's worst outage. */
  readonly timelines?: boolean
}

/** A variant by its runner, and its index there. */
export interface RunnerOfVariant {
  readonly runner: ComparisonRunner
  readonly v: number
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

/** While a difference of sampled requests is open, the trials of all variants may take this many events, or about five seconds. */
const WORK_OF_FURTHER_TRIALS = 4_000_000
/** Each trial of a sample stays in memory. */
const MOST_SAMPLED_TRIALS = 2000

export class ComparisonRunner {
  readonly batches: BatchRunner
  readonly sideRuns: SideRuns
  readonly targets: Targets
  readonly tallies = new Map<number, Tally>()
  readonly #design: ComparisonDesign
  readonly #execution: CompareExecution
  readonly #stop: Stop
  /** The variants, and then the baselines that are run again. */
  readonly #sides: readonly VariantRun[]
  readonly #talliesOfBaselines = new Map<number, Tally>()
  /** Trials that wait for the second pass of sampled traffic. */
  readonly #unweighted: TrialSummary[][] = []

  constructor(design: ComparisonDesign, execution: CompareExecution) {
    this.#design = design
    this.#execution = execution
    this.#stop = execution.stop ?? { requested: false }
    this.#sides = [...design.runs, ...(design.earlier ?? []).filter(isRun)]
    const scenarios = this.#sides.map(({ simulated }) => simulated)
    const needsEveryRequest = isAbout(design.by.metric, 'balance')
    this.batches = new BatchRunner(scenarios, { ...execution, seed: design.seed, needsEveryRequest })
    this.sideRuns = new SideRuns(design, this.batches, this.tallies, this.#stop, name =>
      execution.onProgress?.(() => `runs with forced failures of ${name}`),
    )
    this.targets = new Targets(design, this.batches, this.tallies, this.#stop)
  }

  async fixed(asked: number): Promise<ComparisonEnd> {
    const { runs } = this.#design
    const own = unsolved(this.#design)
    if (own.length === 0) return { stopped: 'decided', cutAt: null }
    const variants = [...own, ...[...this.#sides.keys()].slice(runs.length)]
    const trials = await this.#extend(variants, asked)
    if (trials < 2 && this.#stop.requested) throw new NoTrialsError()
    await this.#addRequests(variants)
    const whole = variants.every(v => this.#tallyOf(v)?.trials === asked)
    if (whole) await this.#decideDifferences(variants, asked)
    for (const v of own) {
      for (const trial of this.tallies.get(v)?.weighted?.trials ?? []) this.#reportRows(v, trial as TrialSummary)
      await this.#addImbalance(v)
    }
    const isInterrupted = this.#stop.requested && (!whole || this.#design.rules.looks > 1)
    return { stopped: isInterrupted ? 'interrupted' : 'count', cutAt: trials < asked ? trials : null }
  }

  /** Gives one variant further trials. Returns whether it has them all. */
  async grow(v: number, until: number): Promise<boolean> {
    return (await this.#extend([v], until)) === until
  }

  /** Takes the further looks of sampled traffic. */
  async #decideDifferences(variants: readonly number[], asked: number): Promise<void> {
    const findOpen = (): UndecidedDifference[] =>
      selectionStateOf(withDecidingMetric(this.#design)).undecided.filter(isWorthWork)
    const most = this.#mostTrials(variants, asked)
    let trials = asked
    for (let look = 1; look < this.#design.rules.looks && !this.#isStopped(); look++) {
      let open = findOpen()
      const wanted = Math.min(most, trials * Math.max(1, ...open.map(growthOfTrials)))
      if (wanted >= 2 * trials) {
        trials = await this.#extend(variants, wanted)
        await this.#addRequests(variants)
        if (trials < wanted) return
        open = findOpen()
      }
      if (open.length === 0) break
      await this.#narrow(open, look)
    }
  }

  /** Trials that are asked for by number stay as many, and so do those that are paired with stored ones. */
  #mostTrials(variants: readonly number[], asked: number): number {
    const { input, earlier } = this.#design
    if (input.request.trials !== undefined || earlier?.every(isRun) === false) return asked
    const work = sum(variants.map(v => this.#tallyOf(v)!.events * workOfEvent(this.#sides[v].simulated))) / asked
    return Math.min(input.request.maxTrials ?? Infinity, MOST_SAMPLED_TRIALS, Math.floor(WORK_OF_FURTHER_TRIALS / work))
  }

  async #narrow(open: readonly UndecidedDifference[], look: number): Promise<void> {
    const aims = open.flatMap(one =>
      narrowingsFor(one).flatMap((all, i) => all.map(aim => ({ side: one.sides[i], aim }))),
    )
    const bySide = Map.groupBy(aims, ({ side }) => side)
    for (const [side, own] of bySide) {
      const v = this.#sides.indexOf(side as VariantRun)
      const before = this.#tallyOf(v)!.weighted!
      this.#execution.onProgress?.(() => `sampling more requests of ${side.name}`)
      // A pair gets a sample's size more at each look than at the one before, and more variants share that.
      const events = (2 * look * before.sample!.strata.size) / Math.max(2, bySide.size)
      const study = await narrowSample(
        this.#design.seed,
        before,
        own.map(({ aim }) => aim),
        events,
      )
      if (study === null) return
      this.#useSample(v, study)
    }
  }

  async untilSettled(): Promise<ComparisonEnd> {
    const design = this.#design
    const { maxTrials = this.#execution.isLate === undefined ? null : MOST_TRIALS } = design.input.request
    let affordable: number | null = null
    let trials = 0
    let isHopeless = false
    for (let wanted = unsolved(design); wanted.length > 0;) {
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
    const have = new Map(variants.map(v => [v, this.#tallyOf(v)?.trials ?? 0]))
    const names = variants.map(v => this.#sides[v].name).join(', ')
    const open = rules.sequential
      ? `${variants.length} of ${runs.length} open: ${names}`
      : variants.length > 1
        ? `${variants.length} variants`
        : names
    const sink = (v: number, trials: readonly TrialSummary[]): void => {
      if (!needsSecondPass(this.batches.plans.of(v).plan)) this.#count(v, trials)
      else for (const trial of trials) (this.#unweighted[v] ??= [])[trial.trial - 1] = trial
      this.#execution.onProgress?.(() => `trial ${trials[0].trial}${rules.sequential ? '' : ` of ${until}`}, ${open}`)
    }
    return this.batches.extend(have, until, sink, this.#isStopped)
  }

  #talliesFor(v: number): Map<number, Tally> {
    return v < this.#design.runs.length ? this.tallies : this.#talliesOfBaselines
  }

  #tallyOf(v: number): Tally | undefined {
    return this.#talliesFor(v).get(v)
  }

  #startTally(v: number): Tally {
    const { runs, stored } = this.#design
    // A baseline has single trials.
    const adds = stored.save === undefined && stored.against === undefined
    const tally = new Tally(this.#sides[v], this.batches.plans.of(v).plan, runs.length, adds)
    this.#talliesFor(v).set(v, tally)
    return tally
  }

  #count(v: number, trials: readonly TrialSummary[]): void {
    const tally = this.#tallyOf(v) ?? this.#startTally(v)
    for (const trial of trials) tally.add(trial, next => this.#reportRows(v, next))
  }

  #reportRows(v: number, trial: TrialSummary): void {
    const run = this.#design.runs[v]
    if (run !== undefined) this.#execution.onRows?.(v, rowsOf(run.name, this.batches.plans.of(v).plan, trial))
  }

  async #addRequests(variants: readonly number[]): Promise<void> {
    for (const v of variants.filter(one => this.#unweighted[one] !== undefined)) {
      this.#execution.onProgress?.(() => `sampling the requests of ${this.#sides[v].name}`)
      const study = await this.batches.withRequests(v, this.#unweighted[v], this.#stop)
      if (study !== null) this.#useSample(v, study)
    }
  }

  /** A sample changes the requests of every trial, so all are counted again. */
  #useSample(v: number, study: StudyTrials): void {
    const tally = this.#startTally(v)
    for (const trial of study.trials) tally.add(trial as TrialSummary, () => {})
    tally.weighted = study
    const { measures, evidence } = this.#sides[v]
    for (const measure of measures.filter(one => needsRequests(one) && !isAbout(one.metric, 'balance')))
      evidence(measure).sample = new SampledMetric(study, measure)
  }

  async #addImbalance(v: number): Promise<void> {
    const { runs, requests, input, by, seed } = this.#design
    if (runs[v].simulated.traffic === undefined || !this.tallies.has(v)) return
    if (requests !== null && input.request.balancers !== undefined && !isAbout(by.metric, 'balance'))
      await measureImbalance(runs[v], requests.imbalance, seed)
  }
}
