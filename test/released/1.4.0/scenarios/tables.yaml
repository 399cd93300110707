version: 1
name: Repairs and requests from CSV files
horizon: 1m
trials: 2
nodes:
  web: { count: 3, mtbf: 2m, mttr: { empirical: { csv: repairs.csv, column: Repair, unit: s } } }
services:
  shop: { on: web, balancer: { policy: ring-hash, health-check: haproxy } }
workload:
  users:
    to: shop
    arrivals: { replay: { csv: requests.csv, column: Time, work: Work, key: Session, every: 6s } }
    timeout: 1s
expect:
  - request-availability(users) >= 50%
