/** The targets of each variant's file. They get the side runs and the verdicts of `run`. */
import { shareOfError } from '../../base/statistics/decisions/index.js'
import { countsFailed, type ExpectationResult, isMaximum, judge } from '../../results/index.js'
import type { Expectation } from '../../scenario/index.js'
import { metricNamed } from '../../scenario/variants/index.js'
import {
  type BatchRunner,
  intervalOn,
  levelAt,
  needsTrials,
  type StudyTrials,
  verdictByFormula,
  verdictOn,
} from '../study/index.js'
import type { ComparisonDesign } from './design.js'
import { failuresOf } from './measures.js'
import { workShareOf } from './side-runs.js'
import { FEW_VARIANTS, type Tally } from './tally.js'
import type { VariantTarget } from './variant-run.js'

interface Judged {
  readonly trials: number
  readonly study: StudyTrials | null
  readonly results: readonly ExpectationResult[]
}

export class Targets {
  /** Whether an interrupt has kept side runs from ending. */
  isInterrupted = false
  readonly #design: ComparisonDesign
  readonly #batches: BatchRunner
  readonly #tallies: ReadonlyMap<number, Tally>
  readonly #stop: { readonly requested: boolean }
  readonly #judged: Judged[] = []

  constructor(
    design: ComparisonDesign,
    batches: BatchRunner,
    tallies: ReadonlyMap<number, Tally>,
    stop: { readonly requested: boolean },
  ) {
    this.#design = design
    this.#batches = batches
    this.#tallies = tallies
    this.#stop = stop
  }

  /** The verdicts by the trials so far. A target that was not measured has no `observed`. */
  async of(v: number): Promise<Judged> {
    const tally = this.#tallies.get(v)
    const trials = tally?.trials ?? 0
    if (this.#judged[v]?.trials === trials) return this.#judged[v]
    const { targets } = this.#design.runs[v]
    const study = tally === undefined || targets.length === 0 ? null : await this.#withSideRuns(v, tally.study)
    this.#judged[v] = {
      trials,
      study,
      results: targets.map(target => verdictOf(target, study, this.#errorShare(trials))),
    }
    return this.#judged[v]
  }

  /** Whether `most` trials could decide a target of a variant that is open. */
  async needTrials(v: number, most: number): Promise<boolean> {
    const { trials, study, results } = await this.of(v)
    if (study === null) return false
    const { targets, scenario } = this.#design.runs[v]
    // The longest outage grows with the trials, so a pass says little before those that the file asks for.
    const isEarly = ({ target }: VariantTarget, t: number): boolean =>
      isMaximum(target) && results[t].verdict === 'pass'
    if (trials < scenario.trials && targets.some(isEarly)) return true
    return results.some(({ verdict }) => verdict === 'unknown') && needsTrials(study, this.#errorShare(trials), most)
  }

  readonly #errorShare = (trials: number): number => (this.#design.rules.sequential ? shareOfError(trials) : 1)

  async #withSideRuns(v: number, study: StudyTrials): Promise<StudyTrials> {
    if (study.plan.scenario.expectations.length === 0) return study
    const { length } = this.#design.runs
    const workShare = length > FEW_VARIANTS ? workShareOf(length) : 1
    const found = await this.#batches.sideRunsAfter(v, study, { stop: this.#stop, workShare })
    this.isInterrupted ||= found === null
    return { ...study, ...found }
  }
}

function verdictOf(
  { target, formula, isMeasured }: VariantTarget,
  study: StudyTrials | null,
  errorShare: number,
): ExpectationResult {
  if (isMeasured && study !== null) {
    const { result } = verdictOn(study, { ...target, level: levelAt(target.level, errorShare) })
    return result.verdict === 'pass' && isAmongFailed(study, target)
      ? { ...result, verdict: 'unknown', why: AMONG_FAILED }
      : result
  }
  if (formula !== null) return verdictByFormula(target, formula)
  const why = isMeasured ? 'no trial was finished' : 'the deciding metric needs no requests, so none were simulated'
  return judge(target, null, { unit: metricNamed(target.metric).unit, trials: 0, why })
}

const AMONG_FAILED = 'the answered requests meet it, but too many fail'

/** A run judges the latency of answered requests. A tick would mislead beside a latency that the table shows as infinite. */
const isAmongFailed = (study: StudyTrials, { metric, subject, quantile, level }: Expectation): boolean =>
  countsFailed(metric) && (intervalOn(study, failuresOf(subject), level)?.value ?? 0) > 1 - quantile
