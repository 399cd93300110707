version: 1
name: A retry storm with and without back-off
question: "What ends a retry storm: a back-off with jitter, or a retry budget?"
description: Four equal services slow down for ten seconds. Their clients differ in how they retry.
horizon: 2m
seed: retry-storm
trials: 4

nodes:
  web: { count: 2 }

services:
  no-retries: &service { on: web, concurrency: 2, queue: 400 }
  at-once: *service
  back-off: *service
  budget: *service

workload:
  no-retries: { to: no-retries, arrivals: 140/s, service: 20ms }
  at-once: { to: at-once, arrivals: 140/s, service: 20ms, retries: 3 }
  back-off:
    to: back-off
    arrivals: 140/s
    service: 20ms
    retries: 3
    back-off: { delay: 1s, factor: 2, jitter: full }
  budget: { to: budget, arrivals: 140/s, service: 20ms, retries: 3, retry-budget: 10% }

faults:
  slow-down: { at: 20s, for: 10s, slow: web, factor: 3 }

expect:
  - request-availability(no-retries) >= 75%
  - request-availability(at-once) <= 25%
  - request-availability(back-off) <= 25%
  - request-availability(budget) >= 70%
