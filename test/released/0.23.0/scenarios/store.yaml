version: 1
name: A store of which some requests need a provider
horizon: 1y
trials: 4
zones: { a: { mtbf: 2y, mttr: 2h }, b: { mtbf: 2y, mttr: 2h } }
nodes:
  web: { count: 2, spread: zones, mtbf: 60d, mttr: 30m }
  db: { count: 2, spread: zones, mtbf: 30d, mttr: 2h }
services:
  fraud: { availability: 99.9% }
  orders: { on: db, standby: { promotion: 20m } }
  shop: { on: web, depends-on: [orders, { fraud: 30% }] }
  checkout: { depends-on: [shop] }
faults:
  release: { at: Mon-Fri 14:00, probability: 1%, for: 20m, errors: { service: shop, share: 50% } }
expect:
  - availability(checkout) >= 99.99%
