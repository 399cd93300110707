import type { Scenario } from '../../scenario/index.js'
import { type Component, type Tuning, untouched } from './component.js'
import { componentsOf } from './components.js'
import { type FailoverEstimate, failoverOf } from './failover.js'
import { type Layout, layoutOf } from './layout.js'
import { neededBy } from './needed.js'
import { mergeSimultaneous, periodicCauses, type Range, withPeriodic } from './periodic.js'
import { Question } from './question.js'
import { Structure } from './structure.js'
import { type Unreplaced, unreplacedOf } from './unelectable.js'

/** A scenario as structure functions over its components. It is immutable. */
export class Model {
  readonly scenario: Scenario
  readonly layout: Layout
  readonly components: readonly Component[]
  /** The components before those that always strike together became one. */
  readonly unmerged: readonly Component[]
  /** The ids of the components that keep their phases to each other. */
  readonly periodic: ReadonlySet<string>
  readonly structure: Structure
  readonly tuning: Tuning
  readonly #ranges = new WeakMap<Question, Range>()
  readonly #failovers: (FailoverEstimate | null)[] = []

  constructor(scenario: Scenario, tuning: Tuning = untouched) {
    this.scenario = scenario
    this.tuning = tuning
    this.layout = layoutOf(scenario)
    this.periodic = periodicCauses(scenario)
    this.unmerged = componentsOf(scenario, this.layout, tuning)
    this.components = mergeSimultaneous(this.unmerged, this.periodic)
    this.structure = new Structure(scenario, this.components)
  }

  get probabilities(): Float64Array {
    return Float64Array.from(this.components, component => component.probability)
  }

  /** @throws {AnalysisLimitError} if its diagram grows too large */
  ask(top: number): Question {
    return new Question(this.structure, this.components, top)
  }

  failover(s: number): FailoverEstimate | null {
    this.#failovers[s] ??= failoverOf(this.scenario, this.layout, this.components, s, this.tuning)
    return this.#failovers[s]
  }

  /** The probability of a question. It has a range if periodic components meet more or less often than by chance. */
  structural(question: Question): Range {
    if (!this.#ranges.has(question)) this.#ranges.set(question, withPeriodic(this, question))
    return this.#ranges.get(question) as Range
  }

  /** Share of time in which a service is down, with the estimated failovers. */
  total(s: number, question: Question = this.ask(this.structure.serviceDown(s))): number {
    return Math.min(1, this.structural(question).value + this.failoverShare(s))
  }

  /**
   * Share of time that a service and its hard dependencies spend in failovers, to first order, and without a leader
   * that cannot be replaced; 0 where there is no estimate.
   */
  failoverShare(s: number): number {
    return this.needed(s).reduce((sum, n) => {
      const failover = this.failover(n)
      return failover !== null && 'estimate' in failover ? sum + failover.estimate.unavailability : sum
    }, this.unreplaced(s)?.estimate ?? 0)
  }

  /** Share of time without a leader that cannot be replaced, for a service and its hard dependencies. */
  unreplaced(s: number): Unreplaced | null {
    const all = this.needed(s).flatMap(n => unreplacedOf(this, n) ?? [])
    if (all.length === 0) return null
    const sum = (of: keyof Unreplaced): number => all.reduce((total, one) => total + one[of], 0)
    return { estimate: sum('estimate'), most: sum('most') }
  }

  /** A service and its hard dependencies, with the service first. */
  needed(s: number): number[] {
    return neededBy(this.scenario, s)
  }
}
