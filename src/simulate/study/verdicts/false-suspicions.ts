import { sum } from '../../../base/numerics/index.js'
import { yearLength } from '../../../base/units/index.js'
import type { Estimate } from '../../../results/index.js'
import * as estimates from '../estimates/index.js'
import type { StudyTrials } from '../run/study-trials.js'
import { causes } from '../unseen/index.js'

/** False suspicions per year. A partition, or lost or late messages, cause many at once. */
export function falseSuspicions({ trials, plan, seenOnly }: StudyTrials, d: number, level: number): Estimate {
  const { horizon, calendar } = plan.scenario
  const bursts = seenOnly === true ? [] : causes.suspicions(plan, d).filter(({ cutOff }) => !cutOff)
  const together = {
    size: bursts.reduce((most, { events }) => Math.max(most, events), 1),
    expected: sum(bursts.map(({ rate, events }) => rate * events)) * horizon * trials.length,
  }
  const counts = trials.map(t => t.detectors[d].falseSuspicions)
  return estimates.perYear(counts, horizon, yearLength(calendar), level, together)
}
