version: 1
name: A shop with office hours
horizon: 1y
trials: 2
nodes:
  web: { count: 2, mtbf: 30d, mttr: 1h }
  sql: { count: 2, mtbf: 90d, mttr: 2h }
services:
  shop: { on: web, depends-on: db, hours: Mon-Fri 07:00-19:00 }
  db: { on: sql, protocol: { mysql: { promotion: 30s } }, replication: { lag: 10ms, writes: 10/s } }
expect:
  - availability(shop) >= 99.9%
