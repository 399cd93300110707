import { AnalysisLimitError } from '../bdd/index.js'

/** The transitions out of one state. A target may occur twice; a transition to the state itself changes nothing. */
export interface Moves {
  readonly to: readonly number[]
  readonly rates: readonly number[]
}

/** The transitions of each state. The chain starts in state 0. */
export type Chain = readonly Moves[]

export type Move<State> = readonly [to: State, rate: number]

export interface LabelledChain<State> {
  readonly chain: Chain
  /** What each state means. */
  readonly states: readonly State[]
}

const MOST_STATES = 20_000

/**
 * The states that a start leads to, the nearest first. That order keeps the elimination sparse.
 *
 * @param keyOf equal for states that are one. The default suits numbers, strings and arrays of them.
 * @throws {AnalysisLimitError} if there are more than `most` states
 */
export function chainFrom<State>(
  start: State,
  movesOf: (state: State) => Iterable<Move<State>>,
  { keyOf = String, most = MOST_STATES }: { keyOf?: (state: State) => string | number; most?: number } = {},
): LabelledChain<State> {
  const states = [start]
  const numbers = new Map([[keyOf(start), 0]])
  const chain: Moves[] = []
  for (const state of states) {
    const moves = { to: [] as number[], rates: [] as number[] }
    for (const [next, rate] of movesOf(state)) {
      if (rate === 0) continue
      const key = keyOf(next)
      if (!numbers.has(key)) numbers.set(key, states.push(next) - 1)
      moves.to.push(numbers.get(key)!)
      moves.rates.push(rate)
    }
    if (states.length > most)
      throw new AnalysisLimitError('size', most, `the Markov chain has more than the ${most} states allowed`)
    chain.push(moves)
  }
  return { chain, states }
}

export function tooMuchWork(allowed: number): AnalysisLimitError {
  return new AnalysisLimitError('steps', allowed, `the Markov chain needs more than the ${allowed} steps allowed`)
}
