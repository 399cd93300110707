// For each key that takes a distribution, a small system in which a rare value of that key decides a target.
import { parse, stringify } from 'yaml'
import { merged, withKey } from './schema-keys.js'

/**
 * A trial draws the key about once. 20 trials then miss a chance of 3% in more than half of all runs, although its
 * value makes up most of the downtime.
 */
const DEFAULTS = { usual: '2s', rare: '5h', chance: 3, trials: 20, manyTrials: 600, metric: 'availability(x)' }
const BASE = '{ horizon: 6h, nodes: { x: {} }, services: { x: { on: x } } }'

/** Each request or message draws the key, and its rare value holds up all that come after it. */
const EACH_REQUEST = { usual: '10ms', rare: '10m', chance: 0.03, trials: 5, metric: 'request-availability(x)' }
const REQUESTS = `{ horizon: 10m, services: { x: { concurrency: 1 } },
  workload: { x: { to: x, arrivals: 0.5/s, service: { constant: 10ms }, timeout: 2s } } }`
/** A change draws the key once, and requests fail until it has passed. */
const FOR_REQUESTS = { usual: '100ms', rare: '10m', metric: 'request-availability(x)' }
/** For a time between faults it is the short values that do harm. */
const BETWEEN = { usual: '100y', rare: '10m', heavy: '{ weibull: { shape: 0.5, scale: 100d } }' }
const EACH_MESSAGE = { usual: '1ms', rare: '10m', chance: 0.003, trials: 5, manyTrials: 200 }

const failing = '{ mtbf: 6h, mttr: { constant: 1s } }'
const seldom = '{ mtbf: 6h, mttr: { constant: 5h } }'
const fault = (effect, length = '1s') => `{ faults: { x: { at: 1m, for: ${length}, ${effect} } } }`
const operation = order => `{ operations: { x: { at: 1m, ${order} } } }`
const service = keys => `{ services: { x: { ${keys} } } }`
const pods = (kind, keys = 'replicas: 1') =>
  `{ kubernetes: { ${kind}: { p: { on: x, ${keys} } } }, services: { x: { on: p } } }`
const two = '{ nodes: { x: { count: 2 } } }'
const three = '{ nodes: { x: { count: 3 } } }'

const withStore = '{ store: other }'
const PROTOCOL_NEEDS = {
  'redis-sentinel': '{ sentinels: other, down-after-milliseconds: 1000 }',
  'redis-cluster': '{ other-masters: other }',
  patroni: withStore,
  'consul-lock': withStore,
  'etcd-lock': withStore,
  'kubernetes-lease': withStore,
}
const protocol = name => `{ nodes: { x: { count: 3 }${name in PROTOCOL_NEEDS ? ', other: { count: 3 }' : ''} },
  services: { x: { protocol: { ${name}: ${PROTOCOL_NEEDS[name] ?? '{}'} } } } }`
const standby = [two, service('standby: {}')]
const failover = fault('crash-leader: x', '6h')
/** The first member is back long before the second fails. */
const inTurn = '{ faults: { x: { at: 1m, for: 2m, crash: x-1 }, next: { at: 10m, for: 6h, crash: x-2 } } }'
/** A warning that comes in time saves a failover of two hours. */
const slowFailover =
  '{ nodes: { other: {} }, services: { x: { on: [x, other], standby: { promotion: 2h, hand-over: 1s } } } }'
const warned = '{ mtbf: 6h, mttr: { constant: 3h }, warning: { share: 100% } }'
const TOO_SHORT = { usual: '1m', rare: '1ms', heavy: '{ weibull: { shape: 0.5, scale: 10m } }' }
const raft = service('protocol: { raft: { election-timeout: 1s..2s, heartbeat: 500ms } }')

/** The first row whose pattern matches gives the parts of the file, and what differs from `DEFAULTS`. */
const SYSTEMS = [
  [
    /^(regions|zones|racks|domains)\.\*\.mtbf/,
    ([, kind]) => [`{ ${kind}: { x: ${seldom} }, nodes: { x: { in: x } } }`],
    BETWEEN,
  ],
  [
    /^(regions|zones|racks|domains)\.\*\.failures.*mtbf/,
    ([, kind]) => [`{ ${kind}: { x: { failures: { x: ${seldom} } } }, nodes: { x: { in: x } } }`],
    BETWEEN,
  ],
  [
    /^(regions|zones|racks|domains)\.\*\.failures/,
    ([, kind]) => [`{ ${kind}: { x: { failures: { x: ${failing} } } }, nodes: { x: { in: x } } }`],
  ],
  [/^(regions|zones|racks|domains)/, ([, kind]) => [`{ ${kind}: { x: ${failing} }, nodes: { x: { in: x } } }`]],

  [/^network\.clients/, () => [REQUESTS], EACH_REQUEST],
  [/^network\.default/, () => ['{ horizon: 10m }', three, raft], EACH_MESSAGE],
  [
    /^network\.links/,
    () => [
      '{ horizon: 10m, zones: { a: {}, b: {} }, network: { links: [{ between: [a, b] }] } }',
      '{ nodes: { x: { count: 2, in: [a, b] } } }',
      raft,
    ],
    EACH_MESSAGE,
  ],
  [/^crews.*off-hours/, () => ['{ crews: { x: { hours: Mon-Fri 08:00-18:00 } } }', fault('crash: x, crew: x')]],
  [/^crews/, () => [fault('crash: x, crew: x')]],

  [/^nodes\.\*\.mtbf/, () => [`{ nodes: { x: ${seldom} } }`], BETWEEN],
  [/^nodes\.\*\.failures.*mtbf/, () => [`{ nodes: { x: { failures: { x: ${seldom} } } } }`], BETWEEN],
  [/^nodes\.\*\.warning/, () => [slowFailover, `{ nodes: { x: ${warned} } }`], TOO_SHORT],
  [
    /^nodes\.\*\.failures.*warning/,
    () => [slowFailover, `{ nodes: { x: { failures: { x: ${warned} } } } }`],
    TOO_SHORT,
  ],
  [/^nodes\.\*\.failures/, () => [`{ nodes: { x: { failures: { x: ${failing} } } } }`]],
  [/^nodes\.\*\.(mttr|repair)/, () => [`{ nodes: { x: ${failing} } }`]],
  [/^nodes.*restock/, () => [`{ nodes: { x: ${failing} } }`, '{ nodes: { x: { spares: { count: 0 } } } }']],
  [/^nodes.*boot/, () => [fault('crash: x')]],
  [/^nodes.*process\.start/, () => [fault('kill-process: x')]],
  [/^nodes.*shutdown/, () => [operation('service: x, restart: {}'), '{ nodes: { x: { process: { grace: 6h } } } }']],
  [
    /^nodes.*stall-every/,
    () => [...standby, service('replication: { acks: 2 }'), '{ nodes: { x: { disk: { stall: 5h } } } }'],
    BETWEEN,
  ],
  [
    /^nodes.*stall$/,
    () => [two, raft, fault('crash-leader: x'), '{ nodes: { x: { disk: { stall-every: { constant: 50s } } } } }'],
    { usual: '1ms' },
  ],
  [/^nodes.*sync/, () => [two, raft, fault('crash-leader: x')], { usual: '1ms', chance: 0.5 }],
  [/^nodes.*timer-slack/, () => [...standby, failover], { usual: '1ms' }],

  [
    /^kubernetes\.endpoint-lag/,
    () => [
      REQUESTS,
      pods('deployments'),
      fault('kill-process: p'),
      '{ kubernetes: { deployments: { p: { start: 0s } } } }',
    ],
    { ...FOR_REQUESTS, chance: 6 },
  ],
  [
    /^kubernetes\.(delete-lost-node|pod-gc)/,
    () => [
      two,
      pods('stateful-sets'),
      '{ kubernetes: { delete-lost-node: 1s, pod-gc: 1s } }',
      fault('crash: x-1', '6h'),
    ],
  ],
  [/^kubernetes\.([\w-]+)\.\*\.start/, ([, kind]) => [pods(kind), fault('kill-process: p')]],
  [
    /^kubernetes\.([\w-]+)\.\*\.shutdown/,
    ([, kind]) => [pods(kind, 'replicas: 1, termination-grace-period: 6h'), fault('stop-process: p')],
  ],
  [
    /^kubernetes\.([\w-]+).*mtbf/,
    ([, kind]) => [pods(kind, 'replicas: 1, failures: { x: { for: 5h, effect: hang-process } }')],
    BETWEEN,
  ],
  [
    /^kubernetes\.([\w-]+).*for/,
    ([, kind]) => [pods(kind, 'replicas: 1, failures: { x: { mtbf: 6h, effect: hang-process } }')],
  ],

  [/^services\.\*\.mttr/, () => ['{ nodes: null }', service('on: null, availability: 97%')], { usual: '2s' }],
  [/standby\.resync/, () => [...standby, service('standby: { stale: refuse }'), inTurn]],
  [/standby\.hand-over/, () => [...standby, operation('service: x, transfer: x-2')]],
  [/standby/, () => [...standby, failover]],
  [/mysql\.resync/, () => [protocol('mysql'), two, service('protocol: { mysql: { stale: refuse } }'), inTurn]],
  [/mysql\.hand-over/, () => [protocol('mysql'), operation('service: x, transfer: x-2')]],
  [/protocol\.([\w-]+)\.resync/, ([, name]) => [protocol(name), two, inTurn]],
  [
    /redis-cluster\.load/,
    () => [protocol('redis-cluster'), '{ nodes: { x: { count: 1 } } }', fault('kill-process: x', '100ms')],
  ],
  [/kubernetes-lease\.demotion/, () => [protocol('kubernetes-lease'), operation('service: x, transfer: x-2')]],
  [
    /zookeeper\.promotion/,
    () => [protocol('zookeeper'), service('protocol: { zookeeper: { initLimit: 1000 } }'), failover],
  ],
  [
    /\.paxos\.backoff/,
    () => [protocol('paxos'), two, fault('crash-leader: x')],
    {
      usual: '0ms..100ms',
      chance: 10,
      heavy: '{ truncated: { high: 1d, law: { lognormal: { median: 50ms, p99: 1y } } } }',
    },
  ],
  [/protocol\.([\w-]+)\.load/, ([, name]) => [protocol(name), fault('kill-leader: x', '100ms')]],
  [/protocol\.([\w-]+)\.recovery/, ([, name]) => [protocol(name), fault('kill-leader: x')]],
  [/protocol\.([\w-]+)\.demotion/, ([, name]) => [protocol(name), fault('stop-leader: x', '6h')]],
  [
    /view-timeout/,
    () => [protocol('vsr'), '{ horizon: 10m }', fault('crash-leader: x', '10m')],
    {
      usual: '1s..2s',
      rare: '10m',
      chance: 20,
      heavy: '{ shifted: { by: 1s, law: { lognormal: { median: 1s, p99: 1h } } } }',
    },
  ],
  [
    /protocol\.([\w-]+)\.[\w-]+-timeout/,
    ([, name]) => [protocol(name), '{ horizon: 10m }', two, fault('crash-leader: x')],
    {
      usual: '1s..2s',
      rare: '10m',
      chance: 20,
      heavy: '{ shifted: { by: 1s, law: { lognormal: { median: 1s, p99: 1h } } } }',
    },
  ],
  [/protocol\.([\w-]+)/, ([, name]) => [protocol(name), failover]],
  [/replication\.fall-back/, () => [...standby, service('replication: { acks: 2 }'), fault('crash: x-2', '6h')]],
  [
    /replication\.lag/,
    () => [
      ...standby,
      service('replication: { writes: 1/s }'),
      '{ faults: { x: { at: 5h, for: 1h, crash-leader: x } } }',
    ],
    { metric: 'lost-writes(x)' },
  ],
  [/backup\.restore/, () => [service('backup: { every: 1d }'), fault('erase: x')]],
  [
    /health-check\.work/,
    () => [REQUESTS, service('balancer: { health-check: { haproxy: { inter: 1m, fall: 1, rise: 5 } } }')],
    { ...EACH_REQUEST, chance: 0.5 },
  ],
  [
    /cache\.miss/,
    () => [REQUESTS, service('cache: { entries: 1 }'), '{ workload: { x: { keys: { uniform: 1000 } } } }'],
    EACH_REQUEST,
  ],
  [/calls\.\*\.\*/, () => [REQUESTS, CALLED, service('calls: [[{ to: called }]]')], EACH_REQUEST],
  [/calls\.\*/, () => [REQUESTS, CALLED, service('calls: [{ to: called }]')], EACH_REQUEST],
  [/calls/, () => [REQUESTS, CALLED, service('calls: { to: called }')], EACH_REQUEST],
  [/service-time/, () => [REQUESTS], EACH_REQUEST],

  [
    /clients\.think/,
    () => [REQUESTS, '{ workload: { x: { arrivals: { clients: { count: 1 } } } } }'],
    { ...EACH_REQUEST, usual: '2s', chance: 0.05, metric: 'goodput(x)', offered: 0.5 },
  ],
  [/classes/, () => [REQUESTS, '{ workload: { x: { classes: { x: { share: 100% } } } } }'], EACH_REQUEST],
  [/^workload\.\*\.service/, () => [REQUESTS], EACH_REQUEST],
  [
    /connections\.lifetime/,
    () => [
      REQUESTS,
      two,
      '{ workload: { x: { connections: { count: 1, dead-after: never } } } }',
      fault('pause: x-1', '10m'),
      service('balancer: { health-check: { envoy: { interval: 1s, timeout: 1s } } }'),
    ],
    { ...FOR_REQUESTS, usual: '2s', chance: 0.1 },
  ],
  [
    /dead-after/,
    () => [
      REQUESTS,
      two,
      '{ workload: { x: { connections: { count: 1 } } } }',
      fault('pause: x-1', '10m'),
      service('balancer: { health-check: { envoy: { interval: 1s, timeout: 1s } } }'),
    ],
    { ...FOR_REQUESTS, usual: '2s', chance: 6 },
  ],

  [/^faults\.\*\.(every|mtbf)/, () => ['{ faults: { x: { for: 5h, crash: x } } }'], BETWEEN],
  [
    /^faults.*noticed/,
    () => [
      service('backup: { every: 1m, restore: 1s, writes: 1/s }'),
      '{ faults: { x: { mtbf: 6h, for: 1s, erase: x } } }',
    ],
    { metric: 'lost-writes(x)' },
  ],
  [
    /^faults.*delay/,
    () => ['{ horizon: 10m }', two, raft, fault('delay: { between: [x-1, x-2] }', '10m')],
    EACH_MESSAGE,
  ],
  [/^faults/, () => [fault('crash: x')]],
  [/^operations\.\*\.every/, () => ['{ operations: { x: { service: x, restart: { down: 5h } } } }'], BETWEEN],
  [/restart\.endpoint-lag/, () => [REQUESTS, operation('service: x, restart: {}')], FOR_REQUESTS],
  [/restart\.down/, () => [operation('service: x, restart: {}')]],
  [/drain-nodes/, () => [pods('deployments'), operation('drain-nodes: { nodes: x }')]],
]
const CALLED = '{ nodes: { other: {} }, services: { called: { on: other, concurrency: 1 } } }'

export const FORMS = ['mixture', 'heavy tail']

/** A system for a key. `fileWith` gives its text for a value of the key. Undefined if no row knows the key. */
export function systemFor(key) {
  const row = SYSTEMS.find(([pattern]) => pattern.test(key))
  if (row === undefined) return undefined
  const [pattern, partsFor, own] = row
  const settings = { ...DEFAULTS, ...own }
  const { usual, rare, chance } = settings
  const parts = [BASE, ...partsFor(key.match(pattern))]
  const tail = `{ truncated: { high: 1y, law: { lognormal: { median: ${usual}, p99: ${rare} } } } }`
  return {
    ...settings,
    values: {
      usual: usual.includes('..') ? usual : `{ constant: ${usual} }`,
      mixture: `{ mixture: [{ weight: ${100 - chance}%, law: ${usual} }, { weight: ${chance}%, law: ${rare} }] }`,
      'heavy tail': settings.heavy ?? `{ shifted: { by: ${usual}, law: ${tail} } }`,
    },
    fileWith: value => stringify(withKey(parts.map(part => parse(part)).reduce(merged), key, parse(value))),
  }
}
