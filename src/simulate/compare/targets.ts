/** The targets of each variant's file. They get the side runs and the verdicts of `run`. */

import { shareOfError } from '../../base/statistics/decisions/index.js'
import { type ExpectationResult, isMaximum, judge } from '../../results/index.js'
import type { Scenario } from '../../scenario/index.js'
import { metricNamed } from '../../scenario/variants/index.js'
import {
  type BatchRunner,
  decideByStartingValues,
  type JudgedWithGaps,
  levelAt,
  needsTrials,
  runStudy,
  type SideStudyOptions,
  type StudyTrials,
  verdictByFormula,
  verdictWithGaps,
} from '../study/index.js'
import type { ComparisonDesign } from './design.js'
import { errorShareOfPoint } from './searched-range.js'
import { workShareOf } from './side-runs.js'
import { FEW_VARIANTS, type Tally } from './tally.js'
import type { VariantTarget } from './variant-run.js'

interface Judged {
  readonly trials: number
  readonly study: StudyTrials | null
  readonly judged: readonly JudgedWithGaps[]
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

  /** The verdicts after the last trial. A target that was not measured has no `observed`. */
  async finalOf(v: number, options: SideStudyOptions): Promise<ExpectationResult[]> {
    const { study, judged } = await this.#of(v)
    const decided = study === null ? judged : await decideByStartingValues(study, judged, runStudy, options)
    return decided.map(({ result }) => result)
  }

  /** The verdicts of the targets that are measured, by the trials so far. */
  async soFar(v: number): Promise<ExpectationResult[]> {
    const { judged } = await this.#of(v)
    const { targets } = this.#design.runs[v]
    return judged.filter((_, t) => targets[t].isMeasured).map(({ result }) => result)
  }

  /** The verdicts by the trials so far. */
  async #of(v: number): Promise<Judged> {
    const tally = this.#tallies.get(v)
    const trials = tally?.trials ?? 0
    if (this.#judged[v]?.trials === trials) return this.#judged[v]
    const { targets, scenario } = this.#design.runs[v]
    const study = tally === undefined || targets.length === 0 ? null : await this.#withSideRuns(v, tally.study)
    this.#judged[v] = {
      trials,
      study,
      judged: targets.map(target => verdictOf(scenario, target, study, this.#errorShare(trials))),
    }
    return this.#judged[v]
  }

  /** Whether `most` trials could decide a target of a variant that is open. */
  async needTrials(v: number, most: number): Promise<boolean> {
    const { trials, study, judged } = await this.#of(v)
    const results = judged.map(({ result }) => result)
    if (study === null) return false
    const { targets, scenario } = this.#design.runs[v]
    // The longest outage grows with the trials, so a pass says little before those that the file asks for.
    const isEarly = ({ target }: VariantTarget, t: number): boolean =>
      isMaximum(target) && results[t].verdict === 'pass'
    if (trials < scenario.trials && targets.some(isEarly)) return true
    return results.some(({ verdict }) => verdict === 'unknown') && needsTrials(study, this.#errorShare(trials), most)
  }

  #errorShare(trials: number): number {
    const { rules, range } = this.#design
    return rules.sequential ? shareOfError(trials) : range === null ? 1 : errorShareOfPoint(range, trials)
  }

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
  scenario: Scenario,
  { target, formula, isMeasured }: VariantTarget,
  study: StudyTrials | null,
  errorShare: number,
): JudgedWithGaps {
  if (isMeasured && study !== null)
    return verdictWithGaps(study, { ...target, level: levelAt(target.level, errorShare) })
  if (formula !== null) return { result: verdictByFormula(scenario, target, formula), open: null }
  const why = isMeasured ? 'no trial was finished' : 'the deciding metric needs no requests, so none were simulated'
  return { result: judge(target, null, { unit: metricNamed(target.metric).unit, trials: 0, why }), open: null }
}
