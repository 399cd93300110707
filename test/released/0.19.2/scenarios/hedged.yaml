version: 1
name: Hedged requests from a region
horizon: 20s
trials: 2
regions: { eu: {}, us: {} }
nodes:
  api: { count: 2, spread: regions }
services:
  lookup: { on: api, concurrency: 8, balancer: { policy: nearest } }
workload:
  users: { to: lookup, in: eu, arrivals: 20/s, service: 20ms, hedge: 50ms }
expect:
  - latency(users, p50) <= 1s
