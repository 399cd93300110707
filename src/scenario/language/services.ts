import { words } from '../../base/diagnostics/index.js'
import { byForm, isMapTree, isScalarTree, mapOf, type Named, oneOrMany, refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { type KeyRefusal, maybe, object, preset, required } from '../shape/object.js'
import { report } from '../shape/reading.js'
import { type Reference, reference } from '../shape/reference.js'
import { atMostOne, needs as goesWith } from '../shape/rule.js'
import { choice, count, flag, numberBetween, positiveDuration } from '../shape/scalar.js'
import { located, type Shape } from '../shape/shape.js'
import { entryOf, inLongForm, type Tree, treeOf, withEntry } from '../text/tree.js'
import { DEFAULT_QUEUE } from '../traffic/requests.js'
import { backup } from './backups.js'
import { hours } from './calendar.js'
import { calling, calls } from './calls.js'
import { healthCheck } from './health-check.js'
import { needs } from './needs.js'
import { onlyOnNodes, withoutNodeKeys } from './nesting.js'
import { failingShare, hasMembers, needMembers, withoutMemberKeys } from './partial-outages.js'
import { policy } from './policies.js'
import { standby } from './protocols.js'
import { providerFields, providerRule } from './providers.js'
import { replication } from './replication.js'
import { errorShares } from './retries.js'
import { serviceTime } from './service-time.js'
import { shardingFields, shardingRules } from './sharding.js'
import { presetDecides, protocol, withStore } from './stores.js'

const slots = count(1, 1_000_000)

const concurrency = byForm<number | readonly Named<number>[]>([
  { when: isScalarTree, shape: slots },
  { when: isMapTree, shape: mapOf('number', slots) },
])

/** How requests find a member of a service. */
const balancer = object({
  policy: preset(policy, 'round-robin', 'how a member is chosen'),
  instances: maybe(
    located(count(1, 1000)),
    'number of balancers, such as sidecars or workers; each sees only its own requests, and all share the health checks; 1 by default',
    { misspellings: ['workers', 'replicas', 'count', 'sidecars'] },
  ),
  sticky: maybe(
    located(flag),
    'whether a cookie keeps each user with a member until that is marked down. Users are the `keys` of a workload, or 1,000 without them',
    {
      misspellings: [
        'sticky-sessions',
        'session-affinity',
        'affinity',
        'stickiness',
        'cookie',
        'cookies',
        'persistence',
      ],
    },
  ),
  'retry-elsewhere': maybe(
    located(flag),
    'whether a retry avoids the members that its request has tried; by default only with `smooth-weighted` and `weighted-random`. Products have their own rules',
    { misspellings: ['retry-other', 'retry-next', 'retry-next-server', 'avoid-tried', 'previous-hosts'] },
  ),
  'connect-timeout': maybe(
    located(positiveDuration),
    'timeout for connecting to a member; by default that of the whole attempt',
  ),
  'health-check': maybe(
    healthCheck,
    'heartbeats from the members, or the health checks of a product; without them the balancer never detects a failure',
  ),
})

const balancerOrPolicy: typeof balancer = {
  ...balancer,
  read: (tree, reading) => balancer.read(inLongForm('balancer', tree), reading),
  complete: tree => balancer.complete(inLongForm('balancer', tree)),
  schema: schemas => ({ anyOf: [{ allOf: [{ type: 'string' }, policy.schema(schemas)] }, balancer.schema(schemas)] }),
}

/** One line of `depends-on`. */
export interface Dependency {
  readonly service: Reference
  readonly kind: 'hard' | 'soft'
  readonly share?: number
}

const serviceName = reference('the name of a service')

type Need = Pick<Dependency, 'kind' | 'share'>

/** A dependency that no request needs is kept as a soft one, so that a variant may lower a share to nothing. */
const needOfShare = (share: number): Need =>
  share === 0 ? { kind: 'soft' } : share === 1 ? { kind: 'hard' } : { kind: 'hard', share }

const longDependency = refine(
  object({
    service: required(serviceName, 'the service'),
    soft: preset(flag, false, 'whether this service is only degraded without it'),
    share: maybe(failingShare, 'share of the requests that need it; by default all'),
  }),
  ({ service, soft, share }): Dependency => ({ service, ...needOfShare(share ?? (soft ? 0 : 1)) }),
  ({ soft, share }, tree, reading) => {
    if (soft && share !== null) {
      report(reading, 'S107', tree.place, words('a soft dependency fails no request, so it has no `share`'), {
        help: [words('remove `soft` if that share of the requests fails without it, or else remove `share`')],
      })
    }
  },
)

const shortDependency = refine(serviceName, (service): Dependency => ({ service, kind: 'hard' }))

const isShare = (tree: Tree): boolean => tree.kind === 'scalar' && /^[-+.\d]/.test(tree.text)

const need = byForm<Need>([
  { when: isShare, shape: refine(failingShare, needOfShare) },
  { when: isScalarTree, shape: refine(choice(['hard', 'soft']), (kind): Need => ({ kind })) },
])

const dependencyMap: Shape<readonly Dependency[]> = refine(mapOf('dependency', need), entries =>
  entries.map(({ name, namePlace, value }) => ({ service: { value: name, place: namePlace }, ...value })),
)

const isKind = (tree: Tree): boolean => tree.kind === 'scalar' && /^(hard|soft|[.\d]+\s*%)$/.test(tree.text)

/**
 * Whether the map is a single entry in long form, `{ service: store, soft: true }`, and not a map with a service of
 * that name.
 */
const isLong = (tree: Tree): boolean =>
  tree.kind === 'map' && entryOf(tree, 'service') !== undefined && !tree.entries.every(({ value }) => isKind(value))

const dependencyItem = byForm<readonly Dependency[]>([
  { when: isScalarTree, shape: refine(shortDependency, one => [one]) },
  { when: isLong, shape: refine(longDependency, one => [one]) },
  { when: isMapTree, shape: dependencyMap },
])

const dependencies = refine(oneOrMany(dependencyItem), (items): readonly Dependency[] => items.flat())

const warmUp = object({
  for: required(positiveDuration, 'time until the work is back to normal'),
  factor: preset(numberBetween(1, 1_000), 3, 'initial factor on the work; it falls linearly'),
})

const replacement = object({
  after: preset(positiveDuration, '5m', 'time for which a voter must be lost'),
  remove: preset(flag, true, 'whether it loses its vote; otherwise it is gone and still counts towards quorums'),
})

const cache = object({
  entries: required(count(1, 1_000_000), 'maximum number of keys; the least recently used is replaced', {
    misspellings: ['size', 'keys', 'capacity'],
  }),
  miss: preset(time, '0s', 'additional work of a request whose key is not in the cache', { misspellings: ['cost'] }),
})

const failsByItself: KeyRefusal = {
  code: 'S101',
  why: words('this key belongs to a node or a domain, and cannot stand'),
  help: words('give it to the nodes of the service; for one that you rent, write `availability: 99.95%`'),
}

const service = object(
  {
    on: maybe(oneOrMany(reference('a node or a group of nodes')), 'its nodes; without any, faults alone take it down', {
      misspellings: ['nodes', 'members', 'hosts'],
    }),
    of: maybe(oneOrMany(serviceName), 'the services that are its members, in place of nodes', {
      misspellings: ['services', 'stacks', 'made-of', 'any-of', 'one-of', 'children', 'parts'],
    }),
    needs: maybe(
      located(needs),
      'number of members that must be up: `2`, `2 of 3`, `any` (the default), `all`, `majority`',
      {
        misspellings: ['quorum', 'require', 'requires', 'min'],
      },
    ),
    ...providerFields,
    ...shardingFields,
    stateful: maybe(
      flag,
      'whether its members hold data, so that a further one helps only as a standby or within a quorum. With `false`, a stalled disk does not stop a member',
      { misspellings: ['holds-data', 'persistent'] },
    ),
    'forecast-factor': maybe(
      numberBetween(1.01, 1_000),
      '8 of 10 real years have a downtime within this factor of that of the model; the import of incidents writes it. Reports then give the chance of meeting a target next year',
    ),
    hours: maybe(
      located(hours),
      'its SLO counts only these days and times, in UTC unless an offset follows; all hours by default',
      { misspellings: ['service-hours', 'business-hours', 'office-hours', 'working-hours', 'during', 'window'] },
    ),
    standby: maybe(standby, 'one member serves, the others stand by'),
    protocol: maybe(
      located(protocol),
      'the protocol of the members; the service is up while it has a leader that can commit, or for single-decree Paxos while it can decide',
    ),
    replication: maybe(located(replication), 'how the members copy writes to each other', {
      misspellings: ['replicate', 'consistency'],
    }),
    backup: maybe(located(backup), 'a copy elsewhere, from which erased data is restored', {
      misspellings: ['backups', 'snapshot', 'snapshots'],
    }),
    replacement: maybe(located(replacement), 'replaces a lost voter by a member that has no vote yet'),
    'depends-on': preset(
      dependencies,
      [],
      'services that this one needs: `hard`, `soft`, or for a share of its requests',
      {
        misspellings: ['depends', 'uses', 'dependencies'],
      },
    ),
    balancer: maybe(balancerOrPolicy, 'how requests find a member; a word is its policy', {
      misspellings: ['load-balancer', 'lb', 'algorithm', 'strategy', 'balancing', 'load-balancing', 'balance'],
    }),
    concurrency: preset(concurrency, 1, 'number of requests that a member handles at once, also by node or group'),
    queue: preset(count(0, 1_000_000), DEFAULT_QUEUE, 'maximum number of requests that wait at a member'),
    'when-full': preset(
      choice(['error', 'refuse']),
      'error',
      'what a member does with a request beyond its queue: answers with an error, or refuses the connection',
    ),
    'service-time': preset(
      serviceTime,
      {},
      'the work of a request, for all members or by node or group, instead of the workload setting',
    ),
    errors: maybe(
      located(errorShares),
      'share of attempts that a running member or a provider answers with an error at once, also by node or group; the service stays up',
      { misspellings: ['error-rate', 'error-share', 'failure-rate'] },
    ),
    'error-status': maybe(
      count(400, 599),
      'HTTP status with which it answers a failed call, a full queue or its `errors`; 503 by default. Only proxies read it',
      { misspellings: ['status', 'status-code', 'error-code', 'http-status'] },
    ),
    'warm-up': maybe(warmUp, 'slower work after a boot'),
    cache: maybe(cache, 'a cache of request keys in each member, which a crash clears'),
    calls: maybe(
      calls,
      'calls to other services after the work of a request; they are made one after the other, and those in an inner list at once',
    ),
    calling: maybe(
      calling,
      'whether a request keeps its slot during its calls, like a thread for each request (`blocking`, the default), or releases it',
    ),
    'after-calls': maybe(time, 'further work of a request after its calls; none by default'),
  },
  [
    providerRule,
    onlyOnNodes,
    atMostOne(['needs', 'standby', 'protocol']),
    goesWith('calling', ['calls']),
    goesWith('after-calls', ['calls']),
    ...shardingRules,
    needMembers,
    presetDecides,
  ],
  { mtbf: failsByItself },
)

/** Without a setting a service needs any one member. */
const withNeeds: typeof service = {
  ...service,
  complete(tree) {
    const whole = withoutNodeKeys(service.complete(tree))
    if (!hasMembers(whole)) return withoutMemberKeys(whole)
    if (whole.kind !== 'map' || ['needs', 'standby', 'protocol'].some(key => entryOf(whole, key) !== undefined))
      return whole
    return withEntry(whole, 'needs', treeOf('any', whole.place))
  },
}

export const services = mapOf(
  'service',
  refine(withNeeds, (keys, _, reading) => withStore(keys, reading)),
)
export type ServiceEntry = ReturnType<typeof services.read>[number]
