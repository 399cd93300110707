import {
  candidateRate,
  type DetectorConfig,
  detectorFor,
  type RunChain,
  runChain,
} from '../../../algorithms/detectors/index.js'
import { type Distribution, quantile, survival, survivalQuantile } from '../../../base/distributions/index.js'
import type { LinkClass } from '../../../scenario/index.js'

/** How a process notices missing heartbeats. `least` is the shortest silence that a timer tolerates. */
export type SilenceCheck =
  | { readonly kind: 'detector'; readonly detector: DetectorConfig; readonly period: number }
  | { readonly kind: 'timer'; readonly least: number; readonly period: number }

/**
 * The possible outcomes of a heartbeat on a class of links. A *good* heartbeat arrives within `delayLimit`. A *mild* one
 * is lost, or late by less than a period. A *very late* one is late by more than a period: on a link that keeps order,
 * it would delay good heartbeats behind it. The detector's chain gives the number of mild heartbeats in a row that makes
 * a suspicion possible.
 */
export interface BeatModel {
  readonly chain: RunChain
  /** Number of heartbeats between the last one that a leap skips and the one at which suspicion becomes possible. */
  readonly margin: number
  readonly delayLimit: number
  /**
   * Share of the mild heartbeats that are lost. The delays of the others have a survival probability between `gone` and
   * `late`.
   */
  readonly lost: number
  readonly late: number
  readonly gone: number
}

/** The reliability of heartbeats on a class of links. */
export interface BeatReliability {
  /** Why the probability of a suspicion cannot be computed; empty when it can. */
  readonly why: string
  /** Long-run number of times that suspicion becomes possible, per heartbeat. */
  readonly rate: number
  readonly model: BeatModel | null
  readonly spread: number
}

/** The search ends at this many mild heartbeats in a row, or below this probability, which no study can observe. */
const maxInARow = 64
const unobservable = 1e-30

/** Results that are already computed, by all their inputs. Many groups have the same inputs. */
export type KnownReliabilities = Map<string, BeatReliability>

/**
 * Returns the reliability of heartbeats for each link class that connects members of the group, and null for other
 * classes.
 */
export function reliabilitiesOf(
  classes: readonly LinkClass[],
  counts: readonly number[],
  silenceCheck: SilenceCheck,
  drift: number,
  known: KnownReliabilities,
): (BeatReliability | null)[] {
  return classes.map((linkClass, c) => {
    if (counts[c] === 0) return null
    const key = JSON.stringify([c, silenceCheck, drift])
    const found = known.get(key) ?? reliabilityOf(linkClass, silenceCheck, drift)
    known.set(key, found)
    return found
  })
}

function reliabilityOf(linkClass: LinkClass, silenceCheck: SilenceCheck, drift: number): BeatReliability {
  const { loss, overtaking } = linkClass
  if (linkClass.reorder > 0) return notComputable('its links reorder messages')
  if (linkClass.duplicate > 0) return notComputable('its links duplicate messages')
  const choice = best(linkClass, silenceCheck, drift)
  if (choice === null) return notComputable(tooShort(silenceCheck, linkClass))
  const { needed, delayLimit } = choice
  const { late, gone, mild, veryLate } = oddsOf(linkClass, delayLimit, silenceCheck.period)
  const spread = spreadOf(linkClass, delayLimit, silenceCheck.period)
  if (mild === 0 && veryLate === 0) return { why: '', rate: 0, model: null, spread }
  if (overtaking && learns(silenceCheck) && spread > silenceCheck.period)
    return notComputable('its heartbeats overtake each other')
  const chain = runChain(needed, mild, veryLate)
  const lost = mild > 0 ? loss / mild : 0
  const model = { chain, margin: needed + 2, delayLimit, lost, late, gone }
  return { why: '', rate: candidateRate(chain), model, spread }
}

export const learns = (silenceCheck: SilenceCheck): boolean =>
  silenceCheck.kind === 'detector' && detectorFor(silenceCheck.detector).memory(silenceCheck.detector) > 0

const notComputable = (why: string): BeatReliability => ({ why, rate: 0, model: null, spread: 0 })

function tooShort(silenceCheck: SilenceCheck, { latency }: LinkClass): string {
  const least = quantile(latency, 0)
  if (silenceCheck.kind === 'timer' && silenceCheck.least + least < silenceCheck.period) {
    return 'its election timeout may be shorter than its heartbeat interval'
  }
  return 'a single late heartbeat may cause a suspicion'
}

/**
 * Chooses the delay limit for good heartbeats, and the number of mild ones in a row, that minimise the probability of a
 * possible suspicion. Good heartbeats that were sent within T + Lmin - delay limit of each other leave no silence of
 * length T. So a suspicion needs at least floor((T + Lmin - delay limit) / period) mild heartbeats in a row. This holds
 * for any delay limit.
 */
function best(
  linkClass: LinkClass,
  silenceCheck: SilenceCheck,
  drift: number,
): { needed: number; delayLimit: number } | null {
  const { latency } = linkClass
  const least = quantile(latency, 0)
  const greatest = quantile(latency, 1)
  const slack = slackOf(silenceCheck, latency, drift)
  const slowest = silenceCheck.period / (1 - drift)
  let found: { needed: number; delayLimit: number } | null = null
  let lowest = Number.POSITIVE_INFINITY
  for (let needed = 1; needed <= maxInARow && lowest > unobservable; needed++) {
    const delayLimit = Math.min(
      greatest,
      delayLimitFor(linkClass, silenceCheck, drift, needed * slowest - least + slack),
    )
    if (!(delayLimit >= least)) break
    const { mild, veryLate } = oddsOf(linkClass, delayLimit, silenceCheck.period)
    let run = 1 - mild
    for (let i = 0; i < needed; i++) run *= mild
    if (run + veryLate < lowest) {
      lowest = run + veryLate
      found = { needed, delayLimit }
    }
  }
  return found
}

/** Returns the maximum delay limit that the tolerated silence leaves after `taken` is subtracted. */
function delayLimitFor(linkClass: LinkClass, silenceCheck: SilenceCheck, drift: number, taken: number): number {
  if (silenceCheck.kind === 'timer') return silenceCheck.least / (1 + drift) - taken
  const { detector, period } = silenceCheck
  const silence = (delayLimit: number): number => {
    const spread = spreadOf(linkClass, Math.max(0, delayLimit), period)
    return detectorFor(detector).leastSilence(detector, shortest(period, drift), spread) / (1 + drift)
  }
  let delayLimit = silence(0) - taken
  // The silence that an adaptive detector tolerates falls with the spread, by far less than 1 µs per µs. So this
  // iteration converges.
  for (let i = 0; i < 20; i++) delayLimit = Math.min(delayLimit, silence(Math.max(0, delayLimit)) - taken)
  return delayLimit - (silence(delayLimit) === silence(0) ? 0 : 1)
}

/**
 * Maximum error in microseconds from rounding and from the order of events at the same microsecond. A detector accepts
 * an arrival at its deadline. A timer that was set earlier fires first.
 */
function slackOf(silenceCheck: SilenceCheck, latency: Distribution, drift: number): number {
  if (silenceCheck.kind === 'timer' || drift > 0) return 3
  return quantile(latency, 0) === quantile(latency, 1) ? 0 : 1
}

/**
 * Returns the probabilities of mild and very late heartbeats, and the survival probabilities that bound the delays of
 * late ones.
 */
function oddsOf(linkClass: LinkClass, delayLimit: number, period: number) {
  const { loss, latency } = linkClass
  const late = survival(latency, delayLimit)
  const gone = survival(latency, delayLimit + period)
  return { late, gone, mild: loss + (1 - loss) * (late - gone), veryLate: (1 - loss) * gone }
}

/** Returns the shortest heartbeat period that a receiver can measure when both clocks drift. */
export const shortest = (period: number, drift: number): number => (period * (1 - drift)) / (1 + drift)

/**
 * Returns the maximum difference between the delays of two received heartbeats, with rounding. Very late heartbeats are
 * excluded.
 */
function spreadOf({ latency }: LinkClass, delayLimit: number, period: number): number {
  const least = quantile(latency, 0)
  const most = Math.min(quantile(latency, 1), delayLimit + period)
  return most - least + 2
}

/** Returns the delay of a late heartbeat that is not very late, from a uniform draw. */
export function lateDelay(model: BeatModel, latency: Distribution, u: number): number {
  return survivalQuantile(latency, model.gone + u * (model.late - model.gone))
}

/** Returns the delay of a very late heartbeat, from a uniform draw. */
export function veryLateDelay(model: BeatModel, latency: Distribution, u: number): number {
  return survivalQuantile(latency, u * model.gone)
}
