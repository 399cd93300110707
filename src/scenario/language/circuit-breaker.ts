import { say } from '../../base/diagnostics/index.js'
import { byForm, isScalarTree, refine } from '../shape/collection.js'
import { object, preset } from '../shape/object.js'
import { inWhere, report } from '../shape/reading.js'
import { count, positiveDuration, share } from '../shape/scalar.js'
import { located, type Shape } from '../shape/shape.js'
import type { Tree } from '../text/tree.js'
import type { CircuitBreaker } from '../traffic/requests.js'

const MOST_ATTEMPTS = 100_000

const isBareNumber = (tree: Tree): boolean => tree.kind === 'scalar' && /^[\d_,]+$/.test(tree.text)

const window = byForm<CircuitBreaker['window']>([
  { when: isBareNumber, shape: refine(count(1, MOST_ATTEMPTS), size => ({ kind: 'attempts', size })) },
  { when: isScalarTree, shape: refine(positiveDuration, size => ({ kind: 'time', size })) },
])

/** The defaults are those of Hystrix. The other spellings are those of Resilience4j, Polly and opossum. */
const settings = object({
  failures: preset(
    located(share),
    '50%',
    'it opens when at least this share of the attempts in its window has failed',
    {
      misspellings: ['threshold', 'failureRateThreshold', 'FailureRatio', 'errorThresholdPercentage'],
    },
  ),
  window: preset(window, '10s', 'the time in which finished attempts count, or as a bare number the last so many', {
    misspellings: ['slidingWindowSize', 'SamplingDuration'],
  }),
  minimum: preset(count(0, MOST_ATTEMPTS), 20, 'it stays closed with fewer attempts in a window that is not full', {
    misspellings: ['minimumNumberOfCalls', 'MinimumThroughput', 'volumeThreshold'],
  }),
  'open-for': preset(positiveDuration, '5s', 'how long it rejects all attempts', {
    misspellings: ['cooldown', 'reset-timeout', 'waitDurationInOpenState', 'BreakDuration', 'resetTimeout'],
  }),
  probes: preset(count(1, MOST_ATTEMPTS), 1, 'the attempts that then decide whether it closes, by the same share', {
    misspellings: ['half-open', 'permittedNumberOfCallsInHalfOpenState'],
  }),
})

export const circuitBreaker: Shape<CircuitBreaker> = refine(
  settings,
  ({ failures, window, minimum, 'open-for': openFor, probes }) => ({
    failures: failures.value,
    window,
    minimum: Math.max(1, window.kind === 'attempts' ? Math.min(minimum, window.size) : minimum),
    openFor,
    probes,
  }),
  ({ failures }, _tree, reading) => {
    if (failures.value > 0) return
    report(reading, 'S224', failures.place, say`a breaker would open without any failure${inWhere(reading)}`, {
      help: [say`to open at the first failure, write ${'{ failures: 100%, window: 1 }'}`],
    })
  },
)
