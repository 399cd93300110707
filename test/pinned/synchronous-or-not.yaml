version: 1
name: Synchronous or not
question: Should a database replicate synchronously?
description: |
  Four ways to replicate 200 writes a second, on the same machines: asynchronous, synchronous, semi-synchronous, and
  synchronous to any one of two replicas.
seed: synchronous-or-not
horizon: 1y

nodes:
  db:
    count: 3
    failures:
      crash: { mtbf: 294d, mttr: { lognormal: { median: 59m, p99: 25h } } }

services:
  asynchronous:
    on: [db-1, db-2]
    standby: &failover { detector: { timeout: 10s }, promotion: 30s, resync: 1m }
    replication: { writes: 200/s, lag: { lognormal: { median: 100ms, p99: 2s } } }
  synchronous:
    on: [db-1, db-2]
    standby: *failover
    replication: { writes: 200/s, acks: 2 }
  semi-synchronous:
    on: [db-1, db-2]
    standby: *failover
    replication: { writes: 200/s, acks: 2, fall-back: 10s }
  any-of-two:
    on: db
    standby: *failover
    replication: { writes: 200/s, acks: 2 }

expect:
  - downtime(asynchronous) <= 3m
  - lost-writes(asynchronous) >= 20
  - downtime(synchronous) >= 3h
  - lost-writes(synchronous) <= 0
  - downtime(semi-synchronous) <= 3m
  - downtime(any-of-two) <= 3m
  - lost-writes(any-of-two) <= 0
