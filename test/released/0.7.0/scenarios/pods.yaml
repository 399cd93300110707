version: 1
name: Pods in two node pools
horizon: 1d
trials: 4
zones: { a: {}, b: {} }
nodes:
  left: { count: 2, in: a, mtbf: 1d, mttr: 20m }
  right: { count: 2, in: b, mtbf: 1d, mttr: 20m, speed: 2 }
kubernetes:
  deployments:
    api: { on: [left, right], replicas: 2, start: 20s, readiness-probe: {} }
    jobs: { on: [left, right], replicas: 3, strategy: recreate, anti-affinity: true }
  stateful-sets:
    db: { on: [left, right], replicas: 3 }
services:
  api: { on: api, needs: 1 }
  db: { on: db, needs: majority }
faults:
  blackout: { at: 6h, for: 30m, crash: a }
