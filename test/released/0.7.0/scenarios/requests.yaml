version: 1
name: Requests to three servers
horizon: 2m
trials: 4
nodes:
  web: { count: 3, mtbf: 3m, mttr: 20s }
services:
  site: { on: web, needs: 2, balancer: { policy: round-robin } }
detectors:
  watch: { on: web, heartbeat: 1s, timeout: 3s }
workload:
  users: { to: site, arrivals: { poisson: 2/s }, service: 5ms, timeout: 200ms }
