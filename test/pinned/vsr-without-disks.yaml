version: 1
name: Viewstamped Replication without disks
question: What does a power failure cost a group that keeps its log in memory?
description: |
  Three and five replicas in memory, and three with disks, in one room. One machine crashes, then two, then all lose power.
  Replicas with disks continue when the power returns; the others have lost their log.
seed: vsr
horizon: 19m
warmup: 1m
trials: 11

domains:
  room: { kind: room }

network:
  default: { latency: { lognormal: { median: 500us, p99: 3ms } } }

# The lengths of the faults include the boot.
nodes:
  trio: { count: 3, in: room, boot: 0s, disk: { sync: 2ms } }
  more: { count: 2, in: room, boot: 0s, disk: { sync: 2ms } }

services:
  three-in-memory:
    on: trio
    protocol: { vsr: { view-timeout: 1s..2s, heartbeat: 250ms } }
  five-in-memory:
    on: [trio, more]
    protocol: { vsr: { view-timeout: 1s..2s, heartbeat: 250ms } }
  three-on-disk:
    on: trio
    protocol: { vsr: { view-timeout: 1s..2s, heartbeat: 250ms, keeps: disk } }

faults:
  one: { at: 3m, crash: trio-1, for: 1m }
  two: { at: 8m, crash: [trio-1, trio-2], for: 1m, meant: true }
  blackout: { at: 14m, power: room, for: 2m, meant: true }

expect:
  # A view change after the crash of the primary; for replicas with disks, the length of the blackout.
  - failover(five-in-memory, p50) <= 2.5s
  - longest-outage(three-on-disk) <= 2m 30s
  # From the blackout to the end of the trial.
  - longest-outage(five-in-memory) >= 4m
