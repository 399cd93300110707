version: 1
name: Quorums of Flexible Paxos
question: What does a smaller commit quorum gain while the leader lives, and what does it cost when the leader dies?
description: |
  Six members of Multi-Paxos over three zones with majorities, with 4 to elect and 3 to commit, with 5 and 2, and as a grid.
  Half of them are missing while most leaders live; later one is missing while leaders die.
seed: flexible
horizon: 1h
warmup: 1m
trials: 20

zones: { a: {}, b: {}, c: {} }

network:
  within-zone: { latency: { lognormal: { median: 250us, p99: 2ms } } }
  between-zones: { latency: { lognormal: { median: 1.2ms, p99: 6ms } } }

nodes:
  m: { count: 6, spread: zones, disk: { sync: 2ms } }

services:
  majorities:
    on: m
    protocol: { multi-paxos: { election-timeout: 1s..2s, heartbeat: 100ms, quorums: { elect: 4, commit: 4 } } }
  four-three:
    on: m
    protocol: { multi-paxos: { election-timeout: 1s..2s, heartbeat: 100ms, quorums: { elect: 4, commit: 3 } } }
  five-two:
    on: m
    protocol: { multi-paxos: { election-timeout: 1s..2s, heartbeat: 100ms, quorums: { elect: 5, commit: 2 } } }
  grid:
    on: m
    protocol: { multi-paxos: { election-timeout: 1s..2s, heartbeat: 100ms, quorums: { grid: 2 x 3 } } }

faults:
  half: { at: [5m, 15m, 25m], crash: [m-4, m-5, m-6], for: 3m, meant: true }
  missing: { at: 35m, crash: m-6, for: 20m }
  majorities-dies: { at: 37m, crash-leader: majorities, for: 1m }
  four-three-dies: { at: 41m, crash-leader: four-three, for: 1m }
  five-two-dies: { at: 45m, crash-leader: five-two, for: 1m, meant: true }
  grid-dies: { at: 49m, crash-leader: grid, for: 1m, meant: true }

expect:
  # The gain: majorities are down whenever half of the members are missing, the others only without their leader.
  - mean-outage(majorities) >= 90s
  - mean-outage(four-three) <= 75s
  # The cost: an election needs five members and only four are left. The service is down until its leader is back.
  - outage-length(five-two, p50) >= 50s
