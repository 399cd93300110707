/** All trials share one sample of requests. Where its error keeps a target open, no number of trials can be promised. */

import { type Expectation, linesToWrite, needsCounting } from '../../../scenario/index.js'
import { trialCount } from '../estimates/batch.js'
import { measured } from '../metrics/metric-values.js'
import type { StudyTrials } from '../run/study-trials.js'
import { largerSample } from './larger-sample.js'
import { isDecidedIn } from './trials-to-settle.js'

/** The metrics that can be measured with the error of the sample alone. */
const OF_SAMPLE = ['request-availability', 'latency']

/** Why the sample keeps an open target open; null if more trials can decide it. */
export function whyOpenBySample(study: StudyTrials, target: Expectation): string | null {
  if (study.drawn !== undefined && needsCounting(target)) {
    const isDecided = isDecidedIn({ ...study, drawn: new Map(), longRun: true }, target)
    return isDecided ? `the sample of requests is too small; ${largerSample(study.plan.scenario)}` : null
  }
  if (study.sample === undefined || !OF_SAMPLE.includes(target.metric)) return null
  const alone = measured({ ...study, seenOnly: true, errorOf: 'sample' }, target)
  if (alone === null) return null
  const { value, low, high } = alone
  const distance = target.threshold - value
  // Half-widths add as squares. With half of the distance, the sample leaves 87% of it to the trials.
  if (2 * (distance > 0 ? high - value : value - low) <= Math.abs(distance)) return null
  return isDecidedIn({ ...study, errorOf: 'trials' }, target)
    ? `the sample of requests is too small; ${largerSample(study.plan.scenario)}`
    : `it needs more trials and a larger sample of requests; ${largerSample(study.plan.scenario)} and ${linesToWrite(study.plan.scenario, { path: ['trials'], value: `${4 * trialCount(study.trials)}` })}`
}
