version: 1
name: Copies with and without a primary
horizon: 30d
trials: 2
nodes:
  db: { count: 2, mtbf: 5d, mttr: 20m }
  ring: { count: 3, mtbf: 10d, mttr: 1h }
services:
  orders: { on: db, standby: { promotion: 10s }, replication: { acks: 1, lag: 1s, writes: 10/s } }
  carts: { on: ring, replication: { acks: majority, read-from: majority, writes: 5/s } }
expect:
  - lost-writes(orders) <= 100000
  - data-loss(orders, max) <= 1h
  - availability(carts, reads) >= 90%
