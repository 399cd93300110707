/**
 * A variant of a comparison whose other variants are not known yet, as in the search for advice. It gets few trials, a
 * rough sample and no doubts. So its figures can rank designs, and must not decide a target.
 */
import { makeSource } from '../../base/diagnostics/index.js'
import { sum } from '../../base/numerics/index.js'
import { spreadOf } from '../../base/statistics/index.js'
import type { Estimate } from '../../results/index.js'
import type { Measure, Scenario } from '../../scenario/index.js'
import { KernelLimitError } from '../kernel/index.js'
import { failoversPerTrial, measured, type RoughOptions, type StudyTrials } from '../study/index.js'
import { designOfOne } from './design.js'
import type { Evidence } from './evidence.js'
import { CannotCompare, type CompareRequest, type Execution } from './request.js'
import { ComparisonRunner } from './runner.js'
import { variantRunOf } from './variant-run.js'

/** A mean with its standard error. */
export interface Mean {
  readonly value: number
  readonly error: number
}

type RoughExecution = RoughOptions & Pick<Execution, 'onTurn'>

/** No report shows the text of such a variant. */
const NO_TREE = {
  kind: 'map',
  place: { source: makeSource('', ''), start: 0, end: 0, byDefault: true },
  entries: [],
} as const

export class RoughVariant {
  /** The scenario as it is simulated. */
  readonly scenario: Scenario
  readonly #runner: ComparisonRunner
  readonly #evidence: Evidence
  readonly #estimate: number

  /** Null if the scenario cannot be simulated as the request asks, or within its limit of events. */
  static of(...given: ConstructorParameters<typeof RoughVariant>): RoughVariant | null {
    try {
      return new RoughVariant(...given)
    } catch (error) {
      if (error instanceof CannotCompare || error instanceof KernelLimitError) return null
      throw error
    }
  }

  /** @param by the measure of `mean` */
  constructor(scenario: Scenario, by: Measure, request: CompareRequest & { seed: string }, execution: RoughExecution) {
    const variant = { name: '', aliases: [], at: [], scenario, tree: NO_TREE, text: '' }
    const run = variantRunOf(variant, [by], [], null, { ...request, simulate: true })
    this.scenario = run.simulated
    this.#runner = new ComparisonRunner(designOfOne(run, by, request), { ...execution, workers: 1 })
    this.#evidence = run.evidence(by)
    this.#estimate = this.#runner.batches.eventsPerTrial(0)
  }

  /** Brings it to so many trials. False if one of them exceeds the scenario's limit of events. */
  async grow(until: number): Promise<boolean> {
    try {
      await this.#runner.fixed(until)
    } catch (error) {
      if (error instanceof KernelLimitError) return false
      throw error
    }
    this.#evidence.kinds = []
    return true
  }

  get trials(): number {
    return this.#runner.tallies.get(0)?.trials ?? 0
  }

  get study(): StudyTrials {
    return this.#runner.tallies.get(0)!.study
  }

  /** Before the first trial, it is an estimate. */
  get eventsPerTrial(): number {
    const tally = this.#runner.tallies.get(0)
    return tally === undefined ? this.#estimate : tally.events / tally.trials
  }

  /** For each trial, what `observing.ts` keeps of it. */
  get observations(): Evidence['observations'] {
    return this.#evidence.observations
  }

  /** What the trials have seen of any measure, as `run` defines it; null if that is too little. */
  seen(measure: Measure): Estimate | null {
    return measured({ ...this.study, seenOnly: true }, { ...measure, level: 0.95 })
  }

  failoversPerTrial(s: number): number {
    return failoversPerTrial(this.study, s)
  }

  get mean(): Mean {
    const { value = 0, influences = [] } = this.#evidence.after(this.trials) ?? {}
    return { value, error: Math.sqrt(spreadOf(influences).variance) }
  }

  /**
   * The mean with the paired trials of another variant as a control variate: where those were above their better known
   * mean `known`, these probably were too. The slope is that of the regression, which minimises the variance.
   */
  meanBeside(other: RoughVariant, known: Mean): Mean {
    const [own, control] = [this, other].map(variant => variant.#evidence.after(this.trials)!)
    const productWith = (values: readonly number[]): number => sum(values.map((z, i) => z * control.influences[i]))
    const slope = Math.min(1, Math.max(0, productWith(own.influences) / productWith(control.influences) || 0))
    const { variance } = spreadOf(own.influences.map((z, i) => z - slope * control.influences[i]))
    return {
      value: Math.max(0, own.value + slope * (known.value - control.value)),
      error: Math.sqrt(variance + slope * slope * known.error * known.error),
    }
  }
}
