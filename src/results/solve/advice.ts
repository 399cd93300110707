/**
 * What would bring a service or a workload to its target. Probabilities are unavailabilities. With `metric` they are the
 * shares of the requests that fail or are too slow, of the minutes that are bad, or of the periods that are broken.
 */
export interface Advice {
  /** Present if the advice stands with a target that is not on downtime. */
  readonly metric?: string
  /** For a target on latency: its limit, and the quantile without a change, in microseconds. */
  readonly latency?: { readonly target: number; readonly before: number }
  /** Unavailability that the strictest missed target of the service allows. */
  readonly target: number
  /** Unavailability without a change; null if the search did not begin. */
  readonly before: number | null
  /** Up to three changes that lead to the target, or as far as the search got. Each builds on those before it. */
  readonly steps: readonly AdvisedChange[]
  /** Other single changes to the scenario as it is, the best first. */
  readonly alternatives: readonly AdvisedChange[]
  /** Whether the search reached its limit of work, so that better changes may exist. */
  readonly truncated: boolean
  /** Why there is no change, or what the figures leave out; empty if neither applies. */
  readonly why: string
  /** Present if the figures come from paired trials and not from formulas: the fewest that a change got. */
  readonly trials?: number
  /** Unavailability if only the providers fail that the service cannot do without; absent without any. */
  readonly providers?: number
  /** Present if the service has providers and no change reaches the target: the unavailability of a usual SLO that the steps do reach. */
  readonly promise?: number
  /** The targets of the file that the changes were not checked against; absent if there are none. */
  readonly unchecked?: readonly string[]
  /** Why the first change does not act on the largest cause; absent if it does. */
  readonly notLargest?: string
  /** That of the service, from which the chance of each change follows. */
  readonly forecastFactor?: number
  /** The file to which `--save-advice` wrote the changes as variants. */
  readonly savedAs?: string
}

export interface AdvisedChange {
  /** What to do: `Add a second cache node`. */
  readonly instruction: string
  /** The words of the instruction that are names from the file. */
  readonly names?: readonly string[]
  /** Unavailability of the service after the change. */
  readonly unavailability: number
  /** For a target on latency: the quantile after the change in microseconds, with its `margin` and `high`. */
  readonly latency?: { readonly value: number; readonly margin: number; readonly high: number }
  /** Whether the upper bound of the unavailability meets the target, and not only its estimate. */
  readonly meets: boolean
  /** Present if the figure depends on hours, distributions or manual failovers that the formulas only estimate, or on few outages. */
  readonly isEstimate?: true
  /** Present if the figure comes from trials: half the width of its 95% confidence interval. */
  readonly margin?: number
  /** Present if the figure comes from trials: the upper end of that interval, with all that the trials may lack. It decides `meets`. */
  readonly high?: number
  /** Present if formulas give only a wide range for the service or leave causes out, before the change or after it: the bounds after it. `unavailability` is then a rough estimate. */
  readonly wideBounds?: { readonly low: number; readonly high: number }
  /** What the change takes for granted, as a clause; absent if the instruction says it all. */
  readonly assumes?: string
  /** Present if the change was not tried. `unavailability` is then what remains without the causes that it acts on. */
  readonly isBound?: true
  /** The change in the scenario file, with the steps before it. Absent only in results of earlier versions. */
  readonly edits?: readonly ScenarioEdit[]
}

/** What would keep more acknowledged writes. */
export interface LossAdvice {
  /** Unavailability without a change; null if formulas leave out a cause. */
  readonly before: number | null
  /** Single changes. Those that meet the targets on losses come first. */
  readonly changes: readonly LossChange[]
  /** As in `Advice`. */
  readonly trials?: number
}

export interface LossChange {
  /** What to do: `Wait for replicas (acks: 2)`. */
  readonly instruction: string
  /** The share of the lost writes that remains; null if formulas do not know it. */
  readonly remaining: number | null
  /** Whether the upper bounds of the losses meet all targets on them. */
  readonly meets: boolean
  /** Unavailability after the change; null if formulas leave out a cause without a bound. */
  readonly unavailability: number | null
  /** Present if formulas leave out a cause, so that the unavailability is an upper bound. */
  readonly isBound?: true
  /** Present if the service then misses a target on its downtime. */
  readonly isTooLow?: true
  /** The change in the scenario file. */
  readonly edits: readonly ScenarioEdit[]
}

/** A new value for one key of a scenario file. */
export interface ScenarioEdit {
  /** The keys from the top of the file: `nodes`, `cache`, `count`. Items of lists count from 1. */
  readonly path: readonly string[]
  /** The value as one line of YAML; null removes the key. */
  readonly value: string | null
}

/** A change of crews or spares comes early in the advice if it removes this share of the downtime. */
export const LARGE_GAIN = 0.25

/** In a file of saved advice, the name of the variant without a change. */
export const AS_IT_IS = 'as-it-is'
