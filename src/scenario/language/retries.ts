import { say } from '../../base/diagnostics/index.js'
import { byForm, isMapTree, isScalarTree, mapOf, type Named, refine } from '../shape/collection.js'
import { maybe, object, preset, required } from '../shape/object.js'
import { inWhere, report } from '../shape/reading.js'
import type { KeyRule } from '../shape/rule.js'
import { choice, count, duration, numberBetween, positiveDuration, share } from '../shape/scalar.js'
import { located, type Shape } from '../shape/shape.js'
import { type Tree, withEntry } from '../text/tree.js'
import type { BackOff, RetryBudget } from '../traffic/requests.js'

const jitters = { none: 0, equal: 0.5, full: 1, false: 0, true: 1 } as const
const jitterWords = Object.keys(jitters) as (keyof typeof jitters)[]
const jitterWord: Shape<number> = {
  ...refine(choice(jitterWords), word => jitters[word]),
  schema: () => ({ enum: [...jitterWords, false, true] }),
}
const isWord = (tree: Tree): boolean => tree.kind === 'scalar' && /^\p{L}/u.test(tree.text)
const jitter = byForm([
  { when: isWord, shape: jitterWord },
  { when: isScalarTree, shape: share },
])

/** A map, or the value of its key `main` alone. */
export function withShortForm<T>(
  long: Shape<T>,
  main: string,
  short: Shape<number>,
  make: (value: number) => T,
): Shape<T> {
  const spelledOut = (tree: Tree): Tree =>
    tree.kind === 'scalar' ? withEntry({ kind: 'map', place: tree.place, entries: [] }, main, tree) : tree
  return {
    ...byForm([
      { when: isScalarTree, shape: refine(short, make) },
      { when: isMapTree, shape: long },
    ]),
    complete: tree => long.complete(spelledOut(tree)),
  }
}

const FACTOR = 2
const BURST = 10

const longBackOff = refine(
  object({
    delay: required(duration, 'wait before the first retry', {
      misspellings: ['initial', 'base', 'initial-backoff', 'base-interval', 'initial-delay', 'wait', 'min'],
    }),
    factor: preset(numberBetween(1, 1_000), FACTOR, 'each further wait is this many times longer; 1 for equal waits', {
      misspellings: ['multiplier', 'backoff-multiplier', 'exponent'],
    }),
    max: maybe(located(positiveDuration), 'the wait does not grow beyond this; no limit by default', {
      misspellings: ['cap', 'max-delay', 'max-backoff', 'max-interval', 'limit'],
    }),
    jitter: preset(
      jitter,
      'none',
      'each wait is shortened at random by up to this share: `20%`, `none`, `equal` (50%), `full` or `true` (100%)',
      { misspellings: ['random', 'randomize'] },
    ),
  }),
  ({ delay, factor, max, jitter }): BackOff => ({ delay, factor, ...(max !== null && { max: max.value }), jitter }),
  ({ delay, max }, _tree, reading) => {
    if (max === null || max.value >= delay) return
    report(reading, 'S263', max.place, say`${'max'} is below ${'delay'}${inWhere(reading)}`, {
      help: [say`${'delay'} is the first wait and ${'max'} the longest: raise ${'max'}, or leave it out`],
    })
  },
)

const longBudget: Shape<RetryBudget> = object({
  share: required(share, 'retries as a share of requests, in the long run', {
    misspellings: ['percent', 'ratio', 'budget-percent', 'token-ratio'],
  }),
  burst: preset(count(1, 1_000_000), BURST, 'maximum number of retries that can be saved up', {
    misspellings: ['max-tokens', 'tokens', 'reserve'],
  }),
})

/** The keys that workloads and calls share. */
export const retryFields = {
  retries: preset(count(0, 100), 0, 'further attempts, each at a member that the balancer chooses again', {
    misspellings: ['max-retries', 'num-retries'],
  }),
  'back-off': maybe(
    located(withShortForm(longBackOff, 'delay', duration, delay => ({ delay, factor: FACTOR, jitter: 0 }))),
    'waits between attempts; `100ms` alone waits 100ms, 200ms, 400ms. Without it a retry follows at once',
    { misspellings: ['retry-delay', 'retry-back-off', 'retry-backoff', 'retry-interval', 'delay', 'wait'] },
  ),
  'retry-budget': maybe(
    located(withShortForm(longBudget, 'share', share, share => ({ share, burst: BURST }))),
    'retries as a share of requests, such as `10%`; a request whose retry exceeds it fails',
    { misspellings: ['budget', 'retry-ratio', 'retry-throttling'] },
  ),
}

const ofRetries = ['back-off', 'retry-budget']

export const needsRetries: KeyRule = {
  check(present, _tree, reading) {
    if (present.has('retries')) return
    for (const { key, keyPlace } of ofRetries.flatMap(key => present.get(key) ?? [])) {
      report(reading, 'S262', keyPlace, say`${key} needs ${'retries'}${inWhere(reading)}`, {
        help: [say`a request has one attempt by default: add ${'retries: 3'}`],
      })
    }
  },
  schema: { dependencies: Object.fromEntries(ofRetries.map(key => [key, ['retries']])) },
}

/** One share for all members, or shares by node or group. */
export const errorShares = byForm<number | readonly Named<number>[]>([
  { when: isScalarTree, shape: share },
  { when: isMapTree, shape: mapOf('share', share) },
])

export const hedgeKey = maybe(
  located(duration),
  'after so long without an answer, one copy goes to another member; the first answer counts',
  { misspellings: ['hedging', 'hedge-after', 'backup-request', 'speculative-retry'] },
)
