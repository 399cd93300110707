version: 1
name: Raft of three or of five
question: What do five Raft members buy that three do not, while no zone fails?
description: |
  Three Raft members over three zones, and the same three with two more, with etcd's timing. Crashed machines are
  back after half an hour, and zones never fail. A crash of the leader costs an election. A lost majority costs the rest of a repair.
seed: raft
horizon: 10y
trials: 150

zones: { a: {}, b: {}, c: {} }

network:
  within-zone: { latency: { lognormal: { median: 250us, p99: 2ms } }, loss: 0.001% }
  between-zones: { latency: { lognormal: { median: 1.2ms, p99: 6ms } }, loss: 0.01% }

nodes:
  trio:
    count: 3
    spread: zones
    mtbf: 131d
    mttr: 15m..45m
    disk: { sync: 2ms }
  more:
    count: 2
    spread: zones
    mtbf: 131d
    mttr: 15m..45m
    disk: { sync: 2ms }

services:
  raft-3:
    on: trio
    protocol: { raft: { election-timeout: 1s..2s, heartbeat: 100ms, redraw: each-election } }
  raft-5:
    on: [trio, more]
    protocol: { raft: { election-timeout: 1s..2s, heartbeat: 100ms, redraw: each-election } }

expect:
  # One follower notices within its timeout and is usually elected at once.
  - failover(raft-3, p50) <= 1.4s
  - failover(raft-5, p50) <= 1.3s
  # Two of three are missing: about 3 u² with u = 30 min / 131 d. Three of five: about 10 u³.
  - downtime(raft-3) <= 20s
  - downtime(raft-5) <= 5s
