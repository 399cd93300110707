import { openShare } from '../../../base/units/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { AnalysisLimits, Overrides } from '../../fault-tree/index.js'
import type { Component } from '../components/component.js'
import { withBoot } from '../failover/leader-faults.js'
import { isSelfContained } from '../shocks/shock.js'
import type { DownAndUp } from '../shocks/weighted-states.js'
import type { Structure } from '../structure/structure.js'
import { CompiledTopEvent } from '../structure/top-event.js'
import type { CalendarFault } from './calendar-faults.js'
import { type CalendarStates, calendarStatesOf, type TimedFault } from './calendar-states.js'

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

  constructor(model: Timed, structure: Structure, top: number, limits: AnalysisLimits) {
    super(structure, model.components, top, limits, other => new CalendarTopEvent(model, structure, other, limits))
    this.overlaps = overlapsOf(model, this.components)
  }

  override probability(probabilities: ArrayLike<number>): number {
    if (this.overlaps === null) return super.probability(probabilities)
    const each = this.#inStates(probabilities).map(trial => super.probability(trial))
    return weighted(this.overlaps.states, ({ share }, j) => [share, each[j]])
  }

  override probabilitiesWith(probabilities: Float64Array, all: readonly Overrides[]): number[] {
    return this.overlaps === null ? super.probabilitiesWith(probabilities, all) : this.eachWith(probabilities, all)
  }

  override get classes(): readonly number[] {
    return this.overlaps === null ? super.classes : this.components
  }

  /** The probability if periodic components met by chance. */
  byChance(probabilities: ArrayLike<number>): number {
    return super.probability(probabilities)
  }

  /** For a periodic component, the difference between `down` and `up` is that at the times at which it is active. */
  override eachDownAndUp(probabilities: ArrayLike<number>): DownAndUp[] {
    if (this.overlaps === null) return super.eachDownAndUp(probabilities)
    const { states, own } = this.overlaps
    const each = this.#inStates(probabilities).map(trial => super.eachDownAndUp(trial))
    return this.components.map((c, i) => {
      const up = weighted(states, ({ share }, j) => [share, each[j][i].up])
      const k = own.indexOf(c)
      const difference = (j: number): number => each[j][i].down - each[j][i].up
      const effect = (weightOf: (state: (typeof states)[number]) => number): number =>
        weighted(states, (state, j) => [weightOf(state), each[j][i].atStart ?? difference(j)])
      if (k < 0) {
        const down = weighted(states, ({ share }, j) => [share, each[j][i].down])
        const meanOf = (of: 'never' | 'whileWaiting'): number | undefined =>
          each[0][i][of] === undefined ? undefined : weighted(states, ({ share }, j) => [share, each[j][i][of]!])
        const atStart = effect(({ share }) => share)
        return { up, down, atStart, never: meanOf('never'), whileWaiting: meanOf('whileWaiting') }
      }
      const during = weighted(states, ({ active, share }, j) => [active.includes(k) ? share : 0, difference(j)])
      const down = Math.min(1, up + during)
      // One that begins when another ends neither meets it nor leaves a gap.
      const atStart = Math.min(
        effect(({ starting }) => starting[k]),
        effect(({ startingEarly }) => startingEarly[k]),
      )
      return { down, up, atStart }
    })
  }

  /** A probability of 1 says that a component is always down. */
  #inStates(probabilities: ArrayLike<number>): Float64Array[] {
    const { states, own, peaks } = this.overlaps!
    return states.map(({ active }) => {
      const trial = Float64Array.from(probabilities)
      for (const [k, c] of own.entries())
        if (trial[c] < 1) trial[c] = active.includes(k) ? roundedToOne(trial[c] * peaks[k]) : 0
      return trial
    })
  }
}

const roundedToOne = (probability: number): number => (probability > 1 - 1e-9 ? 1 : probability)

function weighted<T>(items: readonly T[], pairOf: (item: T, i: number) => [weight: number, value: number]): number {
  let [weights, sum] = [0, 0]
  for (const [i, item] of items.entries()) {
    const [weight, value] = pairOf(item, i)
    weights += weight
    sum += weight * value
  }
  return weights === 0 ? 0 : sum / weights
}

const known = new WeakMap<object, Map<string, CalendarStates | null>>()

function overlapsOf(model: Timed, asked: readonly number[]): CalendarOverlaps | null {
  const { components, periodic, cache } = model
  const own = asked.filter(c => periodic.has(components[c].id) && components[c].unavailability > 0)
  if (own.length < 2) return null
  const timed = own.flatMap(c => timedOf(model, components[c]) ?? [])
  if (timed.length < own.length) return null
  const key = JSON.stringify([timed, own.map(c => [components[c].cycle!.laws.repair, components[c].cycle!.factors])])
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

/** Null if its times are not known, or if its nodes do not return together. */
function timedOf({ scenario, components }: Timed, component: Component): TimedFault | null {
  const { id, part, shock, cycle, meanUp, meanDown, rate, ageingShare } = component
  if (
    cycle === undefined ||
    (shock !== undefined && !isSelfContained(shock)) ||
    !Number.isFinite(meanDown) ||
    components.some(other => other.id === `${id}/boot-2`)
  )
    return null
  const isConstant = cycle.repairVariance === 0
  const length = { meanLength: meanDown, isConstant, within: withBoot(cycle, meanDown) }
  const { starts }: Partial<CalendarFault> = part.kind === 'fault' ? scenario.faults[part.index] : {}
  if (starts !== undefined) return { starts, ...length }
  if (!isConstant || cycle.lifeVariance > 0 || ageingShare < 1) return null
  return { starts: { recurs: { first: [Math.round(meanUp)], every: Math.round(1 / rate) }, displaced: 0 }, ...length }
}
