version: 1
name: Raft on broken links
question: What do pre-vote and check-quorum buy when links fail and no machine does?
description: |
  Five members with the options and timing of etcd, without pre-vote and check-quorum, with one of them, and with both. No
  machine fails. Links fail in three ways, for five minutes each.
seed: howard-abraham
horizon: 1h
warmup: 1m
trials: 10

network:
  default: { latency: { lognormal: { median: 500us, p99: 3ms } } }

nodes:
  a: { disk: { sync: 2ms } }
  b: { disk: { sync: 2ms } }
  c: { disk: { sync: 2ms } }
  d: { disk: { sync: 2ms } }
  e: { disk: { sync: 2ms } }

services:
  plain-raft:
    on: [a, b, c, d, e]
    protocol: { raft: { ways: etcd, election-timeout: 1s..2s, heartbeat: 100ms } }
  pre-vote:
    on: [a, b, c, d, e]
    protocol: { raft: { ways: etcd, election-timeout: 1s..2s, heartbeat: 100ms, pre-vote: true } }
  check-quorum:
    on: [a, b, c, d, e]
    protocol: { raft: { ways: etcd, election-timeout: 1s..2s, heartbeat: 100ms, check-quorum: true } }
  both-options:
    on: [a, b, c, d, e]
    protocol: { raft: { ways: etcd, election-timeout: 1s..2s, heartbeat: 100ms, pre-vote: true, check-quorum: true } }

faults:
  two-spurs: { at: 10m, partition: [[d], [a, c, e]], for: 5m }
  two-spurs-too: { at: 10m, partition: [[e], [a, b]], for: 5m }
  star: { at: 25m, partition: [[b], [c], [d], [e]], for: 5m }
  deaf: { at: 40m, one-way: { from: [a, b, c, d], to: e }, for: 5m }

expect:
  # Down until the links heal, unless a was the leader.
  - longest-outage(pre-vote) >= 4m
  - longest-outage(plain-raft) <= 1m
  # One election for `star`, one for `two-spurs` if d or e was the leader, none for `deaf`.
  - longest-outage(both-options) <= 5s
  - failover(both-options, p50) <= 3s
