import { type CodePage, errorPage, notePage, warningPage } from './page.js'

const pair = (keys: string): string =>
  `nodes: { db: { count: 2, mtbf: 10d, mttr: 4h } }\nservices:\n  db: { on: db, standby: {}${keys} }\nexpect: ["lost-writes(db) <= 1000"]`

const reads = (keys: string): string => pair(keys).replace('lost-writes(db) <= 1000', 'availability(db, reads) >= 99%')

const replicated =
  'horizon: 30d\ntrials: 10\nnodes: { db: { count: 2, mtbf: 10d, mttr: 4h } }\nservices:\n  db: { on: db, standby: {}, replication: { lag: 1s } }'

const synchronous = (loss: string): string =>
  `horizon: 10m\ntrials: 10\nnodes: { db: { count: 2 } }\nservices:\n  db: { on: db, standby: { detector: { timeout: 5m } }, replication: { acks: 2, fall-back: 1s } }\nfaults:\n  link: { at: 1m, for: 2m, loss: { between: [db-1, db-2], probability: ${loss} } }\nexpect: ["availability(db) >= 90%"]`

/** Problems of targets on data. */
export const dataTargetPages: readonly CodePage[] = [
  notePage(
    'R487',
    'doubt',
    'requests were left out',
    'A scenario with `replication` and no target on requests runs without them if they are more than 2 million in the `trials` of the file. Availability, lost writes, conflicts and stale reads follow from their rates. The result has no latencies and no failed requests. A target on time stays open if requests must fail even in an idle system, as when their work outlasts their timeout. `--traffic sampled` simulates a sample of the requests, and `--traffic full` all of them.',
    `${replicated}\nworkload: { users: { to: db, arrivals: 200/s } }`,
    replicated,
  ),
  notePage(
    'R494',
    'doubt',
    'waits for replicas are estimated',
    'Enough members may be up while writes still wait: until the `fall-back`, while a member that has returned is in its `resync`, or for the last member in sync. Formulas add these waits for one fault at a time, and count them with the failovers. The verdict uses their bounds. `nines run` simulates them.',
    pair(', replication: { acks: 2, fall-back: 10s, writes: 10/s }'),
    pair(', replication: { acks: 2, writes: 10/s }'),
  ),
  warningPage(
    'R516',
    'doubt',
    'trials leave out something that replicas do',
    'Trials show a replica that always answers too late. They do not show one that is late by chance, after lost messages or a random delay. They also begin with equal replicas, of which none is in its `resync`. A target passes only if it also holds with the most that these can add. A longer horizon makes the start count less. To decide the worst case of a bad link, write it as a `partition` or a constant `delay`.',
    synchronous('80%'),
    synchronous('1%'),
  ),
  errorPage(
    'S165',
    'a metric of data on a service that keeps none',
    '`lost-writes`, `data-loss`, `conflicts` and `stale-reads` need a service with `replication`. A target implies that block for a replicated log, which waits for a majority, and for Sentinel, Redis Cluster and Patroni, which wait for no replica.',
    pair(''),
    pair(', replication: { lag: 1s, writes: 10/s }'),
  ),
  errorPage(
    'S174',
    'a target on reads that its subject cannot have',
    '`availability(db)` is that of writes, and so is `availability(db, writes)`. `availability(db, reads)` counts the time in which the members that `read-from` names can answer. Only a service with `replication` has such reads. The word also fits `nines`, `downtime`, and the number and the lengths of outages.',
    reads(''),
    reads(', replication: { read-from: any }'),
  ),
  errorPage(
    'S166',
    'a metric of data without writes or reads',
    'Lost writes, conflicts and stale reads follow from the rate of writes. It comes from the workloads of the service, or from `writes` in its `replication`. With a primary, `data-loss` and `lost-writes(db) <= 0` need no rate. `stale-reads` also needs a workload with `reads`.',
    pair(', replication: { lag: 1s }'),
    pair(', replication: { lag: 1s, writes: 10/s }'),
  ),
]
