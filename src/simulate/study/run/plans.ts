import type { Scenario } from '../../../scenario/index.js'
import { compile, type Plan } from '../../cluster/index.js'

/** A range of trials. Numbers count from 1. */
export interface TrialRange {
  /** Index of the scenario. */
  readonly variant: number
  readonly seed: string
  readonly first: number
  readonly count: number
}

/** A study of sensitivity has thousands of scenarios, and needs each only for a moment. */
const MOST_KEPT = 600

/** The scenarios of a study or a comparison. Each is compiled when it is first needed. */
export class Plans {
  readonly scenarios: readonly Scenario[]
  readonly #compiled = new Map<number, Plan>()

  constructor(scenarios: readonly Scenario[]) {
    this.scenarios = scenarios
  }

  of(variant: number): { readonly scenario: Scenario; readonly plan: Plan } {
    if (this.#compiled.size > MOST_KEPT) this.#compiled.clear()
    const scenario = this.scenarios[variant]
    const plan = this.#compiled.get(variant) ?? compile(scenario)
    this.#compiled.set(variant, plan)
    return { scenario, plan }
  }
}
