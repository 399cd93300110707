// Designs whose true share of failed requests is known, from a formula or from a long run with every request.

const sum = values => values.reduce((all, value) => all + value, 0)

/** The chance that an arrival finds all `servers` busy in a system without a queue (Erlang's B). */
const erlangB = (servers, load) =>
  Array.from({ length: servers }, (_, i) => i + 1).reduce((b, k) => (load * b) / (k + load * b), 1)

/** The chance that a request to an M/M/c queue takes longer than t (Gross and Harris, section 2.3). */
function lateInQueue(servers, arrival, service, t) {
  const b = erlangB(servers, arrival / service)
  const waits = b / (1 - (arrival / service / servers) * (1 - b))
  const drain = servers * service - arrival
  const waited = (service * Math.exp(-drain * t) - drain * Math.exp(-service * t)) / (service - drain)
  return (1 - waits) * Math.exp(-service * t) + waits * waited
}

/** Erlang's B over the steps of a load, each weighted by its requests. */
function lostOverSteps(servers, meanLoad, factors) {
  const loads = factors.map(factor => (meanLoad * factor * factors.length) / sum(factors))
  return sum(loads.map(load => load * erlangB(servers, load))) / sum(loads)
}

const HOURS = [1, 1, 1, 1, 1, 1, 2, 3, 4, 5, 6, 6, 7, 8, 8, 7, 6, 5, 4, 4, 3, 2, 2, 1]
const DAYS = [4, 5, 5, 5, 4, 2, 1]
const CHECKED = 'balancer: { health-check: haproxy }'
const users = of => `workload: { users: { to: shop, ${of} } }`

/** `fullTrials` is the size of the run with every request and the seed `truth` that gave the figure. */
export const KNOWN_DESIGNS = [
  {
    name: 'two workers at 95% load',
    truth: lateInQueue(2, 38, 20, 1.999),
    text: `horizon: 30d
nodes: { web: {} }
services: { shop: { on: web, concurrency: 2, queue: 1000 } }
${users('arrivals: 38/s, service: { exponential: 50ms }, timeout: 2s')}`,
  },
  {
    name: 'four workers at 90% load',
    truth: lateInQueue(4, 72, 20, 0.699),
    text: `horizon: 30d
nodes: { web: {} }
services: { shop: { on: web, concurrency: 4, queue: 1000 } }
${users('arrivals: 72/s, service: { exponential: 50ms }, timeout: 700ms')}`,
  },
  {
    name: 'a daily curve without a queue',
    truth: lostOverSteps(12, 3, HOURS),
    text: `horizon: 30d
nodes: { web: {} }
services: { shop: { on: web, concurrency: 12, queue: 0 } }
${users(`arrivals: { daily: { mean: 60/s, hours: [${HOURS}] } }, service: { exponential: 50ms }, timeout: 2s`)}`,
  },
  {
    name: 'a weekly curve without a queue',
    truth: lostOverSteps(
      14,
      3,
      DAYS.flatMap(day => HOURS.map(hour => day * hour)),
    ),
    text: `horizon: 28d
nodes: { web: {} }
services: { shop: { on: web, concurrency: 14, queue: 0 } }
${users(`arrivals: { weekly: { mean: 60/s, days: [${DAYS}], hours: [${HOURS}] } }, service: { exponential: 50ms }, timeout: 2s`)}`,
  },
  {
    name: 'one request in five calls a database',
    truth: (0.2 * 0.5) / 1000.5,
    text: `horizon: 1y
nodes: { web: {}, data: { mtbf: 1000h, mttr: 30m } }
services: { db: { on: data, concurrency: 50 }, shop: { on: web, concurrency: 200, calls: [{ to: db, share: 20% }] } }
${users('arrivals: 20/s, service: 1ms')}`,
  },
  {
    name: 'a process of two is killed every ten days',
    // Half of the requests fail in the three seconds of a start, the millisecond of the fault, and that of their work.
    truth: (0.5 * 3.002) / (10 * 86_400),
    text: `horizon: 1y
nodes: { web: { count: 2, process: { start: 3s } } }
services: { shop: { on: web, concurrency: 50, balancer: { policy: random } } }
faults: { oom: { mtbf: 10d, for: 1ms, kill-process: web-1 } }
${users('arrivals: 20/s, service: 1ms')}`,
  },
  {
    name: 'crashes at 90% load of the others',
    fullTrials: 2000,
    truth: 3.393e-3,
    text: `horizon: 2h
nodes: { web: { count: 3, mtbf: 2h, mttr: 3m } }
services: { shop: { on: web, concurrency: 2, queue: 20, ${CHECKED} } }
${users('arrivals: 4.5/s, service: { exponential: 800ms }, timeout: 10s')}`,
  },
  {
    name: 'crashes under a daily curve',
    fullTrials: 450,
    truth: 4.449e-3,
    text: `horizon: 1d
nodes: { web: { count: 3, mtbf: 6h, mttr: 10m } }
services: { shop: { on: web, concurrency: 2, queue: 5, ${CHECKED} } }
${users(`arrivals: { daily: { mean: 0.6/s, hours: [${HOURS}] } }, service: { exponential: 3s }, timeout: 1m`)}`,
  },
  {
    name: 'three tiers with a failover',
    fullTrials: 500,
    truth: 8.179e-3,
    text: `horizon: 2h
nodes: { web: { count: 3, mtbf: 2h, mttr: 5m }, app: { count: 3, mtbf: 2h, mttr: 5m }, pg: { count: 2, mtbf: 30m, mttr: 20s } }
services:
  shop: { on: web, concurrency: 20, ${CHECKED}, calls: [{ to: api, service: { exponential: 20ms }, timeout: 1s, retries: 1 }] }
  api: { on: app, concurrency: 20, ${CHECKED}, calls: [{ to: db, service: { exponential: 5ms }, timeout: 300ms }] }
  db: { on: pg, concurrency: 20, standby: { promotion: 10s } }
${users('arrivals: 2/s, service: { exponential: 10ms }, timeout: 3s, retries: 1')}`,
  },
  {
    name: 'rollouts of pods that warm up',
    fullTrials: 100,
    truth: 1.764e-3,
    text: `horizon: 2h
nodes: { worker: { count: 3 } }
kubernetes: { deployments: { web: { on: worker, replicas: 4, start: 5s, readiness-probe: {} } } }
services: { shop: { on: web, concurrency: 2, queue: 4, warm-up: { for: 30s, factor: 6 } } }
operations: { release: { every: 20m, rollout: web } }
${users('arrivals: 10/s, service: { exponential: 150ms }, timeout: 5s')}`,
  },
  {
    name: 'a cache whose loss overloads the database',
    fullTrials: 500,
    truth: 5.207e-3,
    text: `horizon: 1h
nodes: { web: {}, redis: { mtbf: 15m, mttr: 10s }, pg: {} }
services:
  shop: { on: web, concurrency: 200, calls: [{ to: cache, service: 0.3ms, timeout: 50ms, fallback: { to: db, service: { exponential: 150ms }, timeout: 2s } }] }
  cache: { on: redis, concurrency: 50, cache: { entries: 300 } }
  db: { on: pg, concurrency: 1, queue: 8 }
${users('arrivals: 10/s, service: 1ms, timeout: 3s, keys: { zipf: { keys: 500 } }')}`,
  },
  {
    name: 'an autoscaler behind a flash crowd',
    fullTrials: 100,
    truth: 1.268e-2,
    text: `horizon: 40m
nodes: { worker: { count: 4 } }
kubernetes:
  deployments:
    web: { on: worker, replicas: 2, start: 20s, pre-stop: 5s, readiness-probe: {}, autoscaler: { min-replicas: 2, max-replicas: 12, target: 50% } }
services: { shop: { on: web, concurrency: 4, queue: 10 } }
${users('arrivals: { flash: { rate: 25/s, peak: 130/s, at: 10m, rise: 20s, for: 5m, fall: 1m } }, service: 100ms, timeout: 3s')}`,
  },
  {
    name: 'a circuit breaker',
    fullTrials: 600,
    truth: 1.966e-2,
    text: `horizon: 2h
nodes: { web: {}, store: { mtbf: 20m, mttr: 10s } }
services:
  shop: { on: web, concurrency: 50, calls: [{ to: db, service: 5ms, timeout: 300ms, circuit-breaker: { open-for: 30s, window: 10s, minimum: 10 } }] }
  db: { on: store, concurrency: 50 }
${users('arrivals: 3/s, service: { exponential: 10ms }, timeout: 2s')}`,
  },
  {
    name: 'elections of etcd',
    fullTrials: 200,
    truth: 5.017e-3,
    text: `horizon: 30m
nodes: { db: { count: 3, mtbf: 3m, mttr: 2s } }
services: { shop: { on: db, protocol: etcd } }
${users('arrivals: 5/s, timeout: 500ms, retries: 1')}`,
  },
].map(design => ({ ...design, text: `version: 1\nname: known\n${design.text}` }))
