version: 1
name: Consistent hashing when a node leaves
question: How many keys move when one cache of ten leaves, and what does the store behind them feel?
description: |
  Ten caches share two thousand keys, and one of them is taken out. A hash modulo the number of servers moves nine keys in
  ten, consistent ones about one in ten.
seed: consistent-hashing
horizon: 2m
warmup: 2m
trials: 3

nodes:
  cache: { count: 10 }

network:
  default: { latency: { lognormal: { median: 300us, p99: 3ms } } }

services:
  modulo:
    on: cache
    cache: { entries: 2000, miss: 50ms }
    balancer: { policy: { haproxy: { balance: uri } } }
  ring:
    on: cache
    cache: { entries: 2000, miss: 50ms }
    balancer: { policy: { haproxy: { balance: { uri: { type: consistent } } } } }
  maglev:
    on: cache
    cache: { entries: 2000, miss: 50ms }
    balancer: { policy: { envoy: { policy: maglev } } }

operations:
  modulo-loses-one: { at: 5s, service: modulo, drain: cache-10 }
  ring-loses-one: { at: 5s, service: ring, drain: cache-10 }
  maglev-loses-one: { at: 5s, service: maglev, drain: cache-10 }

workload:
  modulo:
    { to: modulo, arrivals: { poisson: 200/s }, service: { exponential: 10ms }, keys: { uniform: 2000 }, timeout: 1s }
  ring: { to: ring, arrivals: { poisson: 200/s }, service: { exponential: 10ms }, keys: { uniform: 2000 }, timeout: 1s }
  maglev:
    { to: maglev, arrivals: { poisson: 200/s }, service: { exponential: 10ms }, keys: { uniform: 2000 }, timeout: 1s }

expect:
  # One look-up in fourteen misses with the hash modulo ten, and about one in a hundred with the others.
  - latency(modulo, p95) >= 60ms
  - latency(ring, p95) <= 50ms
  - latency(maglev, p95) <= 50ms
