import { type CodePage, errorPage, warningPage } from './page.js'

const on = (count: number, keys: string): string =>
  `nodes: { db: { count: ${count}, mtbf: 10d, mttr: 4h } }\nservices:\n  db: { on: db, ${keys} }`
const inTwoRegions = (level: string): string =>
  `regions: { east: {}, west: {} }\n${on(5, `protocol: { cassandra: { consistency: ${level} } }`).replace('count', 'spread: regions, count')}`
const kafka = 'protocol: { kafka: { release: 3.9, min.insync.replicas: 2 } }'

/** Problems of the presets of data stores. */
export const storePages: readonly CodePage[] = [
  errorPage(
    'S176',
    'a block `replication` that contradicts a preset',
    "The presets `kafka`, `mysql` and `cassandra`, and Patroni's synchronous mode, decide what a write waits for. A block beside them adds `lag`, `read-from` and `writes`. For other settings, use the product's keys, or replace the preset by `standby` and a whole block.",
    on(3, 'protocol: kafka, replication: { min-acks: 2 }'),
    on(3, `${kafka}, replication: { lag: 5ms }`),
  ),
  errorPage(
    'S177',
    'a `replication_factor` that does not fit the nodes',
    'A node holds at most one replica of a row. With more nodes than replicas, the data is divided, and `shards` says into how many pieces. Cassandra has one for each token, 16 for each node by default. `replicas` means the same as `replication_factor`, so one of them is enough.',
    on(6, 'protocol: { cassandra: { replication_factor: 3 } }'),
    on(6, 'protocol: { cassandra: { replication_factor: 3 } }, shards: 96'),
  ),
  errorPage(
    'S178',
    'a consistency level that counts by data centre',
    '`LOCAL_ONE`, `LOCAL_QUORUM` and `EACH_QUORUM` count the replicas in each data centre. The preset counts all replicas of its service, so it takes these levels only if all nodes are in one region.',
    inTwoRegions('LOCAL_QUORUM'),
    inTwoRegions('QUORUM'),
  ),
  errorPage(
    'S179',
    'a lag in bytes without a rate of writes',
    "Patroni's `maximum_lag_on_failover` counts bytes of WAL. The simulator knows for how long a replica has missed writes. `write-size` and the rate of writes convert the one to the other.",
    on(3, 'protocol: { patroni: { maximum_lag_on_failover: 1MiB, write-size: 1KiB } }'),
    on(3, 'protocol: { patroni: { maximum_lag_on_failover: 1MiB, write-size: 1KiB } }, replication: { writes: 100/s }'),
  ),
  warningPage(
    'S389',
    'remark',
    'a key of a product that changes nothing',
    'The product ignores this key unless another is set. Kafka ignores `min.insync.replicas` for a producer with `acks=1`. MySQL is asynchronous until semi-synchronous replication is enabled, and so is Patroni without `synchronous_mode`.',
    on(3, 'protocol: { kafka: { acks: 1, min.insync.replicas: 2 } }'),
    on(3, kafka),
  ),
  warningPage(
    'S390',
    'doubt',
    'a lag in bytes without the size of a write',
    "Patroni's `maximum_lag_on_failover` counts bytes of WAL, and is 1 MiB by default. Without `write-size`, a write is assumed to have 1 KiB, and a target must also hold with 8 KiB. Without a rate of writes, no replica is behind by any bytes.",
    on(3, 'protocol: { patroni: { maximum_lag_on_failover: 1MiB } }, replication: { writes: 100/s }'),
    on(3, 'protocol: { patroni: { maximum_lag_on_failover: 1MiB, write-size: 1KiB } }, replication: { writes: 100/s }'),
  ),
]
