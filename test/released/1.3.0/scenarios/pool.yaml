version: 1
name: Sampled requests to one pool
horizon: 30d
trials: 2
traffic: sampled
nodes:
  web: { count: 2, mtbf: 10d, mttr: 30m }
services:
  shop: { on: web, concurrency: 10, balancer: { health-check: haproxy } }
workload:
  users: { to: shop, arrivals: 20/s, service: 10ms, timeout: 1s }
expect:
  - request-availability(users) >= 90%
