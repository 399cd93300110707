/** What the gaps of two variants, which are things that their figures leave out, can do to their difference. */
import { largestValueOf, traitsOf } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { type Gap, sentenceOf, withGaps } from '../../solve/model/index.js'
import type { ModelLimit } from '../study/index.js'
import { boundsOf } from './failed-requests.js'
import { LEVEL } from './ranking.js'
import type { ComparedSide } from './variant-run.js'

/** How much worse a gap can make the figure of a variant. */
function amountOf(gap: Gap, measure: Measure, { scenario, evidence }: ComparedSide): number {
  const value = boundsOf(evidence(measure), LEVEL)?.value ?? 0
  const { low, high } = withGaps(scenario!, measure, { low: value, high: value }, [gap])
  const isUnbounded = traitsOf(measure.metric).higherIsBetter ? low === 0 : high === largestValueOf(measure.metric)
  return isUnbounded ? Infinity : high - low
}

/**
 * The limits of one variant beside another, or alone. A gap that both have moves both, so only the excess counts. If it
 * has no bound, it leaves an order as it is, but no target passes beside it. A baseline that is not run again is
 * taken to have the gaps of its variant. What a baseline leaves out excuses no change.
 *
 * @param isForTarget false where only the order of the two is asked for
 */
export function limitsOfGaps(
  measure: Measure,
  own: ComparedSide,
  other: ComparedSide | undefined,
  isForTarget: boolean,
): ModelLimit[] {
  if (own.isBaseline) return []
  const ofOther = other?.gaps?.(measure)
  return (own.gaps?.(measure) ?? []).map(gap => {
    const amount = amountOf(gap, measure, own)
    const twin = ofOther?.find(({ id }) => id === gap.id)
    const isShared = twin !== undefined || (other !== undefined && ofOther === undefined)
    const ofTwin = twin === undefined ? amount : amountOf(twin, measure, other!)
    const isMissingFact = gap.tries === undefined
    const shared =
      amount < Infinity && gap.worst === undefined
        ? Math.max(0, amount - ofTwin)
        : isForTarget && isMissingFact
          ? Infinity
          : 0
    const worse = isShared ? shared : amount
    const [below, above] = traitsOf(measure.metric).higherIsBetter ? [worse, 0] : [0, worse]
    return { kind: 'gap', why: sentenceOf(gap), below, above }
  })
}
