/** What the gaps of two variants, which are things that their figures leave out, can do to their difference. */
import { isAbout, largestValueOf, traitsOf } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { type Gap, outagePrices, sentenceOf, withGaps } from '../../solve/model/index.js'
import type { ModelLimit } from '../study/index.js'
import { boundsOf } from './failed-requests.js'
import { availabilityOf } from './measures.js'
import { LEVEL } from './ranking.js'
import { type ComparedSide, isMeasured } from './variant-run.js'

/** How much worse a gap can make the figure of a variant. */
function amountOf(gap: Gap, measure: Measure, side: ComparedSide): number {
  const value = (isMeasured(side, measure) ? boundsOf(side.evidence(measure), LEVEL)?.value : 0) ?? 0
  const { low, high } = withGaps(side.scenario!, measure, { low: value, high: value }, [gap])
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
  if (isAbout(measure.metric, 'cost')) return limitsOfCost(own, other, isForTarget)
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

/** What a gap can add to the downtime of a service, it can add to the cost at the price of that downtime. */
function limitsOfCost(own: ComparedSide, other: ComparedSide | undefined, isForTarget: boolean): ModelLimit[] {
  const { scenario } = own
  if (scenario === undefined) return []
  return outagePrices(scenario).flatMap(({ s, price }) => {
    const { id } = scenario.services[s]
    const twin = other?.scenario?.services.some(service => service.id === id) === false ? undefined : other
    const gaps = (measure: Measure): Gap[] => (own.gaps?.(measure) ?? []).filter(gap => !gap.isNoDowntime)
    return limitsOfGaps(availabilityOf(id), { ...own, gaps }, twin, isForTarget).map(limit => ({
      ...limit,
      above: price * limit.above,
    }))
  })
}
