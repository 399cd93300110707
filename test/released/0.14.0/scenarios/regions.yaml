version: 1
name: Shards in two regions, and a pager
horizon: 30d
trials: 2
nodes:
  east: { count: 4, mtbf: 10d, mttr: 2h }
  west: { count: 2, mtbf: 10d, mttr: 2h }
services:
  main: { on: east, shards: 8, replicas: 2, needs: 1 }
  spare: { on: west, needs: all }
  shop: { of: [main, spare], needs: 1 }
detectors:
  pager:
    service: spare
    prometheus:
      rules: { groups: [{ name: shop, rules: [{ alert: Down, expr: 'sum(up{job="shop"}) < 2', for: 1m }] }] }
      up: up{job="shop"}
expect:
  - availability(shop) >= 99%
  - shards-down(main) <= 1%
