version: 1
name: Five per cent of the nodes are grey
question: "One server in twenty is ten times slower: do retries, two choices, measured latencies or ejection help?"
description: |
  Twenty servers at half load behind each of five balancers. One of the twenty works ten times slower and passes every
  health check.
seed: grey-nodes
horizon: 2m
warmup: 30s
trials: 4

nodes:
  web: { count: 20 }

network:
  default: { latency: { lognormal: { median: 300us, p99: 3ms } } }

services:
  round-robin: { on: web, balancer: { policy: { envoy: { policy: round-robin } } } }
  round-robin-retry: { on: web, balancer: { policy: { envoy: { policy: round-robin } } } }
  least-request: { on: web, balancer: { policy: { envoy: { policy: least-request } } } }
  finagle: { on: web, balancer: { policy: finagle } }
  outlier-detection: { on: web, balancer: { policy: { envoy: { policy: round-robin, outliers: {} } } } }

faults:
  grey: { at: 0s, for: 2m, slow: web-1, factor: 10 }

workload:
  round-robin:
    { to: round-robin, arrivals: { poisson: 200/s }, service: { exponential: 50ms }, timeout: 1s, cancel: true }
  round-robin-retry:
    to: round-robin-retry
    arrivals: { poisson: 200/s }
    service: { exponential: 50ms }
    timeout: 500ms
    retries: 1
    deadline: 1s
    cancel: true
  least-request:
    { to: least-request, arrivals: { poisson: 200/s }, service: { exponential: 50ms }, timeout: 1s, cancel: true }
  finagle: { to: finagle, arrivals: { poisson: 200/s }, service: { exponential: 50ms }, timeout: 1s, cancel: true }
  outlier-detection:
    { to: outlier-detection, arrivals: { poisson: 200/s }, service: { exponential: 50ms }, timeout: 1s, cancel: true }

expect:
  - request-availability(round-robin) <= 98%
  - request-availability(round-robin-retry) >= 99%
  - request-availability(least-request) >= 98.5%
  - request-availability(finagle) >= 98.5%
