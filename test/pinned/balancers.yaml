version: 1
name: Four ways to pick a server
question: What do clients feel of one slow server behind four balancing policies?
description: |
  Round robin, least connections, random and hashing over four servers, one of them three times slower. Requests go
  through network, queue and timeout.
seed: balancers
horizon: 5m
warmup: 30s
trials: 5

nodes:
  fast: { count: 3 }
  slow: { speed: 0.33 }

network:
  default: { latency: { lognormal: { median: 300us, p99: 3ms } } }

services:
  round-robin: { on: [fast, slow], balancer: { policy: round-robin } }
  least-connections: { on: [fast, slow], balancer: { policy: least-connections } }
  random: { on: [fast, slow], balancer: { policy: random } }
  hashing: { on: [fast, slow], balancer: { policy: hash } }

workload:
  round-robin: { to: round-robin, arrivals: { poisson: 100/s }, service: { exponential: 10ms }, timeout: 250ms }
  least-connections:
    { to: least-connections, arrivals: { poisson: 100/s }, service: { exponential: 10ms }, timeout: 250ms }
  random: { to: random, arrivals: { poisson: 100/s }, service: { exponential: 10ms }, timeout: 250ms }
  hashing: { to: hashing, arrivals: { poisson: 100/s }, service: { exponential: 10ms }, timeout: 250ms }

expect:
  - request-availability(least-connections) >= 99.9%
  - request-availability(round-robin) <= 99.5%
  - latency(least-connections, p99) <= 120ms
