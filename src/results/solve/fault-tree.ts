/**
 * A fault tree solved by formulas, as plain, versioned data. Probabilities are of the top event unless stated
 * otherwise.
 */
export interface FaultTreeResult {
  /** Name and version of this format. */
  readonly format: 'nines.fault-tree/1'
  /** Version of nines. */
  readonly version: string
  /** Files as given on the command line. */
  readonly files: readonly string[]
  /** One entry for each top event. */
  readonly tops: readonly SolvedTop[]
  /** The command that reproduces this result. */
  readonly reproduce: string
}

export interface SolvedTop {
  /** Name of the fault tree. */
  readonly tree: string
  /** Id of the gate. */
  readonly gate: string
  /** The exact probability, or the upper bound if there are `bounds`. */
  readonly probability: number
  /** Present if the tree is too large for an exact diagram. The probability is between them, and `importance` is empty. */
  readonly bounds?: { readonly lower: number; readonly upper: number }
  /** Whether the top event is monotone: no further basic event can make it false. */
  readonly coherent: boolean
  /** Number of basic events below it. */
  readonly events: number
  /** Number of gates. */
  readonly gates: number
  /** Number of nodes of the decision diagram. */
  readonly diagramNodes: number
  /** Cut sets; null unless requested. */
  readonly cutSets: SolvedCutSets | null
  /** Importance of the basic events, largest criticality first. */
  readonly importance: readonly EventImportance[]
  /** Uncertainty analysis; null unless requested, or if no probability in the model is uncertain. */
  readonly uncertainty: SolvedUncertainty | null
}

export interface SolvedCutSets {
  /**
   * For a tree that is not coherent, minimal cut sets leave out the events that must not happen, and prime implicants
   * include them.
   */
  readonly kind: 'minimal cut sets' | 'prime implicants'
  /** Maximum number of events in a set; null for no limit. */
  readonly maxOrder: number | null
  /** Number of sets as a decimal string, because it may exceed the range of numbers. */
  readonly count: string
  /** Number of sets of each size. */
  readonly byOrder: readonly { readonly order: number; readonly count: string }[]
  /** Rare-event approximation: the sum over all sets, which is an upper bound. */
  readonly rareEvent: number
  /** Minimal cut upper bound; null for prime implicants, and where it takes too long to compute. */
  readonly upperBound: number | null
  /** The most probable sets, as many as were requested. */
  readonly sets: readonly RankedSet[]
}

export interface RankedSet {
  /** Ids of the events; `not …` for events that must not happen. */
  readonly events: readonly string[]
  /** Probability of the set. */
  readonly probability: number
}

export interface EventImportance {
  /** Id of the basic event. */
  readonly id: string
  /** Readable name. */
  readonly label: string
  /** Probability of the basic event. */
  readonly probability: number
  /** Birnbaum importance: the probability that the top event depends on this event alone. */
  readonly birnbaum: number
  /** Criticality: `birnbaum` × `probability` / that of the top event. */
  readonly criticality: number
  /** Probability that the event has happened, given the top event. */
  readonly diagnostic: number
  /** Risk achievement worth; null if it is infinite. */
  readonly raw: number | null
  /** Risk reduction worth; null if it is infinite. */
  readonly rrw: number | null
}

export interface SolvedUncertainty {
  /** Number of draws. */
  readonly trials: number
  /** Seed of the draws. */
  readonly seed: string
  /** Mean probability of the top event. */
  readonly mean: number
  /** Its standard deviation between draws. */
  readonly sigma: number
  /** Standard error of `mean`. */
  readonly standardError: number
  /** Quantiles of the probability. */
  readonly quantiles: readonly { readonly level: number; readonly value: number }[]
  /** Square root of the 95% quantile divided by the 5% quantile; null if that is zero. */
  readonly errorFactor: number | null
  /** Number of drawn probabilities that were clamped to 0 or 1. */
  readonly clamped: number
}
