import { type AbsorptionPowers, absorptionPowers, invertPassage } from './absorption-powers.js'
import { type Beat, type BeatDistribution, good } from './beat-distribution.js'
import { requireWhole } from './checks.js'
import { type PassageOdds, passageOdds } from './passage-odds.js'

/**
 * The Markov chain of runs of mild beats. Its state, a *run*, is the number of mild beats in a row so far, from 0 to
 * needed - 1. A *candidate* for a false suspicion is a very late beat, or a mild one that completes a run of the needed
 * length. After a candidate the chain is in the longest run, so each further mild beat is a candidate again (success
 * runs; Feller, An Introduction to Probability Theory and Its Applications I, 3rd edition, XIII.7).
 *
 * `firstPassage` draws the number of beats to the next candidate, and `nextBeat` then draws each beat given that
 * number. The beats are independent and have the same distribution as if drawn one by one.
 */
export interface RunChain extends BeatDistribution {
  readonly powers: AbsorptionPowers
  readonly odds: PassageOdds
}

const MOST_NEEDED = 64

/**
 * Computes the tables of a chain: at most 53 matrices of needed by needed. For 8 they take well under a millisecond,
 * for 64 they take 30 ms and 2 MB. All links with equal distributions share them. Both probabilities may be zero; there are no
 * candidates then.
 *
 * @throws {RangeError} unless `needed` is a whole number from 1 to 64, and the probabilities are not negative and add
 *   up to at most 1.
 */
export function runChain(needed: number, mild: number, veryLate: number): RunChain {
  requireWhole('runChain', 'needed', needed, 1)
  if (needed > MOST_NEEDED) throw new RangeError(`runChain: needed must be at most ${MOST_NEEDED}, not ${needed}`)
  if (!(mild >= 0 && veryLate >= 0 && mild + veryLate <= 1)) {
    throw new RangeError(
      `runChain: mild and veryLate must be probabilities of at most 1 together, not ${mild}, ${veryLate}`,
    )
  }
  const distribution = { needed, mild, veryLate }
  return { ...distribution, powers: absorptionPowers(distribution), odds: passageOdds(distribution) }
}

/**
 * The number of the beat at which the next candidate comes, where the next beat is 1. Infinity above 2^52 beats, where
 * the exact number does not matter. Drawn by inversion, exact except for the resolution of `u`.
 *
 * @param u uniform on [0, 1), of 53 bits. The probability of a candidate within n beats is then off by at most 2^-53,
 *   and by a relative rounding error of 1e-13. With 32 bits an event of probability 1e-12 would happen once in 4e9.
 */
export function firstPassage(chain: RunChain, run: number, u: number): number {
  return invertPassage(chain.powers, run, u)
}

/**
 * The next beat, given that the next candidate is exactly the `left`-th beat from now (1: the next one; Infinity: none
 * is near). It takes one look-up in a table.
 *
 * @param u uniform on [0, 1).
 * @throws {RangeError} if the next beat must be a candidate and cannot be one.
 */
export function nextBeat(chain: RunChain, run: number, left: number, u: number): Beat {
  const { needed, odds } = chain
  if (left <= 1) return candidate(chain, run, u)
  const row = left - 2 < odds.rows ? left - 2 : odds.rows - 1
  return u < odds.mild[row * needed + run] ? 1 : 0
}

function candidate({ needed, mild, veryLate }: RunChain, run: number, u: number): Beat {
  const ripe = run === needed - 1 ? mild : 0
  if (ripe + veryLate > 0) return u * (ripe + veryLate) < ripe ? 1 : 2
  throw new RangeError(`nextBeat: with ${run} mild beats in a row of ${needed} the next one cannot be a candidate`)
}

/** The run after a beat, which may be a candidate. */
export function runAfter(chain: RunChain, run: number, beat: Beat): number {
  if (beat === 0) return 0
  return beat === 2 || run === chain.needed - 1 ? chain.needed - 1 : run + 1
}

/** The long-run number of candidates per beat, from the stationary distribution of the chain. */
export function candidateRate(chain: RunChain): number {
  const { mild, veryLate } = chain
  const longest = (good(chain) * geometric(chain).last + veryLate) / (1 - mild)
  return mild === 1 ? 1 : veryLate + mild * longest
}

/**
 * The mean of `firstPassage`. Without very late beats it is (1 - q^m) / ((1 - q) q^m) from an empty run (Feller,
 * XIII.7.7).
 */
export function meanPassage(chain: RunChain, run: number): number {
  const { needed, mild, veryLate } = chain
  const { sum, last } = geometric(chain)
  const back = good(chain)
  if (back === 0) return geometric(chain, needed - run).sum
  // From an empty run: the mean length of a run, over the probability that it ends in a candidate.
  const fromNone = (sum * (back + veryLate)) / (veryLate + back * last * mild)
  return geometric(chain, needed - run).sum * (1 + back * fromNone)
}

/** 1 + q + … + q^(terms - 1) and its last term, where q is the probability of a mild beat. */
function geometric({ mild, needed }: BeatDistribution, terms = needed): { sum: number; last: number } {
  let sum = 1
  let last = 1
  for (let i = 1; i < terms; i++) sum += last *= mild
  return { sum, last }
}
