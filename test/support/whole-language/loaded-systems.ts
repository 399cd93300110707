/**
 * A shop under enough load that a fault fills its queues, and little enough that it usually fails no request without one.
 * Generated files have one request a second, so they never show an overload. Times are in seconds.
 */
import { diceOf } from './dice.js'
import { addSettings } from './settings.js'
import { errorsOf, load } from './subject.js'
import { balancer, connectionKeys } from './traffic.js'

export const FAULT_AT = 10

/** Limits that this load reaches, so that requests wait at the balancer. */
export const LIMITED_POLICIES = [
  { haproxy: { servers: { web: { maxconn: 3 } } } },
  { haproxy: { balance: 'leastconn', servers: { web: { maxconn: 2, maxqueue: 20 } } } },
  { haproxy: { 'queue-timeout': '3s', servers: { web: { maxconn: 3 } } } },
  { nginx: { servers: { web: { 'max-conns': 20 } } } },
  { envoy: { breakers: { connections: 8 } } },
]

const SLOW_ELECTION = { heartbeat: '500ms', 'election-timeout': '2s..4s' }

const DATABASES = [
  { needs: 1 },
  { needs: 1, balancer: { 'health-check': 'haproxy' } },
  { standby: { detector: { timeout: '5s' }, promotion: '5s' } },
  { standby: { detector: { timeout: '5s' } }, replication: { acks: 2, lag: '1ms' } },
  { protocol: { raft: SLOW_ELECTION } },
  { protocol: { 'multi-paxos': SLOW_ELECTION } },
  { protocol: { zab: {} } },
  { protocol: { vsr: { heartbeat: '500ms', 'view-timeout': '2s..4s', keeps: 'disk' } } },
]

const clientKeys = ({ maybe, pick }) => ({
  ...maybe(0.4, { retries: pick(1, 2), ...maybe(0.3, { 'back-off': '200ms' }) }),
  ...maybe(0.2, { deadline: '2500ms' }),
  ...maybe(0.15, { cancel: true }),
})

function addShop(system) {
  const { dice, file, podSets } = system
  const { chance, maybe, pick } = dice
  const count = pick(1, 2, 2, 3)
  const isOnPods = chance(0.25)
  if (isOnPods) {
    podSets.web = { on: 'worker', replicas: count, start: '10s', ...maybe(0.6, { 'readiness-probe': {} }) }
    file.nodes.worker = { count: 3 }
    file.kubernetes = { deployments: podSets }
  } else file.nodes.web = { count, ...maybe(0.3, { boot: '40s' }) }
  const own = { services: { shop: { on: 'web', balancer: balancer(system, 'web') } } }
  if (!isOnPods && chance(0.2)) own.services.shop.balancer.policy = structuredClone(pick(...LIMITED_POLICIES))
  addSettings({ dice, file: own })
  if (isOnPods) delete own.services.shop.balancer['health-check']
  file.services.shop = {
    on: 'web',
    concurrency: 6 / count,
    balancer: own.services.shop.balancer,
    ...maybe(0.6, { queue: pick(15, 15, 1000) }),
    ...maybe(0.25, { 'warm-up': { for: pick('1m', '4m'), factor: 5 } }),
    ...maybe(0.2, { cache: { entries: 1000, miss: pick('50ms', '400ms') } }),
  }
}

function addDatabase({ dice, file }) {
  const { chance, maybe, pick } = dice
  const { nodes, services } = file
  nodes.store = { count: 3 }
  services.db = { on: 'store', concurrency: 2, ...pick(...DATABASES) }
  const breaker = maybe(0.2, { 'circuit-breaker': { window: 10, 'open-for': '20s' } })
  let call = { to: 'db', service: '30ms', timeout: '1s', ...maybe(0.3, { retries: 1 }), ...breaker }
  if (chance(0.3)) {
    nodes.memory = {}
    services.memo = { on: 'memory', concurrency: 8, cache: { entries: 1000 } }
    call = { to: 'memo', timeout: '300ms', fallback: call }
  }
  if (chance(0.3)) {
    nodes.middle = { count: 2 }
    services.api = { on: 'middle', concurrency: 2, calls: [call], ...maybe(0.3, { calling: 'asynchronous' }) }
    call = { to: 'api', service: '5ms', timeout: '1500ms' }
  }
  services.shop.calls = [{ ...call, ...maybe(0.15, { optional: true }) }]
  if (chance(0.3)) file.workload.jobs = { to: 'db', arrivals: '2/s', service: '30ms', ...clientKeys(dice) }
}

function drawEffect({ dice: { pick }, file }) {
  const group = pick(...Object.keys(file.nodes))
  const first = 'count' in file.nodes[group] ? `${group}-1` : group
  const victim = pick(first, first, group)
  const processes = group === 'worker' ? 'web' : victim
  const inGroup = [
    { 'disk-stall': victim },
    { partition: [['store-1'], ['store-2'], ['store-3']] },
    { loss: { between: ['store-1', ['store-2', 'store-3']], probability: '60%' } },
    { delay: { between: ['store-1', ['store-2', 'store-3']], by: '700ms' } },
  ]
  return pick(
    ...['crash', 'crash', 'pause'].map(kind => ({ [kind]: victim })),
    ...['kill-process', 'hang-process'].map(kind => ({ [kind]: processes })),
    { slow: victim, factor: 10 },
    { partition: [[first]] },
    { errors: { service: pick(...Object.keys(file.services)), share: '60%' } },
    ...(group === 'store' ? inGroup : []),
  )
}

function drawOperation({ dice: { pick }, podSets }) {
  if (podSets.web) return pick({ rollout: 'web' }, { 'drain-nodes': { nodes: 'worker', down: '10s' } })
  return { service: 'shop', restart: { down: '10s', drain: pick(true, false) } }
}

function drawAny(seed: string, dice) {
  const { chance, maybe, pick } = dice
  const users = { to: 'shop', arrivals: '20/s', service: pick('40ms', '160ms'), keys: 1000, timeout: '2s' }
  const file = { version: 1, name: seed, horizon: '5m', nodes: {}, services: {}, workload: { users } }
  const system = { dice, file, domains: [], podSets: {} }
  addShop(system)
  if (chance(0.6)) addDatabase(system)
  const { concurrency, balancer } = file.services.shop
  const extra = pick(concurrency < 6 && { hedge: '500ms' }, connectionKeys(dice, balancer.policy))
  Object.assign(users, clientKeys(dice), maybe(0.25, extra))
  const at = `${FAULT_AT}s`
  const fault = { for: { constant: pick('5s', '20s', '70s') }, ...drawEffect(system) }
  const trouble = chance(0.15)
    ? { operations: { trouble: { at, ...drawOperation(system) } } }
    : { faults: { trouble: { at, ...fault } } }
  return { healthy: file, scripted: { ...file, ...trouble }, fault }
}

/** Some settings of balancers exclude each other, so a system may have to be drawn again. */
const MOST_DRAWS = 10

/** Returns a `healthy` file, a `fault` without a time, and a `scripted` file with that fault or an operation, named `trouble`. */
export function drawLoadedSystem(seed: string) {
  for (let draw = 1; ; draw++) {
    const system = drawAny(seed, diceOf(`${seed} under load`, draw))
    const errors = errorsOf(load(system.healthy))
    if (errors === '') return system
    if (draw === MOST_DRAWS) throw new Error(`no valid system for ${seed}: ${errors}`)
  }
}
