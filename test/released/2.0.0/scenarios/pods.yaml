version: 1
name: A pod whose volume is attached to one node
horizon: 30d
trials: 2
domains: { a: { kind: zone } }
nodes:
  worker: { count: 2, in: a, mtbf: 10d, mttr: 1h }
kubernetes:
  deployments:
    app: { on: worker, replicas: 1, start: 20s, volume: zonal, access: ReadWriteOnce }
services:
  shop: { on: app }
expect:
  - availability(shop) >= 90%
