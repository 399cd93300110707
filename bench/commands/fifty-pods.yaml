# A monthly SLO on the requests of a deployment that is released every day.
version: 1
name: Fifty pods
horizon: 30d
nodes:
  worker: { count: 10, mtbf: 90d, mttr: 1h }
kubernetes:
  deployments:
    web: { on: worker, replicas: 50, start: 20s, pre-stop: 5s, readiness-probe: {} }
services:
  shop: { on: web, concurrency: 20 }
operations:
  release: { every: 1d, rollout: web }
workload:
  users: { to: shop, arrivals: 500/s, service: { exponential: 30ms }, timeout: 2s, retries: 1 }
expect:
  - request-availability(users) >= 99.9%
