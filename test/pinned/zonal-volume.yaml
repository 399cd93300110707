version: 1
name: One pod on a zonal volume, or three
question: Kubernetes restarts a lost pod, so does a database need more than one replica?
description: |
  Two StatefulSets keep their data on disks that cannot leave their zones. One has a single pod. The other has a pod in
  each zone and needs two of them.
seed: volumes
horizon: 5y
trials: 700

zones:
  zone: { count: 3, mtbf: 2y, mttr: 3h..5h }

nodes:
  worker: { count: 6, spread: zones, mtbf: 1y, mttr: 1h }

kubernetes:
  delete-lost-node: 5m
  stateful-sets:
    one: { on: worker, start: 30s, readiness-probe: {}, volume: zonal }
    three:
      on: worker
      replicas: 3
      start: 30s
      readiness-probe: {}
      volume: zonal
      topology-spread: { over: zones, max-skew: 1, when-unsatisfiable: do-not-schedule }

services:
  single: { on: one }
  spread: { on: three, needs: majority }

expect:
  - availability(single) >= 99.95%
  - availability(spread) >= 99.999%
