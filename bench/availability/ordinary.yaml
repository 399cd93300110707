# The job of bench/availability/ordinary.py. Its parts age while others are down, too.
version: 1
name: A shop with a standby, a provider and weekly releases
horizon: 1y
zones: { a: { mtbf: 1y, mttr: 2h, aging: always }, b: { mtbf: 1y, mttr: 2h, aging: always } }
nodes:
  lb: { count: 2, spread: zones, mtbf: 180d, mttr: 15m, aging: always }
  web: { count: 4, spread: zones, mtbf: 30d, mttr: 30m, aging: always }
  db: { count: 2, spread: zones, mtbf: 60d, mttr: 2h, aging: always }
  provider: { mtbf: 90d, mttr: 30m }
services:
  balancer: { on: lb }
  payments: { on: provider }
  orders: { on: db, standby: { detector: { timeout: 30s }, promotion: 5m } }
  shop: { on: web, needs: 2, depends-on: [balancer, orders, payments] }
faults:
  release: { at: 34h, every: 7d, probability: 5%, for: 20m, errors: { service: shop, share: 50% } }
expect:
  - availability(shop) >= 99.9%
