// Ordinary systems that miss a target on requests, each by the one change that an engineer would try first.

const system = (body: string, target: string, horizon = '30d'): string =>
  `version: 1\nname: Ordinary\nhorizon: ${horizon}\n${body.trim()}\nexpect: ['request-availability(users) >= ${target}']\n`

const CHECK = 'health-check: { haproxy: {}, connect-only: false }'

export const CURABLE = {
  'a third server, because one cannot carry the load': system(
    `nodes: { web: { count: 2, mtbf: 20d, mttr: 1h } }
services: { api: { on: web, concurrency: 8, queue: 50, balancer: { ${CHECK} } } }
workload: { users: { to: api, arrivals: 100/s, service: { exponential: 100ms }, timeout: 2s } }`,
    '99.98%',
  ),
  'a retry of a provider that errs': system(
    `nodes: { web: { count: 3, mtbf: 90d, mttr: 10m } }
services:
  shop: { on: web, concurrency: 32, queue: 100, balancer: { ${CHECK} }, calls: [{ to: pay, service: 80ms, timeout: 1s }] }
  pay: { availability: 99.9999%, errors: 0.3% }
workload: { users: { to: shop, arrivals: 40/s, service: { exponential: 30ms }, timeout: 5s } }`,
    '99.9%',
  ),
  'a drain before the daily release': system(
    `nodes: { web: { count: 4 } }
services: { api: { on: web, concurrency: 16, queue: 100, balancer: { health-check: aws-alb } } }
operations: { release: { every: 1d, service: api, restart: { drain: false, down: 30s } } }
workload: { users: { to: api, arrivals: 60/s, service: { exponential: 40ms }, timeout: 3s } }`,
    '99.99%',
  ),
  'a check that needs a response': system(
    `nodes: { app: { count: 4, failures: { hang: { mtbf: 10d, mttr: 20m, effect: hang-process } } } }
services: { api: { on: app, concurrency: 50, queue: 200, balancer: { health-check: { haproxy: {}, connect-only: true } } } }
workload: { users: { to: api, arrivals: 80/s, service: { exponential: 50ms }, timeout: 10s } }`,
    '99.95%',
  ),
  'a quicker health check': system(
    `nodes: { web: { count: 5, mtbf: 5d, mttr: 10m } }
services: { api: { on: web, concurrency: 16, queue: 100, balancer: { health-check: aws-alb } } }
workload: { users: { to: api, arrivals: 50/s, service: { exponential: 40ms }, timeout: 3s } }`,
    '99.992%',
  ),
  'least connections beside noisy neighbours': system(
    `nodes: { vm: { count: 4, failures: { noisy: { mtbf: 5d, mttr: 20m, effect: slow, factor: 8 } } } }
services: { api: { on: vm, concurrency: 4, queue: 50, balancer: { policy: round-robin, ${CHECK} } } }
workload: { users: { to: api, arrivals: 100/s, service: { exponential: 40ms }, timeout: 3s } }`,
    '99.95%',
  ),
  'a shorter timeout for an optional service that hangs': system(
    `nodes: { web: { count: 2 }, ads: { failures: { hang: { mtbf: 5d, mttr: 10m, effect: hang-process } } } }
services:
  site: { on: web, concurrency: 40, queue: 20, calls: [{ to: ads, service: 10ms, timeout: 5s, optional: true }] }
  ads: { on: ads, concurrency: 50, queue: 100 }
workload: { users: { to: site, arrivals: 40/s, service: { exponential: 20ms }, timeout: 4s } }`,
    '99.95%',
  ),
  'more connections for a nightly backup': system(
    `nodes: { web: { count: 2 }, pg: {} }
services:
  app: { on: web, concurrency: 16, queue: 100, calls: [{ to: db, service: { exponential: 15ms }, timeout: 5s }] }
  db: { on: pg, concurrency: 10, queue: 200 }
faults: { backup: { at: 2h, every: 1d, for: 10m, slow: pg, factor: 10 } }
workload: { users: { to: app, arrivals: 80/s, service: { exponential: 20ms }, timeout: 5s } }`,
    '99.95%',
  ),
  'a quicker failover of the database': system(
    `nodes: { web: { count: 2 }, pg: { count: 2, mtbf: 10d, mttr: 1h } }
services:
  app: { on: web, concurrency: 100, queue: 100, calls: [{ to: db, service: 5ms, timeout: 500ms }] }
  db: { on: pg, concurrency: 50, queue: 100, standby: { detector: { timeout: 60s }, promotion: 4m } }
workload: { users: { to: app, arrivals: 30/s, service: { exponential: 20ms }, timeout: 2s } }`,
    '99.975%',
  ),
  'a wait before pods stop': system(
    `nodes: { node: { count: 3 } }
kubernetes:
  endpoint-lag: 3s
  deployments: { api: { on: node, replicas: 4, start: 10s, readiness-probe: {} } }
services: { api: { on: api, concurrency: 20, queue: 100 } }
operations: { release: { at: 1h, every: 6h, rollout: api } }
workload: { users: { to: api, arrivals: 50/s, service: { exponential: 30ms }, timeout: 3s } }`,
    '99.995%',
    '7d',
  ),
}
