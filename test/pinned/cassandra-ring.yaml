version: 1
name: A Cassandra ring in three racks
question: Does a Cassandra ring in three racks become more available with more nodes?
description: Three replicas of each token range, and QUORUM. The rings differ in their size and in where replicas go.
horizon: 10y
seed: cassandra-ring

racks:
  rack: { count: 3, mtbf: 3y, mttr: 1h }

nodes:
  db: { count: 12, spread: racks, mtbf: 120d, mttr: 4h }
  extra: { count: 12, spread: racks, mtbf: 120d, mttr: 4h }

# A node with 16 tokens adds 16 ranges.
services:
  ring:
    { on: db, shards: 192, replicas: 3, needs: majority, spread: racks, replication: { acks: majority, read-from: 2 } }
  ignoring-racks: { on: db, shards: 192, replicas: 3, needs: majority }
  twice-the-nodes: { on: [db, extra], shards: 384, replicas: 3, needs: majority, spread: racks }
  fixed-groups: { on: db, shards: 192, replicas: 3, needs: majority, spread: racks, placement: fixed }

expect:
  - availability(ring) >= 99.98%
  - availability(ignoring-racks) <= 99.98%
  - availability(twice-the-nodes) <= 99.97%
  - availability(fixed-groups) >= 99.995%
  - shards-down(ring) <= 0.001%
