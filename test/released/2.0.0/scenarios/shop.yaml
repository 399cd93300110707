version: 1
name: A shop whose failover takes no time
horizon: 1y
trials: 2
nodes:
  web: { count: 2, mtbf: 30d, mttr: 1h }
  sql: { count: 2, mtbf: 30d, mttr: 1m }
services:
  db: { on: sql, standby: { detector: { timeout: 10s } } }
  shop: { on: web, depends-on: db, forecast-factor: 3 }
expect:
  - availability(shop) >= 99.99%
