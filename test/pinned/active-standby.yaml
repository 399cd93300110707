version: 1
name: Active–standby pair with heartbeats
question: "How long should a standby wait before it takes over: one second, ten or thirty?"
description: |
  A primary and a backup with three timeouts: 1 s, 10 s, 30 s. Both machines crash and pause, and a failover takes
  half a minute. The shortest timeout reacts fastest to crashes, but also fails over when a machine only pauses.
seed: active-standby
horizon: 1y

nodes:
  db:
    count: 2
    failures:
      crash: { mtbf: 294d, mttr: { lognormal: { median: 59m, p99: 25h } } }
      pause: { mtbf: 7d, mttr: { lognormal: { median: 400ms, p99: 4s } }, effect: pause }
    disk: { sync: 2ms }

network:
  default: { latency: { lognormal: { median: 300us, p99: 3ms } }, loss: 0.01% }

services:
  after-1s:
    on: db
    standby: { heartbeat: 250ms, detector: { timeout: 1s }, promotion: 30s, resync: 1m }
  after-10s:
    on: db
    standby: { heartbeat: 250ms, detector: { timeout: 10s }, promotion: 30s, resync: 1m }
  after-30s:
    on: db
    standby: { heartbeat: 250ms, detector: { timeout: 30s }, promotion: 30s, resync: 1m }

expect:
  - downtime(after-1s) >= 5m
  - downtime(after-10s) <= 2m30s
  - downtime(after-30s) <= 3m
  # A crash costs the timeout and the promotion.
  - failover(after-10s, p90) <= 41s
