/** The two variants that the answer of a ranking is about. */
import { AS_IT_IS, type ComparedVariant, type CompareResult, type Estimate } from '../../index.js'
import { cheapestOf, leadOf } from './findings.js'
import { bestMissesTarget, standingOf } from './targets.js'

export interface Pair {
  /** The first of the ranking. */
  readonly ahead: ComparedVariant
  readonly behind: ComparedVariant
  /** The second minus the first: in the metric, and in the cost with outages. Null if that is not known. */
  readonly gap: Estimate | null
  readonly costGap: Estimate | null
  /** Whether the trials or formulas show that they differ. */
  readonly isFound: boolean
}

/** The variants that miss a target while the first ones, which hardly differ, meet it. They are then the news. */
export function laggardsOf(result: CompareResult): ComparedVariant[] {
  const { variants, tied } = result
  const isClose = tied.length > 0 || Boolean(leadOf(result)?.negligible)
  const firsts = variants.filter(({ name }, i) => i < 2 || tied.includes(name))
  const areMet = firsts.every(variant => standingOf(result, variant) === 'pass')
  return isClose && areMet ? variants.filter(variant => standingOf(result, variant) === 'fail') : []
}

/** The variant that a reader would choose if not the first one, or else the next that differs from it. */
export function rivalOf(result: CompareResult): ComparedVariant | undefined {
  const rest = result.variants.slice(1)
  if (bestMissesTarget(result)) return rest.find(variant => standingOf(result, variant) === 'pass')
  return laggardsOf(result)[0] ?? rest.find(({ name }) => !result.tied.includes(name))
}

const negated = (estimate?: Estimate): Estimate | undefined =>
  estimate && { ...estimate, low: -estimate.high, value: -estimate.value, high: -estimate.low }

/** Null without a ranking. */
export function pairOf(result: CompareResult): Pair | null {
  const [ahead, ...rest] = result.variants
  if (result.question !== 'ranking' || result.best === null) return null
  const reference = rest.find(({ name }) => name === ahead.difference?.to)
  const cheapest = cheapestOf(result)?.variant
  const cheaper =
    cheapest === ahead || cheapest === undefined
      ? rest.find(({ cost }) => cost && cost.running < ahead.cost!.running)
      : cheapest
  // Saved advice asks what a change gains over today's design, and not over the next best change.
  const today = rest.find(({ name }) => name === AS_IT_IS)
  const behind = reference ?? cheaper ?? today ?? rivalOf(result) ?? rest[0]
  const { difference, cost } = reference === undefined ? behind : ahead
  const turned = (estimate?: Estimate): Estimate | null =>
    (reference === undefined ? estimate : negated(estimate)) ?? null
  const isFound = difference?.finding === 'worse' || difference?.finding === 'better'
  return { ahead, behind, gap: turned(difference?.estimate), costGap: turned(cost?.difference), isFound }
}

/** Whether outages have a price. A variant that is never down shows none. */
export const hasOutagePrice = ({ ahead, behind }: Pair): boolean =>
  [ahead, behind].some(({ cost }) => cost !== null && (cost.total ?? 0) > cost.running)

/** Whether the first variant is shown to cost more than the outages that it prevents. */
export const isOverpriced = (pair: Pair): boolean => hasOutagePrice(pair) && (pair.costGap?.high ?? 0) < 0
