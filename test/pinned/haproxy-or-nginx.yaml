version: 1
name: HAProxy or nginx at 92% load
question: "HAProxy or nginx at 92% load: does the product matter, or the policy?"
description: |
  Ten servers with one slot each and 100 ms of work in a request, behind four strategies of HAProxy and three of nginx, at a
  load of 92%.
seed: haproxy-or-nginx
horizon: 4m
warmup: 1m
trials: 5

nodes:
  hr: { count: 10 }
  hl: { count: 10 }
  h2: { count: 10 }
  hq: { count: 10 }
  nr: { count: 10 }
  nl: { count: 10 }
  n2: { count: 10 }

network:
  default: { latency: 100us }

services:
  haproxy-roundrobin: { on: hr, queue: 1000, balancer: { policy: { haproxy: { balance: roundrobin } } } }
  haproxy-leastconn: { on: hl, queue: 1000, balancer: { policy: { haproxy: { balance: leastconn } } } }
  haproxy-random: { on: h2, queue: 1000, balancer: { policy: { haproxy: { balance: random } } } }
  haproxy-queue:
    on: hq
    balancer: { policy: { haproxy: { balance: leastconn, servers: { hq: { maxconn: 1 } } } } }
  nginx-roundrobin: { on: nr, queue: 1000, balancer: { policy: nginx } }
  nginx-leastconn: { on: nl, queue: 1000, balancer: { policy: { nginx: { method: least-conn } } } }
  nginx-random-two: { on: n2, queue: 1000, balancer: { policy: { nginx: { method: random-two } } } }

workload:
  haproxy-roundrobin:
    { to: haproxy-roundrobin, arrivals: { poisson: 92/s }, service: { exponential: 100ms }, timeout: 1m }
  haproxy-leastconn:
    { to: haproxy-leastconn, arrivals: { poisson: 92/s }, service: { exponential: 100ms }, timeout: 1m }
  haproxy-random: { to: haproxy-random, arrivals: { poisson: 92/s }, service: { exponential: 100ms }, timeout: 1m }
  haproxy-queue: { to: haproxy-queue, arrivals: { poisson: 92/s }, service: { exponential: 100ms }, timeout: 1m }
  nginx-roundrobin: { to: nginx-roundrobin, arrivals: { poisson: 92/s }, service: { exponential: 100ms }, timeout: 1m }
  nginx-leastconn: { to: nginx-leastconn, arrivals: { poisson: 92/s }, service: { exponential: 100ms }, timeout: 1m }
  nginx-random-two: { to: nginx-random-two, arrivals: { poisson: 92/s }, service: { exponential: 100ms }, timeout: 1m }

expect:
  - latency(haproxy-roundrobin, p90) >= 900ms
  - latency(nginx-roundrobin, p90) >= 900ms
  - latency(haproxy-leastconn, p90) <= 800ms
  - latency(nginx-leastconn, p90) <= 800ms
  - latency(haproxy-queue, p90) <= 700ms
