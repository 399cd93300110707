version: 1
name: Sentinel promotes a stale replica
question: Can Redis Sentinel promote a replica that lacks acknowledged writes?
description: |
  A master loses its replica, and crashes 90 seconds later. One service requires a replica for writes.
seed: stale-replica
horizon: 10m
trials: 40

network:
  default: { latency: 200us..800us }

nodes:
  redis: { count: 2 }
  sentinel: { count: 3 }

services:
  careless:
    on: redis
    protocol: { redis-sentinel: { sentinels: sentinel, down-after: 5s } }
  careful:
    on: redis
    protocol: { redis-sentinel: { sentinels: sentinel, down-after: 5s, min-replicas-to-write: 1 } }

faults:
  link-breaks: { at: 1m, for: 2m, loss: { between: [redis-1, redis-2], probability: 100% } }
  master-crashes: { at: 150s, for: 1m, crash: redis-1 }

expect:
  - failover(careless, p50) <= 8s
