version: 1
name: A shop on a pair
horizon: 60d
trials: 4
zones: { a: { mtbf: 90d, mttr: 30m }, b: { mtbf: 90d, mttr: 30m } }
nodes:
  web: { count: 2, spread: zones, mtbf: 30d, mttr: { empirical: { csv: repairs.csv, unit: m } } }
  db: { count: 2, spread: zones, mtbf: 20d, mttr: 1h }
services:
  shop: { on: web, needs: 1, depends-on: store }
  store: { on: db, standby: { heartbeat: 1s, detector: { timeout: 5s }, promotion: 20s } }
faults:
  patch: { at: 10d, for: 5m, crash: web }
expect:
  - availability(shop) >= 99%
