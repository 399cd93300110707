# A monthly SLO on requests. There are too many to simulate each, so the run samples them by itself.
version: 1
name: Three tiers
horizon: 30d
nodes:
  web: { count: 4, mtbf: 60d, mttr: 30m }
  app: { count: 4, mtbf: 60d, mttr: 30m }
  pg: { count: 2, mtbf: 180d, mttr: 2h }
services:
  front:
    on: web
    concurrency: 100
    queue: 100
    balancer: { health-check: haproxy }
    calls: [{ to: api, service: { exponential: 20ms }, timeout: 1s, retries: 1 }]
  api:
    on: app
    concurrency: 100
    queue: 100
    balancer: { health-check: haproxy }
    calls: [{ to: db, service: { exponential: 5ms }, timeout: 300ms, retries: 1 }]
  db: { on: pg, concurrency: 100, standby: { promotion: 30s } }
workload:
  users: { to: front, arrivals: 500/s, service: { exponential: 10ms }, timeout: 3s, retries: 1 }
expect:
  - request-availability(users) >= 99.9%
