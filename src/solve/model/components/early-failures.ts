/** How much worse than in the long run parts can be that start new. */

import { failuresBy } from '../../../base/distributions/renewal/index.js'
import { assertThat } from '../../../base/numerics/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { MOST_DRIFT, MOST_VARIATION } from '../../../scenario/index.js'
import { TOLERANCE } from '../assumptions.js'
import type { Component } from './component.js'
import type { ModeCycle } from './cycles.js'

/** For each component, the factor by which it may be down more within the horizon; 1 if it is not. */
export function earlyFactors({ start, horizon }: Scenario, components: readonly Component[]): number[] {
  const known = new Map<ModeCycle | undefined, number>()
  const renewing = components.map(({ cycle }) => {
    if (start === 'steady' || cycle === undefined || cycle.lifeVariance === 0) return 1
    if (!known.has(cycle)) known.set(cycle, infantMortality(cycle, horizon))
    return known.get(cycle) as number
  })
  const peaks = components.map(({ cycle }) =>
    start === 'steady' || cycle === undefined ? 1 : bunching(cycle, horizon),
  )
  const isBunched = peaks.filter(peak => peak > 1).length > 1
  return renewing.map((factor, i) => {
    const most = Math.max(factor, isBunched ? peaks[i] : 1)
    return most > 1 + TOLERANCE ? most : 1
  })
}

/** The failures within the horizon, divided by those of the long run. */
function infantMortality({ distributions, meanUp, meanRepair }: ModeCycle, horizon: number): number {
  const length = meanUp + meanRepair
  return distributions.life.kind === 'exponential' || length === Infinity
    ? 1
    : (failuresBy(distributions, horizon) * length) / horizon
}

/** The formula takes cycles as normal, and with this coefficient of variation 2% of those would be negative. The exact limit is a heuristic. */
const MOST_BUNCHED_VARIATION = 0.5

/**
 * Parts that wear out fail at similar times in their first cycles. In cycle k, two of them meet 1 / (2 √(π k) v) times as
 * often as by chance, if cycles are normal with the coefficient of variation v. This is the mean over the horizon.
 * Periodic parts, with a lower v, have bounds of their own.
 */
function bunching({ meanUp, meanRepair, lifeVariance, repairVariance }: ModeCycle, horizon: number): number {
  assertThat(horizon > 0, 'a horizon')
  const length = meanUp + meanRepair
  const variation = Math.sqrt(lifeVariance + repairVariance) / length
  const drift = variation * Math.sqrt(Math.max(1, horizon / length))
  const isPeriodic = variation < MOST_VARIATION && drift < MOST_DRIFT
  if (!(horizon > length / 2 && variation < MOST_BUNCHED_VARIATION) || isPeriodic) return 1
  return 1 / (Math.sqrt(Math.PI) * drift)
}
