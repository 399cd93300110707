version: 1
name: Pods in the words of Kubernetes, and a failover that a repair overtakes
horizon: 10d
trials: 2
nodes:
  worker: { count: 2 }
  db: { count: 2, mtbf: 3d, mttr: 5m }
kubernetes:
  deployments:
    web:
      on: worker
      replicas: 1
      maxSurge: 0
      maxUnavailable: 1
      terminationGracePeriodSeconds: 20
      start: 30s
      readinessProbe: { periodSeconds: 5, failureThreshold: 2 }
      failures: { oom: { mtbf: 4d } }
services:
  orders: { on: db, standby: { manual: 10m } }
  shop: { on: web, depends-on: orders }
operations:
  release: { at: 1d, rollout: web }
costs: { per-pod-month: 10 }
