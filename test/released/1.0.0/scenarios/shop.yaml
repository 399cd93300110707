version: 1
name: A shop with named values, a range and a service that holds data
horizon: 1y
trials: 2
values: { repair: { uncertain: 1h..4h } }
nodes:
  web: { count: 2, mtbf: 60d, mttr: 30m }
  db: { mtbf: 30d, mttr: $repair }
services:
  orders: { on: db, stateful: true }
  shop: { on: web, depends-on: orders }
expect:
  - availability(shop) >= 99.7%
