version: 1
name: Two servers with one slot each
horizon: 5m
trials: 2
nodes:
  web: { count: 2 }
services:
  shop: { on: web, concurrency: 1 }
workload:
  users: { to: shop, arrivals: 2/s, service: 200ms, timeout: 2s }
expect:
  - request-availability(users) >= 90%
