import type { FailureWarning } from '../scenario.js'
import { refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { type KeyFields, maybe, object, required } from '../shape/object.js'
import { type KeyRule, needs } from '../shape/rule.js'
import { share } from '../shape/scalar.js'
import { located, named } from '../shape/shape.js'
import { meanInterval } from '../shape/up-time.js'

const warning = named('warning', () =>
  refine(
    object({
      share: required(share, 'share of the failures that are announced', {
        misspellings: ['recall', 'coverage', 'probability', 'sensitivity'],
      }),
      lead: required(time, 'time from the warning to the failure, and the length of a false alarm', {
        misspellings: ['lead-time', 'before', 'ahead', 'notice'],
      }),
      'false-every': maybe(meanInterval, 'mean time between the false alarms of one node, or a rate such as `2/y`', {
        misspellings: ['false-alarms', 'false-alarm', 'false-positives', 'false', 'every'],
      }),
    }),
    ({ share, lead, 'false-every': falseEvery }): FailureWarning => ({
      share,
      lead,
      ...(falseEvery !== null && { falseEvery }),
    }),
  ),
)

/** The key of nodes and of their further failure modes. */
export const warningFields = {
  warning: maybe(located(warning), 'announces this failure, so that the member hands over or is drained before it', {
    misspellings: ['warnings', 'warn', 'prediction', 'predict', 'early-warning'],
  }),
} satisfies KeyFields

export const warningRule: KeyRule = needs('warning', ['mtbf', 'availability'])
