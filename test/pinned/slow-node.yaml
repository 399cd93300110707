version: 1
name: A slow node that passes its health checks
question: Which balancers notice a server that is slow and passes its health checks?
description: |
  Ten servers at 60% load behind each of five balancers. One server is eight times slower for three minutes of five, and passes
  every health check.
seed: slow-node
horizon: 5m
warmup: 30s
trials: 3

nodes:
  web: { count: 10 }

network:
  default: { latency: { lognormal: { median: 300us, p99: 3ms } } }

services:
  round-robin: { on: web, balancer: { policy: { envoy: { policy: round-robin } } } }
  outlier-detection: { on: web, balancer: { policy: { envoy: { policy: round-robin, outliers: {} } } } }
  least-request: { on: web, balancer: { policy: { envoy: { policy: least-request } } } }
  least-request-cancel: { on: web, balancer: { policy: { envoy: { policy: least-request } } } }
  finagle: { on: web, balancer: { policy: finagle } }

faults:
  slow: { at: 1m, for: 3m, slow: web-1, factor: 8 }

workload:
  round-robin: { to: round-robin, arrivals: { poisson: 120/s }, service: { exponential: 50ms }, timeout: 1s }
  outlier-detection:
    { to: outlier-detection, arrivals: { poisson: 120/s }, service: { exponential: 50ms }, timeout: 1s }
  least-request: { to: least-request, arrivals: { poisson: 120/s }, service: { exponential: 50ms }, timeout: 1s }
  # The server is notified when a client gives up, and drops the request.
  least-request-cancel:
    {
      to: least-request-cancel,
      arrivals: { poisson: 120/s },
      service: { exponential: 50ms },
      timeout: 1s,
      cancel: true,
    }
  finagle: { to: finagle, arrivals: { poisson: 120/s }, service: { exponential: 50ms }, timeout: 1s, cancel: true }

expect:
  - request-availability(round-robin) <= 96%
  - request-availability(outlier-detection) >= 99%
  - request-availability(least-request-cancel) >= 98%
  - request-availability(finagle) >= 99%
