/**
 * The doubts of `run`, which are reasons to distrust an interval, for the metrics of a comparison. No target can have
 * some of these metrics, so their doubts are derived: those of a cost from each priced availability, times its price,
 * and those of a latency from its failed requests.
 */
import {
  countsFailed,
  type Estimate,
  INFINITE_LATENCY,
  isAbout,
  isMaximum,
  type VerdictDoubt,
} from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { outagePrices } from '../../solve/model/index.js'
import { type DoubtAmounts, doubtAmountsOn, type StudyTrials } from '../study/index.js'
import { limitsOfGaps } from './gaps.js'
import { availabilityOf, failuresOf, isLatency } from './measures.js'
import type { ComparedSide } from './variant-run.js'

/** Whether a comparison defines a metric as `run` does. docs/method/comparisons.md lists the others. */
export const isAsInRun = (measure: Measure): boolean =>
  measure.quantile === 0 &&
  !isMaximum(measure) &&
  !isAbout(measure.metric, 'latency', 'balance', 'cost') &&
  !['mean-up', 'mean-outage'].includes(measure.metric)

/** Null if the trials show too little. */
export function doubtsOf(study: StudyTrials, measure: Measure): DoubtAmounts | null {
  if (isAbout(measure.metric, 'cost')) return ofCost(study)
  if (!isLatency(measure)) return doubtAmountsOn(study, measure)
  // A latency counts failed requests as infinitely slow, so a limit on their share leaves it unbounded in the same
  // direction. `LatencyEvidence` converts the effects of rare outages on that share to effects on its quantile.
  const limits = doubtAmountsOn(study, failuresOf(measure.subject))?.limits ?? []
  const isOfMaximum = countsFailed(measure.metric) && measure.quantile === 1
  return {
    effects: (isOfMaximum && doubtAmountsOn(study, measure)?.effects) || [],
    limits: limits.map(limit => ({
      ...limit,
      below: limit.below && INFINITE_LATENCY,
      above: limit.above && INFINITE_LATENCY,
    })),
  }
}

/** The amounts of an availability are shares of time down, so a cost moves in the same direction as they do. */
function ofCost(study: StudyTrials): DoubtAmounts {
  const { scenario } = study.plan
  const priced = outagePrices(scenario).map(({ s, price }) => ({
    price,
    ...doubtAmountsOn(study, availabilityOf(scenario.services[s].id))!,
  }))
  return {
    effects: priced.flatMap(({ effects, price }) => effects.map(kind => ({ ...kind, effect: price * kind.effect }))),
    limits: priced.flatMap(({ limits, price }) =>
      limits.map(limit => ({ ...limit, below: price * limit.below, above: price * limit.above })),
    ),
  }
}

/** A limit of the model, with the variant that meets it. */
export interface VariantDoubt extends VerdictDoubt {
  readonly variant: string
}

/**
 * Widens the interval of one variant, or of the first minus the second, by one limit of the model after another. Each
 * entry has the interval with its own limit and all earlier ones. The second variant is subtracted, so what may raise
 * its value lowers the lower end, and the reverse.
 *
 * @param isForTarget false where only the order of two variants is asked for
 */
export function limitsOn(
  measure: Measure,
  sides: readonly ComparedSide[],
  { low, high }: Estimate,
  isForTarget = true,
): VariantDoubt[] {
  return sides.flatMap((side, i) => {
    const { name, evidence } = side
    const ofTrials = evidence(measure).exact === null ? (evidence(measure).doubts?.limits ?? []) : []
    const limits = [...ofTrials, ...limitsOfGaps(measure, side, sides[1 - i], isForTarget)]
    return limits.flatMap(({ kind, why, below, above }) => {
      low -= i === 0 ? below : above
      high += i === 0 ? above : below
      return below + above > 0 ? [{ kind, why, low, high, variant: name }] : []
    })
  })
}
