import { type CodePage, errorPage, notePage, warningPage } from './page.js'

const db = 'nodes: { db: { count: 3, mtbf: 90d, mttr: 20m } }'
const runs = (protocol: string, nodes = db): string =>
  `${nodes}\nservices:\n  store:\n    on: db\n    protocol: ${protocol}`
const inZones = (...zones: string[]): string =>
  runs(
    '{ etcd: { release: 3.5 } }',
    `zones: { a: {}, b: {}, c: {} }\nnodes: { db: { count: 3, in: [${zones.join(', ')}], mtbf: 90d, mttr: 20m } }`,
  )

/** S26x: settings with which a product cannot work. */
export const presetErrorPages: readonly CodePage[] = [
  errorPage(
    'S260',
    'settings of a preset contradict each other',
    'The product would not start with these settings, or could never serve. The message names the rule.',
    runs('{ etcd: { release: 3.5, heartbeat-interval: 500ms } }'),
    runs('{ etcd: { release: 3.5, heartbeat-interval: 100ms } }'),
  ),
  errorPage(
    'S261',
    'a failover needs more votes than there are voters',
    'No failover could ever succeed. Sentinel needs the `quorum` and a majority of all sentinels that it has seen. Redis Cluster needs a majority of all masters, and the failed one cannot vote.',
    runs('{ redis-sentinel: { quorum: 4 } }'),
    runs('{ redis-sentinel: { quorum: 2 } }'),
  ),
  errorPage(
    'S264',
    'a release that is older than the preset knows',
    'The defaults and limits of this release were not read. A tool that writes YAML or JSON may have turned the number 1.30 into 1.3; give it the release in quotes.',
    runs('{ kubernetes-lease: { release: 1.3 } }'),
    runs('{ kubernetes-lease: { release: 1.30 } }'),
  ),
  errorPage(
    'S265',
    'a setting that the release does not have',
    'The product got this setting in a later release. An earlier one ignores it or does not start, so the results would not be those of your system.',
    runs('{ patroni: { release: 2.1, failsafe_mode: true } }'),
    runs('{ patroni: { release: 3.0, failsafe_mode: true } }'),
  ),
]

/** S33x: settings of a product that are known to disappoint. */
export const presetWarningPages: readonly CodePage[] = [
  warningPage(
    'S330',
    'remark',
    'a setting outside the recorded range',
    'A preset was compared with recordings of the real product, for some settings. With others it follows the same rules. Very short times also depend on scheduling delays, which are not part of a preset.',
    runs('{ redis-sentinel: { down-after: 100ms } }'),
    runs('{ redis-sentinel: { down-after: 5s } }'),
  ),
  warningPage(
    'S331',
    'remark',
    "Patroni's ttl is too short for its loop",
    'Patroni requires loop_wait + 2 × retry_timeout ≤ ttl. Otherwise the leader key can expire before a primary without a store has demoted itself. Then two members accept writes.',
    runs('{ patroni: { ttl: 25s } }'),
    runs('{ patroni: { ttl: 30s } }'),
  ),
  warningPage(
    'S332',
    'remark',
    'half of the voters in one zone',
    'The other zones have no majority, so no leader can be chosen while this zone is down. With two zones this is always true of one of them.',
    inZones('a', 'b'),
    inZones('a', 'b', 'c'),
  ),
  warningPage(
    'S333',
    'remark',
    'sentinels that are gone leave no tolerance',
    'A sentinel remembers every other one that it has seen, and needs the votes of a majority of them. Sentinels that were replaced under a new address raise this majority until `SENTINEL RESET`.',
    runs('{ redis-sentinel: { gone: 1 } }'),
    runs('{ redis-sentinel: { gone: 0 } }'),
  ),
  warningPage(
    'S334',
    'remark',
    'the product changes a setting',
    'This release does not take the value, and uses another. So does the preset. Patroni raises a `ttl` below 20s, and lowers `loop_wait` and then `retry_timeout` until they fit into the `ttl`.',
    runs('{ patroni: { release: 3.3, ttl: 25s } }'),
    runs('{ patroni: { release: 3.3, ttl: 30s } }'),
  ),
  warningPage(
    'S335',
    'doubt',
    'current releases behave differently',
    'The file names no `release`, so the preset takes its values as they are written, and has its own defaults. Current releases of the product change one of these values, refuse it, or have another default.',
    runs('{ patroni: { retry_timeout: 2s } }'),
    runs('{ patroni: { release: 3.0, retry_timeout: 2s } }'),
  ),
  warningPage(
    'S336',
    'remark',
    'a release that is newer than the preset knows',
    'The preset uses the defaults and limits of the last release that it knows. If the notes of your release name other defaults, write them as keys.',
    runs('{ patroni: { release: 40.0 } }'),
    runs('{ patroni: { release: 4.0 } }'),
  ),
]

const changesVoters = (members: string): string =>
  `horizon: 1m\n${runs('{ raft: { members: [db-1, db-2, db-3] } }', 'nodes: { db: { count: 4 } }')}
operations:\n  change: { at: 10s, service: store, members: [${members}] }`

const slowLinks = (by: string): string =>
  `horizon: 1h\n${runs('{ cassandra: { consistency: QUORUM } }', 'nodes: { db: { count: 3 } }')}
faults:\n  slow-links: { at: 10m, for: 30m, delay: { from: db, to: db, by: ${by} } }`

/** R54x: what the model of a protocol assumes. */
export const presetNotePages: readonly CodePage[] = [
  warningPage(
    'R540',
    'doubt',
    'a new member catches up at almost no cost',
    'A log has no size in the model, so a member that joins has all of it within a few round trips. A real one copies the data first, which can take hours. If another member fails in that time and the quorum needs the new one, nothing commits. A target passes only if it also holds with a copy of six hours. Write your time as `start` of the `process` of the spares, or as a `pause` of a member that an operation adds. If your member copies the data before it gets a vote, write `start: 0s`, and add the time to `after`.',
    changesVoters('db-1, db-2, db-4'),
    changesVoters('db-1, db-2'),
  ),
  notePage(
    'R541',
    'remark',
    'a restarted holder of a Lease has a new identity',
    'client-go takes the identity from its caller, and controller-runtime adds a new UUID at each start. The preset does the same, so a restarted holder waits for `lease-duration` like any candidate. A program that uses only the name of its pod continues at once, and is down for less time than the preset says.',
    `horizon: 1d\n${runs('{ kubernetes-lease: {} }')}`,
    `horizon: 1d\n${runs('{ etcd-lock: {} }')}`,
  ),
  warningPage(
    'R555',
    'doubt',
    'a fault or a call that the figures lack',
    'The product has a timeout or a reaction that its preset lacks, or a fault or a call has nothing to act on in the model, so the results for this service may be too good. A target on time or requests passes only if it also holds with the fault as a full outage, and one on data is inconclusive. The page of the preset lists its limits. To see the worst case, write the fault as a `partition` or a `crash`.',
    slowLinks('6s'),
    slowLinks('100ms'),
  ),
]
