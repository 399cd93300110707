import { byForm, mapOf, type Named, oneOrMany } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { maybe, object, preset, required } from '../shape/object.js'
import { reference } from '../shape/reference.js'
import { duration, flag, positiveDuration, share } from '../shape/scalar.js'
import { located } from '../shape/shape.js'
import { arrivals } from './arrivals.js'
import { connectionsKey } from './connections.js'
import { keys } from './keys.js'
import { flatWatch } from './monitor.js'
import { isPagerTree, type PagerEntry, pager } from './pagers.js'
import { hedgeKey, needsRetries, retryFields } from './retries.js'

/** Nodes that watch each other, all to all. */
const group = flatWatch({
  on: required(oneOrMany(reference('a node or a group of nodes')), 'the nodes that watch each other'),
})
type GroupEntry = ReturnType<typeof group.read>

export const detectors = mapOf('detector', {
  ...byForm<GroupEntry | PagerEntry>([
    { when: tree => !isPagerTree(tree), shape: group },
    { when: isPagerTree, shape: pager },
  ]),
  expected: group.expected,
})

type Detectors = { readonly detectors: ReturnType<typeof detectors.read> }

export const pagersIn = ({ detectors }: Detectors) =>
  detectors.filter((entry): entry is Named<PagerEntry> => 'prometheus' in entry.value)

export const watchersIn = ({ detectors }: Detectors) =>
  detectors.filter((entry): entry is Named<GroupEntry> => 'on' in entry.value)

const requestClass = object({
  share: maybe(
    share,
    'share of requests of this class; shares must sum to 100%. Required, unless arrivals come from a file with the class of each request',
  ),
  service: maybe(time, 'the work of a request of this class; by default that of the workload'),
})

export const workload = mapOf(
  'workload',
  object(
    {
      to: required(reference('the name of a service'), 'the service it calls', {
        misspellings: ['service-name', 'target', 'on'],
      }),
      in: maybe(
        reference('a domain such as `asia`'),
        'the domain of these clients; their links are those of a node there',
        {
          misspellings: ['from', 'region', 'zone', 'location'],
        },
      ),
      arrivals: required(arrivals, 'the arrival process', { misspellings: ['rate', 'load'] }),
      service: preset(time, '1ms', 'the work of a request', { misspellings: ['service-time', 'work'] }),
      classes: maybe(located(mapOf('class', requestClass)), 'classes of requests with separate figures'),
      keys: maybe(keys, 'keys of requests; by default a random key for each'),
      timeout: preset(positiveDuration, '1s', 'time after which an attempt is abandoned'),
      deadline: maybe(
        located(positiveDuration),
        'time from the request to its answer, over all attempts; after that the client abandons it',
      ),
      cancel: preset(
        flag,
        false,
        'whether a member is told of the deadline and of abandoned attempts, and drops their work; otherwise it finishes them',
      ),
      ...retryFields,
      hedge: hedgeKey,
      connections: connectionsKey,
      reads: maybe(
        located(share),
        'for a service with `replication` or a replicated log: the share of requests that read; 0% by default',
      ),
      pause: maybe(
        located(duration),
        'for a service with a replicated log: pause of a rejected client before its next request; 50ms by default',
      ),
    },
    [needsRetries],
  ),
)
export type WorkloadEntry = ReturnType<typeof workload.read>[number]
