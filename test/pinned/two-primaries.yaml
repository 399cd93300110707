version: 1
name: Two primaries across a partition
question: What do two primaries cost when the link between their regions fails?
description: Each region takes writes. One pair acknowledges them at once, and the other waits for both copies.
seed: two-primaries
horizon: 10y
trials: 50

regions:
  east: {}
  west: {}
network:
  between-regions: { latency: 40ms }

nodes:
  a: { count: 2, in: [east, west], mtbf: 1y, mttr: 1h }
  b: { count: 2, in: [east, west], mtbf: 1y, mttr: 1h }

services:
  either: { on: a, replication: { acks: 1, lag: 0s, hints: 3h } }
  both: { on: b, replication: { acks: all } }

workload:
  carts: { to: either, arrivals: 20/s, keys: { uniform: 1000000 } }
  orders: { to: both, arrivals: 20/s, keys: { uniform: 1000000 } }

faults:
  link: { mtbf: 4/y, for: 30m, partition: [[a-1, b-1], [a-2, b-2]] }

expect:
  - availability(either) >= 99.999%
  - lost-writes(either) <= 2000
  - lost-writes(both) <= 0
  - downtime(both) >= 3h
