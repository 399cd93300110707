import { type CodePage, errorPage, warningPage } from './page.js'

const db = 'nodes: { db: { count: 3, mtbf: 90d, mttr: 20m } }'
const runs = (protocol: string, nodes = db): string =>
  `${nodes}\nservices:\n  store:\n    on: db\n    protocol: ${protocol}`
const inZones = (...zones: string[]): string =>
  runs(
    'etcd',
    `zones: { a: {}, b: {}, c: {} }\nnodes: { db: { count: 3, in: [${zones.join(', ')}], mtbf: 90d, mttr: 20m } }`,
  )

/** S26x: settings with which a product cannot work. */
export const presetErrorPages: readonly CodePage[] = [
  errorPage(
    'S260',
    'settings of a preset contradict each other',
    'The product would not start with these settings, or could never serve. The message names the rule.',
    runs('{ etcd: { heartbeat-interval: 500ms } }'),
    runs('{ etcd: { heartbeat-interval: 100ms } }'),
  ),
  errorPage(
    'S261',
    'a failover needs more votes than there are voters',
    'No failover could ever succeed. Sentinel needs the `quorum` and a majority of all sentinels that it has seen. Redis Cluster needs a majority of all masters, and the failed one cannot vote.',
    runs('{ redis-sentinel: { quorum: 4 } }'),
    runs('{ redis-sentinel: { quorum: 2 } }'),
  ),
]

/** S33x: settings of a product that are known to disappoint. */
export const presetWarningPages: readonly CodePage[] = [
  warningPage(
    'S330',
    'a setting outside the recorded range',
    'A preset was compared with recordings of the real product, for some settings. With others it follows the same rules. Very short times also depend on scheduling delays, which are not part of a preset.',
    runs('{ redis-sentinel: { down-after: 100ms } }'),
    runs('{ redis-sentinel: { down-after: 5s } }'),
  ),
  warningPage(
    'S331',
    "Patroni's ttl is too short for its loop",
    'Patroni requires loop_wait + 2 × retry_timeout ≤ ttl. Otherwise the leader key can expire before a primary without a store has demoted itself. Then two members accept writes.',
    runs('{ patroni: { ttl: 25s } }'),
    runs('{ patroni: { ttl: 30s } }'),
  ),
  warningPage(
    'S332',
    'half of the voters in one zone',
    'The other zones have no majority, so no leader can be chosen while this zone is down. With two zones this is always true of one of them.',
    inZones('a', 'b'),
    inZones('a', 'b', 'c'),
  ),
  warningPage(
    'S333',
    'sentinels that are gone leave no tolerance',
    'A sentinel remembers every other one that it has seen, and needs the votes of a majority of them. Sentinels that were replaced under a new address raise this majority until `SENTINEL RESET`.',
    runs('{ redis-sentinel: { gone: 1 } }'),
    runs('{ redis-sentinel: { gone: 0 } }'),
  ),
]
