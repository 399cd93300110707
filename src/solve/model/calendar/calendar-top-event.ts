import { openShare } from '../../../base/units/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { AnalysisLimits, Overrides } from '../../fault-tree/index.js'
import type { Component } from '../components/component.js'
import { withBoot } from '../failover/leader-faults.js'
import { once } from '../remembering.js'
import { isSelfContained } from '../shocks/shock.js'
import type { DownAndUp } from '../shocks/weighted-states.js'
import type { Structure } from '../structure/structure.js'
import { CompiledTopEvent } from '../structure/top-event.js'
import { dependentSourcesOf } from '../ties/sources.js'
import { tiedAbsencesOf } from '../ties/ties.js'
import type { CalendarFault } from './calendar-faults.js'
import { type CalendarState, type CalendarStates, calendarStatesOf, type TimedFault } from './calendar-states.js'

/** What the calendar needs of a model. */
interface Timed {
  readonly scenario: Scenario
  readonly components: readonly Component[]
  readonly periodic: ReadonlySet<string>
  /** Shared by the models of similar scenarios. */
  readonly cache: object
}

/** The periodic components of a question, and how they meet. */
export interface CalendarOverlaps extends CalendarStates {
  readonly own: readonly number[]
  /** The share of occurrences that may come at other times. */
  readonly displaced: number
  /** The share by which the overlaps of random faults within hours may be off: each is less likely after its own. */
  readonly crowding: number
}

/** The ids of the faults that follow the calendar. */
export const calendarCauses = ({ faults }: Scenario): string[] =>
  faults.flatMap(({ id, starts }: CalendarFault) => (starts === undefined ? [] : [id]))

/** A question whose probability is the mean over the states of the calendar. In each, components are independent. */
export class CalendarTopEvent extends CompiledTopEvent {
  /** Null if at most one component is periodic, or if the times of one are not known. */
  readonly overlaps: CalendarOverlaps | null
  readonly #downAndUp = once(probabilities => this.#meanDownAndUp(probabilities))

  constructor(model: Timed, structure: Structure, top: number, limits: AnalysisLimits) {
    super(structure, model.components, top, limits, other => new CalendarTopEvent(model, structure, other, limits))
    this.overlaps = overlapsOf(model, this.components)
  }

  override probability(probabilities: ArrayLike<number>): number {
    if (this.overlaps === null) return super.probability(probabilities)
    return weighted(
      this.#shares(),
      this.#inStates(probabilities, trial => super.probability(trial)),
    )
  }

  override probabilitiesWith(probabilities: Float64Array, all: readonly Overrides[]): number[] {
    if (this.overlaps === null) return super.probabilitiesWith(probabilities, all)
    const { own, peaks } = this.overlaps
    const placeOf = new Map(own.map((c, k) => [c, k]))
    const each = this.#inStates(probabilities, (trial, state) => {
      const overrides = all.map(
        (pairs): Overrides =>
          pairs.map(([c, p]) => [c, placeOf.has(c) ? inState(p, placeOf.get(c)!, state, peaks) : p]),
      )
      return super.probabilitiesWith(trial, overrides)
    })
    const shares = this.#shares()
    return all.map((_, i) => weighted(shares, j => each(j)[i]))
  }

  override get classes(): readonly number[] {
    return this.overlaps === null ? super.classes : this.components
  }

  override get timedComponents(): readonly number[] {
    return this.overlaps?.own ?? []
  }

  override calendarFactor(set: readonly number[], components: readonly Component[]): number {
    if (this.overlaps === null) return 1
    const { states, own, peaks } = this.overlaps
    const timed = set.filter(c => own.includes(c))
    if (timed.length < 2) return 1
    const ratioIn = (state: CalendarState, c: number): number =>
      inState(components[c].unavailability, own.indexOf(c), state, peaks) / components[c].unavailability
    return weighted(this.#shares(), j => timed.reduce((product, c) => product * ratioIn(states[j], c), 1))
  }

  /** The probability if periodic components met by chance. */
  byChance(probabilities: ArrayLike<number>): number {
    return super.probability(probabilities)
  }

  override eachDownAndUp(probabilities: ArrayLike<number>): DownAndUp[] {
    return this.overlaps === null ? super.eachDownAndUp(probabilities) : this.#downAndUp(probabilities)
  }

  /** For a periodic component, the difference between `down` and `up` is that at the times at which it is active. */
  #meanDownAndUp(probabilities: ArrayLike<number>): DownAndUp[] {
    const { states, own } = this.overlaps!
    const each = this.#inStates(probabilities, trial => super.eachDownAndUp(trial))
    const shares = this.#shares()
    return this.components.map((c, i) => {
      const up = weighted(shares, j => each(j)[i].up)
      const k = own.indexOf(c)
      const difference = (j: number): number => each(j)[i].down - each(j)[i].up
      const effect = (weights: readonly number[]): number => weighted(weights, j => each(j)[i].atStart ?? difference(j))
      if (k < 0) {
        const down = weighted(shares, j => each(j)[i].down)
        const meanOf = (of: 'never' | 'whileWaiting'): number | undefined =>
          each(0)[i][of] === undefined ? undefined : weighted(shares, j => each(j)[i][of]!)
        return { up, down, atStart: effect(shares), never: meanOf('never'), whileWaiting: meanOf('whileWaiting') }
      }
      const whileActive = states.map(({ active, share }) => (active.includes(k) ? share : 0))
      const down = Math.min(1, up + weighted(whileActive, difference))
      return {
        down,
        up,
        // Faults that begin together pass through states without a share of time, which only this figure needs.
        get atStart(): number {
          // One that begins when another ends neither meets it nor leaves a gap.
          return Math.min(
            effect(states.map(({ starting }) => starting[k])),
            effect(states.map(({ startingEarly }) => startingEarly[k])),
          )
        },
      }
    })
  }

  #shares(): number[] {
    return this.overlaps!.states.map(({ share }) => share)
  }

  /** Evaluates state j when it is first asked for. All states use one array, so `evaluate` must not keep it. */
  #inStates<T>(
    probabilities: ArrayLike<number>,
    evaluate: (trial: Float64Array, state: CalendarState) => T,
  ): (j: number) => T {
    const { states, own, peaks } = this.overlaps!
    const means = own.map(c => probabilities[c])
    const trial = new Float64Array(probabilities)
    const found: T[] = []
    return j => {
      if (found[j] !== undefined) return found[j]
      for (let k = 0; k < own.length; k++) trial[own[k]] = inState(means[k], k, states[j], peaks)
      found[j] = evaluate(trial, states[j])
      return found[j]
    }
  }
}

/** The probability of periodic component k in a state. A mean of 1 says that it is always down. */
function inState(mean: number, k: number, { active }: CalendarState, peaks: readonly number[]): number {
  if (mean >= 1) return mean
  return active.includes(k) ? roundedToOne(mean * peaks[k]) : 0
}

/** A mean times the ratio of the peak to that mean is 1 only up to this. */
const ROUNDING = 1e-9

const roundedToOne = (probability: number): number => (probability > 1 - ROUNDING ? 1 : probability)

/** Asks only for the values that have a weight. */
function weighted(weights: readonly number[], valueAt: (j: number) => number): number {
  let whole = 0
  let sum = 0
  for (let j = 0; j < weights.length; j++) {
    if (weights[j] === 0) continue
    whole += weights[j]
    sum += weights[j] * valueAt(j)
  }
  return whole === 0 ? 0 : sum / whole
}

const known = new WeakMap<object, Map<string, CalendarStates | null>>()

function overlapsOf(model: Timed, asked: readonly number[]): CalendarOverlaps | null {
  const { components, periodic, cache } = model
  const own = asked.filter(c => periodic.has(components[c].id) && components[c].unavailability > 0)
  if (own.length < 2) return null
  const slowBoots = new Set(components.flatMap(({ id, bootStage }) => (bootStage === 2 ? [id] : [])))
  const timed = own.flatMap(c => timedOf(model, components[c], slowBoots) ?? [])
  if (timed.length < own.length) return null

  // Services with the same calendar share its states.
  const key = JSON.stringify([
    timed,
    own.map(c => [components[c].cycle!.distributions.repair, components[c].cycle!.factors]),
  ])
  const found = known.get(cache) ?? known.set(cache, new Map()).get(cache)!
  if (!found.has(key)) found.set(key, calendarStatesOf(timed))
  const states = found.get(key)!
  if (states === null) return null

  const sumOf = (term: (starts: TimedFault['starts'], part: Component) => number): number =>
    timed.reduce((sum, { starts }, k) => sum + term(starts, components[own[k]]), 0)
  return {
    ...states,
    own,
    displaced: Math.min(
      1,
      sumOf(starts => ('recurs' in starts ? starts.displaced : 0)),
    ),
    crowding: sumOf((starts, { unavailability }) => ('hours' in starts ? unavailability / openShare(starts.hours) : 0)),
  }
}

/** Whether a fault that can meet another one ends at a time that the calendar knows only on average. */
function hasUnknownEnd(scenario: Scenario, id: string): boolean {
  const source = dependentSourcesOf(scenario).find(one => one.id === id)
  if (source === undefined || (source.waitsFor.length === 0 && !source.hasAveragedLength)) return false
  return scenario.services.some((_, s) => tiedAbsencesOf(scenario, s)?.sources.includes(id))
}

/** Null if its times are not known, or if its nodes do not return together. */
function timedOf({ scenario }: Timed, component: Component, slowBoots: ReadonlySet<string>): TimedFault | null {
  const { id, part, shock, cycle, meanUp, meanDown, rate, ageingShare } = component
  if (
    cycle === undefined ||
    (shock !== undefined && !isSelfContained(shock)) ||
    !Number.isFinite(meanDown) ||
    slowBoots.has(`${id}/boot-2`) ||
    hasUnknownEnd(scenario, id)
  )
    return null
  const isConstant = cycle.repairVariance === 0
  const length = { meanLength: meanDown, isConstant, within: withBoot(cycle, meanDown) }
  const { starts }: Partial<CalendarFault> = part.kind === 'fault' ? scenario.faults[part.index] : {}
  if (starts !== undefined) return { starts, ...length }
  if (!isConstant || cycle.lifeVariance > 0 || ageingShare < 1) return null
  return { starts: { recurs: { first: [Math.round(meanUp)], every: Math.round(1 / rate) }, displaced: 0 }, ...length }
}
