version: 1
name: A cache with a fallback, and a price for the main service
horizon: 3m
trials: 2
nodes:
  worker: { count: 3 }
  memory: { mtbf: 3m, mttr: 20s }
  sql: { count: 2, mtbf: 5m, mttr: 30s }
  web: { count: 2, mtbf: 5m, mttr: 30s }
kubernetes:
  deployments:
    app: { on: worker, replicas: 2 }
services:
  api: { on: web, service-time: 15ms, balancer: { policy: haproxy, health-check: { haproxy: {}, connect-only: true } } }
  shop:
    on: app
    calls:
      - to: memo
        timeout: 100ms
        fallback: { to: db, service: 5ms, timeout: 500ms, circuit-breaker: { window: 10, open-for: 10s } }
  memo: { on: memory, cache: { entries: 50 } }
  db: { on: sql, standby: { promotion: 10s }, replication: { lag: 10ms } }
workload:
  users: { to: shop, arrivals: 2/s, service: 10ms, keys: 100 }
  devices: { to: api, arrivals: 1/s, connections: { count: 4, dead-after: 20s } }
operations:
  deploy: { at: 1m, service: api, restart: { drain: false, down: 5s } }
costs: { per-node-month: 100, per-outage-hour: 1000 }
expect:
  - request-availability(users) >= 50%
