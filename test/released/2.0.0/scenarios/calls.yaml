version: 1
name: Sampled calls
horizon: 1d
trials: 2
traffic: sampled
nodes:
  web: { count: 2, mtbf: 2d, mttr: 30m }
  pg: { count: 2, mtbf: 2d, mttr: 1h }
services:
  front:
    on: web
    concurrency: 10
    balancer: { health-check: haproxy }
    calls: [{ to: db, service: 5ms, timeout: 300ms, circuit-breaker: { window: 10, open-for: 10s } }]
  db: { on: pg, concurrency: 10, standby: { promotion: 30s } }
workload:
  users: { to: front, arrivals: 20/s, service: 10ms, timeout: 1s }
expect:
  - request-availability(users) >= 90%
  - latency(users, p99) <= 1s
