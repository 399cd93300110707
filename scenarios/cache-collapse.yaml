# yaml-language-server: $schema=../scenario.schema.json
# Without the cache, the database gets 50 queries a second, and can do 20. Its queue soon outlasts the timeout, so no
# answer arrives in time, and the cache stays empty after it is back. A short queue rejects the excess at once, and the
# rest fills the cache. A circuit breaker lets the queue drain, but it rejects all misses while it is open.
#
# `nines compare cache-collapse -o collapse.html` draws the requests over time, and
# `nines run cache-collapse --variant do-nothing` reports the collapse.
version: 1
name: A cache that is lost for four seconds
question: What happens when the cache dies, and what ends the collapse?
description: A cache shields a database that can take 40% of the load.
horizon: 1m
warmup: 0s
seed: cache-collapse
trials: 20

nodes: { app: {}, memory: {}, store: {} }

services:
  web:
    on: app
    concurrency: 1000
    calls:
      - to: redis
        timeout: 20ms
        fallback: { to: db, service: 100ms, timeout: 2s }
  redis: { on: memory, concurrency: 8, cache: { entries: 1000 } }
  db: { on: store, concurrency: 2, queue: 10 }

workload:
  users: { to: web, arrivals: 50/s, keys: 200, timeout: 3s }

faults:
  cache-loss: { at: 10s, for: 4s, crash: memory }

variants:
  do-nothing: { db.queue: 1000 }
  short-queue: {}
  breaker: { db.queue: 1000, services.web.calls.1.fallback.circuit-breaker: { open-for: 5s } }
  larger-database: { db.queue: 1000, db.concurrency: 6 }

expect:
  - request-availability(users) >= 90%
