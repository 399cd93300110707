version: 1
name: One replica or a majority for reads
question: Should a read ask one replica or a majority?
description: Two equal stores without a primary. Writes wait for two of three copies, and reads ask one copy or two.
seed: reads
horizon: 10y
trials: 40

nodes:
  a: &three { count: 3, mtbf: 60d, mttr: 6h }
  b: *three

services:
  one: { on: a, replication: { acks: majority, read-from: any, lag: 1ms..20ms, hints: 3h } }
  majority: { on: b, replication: { acks: majority, read-from: majority, lag: 1ms..20ms, hints: 3h } }

workload:
  quick: { to: one, arrivals: 500/s, reads: 90%, keys: { uniform: 1000000 } }
  careful: { to: majority, arrivals: 500/s, reads: 90%, keys: { uniform: 1000000 } }

expect:
  - stale-reads(quick) <= 0.2%
  - stale-reads(careful) <= 0%
  - availability(majority, reads) >= 99.98%
