/** A question with shocks. Its probability is the mean over the states of their victims. */
import type { Scenario } from '../../../scenario/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import type { Component } from '../components/component.js'
import { addTo, type Counts, scaled, totalOf } from './counts.js'
import { byChances, byCounts, type JointStates, numberOfStates } from './joint-states.js'
import { countedLevels, independentLevels, type Levels } from './levels.js'
import type { Shock } from './shock.js'
import { type EqualVictims, VictimClasses } from './victim-classes.js'
import { type DownAndUp, type Independent, WeightedStates } from './weighted-states.js'

/** Victims are counted if that takes at most this many states, and for a large diagram at most this much work. */
const MOST_STATES = 5000
const MOST_WORK = 1_500_000
/** So many states are allowed for a diagram of any size. */
const FEW_STATES = 150

/** The share of a result that improbable states may lack, in a solution and in a bound on rare outages. */
const PRECISE = 1e-11
const ROUGH = 1e-6

export class ShockMixture {
  /** Those of the structure function, with the shocks in place of their victims. */
  readonly components: readonly number[]
  readonly shocks: readonly number[]
  /** The number of times that one probability evaluates the structure function. */
  readonly states: number
  readonly #plain: Independent
  readonly #all: readonly Component[]
  readonly #victims: readonly number[]
  readonly #classes: VictimClasses
  readonly #levels: readonly Levels[]
  /** Null if victims are counted. */
  readonly #byChances: JointStates | null = null
  readonly #known = new Map<string, number>()
  readonly #margins = new Map<string, readonly [number, number]>()

  /** @throws {AnalysisLimitError} if too many shocks meet */
  constructor(scenario: Scenario, all: readonly Component[], plain: Independent) {
    this.#plain = plain
    this.#all = all
    this.#victims = plain.components.filter(c => all[c].isVictim)
    const faults = new Set(this.#victims.map(c => all[c].part.index))
    this.shocks = [...all.keys()].filter(c => all[c].shock !== undefined && faults.has(all[c].part.index))
    this.components = [...plain.components.filter(c => !all[c].isVictim), ...this.shocks].sort((a, b) => a - b)
    const shocks = this.shocks.map(c => all[c].shock!)
    this.#classes = new VictimClasses(
      scenario,
      all,
      plain.components,
      shocks.map(({ nodes }) => nodes),
    )

    // The exact way counts the victims that are down in each class.
    this.#levels = shocks.flatMap(shock => (shock.down === null ? [] : [countedLevels(shock, shock.down)]))
    const classes = this.#classes.at(all.map(({ probability }) => probability))
    this.states = numberOfStates(classes, totalOf(this.#levels.map(({ shares }) => shares.length - 1)))
    const most = Math.max(FEW_STATES, Math.min(MOST_STATES, MOST_WORK / plain.size))
    if (this.#levels.length === shocks.length && this.states <= most) return

    // With too many states, victims are taken as independent, given the level of their shock.
    const levels = this.shocks.map(c => ({
      ...independentLevels(all[c].shock!, all[c].rate),
      victims: this.#victims.filter(victim => all[victim].part.index === all[c].part.index),
    }))
    this.#levels = levels
    this.#byChances = byChances(levels)
    this.states = levels.reduce((product, { shares }) => product * shares.length, 1)
    if (this.states > MOST_STATES)
      throw new AnalysisLimitError('size', MOST_STATES, `the shocks have more than the ${MOST_STATES} states allowed`)
  }

  probability(probabilities: ArrayLike<number>): number {
    const classes = this.#classes.at(probabilities)
    const key = this.#keyOf(probabilities, classes)
    if (!this.#known.has(key)) this.#known.set(key, this.#statesAt(probabilities, classes).mean())
    return this.#known.get(key)!
  }

  eachDownAndUp(probabilities: ArrayLike<number>): DownAndUp[] {
    const classes = this.#classes.at(probabilities)
    const states = this.#statesAt(probabilities, classes)
    const each = states.eachDownAndUp(c => this.#all[c].isVictim === true)
    const sums = new Map(each.map((both, i) => [this.#plain.components[i], both]))
    // A state takes the first nodes of a class for any of them.
    for (const { own, size, victims } of this.#byChances === null ? classes : []) {
      for (const place of victims.length === 0 ? [] : own[0].keys()) {
        const all = own.map(list => sums.get(list[place])!)
        const figures = Object.keys(all[0]) as (keyof DownAndUp)[]
        const means = Object.fromEntries(figures.map(of => [of, totalOf(all.map(one => one[of]!)) / size]))
        for (const list of own) sums.set(list[place], { ...all[0], ...means })
      }
    }
    return this.components.map(c => {
      const i = this.shocks.indexOf(c)
      if (i < 0) return { ...sums.get(c)!, down: nearOne(sums.get(c)!.down) }
      const atStart = states.mean(i, this.#levels[i].changes) / this.#all[c].rate
      return { down: nearOne(states.mean(i, this.#weightsOf(i, 1))), up: states.mean(i, [1]), atStart }
    })
  }

  /** How much lower and higher than `probability` the truth may be. */
  margins(probabilities: ArrayLike<number>): readonly [less: number, more: number] {
    const key = this.#keyOf(probabilities, this.#classes.at(probabilities))
    if (!this.#margins.has(key)) {
      const all = this.#eachMargin(probabilities)
      this.#margins.set(key, [totalOf(all.map(([less]) => less)), totalOf(all.map(([, more]) => more))])
    }
    return this.#margins.get(key)!
  }

  #eachMargin(probabilities: ArrayLike<number>): (readonly number[])[] {
    const states = this.#statesAt(probabilities, this.#classes.at(probabilities))
    const mean = states.mean.bind(states)
    const ofShocks = this.shocks.map((c, i) => {
      const { shares, changes, bounds } = this.#levels[i]
      const { least, most, unknown } = bounds()
      const { spread, nodes } = this.#all[c].shock!
      const usual = mean(i, shares)
      // The ends of outages move by at most the largest deviation among the victims.
      const moved = spread === 0 ? 0 : Math.max(0, mean(i, changes)) * spread * Math.sqrt(nodes.length) || 0
      const [less, more] = [usual - mean(i, least), mean(i, most) - usual].map(margin => Math.max(0, margin))
      const aged = this.#changeByAgeing(probabilities, this.#all[c].shock!)
      return [less + moved + aged, more + moved + aged + unknown]
    })
    return [states.margins(), ...ofShocks]
  }

  /** A node does not age while a shock keeps it down, so its own failures depend on the shocks by about that share. */
  #changeByAgeing(probabilities: ArrayLike<number>, { nodes, suspending }: Shock): number {
    if (suspending === 0) return 0
    const named = new Set(nodes)
    const trial = Float64Array.from(probabilities, (p, c) => {
      const { part } = this.#all[c]
      return part.kind === 'node' && named.has(part.index) ? Math.min(1, p * (1 + suspending)) : p
    })
    return Math.abs(this.probability(trial) - this.probability(probabilities))
  }

  /** Importances ask the same of each of many equal nodes. */
  #keyOf(probabilities: ArrayLike<number>, classes: readonly EqualVictims[]): string {
    return `${classes.map(({ key }) => key)} ${[...this.#classes.others, ...this.shocks].map(c => probabilities[c])}`
  }

  /** The weights on the levels of a shock that has victims down for this share of time. */
  #weightsOf(i: number, share: number): Counts {
    const whole = this.#all[this.shocks[i]].probability
    if (share === 0 || whole === 0) return [1]
    const some = scaled(this.#levels[i].shares.slice(1), share / whole)
    return addTo([Math.max(0, 1 - totalOf(some))], some, 1, 1)
  }

  #statesAt(probabilities: ArrayLike<number>, classes: readonly EqualVictims[]): WeightedStates {
    const spared = Float64Array.from(probabilities)
    for (const c of this.#victims) spared[c] = 0
    const usual = this.shocks.map((c, i) => this.#weightsOf(i, probabilities[c]))
    const precision = this.#all[this.shocks[0]].shock!.isRough ? ROUGH : PRECISE
    return new WeightedStates(this.#byChances ?? byCounts(classes), usual, spared, this.#plain, precision)
  }
}

const ROUNDING = 10 * PRECISE

/** Weights sum to 1 only up to rounding, and a single point of failure is known by exactly 1. */
const nearOne = (probability: number): number => (probability > 1 - ROUNDING ? 1 : probability)
