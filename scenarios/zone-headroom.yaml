# yaml-language-server: $schema=../scenario.schema.json
# Six web servers in three zones carry today's load with ease. With a zone down, four must carry it, and that sets the
# capacity of the shop. This finds the load up to which both targets hold:
#
#   nines compare zone-headroom --vary workload.users.arrivals=100/s..600/s
#
# By hand, four servers with four threads each do at most 16 / 50ms = 320 requests a second. All figures are assumptions.
version: 1
name: Headroom with a zone down
question: How much traffic can the shop take with a zone down?
seed: headroom
horizon: 2m
trials: 10

zones: { a: {}, b: {}, c: {} }

nodes:
  web: { count: 6, spread: zones }

services:
  shop:
    on: web
    concurrency: 4
    queue: 50
    balancer: { policy: least-connections, health-check: { haproxy: { inter: 500ms }, connect-only: false } }

workload:
  users: { to: shop, arrivals: 200/s, service: { exponential: 50ms }, timeout: 2s }

faults:
  zone-down: { at: 30s, for: 1m, crash: a }

expect:
  - request-availability(users) >= 99%
  - latency(users, p99) <= 400ms
