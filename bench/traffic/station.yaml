version: 1
name: An M/M/4 station
seed: station
horizon: 1h
warmup: 1s
trials: 1
nodes: { n: { count: 1 } }
network: { default: { latency: 0s } }
services:
  web: { on: n, concurrency: 4, queue: 1000000 }
workload:
  users: { to: web, arrivals: { poisson: 1000/s }, service: { exponential: 3500us }, timeout: 1h }
