version: 1
name: A split brain that fencing stops
question: Does a lock in etcd keep two workers from writing to the same storage?
description: |
  Two pairs of workers, each with a lock of 10 seconds in etcd. The storage checks the tokens of one pair.
seed: fencing
horizon: 60d
trials: 4

network:
  default: { latency: 200us..800us }

nodes:
  plain-worker: { count: 2 }
  fenced-worker: { count: 2 }
  etcd: { count: 3, disk: { sync: 2ms } }
  storage: {}

services:
  plain:
    on: plain-worker
    protocol: { etcd-lock: { store: etcd, ttl: 10s, resource: storage } }
  fenced:
    on: fenced-worker
    protocol: { etcd-lock: { store: etcd, ttl: 10s, resource: storage, fencing: true } }

faults:
  plain-pauses: { mtbf: 7d, pause-leader: plain, for: 30s }
  fenced-pauses: { mtbf: 7d, pause-leader: fenced, for: 30s }

expect:
  - failover(fenced, p50) <= 11s
