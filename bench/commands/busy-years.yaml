version: 1
name: A year at 10,000 requests a second
horizon: 1y
trials: 20
start: steady
zones:
  a: { mtbf: 1y, mttr: 45m }
  b: { mtbf: 1y, mttr: 45m }
nodes:
  web: { count: 10, spread: zones, mtbf: 60d, mttr: { lognormal: { median: 5m, p99: 1h } }, boot: 30s }
services:
  shop:
    on: web
    needs: 5 of 10
    concurrency: 20
    queue: 64
    balancer: { policy: random, health-check: { heartbeat: 500ms, detector: { timeout: 1500ms } } }
workload:
  users: { to: shop, arrivals: { poisson: 10000/s }, service: { exponential: 8ms }, timeout: 500ms, retries: 1 }
traffic: { sampled: { floor: 0.0005% } }
expect:
  - request-availability(users) >= 99.99%
