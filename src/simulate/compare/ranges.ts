/** A variant is compared at the middle of its ranges. A pass also needs half of their values, as in `run`. */
import { getsShare, type RangeShare } from '../../results/index.js'
import type { Expectation } from '../../scenario/index.js'
import { sharesByFormula } from '../../solve/model/index.js'
import type { ComparisonDesign } from './design.js'

/** Every variant asks, so each gets the fewest draws, and no large diagram. */
const LIMITS = { maxNodes: 50_000 }

type Target = Pick<Expectation, 'metric' | 'subject' | 'quantile' | 'op' | 'threshold' | 'unplanned'>

/** The share of a variant's ranges that meets a target. With `certainty` so few draws would prove nothing. */
export function shareOfRanges({ runs, input }: ComparisonDesign, v: number, target: Target): RangeShare | undefined {
  const { scenario, tree } = runs[v]
  if (scenario.uncertain === undefined || scenario.certainty !== undefined || !getsShare(target)) return undefined
  const { original } = input.files.find(one => one.original.tree.place.source === tree.place.source) ?? input.files[0]
  const [share] = sharesByFormula({ scenario, original: { ...original, tree } }, [target], 0, LIMITS)
  return share.skipped < share.draws ? share : undefined
}
