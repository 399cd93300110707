version: 1
name: Ten servers behind a balancer
seed: service
horizon: 1h
warmup: 1s
trials: 1
nodes: { n: { count: 10, mtbf: 1h, mttr: 1m } }
network: { default: { latency: { lognormal: { median: 300us, p99: 3ms } } } }
services:
  web:
    on: n
    concurrency: 4
    balancer: { policy: least-connections, health-check: { heartbeat: 1s, detector: { missed: 3 } } }
workload:
  users:
    { to: web, arrivals: { poisson: 20000/s }, service: { exponential: 1ms }, timeout: 250ms, deadline: 1s, retries: 1 }
