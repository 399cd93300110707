/** Workloads, calls, balancers and health checks. */
import { policies, policyNamed } from '../../../src/algorithms/balancers/index.js'
import { membersOf } from './machines.js'
import { detectorKeys } from './protocols.js'
import { hasKey } from './schema.js'
import { keepsLog } from './services.js'

const POLICIES = ['nearest', ...policies.map(({ description }) => description.name)]

/** These have the most settings, so they are drawn more often. */
const PRODUCTS = [
  'envoy',
  'envoy',
  'haproxy',
  'haproxy',
  'haproxy',
  'nginx',
  'grpc',
  'grpc',
  'finagle',
  'linkerd',
  'zone-aware',
]

/** Every policy, and half of the time that of a product. */
export const policyName = ({ chance, pick }): string => pick(...(chance(0.5) ? PRODUCTS : POLICIES))

/** The settings that name servers or zones. `settings.ts` draws the others. */
function policy(system, on: string) {
  const { chance, maybe, pick } = system.dice
  const name = policyName(system.dice)
  if (name === 'nearest' || chance(0.15)) return pick(name, { [name]: {} })
  const here = system.domains.find(domain => !domain.includes('/')) ?? 'near'
  const server = {
    ...maybe(0.5, { address: '10.0.0.1:80' }),
    ...(['envoy', 'zone-aware'].includes(name) && maybe(0.4, { zone: here })),
    ...(name === 'envoy' && maybe(0.4, { metadata: ['canary'] })),
  }
  const settings = {
    'zone-aware': maybe(0.5, { here }),
    haproxy: maybe(0.1, { balance: { url_param: { param: 'key' } } }),
    envoy: pick(
      {},
      { outliers: {} },
      { 'zone-aware': { ...maybe(0.7, { here }), ...maybe(0.7, { clients: { [here]: 2 } }) } },
      { 'locality-weights': { [here]: 2 } },
      { subset: { match: ['canary'], ...maybe(0.5, { fallback: 'default', 'fallback-match': ['stable'] }) } },
    ),
  }
  const canNameServer = !(on in system.podSets)
  return {
    [name]: {
      ...settings[name],
      ...(canNameServer && maybe(0.6, { servers: { [membersOf(system, on)[0]]: server } })),
    },
  }
}

export function balancer(system, on: string) {
  const { dice, podSets } = system
  const product = dice.pick('haproxy', 'envoy', 'kubernetes', 'aws-alb')
  const check = dice.pick(
    product,
    { [product]: {}, ...dice.maybe(0.3, { work: '1ms' }) },
    { [product]: {}, ...dice.maybe(0.5, { 'connect-only': dice.pick(true, true, false) }) },
    { heartbeat: '2s', detector: detectorKeys(dice) },
  )
  return {
    policy: policy(system, on),
    ...(!(on in podSets) && dice.maybe(0.6, { 'health-check': check })),
    ...dice.maybe(0.2, { instances: dice.pick(2, 5, 20) }),
  }
}

/** Pods have no names of their own, so all of them get one size. */
const twoSizes = (system, on: string) => ({
  [on]: 4,
  ...(!(on in system.podSets) && { [membersOf(system, on)[0]]: 8 }),
})

const requestKeys = ({ pick }) =>
  pick(
    { uniform: 100 },
    { zipf: { keys: 100 } },
    { hot: { keys: 100, hot: 5, share: '80%' } },
    { sessions: { active: 10 } },
  )

const isPool = service => 'needs' in service && 'on' in service

/** The keys that workloads and calls have in common. */
function clientKeys(system, to: string) {
  const { dice, file } = system
  const { maybe, pick } = dice
  const service = file.services[to]
  const backOff = pick('100ms', { delay: '50ms', ...maybe(0.5, { max: '1s' }) })
  const retries = {
    retries: 2,
    ...maybe(0.5, { 'back-off': backOff }),
    ...maybe(0.3, { 'retry-budget': pick('20%', { share: '20%' }) }),
  }
  return {
    to,
    service: pick('10ms', { exponential: '20ms' }),
    ...maybe(0.5, { keys: requestKeys(dice) }),
    ...(dice.chance(0.4) ? retries : { retries: 0 }),
    ...maybe(0.15, { deadline: '2s' }),
    ...(isPool(service) && membersOf(system, service.on).length > 1 && maybe(0.2, { hedge: '100ms' })),
    ...((service.replication || keepsLog(service)) && { reads: '70%' }),
    ...(keepsLog(service) && !service.replication && maybe(0.2, { pause: '100ms' })),
  }
}

function call(system, to: string) {
  const { maybe, pick } = system.dice
  const keys = clientKeys(system, to)
  const fanOut = pick({ count: 2, needs: 1 }, !keys.hedge && { each: true })
  return { ...keys, timeout: '300ms', ...(isPool(system.file.services[to]) && maybe(0.5, fanOut)) }
}

function arrivals({ maybe, pick }) {
  const rate = '1/s'
  const hours = Array.from({ length: 24 }, (_, hour) => 1 + (hour % 3))
  const phases = [rate, '4/s'].map((rate, i) => ({ rate, for: '30s', ...maybe(0.3, { next: [i, 1 - i] }) }))
  return pick(
    rate,
    { poisson: rate },
    { regular: rate },
    { mmpp: phases },
    { daily: { mean: rate, hours } },
    { weekly: { mean: rate, days: [2, 2, 2, 2, 2, 1, 1], ...maybe(0.5, { hours }) } },
    { flash: { rate, peak: '8/s', at: '2m', for: '30s' } },
    { clients: { count: 2 } },
  )
}

/** Connections for the clients of a policy with all its settings, unless it refuses them. */
export function connectionKeys({ maybe, pick }, policy = 'round-robin') {
  const name = typeof policy === 'string' ? policy : Object.keys(policy)[0]
  const isRefused = name !== 'nearest' && policyNamed(name).traitsOf({ servers: [] }).obstacleToConnections !== null
  if (isRefused || hasKey({ policy }, 'maxconn', 'minconn', 'total-maxconn', 'outliers', 'breakers')) return {}
  const lifetime = pick('20s', { exponential: '1m' }, '10s..3m')
  const deadAfter = maybe(0.5, { 'dead-after': pick('never', '2s..12s', '5s', 'timeout') })
  return { connections: pick(3, { count: pick(1, 5, 40), ...maybe(0.7, { lifetime }), ...deadAfter }) }
}

/** It comes after the settings, because some of those rule connections out. */
export function addConnections({ dice, file }) {
  const { users } = file.workload ?? {}
  const { shop } = file.services
  if (users === undefined || users.hedge || file.traffic || !isPool(shop) || shop.replication) return
  if (dice.chance(0.4)) Object.assign(users, connectionKeys(dice, shop.balancer?.policy))
}

export function addTraffic(system) {
  const { dice, file, stores, domains, podSets } = system
  const { chance, maybe, pick } = dice
  const { shop } = file.services
  Object.assign(
    shop,
    maybe(system.aim === 'pods' ? 1 : 0.85, { balancer: balancer(system, shop.on) }),
    maybe(0.4, { concurrency: pick(4, 4, twoSizes(system, shop.on)) }),
    maybe(0.15, {
      queue: 2,
      'when-full': pick('error', 'refuse'),
      ...maybe(0.5, { 'error-status': pick(429, 500, 502) }),
    }),
    maybe(0.15, { errors: '1%' }),
    maybe(0.1, { 'warm-up': { for: '20s' } }),
    maybe(0.1, { cache: { entries: 50, miss: '20ms' } }),
    !(shop.on in podSets) && maybe(0.1, { 'service-time': { [shop.on]: '30ms' } }),
  )
  if (chance(0.5)) {
    const calls = stores.map(to => call(system, to))
    Object.assign(shop, { calls: pick(calls, [calls]) }, maybe(0.2, { calling: 'asynchronous', 'after-calls': '2ms' }))
    if (chance(0.6)) delete shop['depends-on']
  }
  const workload = (to: string) => ({
    ...clientKeys(system, to),
    arrivals: arrivals(dice),
    ...(domains.length > 0 && maybe(0.4, { in: domains[0] })),
    ...maybe(0.15, { classes: { browse: { share: '90%' }, buy: { share: '10%', service: '40ms' } } }),
  })
  file.workload = { users: workload('shop'), ...(chance(0.4) && { jobs: workload('db') }) }
  // Without `floor`, the targets would set the size of the sample, as the reference says.
  const sampled = { precision: '30%', floor: '1%', requests: 10_000, ...maybe(0.5, { quiet: '20s' }) }
  const dependsOnEarlierRequests = hasKey(file, 'cache', 'sessions', 'clients', 'mmpp', 'autoscaler')
  if (!dependsOnEarlierRequests && chance(0.1)) file.traffic = { sampled }
}
