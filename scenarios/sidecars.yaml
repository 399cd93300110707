# yaml-language-server: $schema=../scenario.schema.json
# One balancer sees every open request, so least connections avoids the slow server. Each of twenty sidecars sees a twentieth of them, and
# mostly finds all servers idle. Servers that report their own load tell every sidecar the same.
#
# The rates are assumptions.
version: 1
name: One balancer or twenty
question: Is least connections still the best policy when every caller has its own balancer?
description: Four servers, of which one is three times slower. No machine fails.
seed: sidecars
horizon: 1m
warmup: 20s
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
  one-reported-load: { services.shop.balancer.policy: reported-load }
  twenty-least-connections: { services.shop.balancer.instances: 20 }
  twenty-power-of-two: { services.shop.balancer: { policy: power-of-two, instances: 20 } }
  twenty-reported-load: { services.shop.balancer: { policy: reported-load, instances: 20 } }

expect:
  - latency(users, p99) <= 150ms
