/**
 * A beat is good (0), mild (1: harmful only as one of several in a row) or very late (2: harmful alone). Beats are
 * independent.
 */
export type Beat = 0 | 1 | 2

export interface BeatDistribution {
  /** The number of mild beats in a row that make a candidate; 1 to 64. */
  readonly needed: number
  /** The probabilities of a mild beat and of a very late one. */
  readonly mild: number
  readonly veryLate: number
}

/** The probability of a good beat; exactly zero if the other two add up to one in floating point. */
export function good({ mild, veryLate }: BeatDistribution): number {
  return 1 - (mild + veryLate)
}

/** 2^-60: less than any uniform number of 53 bits can distinguish from zero. */
export const NEGLIGIBLE = 8.673617379884035e-19
