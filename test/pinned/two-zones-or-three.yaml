version: 1
name: Two zones against three
question: Is the third zone worth it?
description: |
  A quorum of three, once over two zones and once over three, under the same zone failures. With two zones the zone
  that holds two members is a single point of failure; with three, losing a zone costs an election at most.
seed: zones
horizon: 5y
start: steady

zones:
  a: { mtbf: 1.5y, mttr: 1h..6h }
  b: { mtbf: 1.5y, mttr: 1h..6h }
  c: { mtbf: 1.5y, mttr: 1h..6h }

network:
  within-zone: { latency: { lognormal: { median: 250us, p99: 2ms } }, loss: 0.001% }
  between-zones: { latency: { lognormal: { median: 1.2ms, p99: 6ms } }, loss: 0.01% }

nodes:
  in-a: { in: a, mtbf: 657d, mttr: 1h }
  also-in-a: { in: a, mtbf: 657d, mttr: 1h }
  in-b: { in: b, mtbf: 657d, mttr: 1h }
  in-c: { in: c, mtbf: 657d, mttr: 1h }

services:
  two-zones:
    on: [in-a, also-in-a, in-b]
    needs: majority
  three-zones:
    on: [in-a, in-b, in-c]
    needs: majority
  three-zones-raft:
    on: [in-a, in-b, in-c]
    protocol: { raft: { election-timeout: 1s..2s, heartbeat: 100ms, redraw: each-election } }

expect:
  # One zone's failures: 3.5 h of every 1.5 years, 0.0266%; all of it reaches the service.
  - availability(two-zones) >= 99.97%
  # Two of three zones at once: 3 u² is 2 in ten million. The rest is elections.
  - availability(three-zones-raft) >= 99.99%
