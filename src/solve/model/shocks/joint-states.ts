/** The states of the victims of several shocks. In each state, all components are independent. */
import { amongRest, type Counts } from './counts.js'

/** Victims that are interchangeable in a question. */
export interface VictimClass {
  /** For each node, the component of one of its shocks. Empty if the question does not depend on these nodes. */
  readonly victims: readonly number[]
  readonly size: number
  /** The places of the shocks that name them. */
  readonly shocks: readonly number[]
}

export interface JointStates {
  /** The weight of each state, from weights on the levels of each shock. It is linear in each. */
  weigh(levels: readonly Counts[]): Map<number, number>
  /** Writes the probabilities of the victims in a state. Those that it leaves out must be 0. */
  apply(state: number, probabilities: Float64Array): void
}

function addWeight(weights: Map<number, number>, state: number, weight: number): void {
  if (weight !== 0) weights.set(state, (weights.get(state) ?? 0) + weight)
}

/** The value of each digit of a state, and then the number of states. */
function placeValues(bases: readonly number[]): number[] {
  const values = [1]
  for (const [i, base] of bases.entries()) values.push(values[i] * base)
  return values
}

/** The number of states of `byCounts` with at most `most` nodes down. */
export function numberOfStates(classes: readonly VictimClass[], most: number): number {
  let ways = [1]
  for (const { size } of classes) {
    const before = ways
    let running = 0
    ways = Array.from({ length: Math.min(most + 1, before.length + size) }, (_, k) => {
      running += (before[k] ?? 0) - (before[k - size - 1] ?? 0)
      return running
    })
  }
  const fits = Number.isSafeInteger(classes.reduce((product, { size }) => product * (size + 1), 1))
  return fits ? ways.reduce((sum, count) => sum + count) : Infinity
}

/** A level is a number of victims. A state is the number of nodes that are down in each class, as digits of one number. */
export function byCounts(all: readonly VictimClass[]): JointStates {
  const classes = all.toSorted((a, b) => b.victims.length - a.victims.length)
  const steps = placeValues(classes.map(({ size }) => size + 1))
  const downIn = (state: number, i: number): number => Math.floor(state / steps[i]) % (classes[i].size + 1)
  const relevant = steps[classes.filter(({ victims }) => victims.length > 0).length]

  /** Victims that are not down already are any of the nodes that are up, so they are added one by one. */
  function struck(before: Map<number, number>, counts: Counts, shock: number): Map<number, number> {
    const own = [...classes.keys()].filter(i => classes[i].shocks.includes(shock))
    const nodes = own.reduce((sum, i) => sum + classes[i].size, 0)
    const fresh = amongRest(counts, nodes)

    // The number of new victims depends only on how many of these nodes are down.
    const byDown = new Map<number, Map<number, number>>()
    for (const [state, weight] of before) {
      const down = own.reduce((sum, i) => sum + downIn(state, i), 0)
      byDown.set(down, (byDown.get(down) ?? new Map()).set(state, weight))
    }

    // Each further victim falls into a class in proportion to its nodes that are up.
    const after = new Map<number, number>()
    for (const [down, first] of byDown) {
      let states = first
      for (const [added, share] of fresh(down).entries()) {
        const next = new Map<number, number>()
        for (const [state, weight] of states) {
          addWeight(after, state, weight * share)
          for (const i of own) {
            const up = classes[i].size - downIn(state, i)
            if (up > 0) addWeight(next, state + steps[i], (weight * up) / (nodes - down - added))
          }
        }
        states = next
      }
    }
    return after
  }

  return {
    weigh(levels) {
      const weights = new Map<number, number>()
      for (const [state, weight] of levels.reduce(struck, new Map([[0, 1]])))
        addWeight(weights, state % relevant, weight)
      return weights
    },
    apply(state, probabilities) {
      for (const [i, { victims }] of classes.entries())
        for (const victim of victims.slice(0, downIn(state, i))) probabilities[victim] = 1
    },
  }
}

/** A shock with levels at which its victims are down independently. */
export interface IndependentLevels {
  readonly victims: readonly number[]
  /** The probability of a victim at each level. */
  readonly chances: readonly number[]
}

/** A state has the level of each shock as a digit. */
export function byChances(shocks: readonly IndependentLevels[]): JointStates {
  const steps = placeValues(shocks.map(({ chances }) => chances.length))
  return {
    weigh: levels =>
      levels.reduce(
        (before, counts, i) => {
          const after = new Map<number, number>()
          for (const [state, weight] of before)
            for (const [level, share] of counts.entries()) addWeight(after, state + level * steps[i], weight * share)
          return after
        },
        new Map([[0, 1]]),
      ),
    apply(state, probabilities) {
      for (const [i, { victims, chances }] of shocks.entries())
        for (const victim of victims) probabilities[victim] = chances[Math.floor(state / steps[i]) % chances.length]
    },
  }
}
