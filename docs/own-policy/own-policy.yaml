# With a balancing policy of your own.
#   nines compare own-policy --policy faster-of-two.ts --balancers "round-robin,power-of-two,faster-of-two"
version: 1
name: A policy of your own
question: Does your own balancing policy avoid a slow server as well as the built-in ones?
horizon: 30s
trials: 10

nodes:
  web: { count: 4 }

services:
  shop: { on: web, concurrency: 4, balancer: faster-of-two }

workload:
  users: { to: shop, arrivals: 100/s, service: { exponential: 20ms }, timeout: 5s }

faults:
  noisy: { at: 5s, for: 20s, slow: web-1, factor: 5 }

expect:
  - latency(users, p99) <= 250ms
