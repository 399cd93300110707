version: 1
name: A sample of requests
horizon: 5d
trials: 4
traffic: { sampled: { precision: 50%, requests: 10000 } }
nodes:
  web: { count: 2, mtbf: 10d, mttr: 1h }
services:
  site: { on: web, needs: 1, balancer: { policy: round-robin } }
workload:
  users: { to: site, arrivals: { poisson: 10/s }, service: 5ms, timeout: 200ms }
