# yaml-language-server: $schema=../scenario.schema.json
# One balancer sees every open request, so least connections avoids the slow server. Each of twenty sidecars sees a twentieth of them, and
# mostly finds all servers idle. Fixed weights, even rough ones, need no such knowledge, and now win.
#
# The rates are assumptions.
version: 1
name: One balancer or twenty
question: Is least connections still the best policy when every caller has its own balancer?
description: Four servers, of which one is three times slower. No machine fails.
seed: sidecars
horizon: 1m
trials: 10

nodes:
  fast: { count: 3 }
  slow: { speed: 0.33 }

services:
  shop: { on: [fast, slow], balancer: { policy: least-connections, instances: 1 } }

workload:
  users: { to: shop, arrivals: 100/s, service: { exponential: 10ms }, timeout: 5s }

variants:
  one-least-connections: {}
  one-weighted: { services.shop.balancer.policy: &weighted { round-robin: { servers: { fast: { weight: 2 } } } } }
  twenty-least-connections: { services.shop.balancer.instances: 20 }
  twenty-power-of-two: { services.shop.balancer: { policy: power-of-two, instances: 20 } }
  twenty-weighted: { services.shop.balancer: { policy: *weighted, instances: 20 } }

expect:
  - latency(users, p99) <= 200ms
