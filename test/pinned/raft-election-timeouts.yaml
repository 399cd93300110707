version: 1
name: Election timeouts of the Raft paper
question: How wide must the range of election timeouts be, and how does the model compare with the Raft paper?
description: |
  Time without a leader after a crash, for five members, three ranges of election timeouts and two latencies. Paper:
  150–155 ms median 287 ms; 150–200 ms worst of a thousand 513 ms; 12–24 ms mean 35 ms.
seed: figure-16
horizon: 10m
warmup: 20s
trials: 5

domains:
  near: { kind: near }
  far: { kind: far }

network:
  within-near: { latency: 1.5ms }
  within-far: { latency: 7.5ms }
  default: { latency: 1ms }

nodes:
  near-155: { count: 5, in: near, disk: { sync: 1ms } }
  near-200: { count: 5, in: near, disk: { sync: 1ms } }
  near-24: { count: 5, in: near, disk: { sync: 1ms } }
  far-155: { count: 5, in: far, disk: { sync: 1ms } }
  far-200: { count: 5, in: far, disk: { sync: 1ms } }

services:
  150-155-near: { on: near-155, protocol: { raft: { election-timeout: 150ms..155ms, heartbeat: 75ms } } }
  150-200-near: { on: near-200, protocol: { raft: { election-timeout: 150ms..200ms, heartbeat: 75ms } } }
  12-24-near: { on: near-24, protocol: { raft: { election-timeout: 12ms..24ms, heartbeat: 6ms } } }
  150-155-far: { on: far-155, protocol: { raft: { election-timeout: 150ms..155ms, heartbeat: 75ms } } }
  150-200-far: { on: far-200, protocol: { raft: { election-timeout: 150ms..200ms, heartbeat: 75ms } } }

faults:
  near-155: { every: { uniform: 4s..6s }, crash-leader: 150-155-near, for: 1s }
  near-200: { every: { uniform: 4s..6s }, crash-leader: 150-200-near, for: 1s }
  near-24: { every: { uniform: 4s..6s }, crash-leader: 12-24-near, for: 1s }
  far-155: { every: { uniform: 8s..12s }, crash-leader: 150-155-far, for: 1s }
  far-200: { every: { uniform: 8s..12s }, crash-leader: 150-200-far, for: 1s }

expect:
  - failover(150-155-near, p90) >= 400ms
  - failover(150-200-near, p90) <= 200ms
  - failover(12-24-near, p90) <= 60ms
  - failover(150-155-far, p50) >= 800ms
  - failover(150-200-far, p50) <= 200ms
