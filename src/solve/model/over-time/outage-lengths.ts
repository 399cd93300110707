/**
 * The lengths of the outages of a structure function. The components that are down now and stay down for x take the
 * service down with a probability G(x), and −G′(x) is the rate of outages that last longer than x. That holds for any
 * distribution of repairs. It leaves out outages that a further failure prolongs.
 */
import { constant, type Distribution, mean, variance } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { type Component, isOfShock } from '../components/component.js'
import type { Model } from '../model.js'
import { componentImportances } from '../structure/importance.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { TotalLength } from './total-length.js'

/** What the formulas for lengths need of a model. */
export type Parts = Pick<Model, 'scenario' | 'layout' | 'tuning' | 'components'>

/** Whether it fails and is repaired whatever happens to others. */
export const isIndependent = (component: Component): boolean =>
  !isOfShock(component) && component.dependence === undefined

/** Whether its failures are a Poisson process while it is up, and its downtime is its own repair. */
export const isPlain = (component: Component): boolean =>
  component.cycle?.distributions.life.kind === 'exponential' &&
  isIndependent(component) &&
  component.meanDown < Infinity

/** Rough costs. They decide only when a method gives up, and a figure then becomes a bound. */
const WORK_OF_SHARDS = 200
const WORK_OF_CALL = 50

/** What one evaluation of a top event costs, in nodes of its diagram. */
export const workOf = (topEvent: CompiledTopEvent, { components }: Parts): number =>
  (topEvent.work * (topEvent.hasShards ? WORK_OF_SHARDS : 1) + components.length) * (topEvent.shocks?.states ?? 1) +
  WORK_OF_CALL

const lengths = new WeakMap<Parts, Map<string, TotalLength>>()

/** How long a failure keeps its nodes down. */
export function downtimeOf(model: Parts, c: number): TotalLength {
  const steps = stepsOf(model, model.components[c])
  const known = lengths.get(model) ?? new Map<string, TotalLength>()
  lengths.set(model, known)
  const key = JSON.stringify(steps)
  if (!known.has(key)) known.set(key, new TotalLength(steps))
  return known.get(key)!
}

function stepsOf({ scenario }: Parts, { cycle, meanDown, effect }: Component): Distribution[] {
  if (cycle === undefined || meanDown === Infinity) return [constant(Math.min(meanDown, Number.MAX_VALUE))]
  const rest = meanDown - cycle.meanRepair
  const boot = effect.kind === 'stop' && effect.nodes.length > 0 ? scenario.nodes[effect.nodes[0]].boot : constant(0)
  return [...cycle.distributions.repair, Math.abs(rest - mean(boot)) < 1 ? boot : constant(Math.max(0, rest))]
}

export class OutageLengths {
  /** Outages per microsecond, and their share of time. */
  readonly rate: number
  readonly share: number
  /** The rate of those that one failure causes, and the rate of the largest source of all. */
  readonly ofSingles: number
  readonly ofLargest: number
  /** At most this share of the other outages follows another one before the failures of that are repaired. */
  readonly repeated: number
  /** The longest mean rest of a repair among the components that cause no outage alone. */
  readonly longestRest: number
  readonly #model: Parts
  readonly #topEvent: CompiledTopEvent
  readonly #own: readonly number[]
  readonly #lengths: readonly TotalLength[]

  /** @param own the components that fail. The others stay up. */
  constructor(model: Parts, topEvent: CompiledTopEvent, own: readonly number[], singles: ReadonlySet<number>) {
    const { components } = model
    this.#model = model
    this.#topEvent = topEvent
    this.#own = own
    this.#lengths = own.map(c => downtimeOf(model, c))
    const importances = this.#importances(0)
    this.share = topEvent.probability(this.#probabilities(() => 1))
    this.rate = sum(importances.map(({ rate }) => rate))
    this.ofSingles = sum(importances.map(({ component, rate }) => (singles.has(component) ? rate : 0)))
    this.ofLargest = importances.reduce((most, { rate }) => Math.max(most, rate), 0)
    const others = own.filter(c => !singles.has(c))
    const rests = new Map(others.map(c => [c, restOf(stepsOf(model, components[c]))]))
    this.longestRest = [...rests.values()].reduce((most, rest) => Math.max(most, rest), 0)
    const alone = this.#probabilities(i => Number(!singles.has(own[i])))
    const left = componentImportances(topEvent, components, alone).map(({ component: c, diagnostic }) =>
      rests.has(c) && diagnostic > 0 ? diagnostic * rests.get(c)! : 0,
    )
    this.repeated = Math.min(1, sum(left) * sum(others.map(c => 1 / components[c].meanUp)) || 0)
  }

  /** G at the multiples of `cell`. */
  excess(cell: number, cells: number): Float64Array {
    const each = this.#lengths.map(length => length.excess(cell, cells))
    return Float64Array.from({ length: cells + 1 }, (_, k) =>
      this.#topEvent.probability(this.#probabilities(i => each[i][k] / each[i][0] || 0)),
    )
  }

  get blur(): number {
    return this.#lengths.reduce((most, { blur }) => Math.max(most, blur), 0)
  }

  /** The rate of outages that last for at least `x`. */
  rateOf(x: number): number {
    return sum(this.#importances(x).map(({ component, rate }) => rate * downtimeOf(this.#model, component).reaches(x)))
  }

  #importances(x: number): { readonly component: number; readonly rate: number }[] {
    const probabilities = this.#probabilities(i => this.#lengths[i].shareAfter(x) || 0)
    const own = new Set(this.#own)
    return componentImportances(this.#topEvent, this.#model.components, probabilities).filter(
      ({ component, rate }) => own.has(component) && rate > 0,
    )
  }

  #probabilities(factorOf: (i: number) => number): Float64Array {
    const { components } = this.#model
    const all = new Float64Array(components.length)
    for (const [i, c] of this.#own.entries()) all[c] = components[c].probability * factorOf(i)
    return all
  }
}

/** The mean rest of a repair T that is under way, which is E[T²] / (2 E[T]) by renewal theory. */
function restOf(steps: readonly Distribution[]): number {
  const length = sum(steps.map(mean))
  return length === 0 ? 0 : (length + sum(steps.map(variance)) / length) / 2
}

/** The components that take the service down alone. */
export function singlesOf({ components }: Parts, topEvent: CompiledTopEvent): Set<number> {
  const alone = topEvent.eachDownAndUp(new Float64Array(components.length))
  return new Set(topEvent.components.filter((c, i) => alone[i].down === 1 && !isOfShock(components[c])))
}
