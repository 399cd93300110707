/** What is not modelled, and what to write instead. The manual, `explain` and the hints of errors share it. */

export interface LeftOut {
  readonly topic: string
  /** The words under which people ask for it. */
  readonly names: readonly string[]
  /** In Markdown, with links from the folder `docs`. */
  readonly instead: string
}

// biome-ignore format: a table
const ROWS: readonly (readonly [topic: string, names: string, instead: string])[] = [
  ['N+1 capacity by CPU or memory', 'CPU usage, memory usage, CPU limits, capacity by CPU', 'write the number of nodes that carries your peak load as [`needs`](model/services.md#when-a-service-is-up), or add [requests](model/requests.md)'],
  ['bandwidth', 'bandwidth', 'give a link its [latency](model/faults.md#the-network), and a rebuild its `mttr`'],
  ['a witness in Raft, ZAB or a standby', 'witness, tiebreaker', '[Multi-Paxos](protocols/paxos.md#quorums) has witnesses, and [MongoDB](systems/mysql-mongodb.md#mongodb) arbiters'],
  ['Galera, Group Replication, Elasticsearch, RabbitMQ, CockroachDB', 'Galera, Group Replication, Elasticsearch, OpenSearch, RabbitMQ, CockroachDB, Percona XtraDB Cluster', 'write `needs: majority`, which has no failover time'],
  ['rate limits', 'rate limit, rate limiter, throttling', 'a [retry budget](model/calls.md#retry-budget) and a short `queue` limit the load too'],
  ['expiry of cached keys, and coalescing of misses', 'cache expiry, cache TTL, TTL, expires, serve stale, stale-while-revalidate, cache stampede, request coalescing, singleflight, stated hit rate', 'give the [cache](model/fallbacks.md#a-cache-before-a-database) fewer `entries` than there are `keys`, to get your hit rate. Every miss makes its own call'],
  ['circuit breakers that count slow calls', 'slow call rate, slow call threshold', 'a shorter `timeout` opens the [breaker](model/fallbacks.md#circuit-breakers) too, but fails those calls'],
  ["Envoy's limit of three parallel retries", 'max_retries, parallel retries, concurrent retries', 'a [retry budget](model/calls.md#retry-budget) is the nearest'],
  ['a server that fails its health checks on purpose before it stops', 'lame duck, lameduck', 'write a `restart` with `pre-stop`, and the time until detection as its `endpoint-lag`'],
  ['pooled connections that stay on a demoted primary', 'stale connection pool, demoted primary, old writer', 'add the lifetime of the connections to [`clients-learn`](model/failover.md#switchover)'],
  ['a read repair that blocks the read', 'read repair, blocking read repair, monotonic quorum reads', 'a [read of several replicas](model/replication.md#without-a-primary) is answered before it repairs them. Cassandra waits by default, which `nines check` can test in [a protocol of your own](protocols/own.md)'],
  ['the backlog of a message queue; jobs that wait in a broker while their workers are down', 'backlog, consumer lag, dead-letter queue, queue depth, jobs in a broker', '[the outages of its consumers](model/services.md#queues-and-asynchronous-work) say how late work is. For workers that are up but overloaded, see [worker-queue](../scenarios/worker-queue.yaml)'],
  ['DNS and its caches', 'DNS, DNS cache, DNS TTL', 'write DNS as a provider, and its time to live as the `promotion` of a [failover between regions](model/failover.md#failover-between-regions)'],
  ['attacks, Byzantine faults and corrupt data', 'attack, DDoS, Byzantine, PBFT, corrupt data, bit rot', 'write their outages in a [table of risks](model/releases.md#a-table-of-risks)'],
  ['rolling windows of an SLO', 'rolling window, sliding window', '`months-broken` counts fixed months'],
  ['repmgr', 'repmgr, pg_auto_failover', 'write a [`standby`](model/failover.md) with its timeout, and `replication`'],
  ['hashicorp/raft, as in Vault and Nomad', 'hashicorp/raft, Vault, Nomad', 'the preset [`consul`](systems/coordination.md#consul) is the nearest; `raft` has other timers'],
  ['SWIM and gossip', 'SWIM, gossip, memberlist, Serf', 'give a [failure detector](model/failover.md#failure-detectors) the time that your cluster needs to declare a member dead'],
  ['sloppy quorums', 'sloppy quorum, hinted handoff', 'write `needs: any` for the availability of writes. The figures for stale reads hold only for [strict quorums](model/replication.md#without-a-primary)'],
  ['Redlock', 'Redlock', 'write a [lock](systems/coordination.md#locks) in etcd or Consul for its availability. `nines check` can test the algorithm as [a protocol of your own](protocols/own.md)'],
  ['a key for each managed service', 'managed service, RDS, Aurora, DynamoDB, Cloud SQL, ElastiCache', 'write a [provider](model/providers.md#managed-services), with a figure from the table of SLAs'],
  ['reading from the primary after a write', 'read from the primary after a write, read after write, sticky reads', 'compare `read-from: any` in [`replication`](model/replication.md) with the default, which sends all reads to the primary. Yours lie in between'],
  ['WebSockets that reconnect at once', 'WebSocket, WebSockets', '[`connections`](model/balancers.md#connections) are the nearest, but each opens again only with its next request'],
  ['races of keep-alive timeouts', 'keep-alive timeout, idle timeout, keep-alive race', 'measure the share of reset requests, and write it as [`errors`](model/calls.md#errors-of-instances)'],
  ['faults that start or end on a condition, such as a primary that fences itself', 'conditional fault, triggered fault, fault on a condition, self-fencing', 'cannot be expressed. A fault starts at a time or at a rate. `nines check` can test such a rule in [a protocol of your own](protocols/own.md)'],
  ['rates that drift within a scenario', 'drifting rate, rate drift, time-varying failure rate, reliability growth', "[compare](guides/compare.md) today's rate with a worse one, or write [a range](model/values.md#ranges). For wear, write a Weibull `mtbf`"],
  ['a default share of common causes', 'default share of common causes, default beta factor', 'no share fits all systems. Write the domains that parts share, or [a fault with `hits`](model/releases.md#common-causes)'],
  ['priorities of a crew', 'crew priority, repair priority', 'give the urgent parts [a crew](model/on-call.md) of their own'],
  ['escalation chains', 'escalation, escalation chain, escalation policy', 'put the wait for a second person into the distribution of `detect`, as in `{ lognormal: { median: 5m, p99: 1h } }`'],
  ['imperfect repair', 'imperfect repair, minimal repair', 'a repaired part is as good as new, so take `mtbf` from parts that have been repaired'],
  ['renewal by age', 'renewal by age, age replacement, preventive replacement', 'take `mtbf` from parts that are replaced in this way, and write the replacement as [maintenance](model/faults.md#maintenance)'],
  ['proof tests; repairs at a common interval', 'proof test, test interval, inspection interval, periodic inspection, PFD, SIL', 'for a monthly test, write `repair: { detect: 0s..30d }`. That is too optimistic for redundant parts that are tested together. For a weekly visit, give a crew `hours`'],
  ['false failovers without a cause', 'false failover, false positive, spurious failover, shortest timeout', 'a detector errs only if something delays its heartbeats. Write [pauses or loss](model/faults.md), or the shortest timeout always wins'],
  ['failovers that fail, or clients that learn late, unless the file says so', 'failed failover, failover success, stale clients, client discovery, catch-up time', 'by default every failover works, and a member catches up and clients learn at once. Give the [`standby`](model/failover.md) `fails`, `resync` and `clients-learn`'],
  ['the CPU and memory of pods', 'resource requests, pod resources, pending pods, insufficient CPU', 'the pods of a lost node always find room, and the scheduler always spreads them. Limit the room with [`max-pods`](systems/kubernetes.md)'],
  ['probes that ask a dependency', 'deep health check, deep probe, probe of a dependency', 'a probe or a health check sees only its own member. [Let the faults of the dependency name the members too](systems/clients.md#a-health-check-that-asks-the-database)'],
  ['a bad release that passes its probes', 'undetected bad release, silent bad release', 'a probe stops every `bad-release`. Write such a release as a fault with [`errors`](model/releases.md)'],
  ['damage to a backup', 'lost backup, corrupt backup, backup in the same region, ransomware', 'no fault strikes a `backup`, also where a region is erased. If yours is in that region, run the file without it too'],
  ['event trees', 'event tree', 'write each branch that ends in an outage as a fault, with the rate of the first event times the chance of the branch'],
  ['Terraform and CloudFormation', 'Terraform, OpenTofu, CloudFormation, Pulumi', 'they have no failure rates, and few dependencies. [Import](guides/import.md) manifests or traces, and add what you rent as [providers](model/providers.md)'],
  ["graphs of services without traces, such as Jaeger's dependencies or the metrics of a service mesh", 'service graph, Jaeger dependencies, service mesh metrics, Kiali', 'they do not say which requests need a service. Import [traces](guides/traces.md), or write `depends-on` by hand'],
]

export const leftOut: readonly LeftOut[] = ROWS.map(([topic, names, instead]) => ({
  topic,
  names: names.split(', '),
  instead,
}))
