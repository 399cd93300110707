version: 1
name: Sidecars in front of unequal servers
horizon: 3m
trials: 2
nodes:
  worker: { count: 2 }
  small: { mtbf: 3m, mttr: 20s }
  large: { mtbf: 5m, mttr: 30s }
kubernetes:
  deployments:
    app: { on: worker, replicas: 2 }
services:
  shop: { on: app, calls: [{ to: api, service: 15ms, timeout: 500ms }] }
  api:
    on: [small, large]
    concurrency: { small: 2, large: 8 }
    balancer: { policy: least-connections, instances: 2, health-check: haproxy }
workload:
  users: { to: shop, arrivals: 2/s, service: 10ms }
expect:
  - request-availability(users) >= 50%
