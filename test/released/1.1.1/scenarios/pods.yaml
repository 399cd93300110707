version: 1
name: Requests to a pair and to a quorum
horizon: 5m
trials: 2
nodes:
  worker: { count: 3 }
  sql: { count: 2, mtbf: 10m, mttr: 1m }
  vote: { count: 3, mtbf: 10m, mttr: 1m }
  web: { count: 2 }
kubernetes:
  deployments:
    app: { on: worker, replicas: 2 }
services:
  shop: { on: app, calls: [{ to: db, service: 5ms }, { to: config, service: 1ms }] }
  db:
    on: sql
    standby: { promotion: 10s, hand-over: 2s, clients-learn: 3s }
    balancer: { health-check: haproxy }
  config: { on: vote, needs: majority }
  api: { on: web, balancer: { policy: haproxy, health-check: haproxy } }
workload:
  users: { to: shop, arrivals: 1/s, service: 10ms }
  devices: { to: api, arrivals: 1/s, service: 10ms, connections: { count: 4, lifetime: 1m } }
operations:
  deploy: { at: 1m, service: api, restart: { endpoint-lag: 1s, pre-stop: 3s, down: 5s } }
  move: { at: 2m, service: db, transfer: sql-2 }
  rest: { at: 3m, service: db, drain: sql-1 }
expect:
  - request-availability(users) >= 50%
  - imbalance(db) <= 3
