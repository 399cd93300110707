version: 1
name: What ZooKeeper's syncLimit buys
question: How long is a ZooKeeper ensemble without a leader, and what does its syncLimit buy?
description: |
  Three ensembles of five with ZooKeeper's own election and synchronisation, which leave a silent leader after ten seconds, four,
  and one. Leaders crash every eight hours, and pause for three seconds every three hours.
seed: zookeeper
horizon: 4d
warmup: 1m
trials: 6

network:
  default: { latency: { lognormal: { median: 500us, p99: 3ms } } }

nodes:
  zk: { count: 5, disk: { sync: 2ms } }

services:
  sample:
    on: zk
    protocol: { zab: {} }
  two-ticks:
    on: zk
    protocol: { zab: { sync-limit: 2 } }
  short-ticks:
    on: zk
    protocol: { zab: { tick-time: 500ms, sync-limit: 2 } }

faults:
  sample-dies: { every: 8h, crash-leader: sample, for: 1m }
  two-ticks-dies: { every: 8h, crash-leader: two-ticks, for: 1m }
  short-ticks-dies: { every: 8h, crash-leader: short-ticks, for: 1m }
  sample-pauses: { every: 3h, pause-leader: sample, for: 3s }
  two-ticks-pauses: { every: 3h, pause-leader: two-ticks, for: 3s }
  short-ticks-pauses: { every: 3h, pause-leader: short-ticks, for: 3s }

expect:
  # After a crash: the silence and the election. Most outages are pauses, three seconds long.
  - failover(sample, p90) <= 12s
  - failover(two-ticks, p90) <= 5s
  - failover(short-ticks, p50) <= 1.5s
