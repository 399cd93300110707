/**
 * The form in which every bound of this folder is given: a cause with a rate and a share of time. Trials can lack a
 * cause in two ways. It is rare if a run expects fewer than ten occurrences, and it is cut off as far as the long run
 * has more of it than a trial. `boundUnseenCause` splits a cause into these two parts.
 */
import { assertThat } from '../../../base/numerics/index.js'
import { OutageKinds, type ShareAndRate } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { withLeastWaits } from './waits/stand-in.js'

/**
 * A fault is rare if fewer occurrences are expected in the study. The observed number is then mostly luck. From ten on,
 * a run has none of them with a chance of e⁻¹⁰, which is 1 in 22,000, and its own interval is trusted.
 */
export const enoughOutages = 10

/** What trials may lack of one cause. Rates are per microsecond. */
export interface MissedCause extends ShareAndRate {
  readonly label: string
  /**
   * False: all that trials have of the cause on average, which is missing while it is rare. True: what the long run has
   * beyond that, which no number of trials shows.
   */
  readonly cutOff: boolean
  /** Expected occurrences in a trial. With `cutOff` only those that it shows to their end. */
  readonly perTrial: number
  /** With `cutOff`, this part divided by the part that trials have. */
  readonly growth: number
  /** Outages, failovers or false suspicions of one occurrence. */
  readonly events: number
  /** The share of requests that it fails, which `share` contains; absent for a total outage. */
  readonly failing?: number
  /**
   * With `cutOff`, if its `share` has a long aftermath: the share of periods as long as a trial that the fault itself
   * overlaps. Only there can it make requests faster, by dropping those before them. Its aftermath only adds waits.
   */
  readonly overlap?: number
  /** A length that few occurrences exceed. */
  readonly longest: number
  /** True for outages by formula. Otherwise the figures are upper bounds, and the cause may do nothing. */
  readonly exact: boolean
  /** Kinds of the parts that must be down, as in `OutageKind`. */
  readonly parts: readonly number[]
  /** The kind of each part whose repair would end it, as in `OutageKind`. */
  readonly awaits?: readonly number[] | undefined
  /** Present if repairs that wait for a crew or a spare add it to a kind of outage. */
  readonly waits?: true
  /** The length that `share` assumes for a failover without a formula; otherwise 0. */
  readonly assumed: number
  /** With `cutOff`: why trials lack it, if the reason is not where they end. */
  readonly leftOut?: string
}

export const isRare = ({ perTrial }: MissedCause, trials: number): boolean => perTrial * trials < enoughOutages

/** Whether this many trials cannot be trusted to contain it. */
export const isUnseen = (cause: MissedCause, trials: number): boolean => cause.cutOff || isRare(cause, trials)

/** The number of trials in which a cause is not rare. */
export const trialsToSee = ({ perTrial }: MissedCause): number => Math.ceil(enoughOutages / perTrial)

/** A cause, as trials have it and as the long run has it. */
export interface OutageCause
  extends Pick<
    MissedCause,
    'label' | 'events' | 'longest' | 'exact' | 'parts' | 'awaits' | 'assumed' | 'failing' | 'leftOut' | 'waits'
  > {
  readonly trials: ShareAndRate
  readonly longRun: ShareAndRate
  /** Occurrences that begin in a trial, and those of them that also end in it. */
  readonly begun: number
  readonly ended: number
}

/** The fields of a cause that no formula describes. */
export const unknownEffect = { events: 1, exact: false, parts: [], assumed: 0 } as const

/** Lengths and times of results are finite. */
export const FOREVER = Number.MAX_SAFE_INTEGER

/** A smaller relative difference between trials and the long run is taken as an error of rounding or approximation. */
const NEGLIGIBLE_DIFFERENCE = 1e-3

const excessOf = (inLongRun: number, inTrials: number): number =>
  inLongRun - inTrials > NEGLIGIBLE_DIFFERENCE * inLongRun ? inLongRun - inTrials : 0

const growthOf = (excess: number, inTrials: number): number => (excess === 0 ? 0 : excess / inTrials)

/**
 * Splits a cause into the part that trials have on average, and the part that the horizon cuts off. More trials reveal
 * the first part, but never the second.
 *
 * For example, a fault takes 0.1% of the time in trials and 0.3% in the long run. The first part has the share 0.1%.
 * The second has 0.2%, and a `growth` of 0.2 / 0.1 = 2.
 */
export function boundUnseenCause({ trials, longRun, begun, ended, ...cause }: OutageCause): MissedCause[] {
  // Each comparison below is false for NaN, which would drop the cause in silence.
  assertThat(
    !Number.isNaN(trials.rate + trials.share + longRun.rate + longRun.share),
    `rates and shares of ${cause.label}`,
  )

  const common = { ...cause, longest: Math.min(FOREVER, cause.longest), events: Math.min(FOREVER, cause.events) }
  const excess = { rate: excessOf(longRun.rate, trials.rate), share: excessOf(longRun.share, trials.share) }
  const growth = Math.min(FOREVER, Math.max(growthOf(excess.rate, trials.rate), growthOf(excess.share, trials.share)))
  const parts: MissedCause[] = []
  if (trials.rate > 0 || trials.share > 0)
    parts.push({ ...common, ...trials, cutOff: false, perTrial: begun, growth: 0 })
  if (excess.rate > 0 || excess.share > 0) parts.push({ ...common, ...excess, cutOff: true, perTrial: ended, growth })
  return parts
}

/** Computes a value once for each key and each plan, or other owner. */
export function remembered<T, Owner extends object = Plan>(): (owner: Owner, key: string, compute: () => T) => T {
  const known = new WeakMap<Owner, Map<string, T>>()
  return (owner, key, compute) => {
    const own = known.get(owner) ?? new Map<string, T>()
    known.set(owner, own)
    if (!own.has(key)) own.set(key, compute())
    return own.get(key)!
  }
}

const kinds = remembered<OutageKinds>()

/** The kinds of outages of a scenario. They are computed once, and only for requested services. */
export const outageKindsOf = (plan: Plan): OutageKinds =>
  kinds(plan, 'trials', () => new OutageKinds(withLeastWaits(plan.scenario)))

export const longRunKindsOf = (plan: Plan): OutageKinds =>
  kinds(plan, 'long run', () => new OutageKinds(withLeastWaits(plan.scenario), 'long run'))
