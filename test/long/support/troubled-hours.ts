// Short scenarios in which much goes wrong, so that every request can be simulated too.

const users = (of: string) => `workload: { users: { to: shop, ${of} } }`
const watched = 'health-check: { heartbeat: 500ms, detector: { timeout: 1500ms } }'

const KINDS = {
  calls: `
nodes: { web: { count: 3, mtbf: 10m, mttr: 1m }, data: { count: 2, mtbf: 10m, mttr: 30s } }
services:
  db: { on: data, concurrency: 10 }
  shop:
    on: web
    concurrency: 20
    calls: [{ to: db, share: 50%, timeout: 200ms, retries: 1 }]
    balancer: { policy: random, health-check: { haproxy: { inter: 1s, fall: 2, rise: 2 } } }
${users('arrivals: 10/s, service: { exponential: 30ms }')}`,
  'kills and hangs': `
nodes: { web: { count: 3, process: { start: 3s, supervisor: systemd } } }
services: { shop: { on: web, concurrency: 10, balancer: { ${watched} } } }
faults: { oom: { mtbf: 2m, kill-process: web-1 }, hang: { mtbf: 5m, for: 20s, hang-process: web-2 } }
${users('arrivals: 10/s, service: { exponential: 50ms }')}`,
  'rolling restarts': `
nodes: { web: { count: 3, process: { start: 3s } } }
services: { shop: { on: web, concurrency: 10 } }
operations: { roll: { every: 3m, service: shop, restart: { endpoint-lag: 1s..3s } } }
${users('arrivals: 10/s, service: { exponential: 50ms }')}`,
  rollouts: `
nodes: { worker: { count: 3, mtbf: 1h, mttr: 3m } }
kubernetes: { deployments: { web: { on: worker, replicas: 3, start: 5s, readiness-probe: {} } } }
services: { shop: { on: web, concurrency: 20 } }
operations: { release: { every: 3m, rollout: web } }
${users('arrivals: 10/s, service: { exponential: 50ms }')}`,
  'lost Kubernetes nodes': `
nodes: { worker: { count: 3, mtbf: 1h, mttr: 10m } }
kubernetes: { deployments: { web: { on: worker, replicas: 3, start: 5s, readiness-probe: {} } } }
services: { shop: { on: web, concurrency: 20 } }
${users('arrivals: 10/s')}`,
  etcd: `
nodes: { db: { count: 3, mtbf: 5m, mttr: 5s } }
services: { shop: { on: db, protocol: etcd } }
${users('arrivals: 5/s, timeout: 500ms, retries: 1')}`,
  'calls to Patroni': `
nodes: { db: { count: 2 }, etcd: { count: 3 }, web: {} }
services:
  store: { on: db, protocol: { patroni: { store: etcd } } }
  shop: { on: web, concurrency: 100, calls: [{ to: store, timeout: 300ms }] }
faults: { failure: { mtbf: 5m, for: 1m, crash-leader: store } }
${users('arrivals: 5/s, timeout: 500ms')}`,
  'partial outages by chance, with a back-off': `
nodes: { web: {} }
services: { shop: { on: web, concurrency: 100 } }
faults: { bad: { mtbf: 20s, probability: 10%, for: { exponential: 10s }, errors: { service: shop, share: 50% } } }
${users('arrivals: 10/s, retries: 1, back-off: 100ms')}`,
  shocks: `
nodes: { web: { count: 6 } }
services: { shop: { on: web, concurrency: 10, balancer: { policy: random, ${watched} } } }
faults: { shock: { mtbf: 2m, for: { exponential: 20s }, crash: web, hits: 40% } }
${users('arrivals: 10/s')}`,
  shards: `
nodes: { db: { count: 6, mtbf: 10m, mttr: 1m } }
services: { shop: { on: db, shards: 20, replicas: 3, needs: 2, concurrency: 10 } }
${users('arrivals: 10/s')}`,
  'failover between services': `
nodes: { e: { mtbf: 5m, mttr: 1m }, w: { mtbf: 5m, mttr: 1m } }
services:
  east: { on: e, concurrency: 20 }
  west: { on: w, concurrency: 20 }
  shop: { of: [east, west], standby: { detector: { timeout: 3s }, promotion: 10s } }
${users('arrivals: 10/s')}`,
  'an overload that builds slowly': `
nodes: { web: {}, data: { count: 2, mtbf: 30m, mttr: 8m } }
services:
  db: { on: data, concurrency: 1, queue: 300, balancer: { policy: least-connections, ${watched} } }
  shop: { on: web, concurrency: 1000, calls: [{ to: db, service: { exponential: 28ms }, timeout: 5s }] }
${users('arrivals: 40/s, timeout: 6s')}`,
  'an overload that outlasts its trigger': `
nodes: { web: {}, data: { count: 2 } }
services:
  db: { on: data, concurrency: 2, queue: 400 }
  shop: { on: web, concurrency: 5000, calls: [{ to: db, service: 60ms, timeout: 1s, retries: 3 }] }
faults: { slow: { mtbf: 1h, for: 15s, slow: data, factor: 4 } }
${users('arrivals: 35/s, timeout: 5s')}`,
  'a peak above the capacity': `
nodes: { web: {}, data: {} }
services:
  db: { on: data, concurrency: 2, queue: 50 }
  shop: { on: web, concurrency: 1000, calls: [{ to: db, service: { exponential: 50ms }, timeout: 1s }] }
${users('arrivals: { flash: { rate: 10/s, peak: 46/s, at: 10m, rise: 15m, for: 5m, fall: 15m } }, timeout: 2s')}`,
  'crashes under two loads': `
nodes: { web: { count: 4, mtbf: 6m, mttr: 1m } }
services: { shop: { on: web, concurrency: 2, queue: 20, balancer: { policy: random, ${watched} } } }
${users('arrivals: { flash: { rate: 20/s, peak: 60/s, at: 20m, for: 20m } }, service: { exponential: 40ms }, timeout: 500ms, retries: 1')}`,
  'a slow node that passes its checks': `
nodes: { web: { count: 3, failures: { grey: { mtbf: 10m, mttr: 1m, effect: slow, factor: 12 } } } }
services: { shop: { on: web, concurrency: 4, queue: 20, balancer: { ${watched} } } }
${users('arrivals: 60/s, service: { exponential: 30ms }, timeout: 800ms')}`,
  'the loss of a zone': `
zones: { a: { mtbf: 20m, mttr: 2m }, b: { mtbf: 20m, mttr: 2m } }
nodes: { web: { count: 6, spread: zones, boot: { uniform: 5s..30s } } }
services: { shop: { on: web, concurrency: 2, queue: 10, balancer: { policy: { least-request: {} }, ${watched} } } }
${users('arrivals: 70/s, service: { exponential: 50ms }, timeout: 1s, retries: 1')}`,
  'the slow checks of ALB': `
nodes: { web: { count: 3, mtbf: 1h, mttr: 10m } }
services: { shop: { on: web, concurrency: 4, balancer: { health-check: aws-alb } } }
${users('arrivals: 5/s, service: 20ms, timeout: 1s, retries: 1')}`,
}

const design = (horizon, nodes, services, more) => `horizon: ${horizon}
nodes: { ${nodes} }
services: { ${services} }
${users(`service: { exponential: 10ms }, ${more}`)}`

const shop = call => `shop: { on: web, concurrency: 50, calls: [{ to: db, service: 5ms, timeout: 300ms, ${call} }] }`
const db = (more = '') => `db: { on: store, concurrency: 50, ${more} }`
const SLOW = 'arrivals: 5/s, timeout: 2s'
const FAST = 'arrivals: 80/s, timeout: 3s'
const CHECKED = 'concurrency: 50, balancer: { health-check: haproxy }'

// biome-ignore format: a table
const REMEMBERING = {
  'a breaker that counts attempts': design('2h', 'web: {}, store: { mtbf: 1h, mttr: 2m }', `${shop('circuit-breaker: { open-for: 60s }')}, ${db()}`, SLOW),
  'a breaker that outlasts short outages': design('2h', 'web: {}, store: { mtbf: 40m, mttr: 10s }', `${shop('circuit-breaker: { open-for: 30s, window: 10s, minimum: 10 }')}, ${db()}`, SLOW),
  'breakers that flap before one dead member of two': design('2h', 'web: { count: 2 }, store: { count: 2, mtbf: 2h, mttr: 10m }', `${shop('circuit-breaker: { open-for: 20s, window: 20, minimum: 20, failures: 40% }')}, ${db('balancer: { policy: random }')}`, SLOW),
  'a chain of two breakers': design('2h', 'web: {}, app: {}, store: { mtbf: 1h, mttr: 1m }', `shop: { on: web, concurrency: 50, calls: [{ to: api, service: 5ms, timeout: 1s, circuit-breaker: { open-for: 30s, window: 20, minimum: 20 } }] }, ${shop('circuit-breaker: { open-for: 20s, window: 10, minimum: 10 }').replace('shop: { on: web', 'api: { on: app')}, ${db()}`, SLOW),
  'a breaker with retries and ordinary errors': design('2h', 'web: {}, store: { mtbf: 1h, mttr: 30s }', `${shop('retries: 1, circuit-breaker: { open-for: 30s, window: 40, minimum: 40 }')}, ${db('errors: 1%')}`, SLOW),
  'a breaker with a brief lead-in': design('15m', 'web: {}, store: { mtbf: 7m, mttr: 5s }', `${shop('circuit-breaker: { open-for: 10s, window: 2s, minimum: 20 }')}, ${db()}`, FAST),
  'health checks and retries': design('15m', 'web: { count: 3, mtbf: 40m, mttr: 1m }, store: { count: 3, mtbf: 40m, mttr: 1m }', `${shop('').replace('concurrency: 50', CHECKED)}, db: { on: store, ${CHECKED} }`, `${FAST}, retries: 1`),
  'outages that are shorter than a timeout': design('15m', 'web: {}, store: { mtbf: 3m, mttr: 2s }', `${shop('')}, ${db()}`, `${FAST}, retries: 1`),
  'an overload while one server is down': design('15m', 'web: { count: 3, mtbf: 20m, mttr: 1m }, store: {}', `${shop('').replace('concurrency: 50', 'concurrency: 10, queue: 20, service-time: 250ms, balancer: { health-check: haproxy }')}, ${db()}`, 'arrivals: 80/s, timeout: 6s'),
}

export const TROUBLED_HOURS = [
  ...Object.entries(KINDS).map(([name, text]) => ({ name, text: `horizon: 1h${text}` })),
  ...Object.entries(REMEMBERING).map(([name, text]) => ({ name, text })),
]
