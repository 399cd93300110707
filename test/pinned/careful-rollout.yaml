version: 1
name: A careless and a careful rollout
question: How many requests does a rolling update on Kubernetes lose, and what prevents that?
description: |
  The same shop of four pods is updated three times: with the defaults, with a readiness probe, and with a probe and
  a preStop hook. No machine fails.
seed: rollout
horizon: 3m
trials: 30

nodes:
  worker: { count: 3 }

kubernetes:
  endpoint-lag: 1s..3s
  deployments:
    # `meant` suppresses the warning about the missing `pre-stop`.
    careless: { on: worker, replicas: 4, start: 15s, meant: true }
    probed: { on: worker, replicas: 4, start: 15s, readiness-probe: {}, meant: true }
    careful: { on: worker, replicas: 4, start: 15s, readiness-probe: {}, pre-stop: 5s }

services:
  careless: { on: careless, concurrency: 8 }
  probed: { on: probed, concurrency: 8 }
  careful: { on: careful, concurrency: 8 }

workload:
  to-careless: { to: careless, arrivals: { poisson: 10/s }, service: 50ms, timeout: 2s }
  to-probed: { to: probed, arrivals: { poisson: 10/s }, service: 50ms, timeout: 2s }
  to-careful: { to: careful, arrivals: { poisson: 10/s }, service: 50ms, timeout: 2s }

operations:
  update-careless: { at: 30s, rollout: careless }
  update-probed: { at: 30s, rollout: probed }
  update-careful: { at: 30s, rollout: careful }

expect:
  - request-availability(to-careful) >= 99.5%
  - request-availability(to-probed) >= 98%
  - request-availability(to-careless) <= 95%
