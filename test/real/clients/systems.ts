// Thirteen systems with pools, caches, client libraries and cookies, written as docs/systems/clients.md and proxies.md say.
// Each got 1,200 requests in 60 s under each of its events. An event is a list of `KIND NODES FROM TO [AMOUNT]`.

const WORK = { lognormal: { median: '40ms', p99: '120ms' } }
const LONG = 100_000
const NEVER = '1h'

const users = (more = {}) => ({ users: { to: 'web', arrivals: '20/s', service: '1ms', timeout: '4s', ...more } })
const store = (concurrency: number, more = {}) => ({
  on: 'db',
  concurrency,
  queue: LONG,
  'service-time': WORK,
  ...more,
})
const web = (concurrency: number, call: object) => ({ on: 'front', concurrency, queue: LONG, calls: [call] })

const haproxy = (policy: object, check: object, more = {}) => ({
  policy: { haproxy: { retries: 3, 'connect-timeout': '5s', ...policy } },
  'connect-timeout': '5s',
  'health-check': { haproxy: {}, 'connect-only': false, ...check },
  ...more,
})

const beforeDatabase = (concurrency: number, call: object, database: object) => ({
  services: { web: web(concurrency, { to: 'store', ...call }), store: database },
  workload: users(),
})

const beforeCache = (timeout: string, database: object) => ({
  services: {
    web: web(LONG, { to: 'cache', timeout, fallback: { to: 'store', timeout: NEVER } }),
    cache: { on: 'redis', queue: LONG, cache: { entries: 1000 }, 'service-time': '0.1ms' },
    store: database,
  },
  workload: users({ keys: 200 }),
})

const library = (call: object, app: object) => ({
  services: { web: web(1000, { to: 'app', ...call }), app: { queue: 100, 'service-time': WORK, ...app } },
  workload: users(),
})

const BEHIND_PROXY = {
  on: ['s1', 's2'],
  concurrency: 4,
  balancer: haproxy({ redispatch: -1 }, { 'connect-only': true }),
}

const proxied = (balancer: object, workload: object, app = {}) => ({
  services: { app: { on: ['s1', 's2', 's3'], concurrency: 1000, 'service-time': WORK, balancer, ...app } },
  workload: users({ to: 'app', timeout: '30s', deadline: '4s', ...workload }),
})

const NEVER_BANNED = Object.fromEntries(['s1', 's2', 's3'].map(name => [name, { 'max-fails': 0 }]))

/** The cache is emptied, and silent until the client's next attempt to connect. */
function withOfflineQueue(from: number, to: number): string[] {
  let attempt = from
  for (let wait = 0.05; attempt < to; wait = Math.min(5, 2 * wait)) attempt += wait + 0.1
  return [`kill redis ${from - 0.25} ${from}`, `hang redis ${from + 0.125} ${attempt}`]
}

/** `checks` is the interval of health checks in seconds, and `servers` the number that they check. */
export const SYSTEMS = {
  pool: {
    ...beforeDatabase(10, { timeout: NEVER }, store(100)),
    events: {
      kill: ['kill db 10 30'],
      hang: ['hang db 10 30'],
      slow: ['slow db 10 30 30'],
      restart: ['stop db 10 13'],
    },
  },
  limits: {
    ...beforeDatabase(
      1000,
      { timeout: '2s', cancel: true },
      store(100, {
        balancer: { policy: { haproxy: { retries: 0, 'queue-timeout': '1s', servers: { db: { maxconn: 5 } } } } },
      }),
    ),
    events: { hang: ['hang db 10 30'], slow: ['slow db 10 30 15'], slower: ['slow db 10 30 30'] },
  },
  bouncer: {
    ...beforeDatabase(
      50,
      { timeout: '120s', 'circuit-breaker': { failures: '100%', window: 1, 'open-for': '15s' } },
      store(10),
    ),
    events: {
      kill: ['kill db 10 30'],
      restart: ['stop db 10 13'],
      paused: ['hang db 10 16'],
      slow: ['slow db 10 30 30'],
    },
  },
  deep: {
    services: {
      app: {
        ...web(5, { to: 'store', timeout: NEVER }),
        on: ['s1', 's2'],
        balancer: haproxy({ redispatch: -1 }, { haproxy: { inter: '3s', fall: 2, rise: 3 } }),
      },
      store: store(100),
    },
    workload: users({ to: 'app', timeout: '30s', deadline: '4s' }),
    checks: 3,
    servers: 2,
    events: { kill: ['kill db,s1,s2 10 20'], hang: ['hang db,s1,s2 10 20'], slow: ['hang s1,s2 10 30'] },
  },
  redispatch: {
    ...proxied(haproxy({ redispatch: -1 }, {}, { sticky: true }), { deadline: '1.5s', keys: 100 }),
    checks: 2,
    servers: 3,
    events: {
      kill: ['kill s1 10 30'],
      drain: ['drain s1 10 32', 'stop s1 20 30'],
      again: ['kill s1 5 25', 'hang s2 35 55'],
    },
  },
  cookie: {
    ...proxied(
      haproxy({}, {}, { sticky: true }),
      { keys: 100 },
      { concurrency: 1, queue: 20, 'service-time': { lognormal: { median: '110ms', p99: '330ms' } } },
    ),
    checks: 2,
    servers: 3,
    events: { back: ['kill s1 5 25'], maintenance: ['maintenance s1 5 25'], drain: ['drain s1 5 27', 'stop s1 15 25'] },
  },
  got: {
    ...library(
      { timeout: '800ms', deadline: '3.5s', retries: 2, 'back-off': { delay: '1.1s', factor: 1.91, jitter: '7%' } },
      { on: 's1', concurrency: 8 },
    ),
    events: {
      errors: ['errors s1 0 60 60%'],
      kill: ['kill s1 10 15'],
      hang: ['hang s1 10 15'],
      slow: ['slow s1 10 30 10'],
    },
  },
  undici: {
    ...library({ timeout: '3.2s', deadline: '3.2s', retries: 5, 'back-off': '500ms' }, BEHIND_PROXY),
    checks: 2,
    servers: 2,
    events: { errors: ['errors s1,s2 0 60 60%'], kill: ['kill s1,s2 10 20'], hang: ['hang s1 10 30'] },
  },
  axios: {
    ...library(
      { timeout: '1s', deadline: '1s', retries: 3, 'back-off': { delay: '240ms', jitter: '17%' } },
      BEHIND_PROXY,
    ),
    checks: 2,
    servers: 2,
    events: { errors: ['errors s1,s2 0 60 60%'], kill: ['kill s1 10 30'], slow: ['slow s1,s2 10 30 12'] },
  },
  ioredis: {
    ...beforeCache(NEVER, store(10)),
    events: { kill: withOfflineQueue(10, 30), blip: withOfflineQueue(10, 18), hang: ['hang redis 10 30'] },
  },
  guarded: {
    ...beforeCache('200ms', store(3, { 'service-time': { lognormal: { median: '250ms', p99: '750ms' } } })),
    events: {
      kill: withOfflineQueue(10, 20),
      hang: ['hang redis 10 20'],
      both: [...withOfflineQueue(10, 11), 'kill db 15 25'],
    },
  },
  caddy: {
    ...proxied(
      { policy: { nginx: { 'next-on': ['error'] } } },
      { retries: 20, 'back-off': { delay: '250ms', factor: 1 } },
    ),
    events: { all: ['kill s1,s2,s3 10 12'], rolling: ['stop s1 10 12', 'stop s2 13 15', 'stop s3 16 18'] },
  },
  traefik: {
    ...proxied({ sticky: true, policy: { nginx: { 'next-tries': 1, servers: NEVER_BANNED } } }, { keys: 100 }),
    events: { kill: ['kill s1 10 30'], again: ['kill s1 5 25', 'hang s2 35 55'] },
  },
}

/** The text of the scenario for a system under one of its events. */
export function scenarioOf(name: string, event: string): string {
  const { services, workload, events } = structuredClone(SYSTEMS[name])
  const faults = {}
  const operations = {}
  for (const [i, step] of events[event].entries()) {
    const [kind, targets, from, to, amount] = step.split(' ')
    const nodes = targets.split(',')
    if (kind === 'errors') {
      services.app.errors = amount
    } else if (kind === 'drain' || kind === 'maintenance') {
      operations[`away-${i}`] = { at: `${from}s`, service: 'app', [kind]: nodes }
      operations[`back-${i}`] = { at: `${to}s`, service: 'app', ready: nodes }
    } else {
      const effect = kind === 'slow' ? { slow: nodes, factor: Number(amount) } : { [`${kind}-process`]: nodes }
      faults[`fault-${i}`] = { at: `${from}s`, for: `${Math.round(1000 * (to - from))}ms`, ...effect }
    }
  }
  const nodes = Object.fromEntries(Object.values(services).flatMap(({ on }) => [on].flat().map(node => [node, {}])))
  return JSON.stringify({ version: 1, name, horizon: '60s', trials: 40, nodes, services, workload, faults, operations })
}
