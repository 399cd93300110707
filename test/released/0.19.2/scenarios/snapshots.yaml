version: 1
name: Snapshots and a backup
horizon: 1y
trials: 4
nodes:
  db: { count: 2, mtbf: 90d, mttr: 2h }
services:
  orders:
    on: db
    standby: { promotion: 10m }
    replication: { every: 1h, lag: 5m, writes: 10/s }
    backup: { every: 1d, restore: 3h }
faults:
  dropped-table: { mtbf: 30d, for: 5m, erase: db }
expect:
  - data-loss(orders, p50) <= 2d
