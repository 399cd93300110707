version: 1
name: A slow promotion behind health checks
horizon: 20d
nodes: { web: {}, db: { count: 2, mtbf: 20d, mttr: 1h } }
services:
  store: { on: db, standby: { heartbeat: 1s, detector: { timeout: 3s }, promotion: 20m } }
  site: { on: web, balancer: { policy: round-robin, health-check: { heartbeat: 5s, detector: { timeout: 20s } } } }
expect:
  - availability(store) >= 99%
