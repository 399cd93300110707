# yaml-language-server: $schema=../scenario.schema.json
# Least connections avoids a hung server at once, because its requests stay open. A cookie overrules that, so the users of that server
# lose requests until the health check marks it down. They then stay on the other two, and the server is idle after its return.
#
# The rates are assumptions.
version: 1
name: What sticky sessions cost
question: What do sticky sessions cost when a server hangs, and after it is back?
description: Three servers behind HAProxy, of which one hangs for a minute.
seed: sticky-sessions
horizon: 5m
trials: 10

nodes:
  web: { count: 3 }

services:
  shop:
    on: web
    concurrency: 2
    queue: 100
    balancer:
      policy: { haproxy: { balance: leastconn } }
      health-check: { haproxy: {}, connect-only: false }
      sticky: false

workload:
  users: { to: shop, arrivals: 60/s, service: { exponential: 50ms }, timeout: 5s, keys: { uniform: 300 } }

faults:
  hang: { at: 30s, for: 1m, hang-process: web-1 }

variants:
  not-sticky: {}
  sticky: { services.shop.balancer.sticky: true }
  sticky-short-visits:
    services.shop.balancer.sticky: true
    workload.users.keys: { sessions: { active: 300, requests: 10 } }

expect:
  - request-availability(users) >= 99.5%
  - latency(users, p95) <= 250ms
