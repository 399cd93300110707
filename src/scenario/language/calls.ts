import { byForm, isListTree, isMapTree, isScalarTree, listOf, oneOrMany, refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { type FieldsOf, maybe, object, preset, required } from '../shape/object.js'
import { type Reference, reference } from '../shape/reference.js'
import { atMostOne } from '../shape/rule.js'
import { choice, count, duration, flag, positiveDuration, share } from '../shape/scalar.js'
import { located, named, type Shape } from '../shape/shape.js'
import { circuitBreaker } from './circuit-breaker.js'
import { keys } from './keys.js'
import { needs } from './needs.js'
import { hedgeKey, needsRetries, retryFields } from './retries.js'

const fields = {
  to: required(reference('the name of a service'), 'the service it calls', {
    misspellings: ['service-name', 'target'],
  }),
  count: maybe(
    located(count(1, 100_000)),
    'number of requests at once, each to the member that the balancer chooses; 1 by default',
    {
      misspellings: ['fan-out', 'fanout', 'requests'],
    },
  ),
  each: maybe(flag, 'whether every member gets a request, even one that the balancer marks as down'),
  needs: maybe(located(needs), 'how many answers are enough: `2`, `2 of 3`, `any`, `all`, `majority`; all by default', {
    misspellings: ['quorum', 'require', 'requires', 'min'],
  }),
  share: preset(share, '100%', 'share of requests that make this call', { misspellings: ['probability'] }),
  optional: preset(flag, false, 'whether the answer is sent without it if it fails', { misspellings: ['soft'] }),
  service: preset(time, '1ms', 'the work in one of its requests', { misspellings: ['service-time', 'work'] }),
  keys: maybe(
    keys,
    'keys of its requests; by default that of the calling request, or with `count` a random key for each',
  ),
  timeout: preset(positiveDuration, '1s', 'after which the caller abandons an attempt; the member is not told'),
  deadline: maybe(
    located(positiveDuration),
    'time from the call to its answer, over all attempts; at most the remaining time of the calling request, which is the default',
  ),
  cancel: preset(
    flag,
    false,
    'whether a member is told of the deadline and of abandoned requests, and drops their work; otherwise it finishes them',
  ),
  ...retryFields,
  hedge: hedgeKey,
  'circuit-breaker': maybe(
    circuitBreaker,
    'each calling member rejects the call for a while when too many of its attempts have failed; `{}` takes the defaults',
    { misspellings: ['breaker'] },
  ),
  reads: maybe(
    located(share),
    'for a service with `replication` or a replicated log: the share of requests that read; 0% by default',
  ),
  pause: maybe(
    located(duration),
    'for a service with a replicated log: pause of a rejected caller before its next request; 50ms by default',
  ),
}

export interface CallEntry extends FieldsOf<typeof fields> {
  readonly fallback: CallEntry | null
}

const fallback: Shape<CallEntry> = named('name-or-call', () => call)

const whole: Shape<CallEntry> = named('call', () =>
  object(
    {
      ...fields,
      fallback: maybe(
        fallback,
        'a call that is made if this one has failed after its retries, or has missed a `cache`',
        {
          misspellings: ['on-failure', 'on-error', 'on-miss', 'otherwise'],
        },
      ),
    },
    [atMostOne(['count', 'each', 'fallback']), atMostOne(['each', 'hedge']), needsRetries],
  ),
)

const plain = (to: Reference): CallEntry => ({ ...whole.fallback(), to })

const call = byForm<CallEntry>([
  { when: isScalarTree, shape: refine(fields.to.shape, plain) },
  { when: isMapTree, shape: whole },
])

/** A call and its fallbacks. Each follows its call in the stage, so that whatever walks the calls finds it. */
function chainOf(first: CallEntry): CallEntry[] {
  const chain = [first]
  for (const entry of chain) if (entry.fallback !== null) chain.push(entry.fallback)
  const optional = chain.some(entry => entry.optional)
  return chain.map(entry => (entry.optional === optional ? entry : { ...entry, optional }))
}

const stage: Shape<readonly CallEntry[]> = byForm<readonly CallEntry[]>([
  { when: isListTree, shape: refine(listOf(call, 1), all => all.flatMap(chainOf)) },
  { when: () => true, shape: refine(call, chainOf) },
])

/** Successive stages. The calls of a stage are made at once. */
export const calls = located(oneOrMany(stage))

/** Whether a request keeps its slot during its calls. */
export const calling = choice(['blocking', 'asynchronous'])
