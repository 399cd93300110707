import { type CodePage, errorPage, warningPage } from './page.js'

const three = 'nodes: { db: { count: 3, mtbf: 10d, mttr: 4h } }\nservices:\n'
const withPrimary = (block: string): string => `${three}  db: { on: db, standby: {}, replication: { ${block} } }`
const withoutPrimary = (block: string): string => `${three}  db: { on: db, replication: { ${block} } }`
const paused = '\nfaults: { gc: { mtbf: 1d, for: 5s, pause: db-2 } }'
const writing = (keys: string): string =>
  `${withoutPrimary('acks: 1')}\nworkload: { users: { to: db, arrivals: 10/s${keys} } }\nexpect: ["conflicts(db) <= 100"]`
const stacks = `${three}  east: { on: db-1 }\n  west: { on: db-2 }\n`

/** Problems of the block `replication`. */
export const replicationPages: readonly CodePage[] = [
  errorPage(
    'S149',
    'a service that cannot replicate',
    'On pods, between services, and under a protocol, one member must take the writes. At most 31 members can each hold all data; larger clusters have `shards` and `replicas`.',
    `${stacks}  db: { of: [east, west], replication: { lag: 1s } }`,
    `${stacks}  db: { of: [east, west], standby: {}, replication: { lag: 1s } }`,
  ),
  errorPage(
    'S150',
    'more copies than members',
    "`acks`, `min-acks` and `read-from` count members, the primary included. With `shards` they count the replicas of one shard. Sentinels and the members of a lock's store hold no data.",
    withPrimary('acks: 4'),
    withPrimary('acks: 3'),
  ),
  errorPage(
    'S151',
    '`min-acks` above `acks`',
    '`min-acks` is the number of copies at which a fall-back stops. It never makes a write wait for more than `acks`. Kafka also ignores `min.insync.replicas` for a producer with `acks=1`.',
    withPrimary('acks: 1, fall-back: 30s, min-acks: 2'),
    withPrimary('acks: all, fall-back: 30s, min-acks: 2'),
  ),
  errorPage(
    'S152',
    'a key for the other kind of replication',
    'A service with a `standby` or a `protocol` has a primary. Its replicas catch up from the primary, so it has no `hints`. In any other service every member takes writes. It has no in-sync set, so it has no `fall-back`, `min-acks` or `awaits`.',
    withPrimary('acks: 2, hints: 3h'),
    withoutPrimary('acks: 2, read-from: 2, hints: 3h'),
  ),
  warningPage(
    'S370',
    'remark',
    '`acks: all` that may mean one copy',
    '`all` waits for the members that are in sync, and the fall-back removes silent ones. With `min-acks: 1` the primary can be the only one left. Writes then succeed with a single copy, and its failure loses them or stops the service.',
    withPrimary('acks: all, fall-back: 30s, min-acks: 1'),
    withPrimary('acks: all, fall-back: 30s, min-acks: 2'),
  ),
  warningPage(
    'S371',
    'remark',
    'quorums that do not overlap',
    'A read is sure to meet the last acknowledged write only if `acks` + `read-from` is more than the number of copies. After a fall-back, `min-acks` counts. If stale reads are acceptable, give `stale-reads` a target above zero; that ends this warning.',
    withoutPrimary('acks: majority, read-from: any'),
    withoutPrimary('acks: majority, read-from: majority'),
  ),
  warningPage(
    'S372',
    'doubt',
    'a fall-back shorter than a pause or the lag',
    'A replica that is silent for longer than `fall-back` is no longer awaited. If a usual pause or stall is that long, the service often has fewer copies than `acks`, and no client sees an error. That is simulated, and leaves no target open. A `lag` that long drops a real replica too, but the model keeps it in sync. So targets on lost writes and stale reads stay open, and those on downtime if the service needs a replica that is in sync. The warning allows for one late write in ten thousand.',
    `${withPrimary('acks: 2, fall-back: 1s')}${paused}`,
    `${withPrimary('acks: 2, fall-back: 10s')}${paused}`,
  ),
  warningPage(
    'S373',
    'doubt',
    'a key of the fall-back that changes nothing',
    '`fall-back` is the time after which an awaited replica is dropped, and `min-acks` limits how many are. With `acks: 1` no replica is awaited, so the figures lack the stalls of writes. Without `fall-back` none is dropped, so they lack the writes that are lost afterwards. Those targets stay open, unless a variant of the file has the missing key.',
    withPrimary('acks: all, min-acks: 2'),
    withPrimary('acks: all, min-acks: 2, fall-back: 30s'),
  ),
  warningPage(
    'S374',
    'remark',
    'all writes have the same key',
    'A workload without `keys` has one key, and so have the `writes` of `replication`. Without a primary, two writes of a key conflict if they cross on their way to the replicas. With one key that happens all the time, and `lost-writes` and `conflicts` are far above those of a real store.',
    writing(''),
    writing(', keys: { uniform: 1000000 }'),
  ),
]
