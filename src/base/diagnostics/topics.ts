/** What the product has, under the words that people use for it. The manual, `explain` and the hints of errors share it. */

export interface Topic {
  readonly names: readonly string[]
  /** The keys for it, in Markdown. */
  readonly write: string
  readonly title: string
  /** Its page, from the folder `docs`. */
  readonly page: string
  /** The name of a shipped scenario, or empty. */
  readonly example: string
  /** The metric of a target on it, if it has one. */
  readonly metric: string | undefined
}

// biome-ignore format: a table
const ROWS: readonly (readonly [names: string, write: string, title: string, page: string, example: string, metric?: string])[] = [
  ['redundancy, fault tolerance, high availability, HA', 'a `count` of nodes, and how many the service `needs`', 'Services', 'model/services.md#when-a-service-is-up', 'web-shop'],
  ['failover, automatic recovery, heartbeat, failure detector', '`standby` with its `detector`', 'Failover', 'model/failover.md', 'active-standby'],
  ['failover time, time to fail over', '`promotion` and `detector` of a `standby` set it, and the target `failover` limits it', 'Failover', 'model/failover.md', 'active-standby', 'failover'],
  ['manual recovery, manual failover', '`manual` of a `standby`, or a `crew`', 'On call', 'model/on-call.md', 'one-technician-or-two'],
  ['preventive failover, preemptive failover', 'a `warning` before a crash', 'Failover', 'model/failover.md', 'false-alarms'],
  ['virtual IP, keepalived, VRRP, MySQL, nginx', '`protocol: keepalived`, `protocol: mysql`', 'Real systems', 'systems/README.md', 'nginx-keepalived-mysql'],
  ['monitoring, alerting, alerts, alert rules, burn rate', 'an alert rule in `detectors`', 'Prometheus', 'guides/prometheus.md', 'which-alert-pages'],
  ['load balancing, round robin, least connections, random distribution, load balancer', '`balancer`', 'Balancers', 'model/balancers.md#policies', 'balancers'],
  ['weighted distribution, weighted round robin, weights', 'a `weight` for each server', 'Balancers', 'model/balancers.md#policies', 'nginx-keepalived-mysql'],
  ['hash, consistent hashing, hash ring', 'a hashing `balancer`, with `keys` and a `cache`', 'Balancers', 'model/balancers.md#policies', 'consistent-hashing'],
  ['sticky sessions, session affinity, stickiness, cookie, stick table', '`sticky` of a `balancer`', 'Sticky sessions', 'model/balancers.md#sticky-sessions', 'sticky-sessions'],
  ['sidecar, service mesh, client-side load balancing, worker processes', '`instances` of a `balancer`', 'Many balancers', 'model/balancers.md#many-balancers', 'sidecars'],
  ['virtual nodes, vnodes', '`points` of the balancer `ring`', 'Balancers', 'model/balancers.md#policies', 'consistent-hashing'],
  ['health check, outlier detection, ejection', '`health-check` of a `balancer`', 'Health checks', 'model/balancers.md#health-checks', 'haproxy-or-nginx'],
  ['probe interval, readiness probe, liveness probe', '`period` of a probe of pods, or the `health-check` of a `balancer`', 'Kubernetes', 'systems/kubernetes.md#failures-of-a-container', 'careful-rollout'],
  ['connection draining, deregistration delay, graceful shutdown', '`pre-stop` and `endpoint-lag` of a `restart`, or the operation `drain`', 'Drains', 'model/balancers.md#drains-and-weights', 'careful-rollout'],
  ['gRPC, HTTP/2, keep-alive, keepalive, long-lived connections, persistent connections, sticky connections, layer 4', '`connections` of a workload', 'Connections', 'model/balancers.md#connections', 'grpc-scale-out'],
  ['connection pool, database pool, pool timeout, statement timeout', '`concurrency` with a long `queue`, or `maxconn` with `queue-timeout`; through a balancer, `connections` of a workload', 'A database pool', 'systems/clients.md#a-database-pool', ''],
  ['PgBouncer, connection pooler', 'a `circuit-breaker` on the call', 'PgBouncer', 'systems/clients.md#pgbouncer', ''],
  ['ioredis, offline queue', 'a `hang-process` in place of a kill', 'A client with an offline queue', 'systems/clients.md#a-client-with-an-offline-queue', ''],
  ['undici, axios, client library', '`timeout`, `deadline` and `retries` of a call', 'A client that does not retry timeouts', 'systems/clients.md#a-client-that-does-not-retry-timeouts', ''],
  ['spot, spot nodes, spot instances, preemptible', 'a short `mtbf` with a `warning`, and a fault for all of them', 'Spot nodes', 'systems/clients.md#spot-nodes', ''],
  ['ReadWriteOnce, volume attachment, multi-attach', '`access` of a Deployment', 'Where pods can run', 'systems/kubernetes.md#where-pods-can-run', ''],
  ['maximum connection age, max connection age, connection lifetime', '`lifetime` of `connections`', 'Connections', 'model/balancers.md#connections', 'grpc-scale-out'],
  ['switchover, planned failover, patching, patch night, OS updates', '`hand-over` of a `standby`, with a `restart` or a `transfer`', 'Switchover', 'model/failover.md#switchover', 'patch-night'],
  ['leader election, Raft', '`protocol: raft`', 'Elections', 'model/failover.md#elections', 'raft-three-or-five'],
  ['Paxos, distributed lock', '`protocol: paxos`, or a lock in etcd or Consul', 'Elections', 'model/failover.md#elections', 'lock-service'],
  ['ZooKeeper, ZAB', '`protocol: zookeeper`', 'Coordination', 'systems/coordination.md', 'zookeeper-sync-limit'],
  ['Consul, service discovery', '`protocol: consul`, in the `depends-on` of its clients', 'Consul', 'systems/coordination.md#consul', 'consul'],
  ['Redis Cluster', '`protocol: redis-cluster`', 'Redis Cluster', 'systems/redis.md#redis-cluster', 'redis-cluster'],
  ['synchronous replication, asynchronous replication', '`acks` of `replication`', 'Replication', 'model/replication.md', 'synchronous-or-not'],
  ['multi-master, multi-primary', '`replication` in which every member takes writes', 'Replication', 'model/replication.md', 'two-primaries'],
  ['data backup, cold backup, snapshot', '`backup`', 'Backups', 'model/durability.md#backups', 'disaster-recovery'],
  ['ReplicaSet, Deployment, StatefulSet', 'the section `kubernetes`', 'Kubernetes', 'systems/kubernetes.md', 'stateful-set-lost-node'],
  ['autoscaling, HorizontalPodAutoscaler, HPA, scale out', '`autoscaler`', 'Autoscaling', 'systems/kubernetes.md#autoscaling', 'autoscaling'],
  ['active-active, active redundancy, 2N', '`needs: any`, with `of` for whole regions', 'Services', 'model/services.md#services-built-from-services', 'one-region-or-two'],
  ['active-passive, active-standby', '`standby`', 'Failover', 'model/failover.md', 'active-standby'],
  ['hot standby, warm standby, cold standby, hot backup', '`dormancy` and `promotion` of a `standby`', 'Failover', 'model/failover.md', 'hot-warm-or-cold'],
  ['primary-replica, master-slave, read replica, replication lag', '`standby` with `replication`', 'Replication', 'model/replication.md', 'synchronous-or-not'],
  ['disaster recovery, pilot light, multi-region, geo-redundant, DNS failover, regions, DR', '`of` with `standby`', 'Regions', 'model/failover.md#failover-between-regions', 'disaster-recovery'],
  ['multi-AZ, availability zones', '`spread: zones`', 'Zones', 'model/nodes.md#regions-zones-and-racks', 'two-zones-or-three'],
  ['data centers, datacenters, data centres, sites', '`regions` or `zones` with failures of their own, and `spread` or `in` of the nodes', 'Zones', 'model/nodes.md#regions-zones-and-racks', 'one-region-or-two'],
  ['canary, blue-green, blast radius, bad release, rollback, deploys', 'the `share` of `errors`', 'Releases', 'model/releases.md', 'releases'],
  ['rolling update, pod disruption budget', '`rollout`, `disruption-budget`', 'Kubernetes', 'systems/kubernetes.md#operations', 'careful-rollout'],
  ['graceful degradation, optional dependency', 'a `soft` dependency, which moves no load', 'Services', 'model/services.md#dependencies', 'cloud-system'],
  ['fallback, second provider, fallback call, fallback load', '`fallback` of a call', 'Fallbacks', 'model/fallbacks.md', 'cache-collapse'],
  ['cache-aside, look-aside cache, cache outage, cold cache, hit ratio', 'a call to a service with `cache`, and its `fallback`', 'Fallbacks', 'model/fallbacks.md#a-cache-before-a-database', 'cache-collapse'],
  ['circuit breaker, Hystrix, Resilience4j, Polly, opossum', '`circuit-breaker` of a call', 'Circuit breakers', 'model/fallbacks.md#circuit-breakers', 'cache-collapse'],
  ['kill, reboot, power off', 'a fault with `crash` for a node, or with `kill-process` for its process', 'Faults', 'model/faults.md#effects', ''],
  ['gray failure, grey failure, slow node, limping', 'a fault with `slow`', 'Faults', 'model/faults.md#effects', 'slow-node'],
  ['fail fast, fast failures, black hole', 'the `errors` of a member', 'Errors of instances', 'model/calls.md#errors-of-instances', ''],
  ['cascading failure, thundering herd, retry storm, metastable failure', '`retries`', 'Calls', 'model/calls.md', 'retry-storm'],
  ['response time, service time, latency, tail latency', '`service-time` of a service or `service` of a workload for the work, `latency` of the `network` for messages, and the target `latency`', 'Requests', 'model/requests.md#path-of-a-request', 'balancers', 'latency'],
  ['throughput, requests per second, traffic, load', '`arrivals` of a `workload`, and the target `goodput`', 'Requests', 'model/requests.md#arrivals', 'balancers', 'goodput'],
  ['error rate, success rate, failed requests', 'the target `request-availability`', 'Metrics', 'model/slos.md#metrics', 'retry-storm', 'request-availability'],
  ['poison request, query of death, bad URL', 'a fault with `errors`, which fails the retries of a request too', 'Releases', 'model/releases.md#a-table-of-risks', ''],
  ['exponential backoff, jitter', '`back-off` of a workload or a call', 'Backoff', 'model/calls.md#backoff', 'retry-storm'],
  ['network partition, netsplit, packet loss', 'a fault with `partition` or `loss`', 'The network', 'model/faults.md#the-network', 'raft-broken-links'],
  ['correlated failures, common mode, common cause, beta factor', 'the domains that parts share, or a fault with `hits`', 'Common causes', 'model/releases.md#common-causes', 'rack-power'],
  ['MTTD', '`detect` of a `repair`', 'Repairs', 'model/nodes.md#phases-of-a-repair', 'detect-or-repair'],
  ['k of n, k-out-of-n', '`needs: 2 of 3`', 'Services', 'model/services.md#when-a-service-is-up', 'lanl-cluster'],
  ['N+1', '`needs: 5 of 6`', 'Services', 'model/services.md#when-a-service-is-up', 'web-shop'],
  ['quorum', '`needs: majority`, or a `protocol`', 'Elections', 'model/failover.md#elections', 'two-zones-or-three'],
  ['split brain, STONITH, fencing token, fencing', 'the target `two-at-once`', 'Faults', 'model/faults.md', 'fencing', 'two-at-once'],
  ['composite SLA, third party, SaaS, vendor', 'providers in `depends-on`', 'Providers', 'model/providers.md', 'cloud-system'],
  ['series, parallel, serial, reliability block diagram', '`depends-on` for series, `needs: any` for parallel; `and` and `or` in `nines calc`', 'Combined parts', 'guides/calculator.md#combined-parts', 'rack-power'],
  ['maintenance window, planned downtime, maintenance', 'a fault with `at`, `every` and `planned: true`', 'Maintenance', 'model/faults.md#maintenance', 'releases'],
  ['business hours, office hours, working hours, next business day, on call, night', '`hours` of a crew or a fault; for an SLO, of its service', 'On call', 'model/on-call.md', 'one-technician-or-two'],
  ['service hours, agreed service time, SLO for business hours', '`hours` of a service', 'Service hours', 'model/slos.md#service-hours', 'service-hours'],
  ['RAID 1, RAID 5, RAID 6, RAID 10', 'disks with `effect: erase`, and `needs` or `replicas`', 'RAID', 'model/durability.md#raid-and-unreadable-sectors', ''],
  ['URE, unrecoverable read error', '`unreadable`', 'RAID', 'model/durability.md#raid-and-unreadable-sectors', ''],
  ['erasure coding', '`replicas: 20, needs: 17`', 'Durability', 'model/durability.md', 'three-copies-or-17-of-20'],
  ['ransomware', 'a fault with `erase` and `noticed`, and a `backup`', 'Backups', 'model/durability.md#damage-that-is-noticed-late', ''],
  ['RPO, RTO', 'the targets `data-loss` and `outage-length`', 'Backups', 'model/durability.md#backups', 'disaster-recovery'],
  ['message queue, asynchronous work, queues, broker, consumers, background jobs', 'producers and consumers that depend on a broker', 'Queues', 'model/services.md#queues-and-asynchronous-work', 'cloud-system'],
  ['capacity, capacity planning, headroom, load limit', 'a range of `arrivals` after `--vary`', 'The load limit', 'guides/compare.md#the-load-limit', 'zone-headroom'],
  ['worker pool, job queue, load leveling, burst, workers, threads, thread pool', 'the `concurrency` and `queue` of a service, and `arrivals` with `mmpp`', 'Requests', 'model/requests.md#arrivals', 'worker-queue'],
  ['error budget, SLO', 'the target `availability`; `months-broken` limits the share of months over the budget', 'Error budget', 'model/slos.md#months-years-and-the-error-budget', 'web-shop', 'availability'],
  ['time to exhaustion of the error budget', '`nines calc budget 99.9% --spent 20m --elapsed 10d`', 'Error budgets', 'guides/calculator.md#error-budgets-and-alerts', ''],
  ['confidence interval of an MTBF', '`nines calc --failures 2 --in 800h`', 'Your own incidents', 'model/nodes.md#your-own-incidents', ''],
]

export const topics: readonly Topic[] = ROWS.map(([names, write, title, page, example, metric]) => ({
  names: names.split(', '),
  write,
  title,
  page,
  example,
  metric,
}))
