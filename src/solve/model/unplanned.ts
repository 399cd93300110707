import type { Scenario, Timetable } from '../../scenario/index.js'
import type { BoundedShare } from './calendar/periodic.js'
import { noTuning, type Tuning } from './components/component.js'
import { Model } from './model.js'
import type { CompiledTopEvent } from './structure/top-event.js'

/**
 * A model whose figures leave out maintenance. What the planned causes alone take down is down with all causes too. So
 * the unplanned downtime is the difference of two models, in which the errors of their common part cancel.
 */
export class UnplannedModel extends Model {
  #planned: Model | undefined
  readonly #shares: (BoundedShare | undefined)[] = []

  /** The model in which nothing happens but maintenance. */
  get planned(): Model {
    return (this.#planned ??= new Model(onlyPlanned(this.scenario), this.tuning, this.limits, this.cache))
  }

  override changed(scenario: Scenario, tuning: Tuning = noTuning): Model {
    return new UnplannedModel(this.withItsReads(scenario), tuning, this.limits, this.cache)
  }

  override excluded(s: number): BoundedShare {
    return (this.#shares[s] ??= this.#plannedShare(s))
  }

  override total(s: number, topEvent?: CompiledTopEvent): number {
    const all = super.total(s, topEvent)
    const { value } = this.excluded(s)
    return all - value <= ROUNDING * all ? 0 : (all - value) / (1 - value)
  }

  #plannedShare(s: number): BoundedShare {
    const { planned } = this
    const topEvent = planned.ask(planned.structure.serviceDown(s))
    const { value, low, high, reason } = planned.structural(topEvent)
    const total = planned.total(s, topEvent)
    return { value: total, low: total + low - value, high: total + high - value, reason }
  }
}

/** A smaller difference between the two models is an error of rounding. */
const ROUNDING = 1e-12

function onlyPlanned(scenario: Scenario): Scenario {
  const { nodes, domains, faults, operations = [], restarts = [] } = scenario
  const isPlanned = ({ planned }: Pick<Timetable, 'planned'>): boolean => planned === true
  const none: readonly never[] = []
  return {
    ...scenario,
    nodes: nodes.map(node => ({ ...node, failures: none })),
    domains: domains.map(domain => ({ ...domain, failures: none })),
    faults: faults.filter(isPlanned),
    operations: operations.filter(isPlanned),
    restarts: restarts.filter(isPlanned),
  }
}
