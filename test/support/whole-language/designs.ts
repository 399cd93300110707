/**
 * Ordinary designs of a service `db`, each under one scripted fault and a light load. The relations of
 * `invariants/one-fault.ts` need figures that one fault explains, which generated files do not have.
 */
import { diceOf } from './dice.js'

/** Times are in seconds. */
export const FAULT_AT = 30

/** The writes in a second, where a design counts those that it loses. */
export const WRITES = 100

const DATA = { lag: '1ms', writes: `${WRITES}/s` }

/**
 * A design has `settings`, which tests may change, and makes its services from those and from the number of members.
 *
 * - `waits`: the settings that are times of a failover.
 * - `safer`: changes of the settings that protect the data.
 * - `step`: the members that make the next larger group.
 * - `returns`: why the end of a fault may move the leader, and so begin an outage.
 */
function standby({ maybe, pick, chance }, preset = false) {
  const failback = chance(0.15)
  const settings = {
    ...{ detector: 10, promotion: pick(5, 20, 60), resync: pick(0, 10) },
    ...maybe(0.4, { 'hand-over': 5 }),
    ...maybe(0.3, { 'clients-learn': 10 }),
  }
  const rules = {
    ...(failback ? { failback, elect: 'order' } : maybe(0.3, { elect: pick('newest', 'oldest', 'random') })),
    ...(!preset && maybe(0.15, { stale: 'refuse' })),
  }
  const keysOf = ({ detector, acks: _, minAcks: _least, ...times }) => ({
    detector: { timeout: `${detector}s` },
    ...Object.fromEntries(Object.entries(times).map(([key, seconds]) => [key, `${seconds}s`])),
    ...rules,
  })
  return { settings, keysOf, waits: Object.keys(settings).filter(key => key !== 'resync'), failback }
}

const ofStandby = ({ settings, waits, failback }) => ({
  ...{ settings, waits, step: 1, isStandby: true },
  ...(failback && { returns: 'it has `failback`' }),
})

function replicatedStandby(dice) {
  const drawn = standby(dice)
  const fallBack = dice.maybe(0.6, { 'fall-back': '10s' })
  const replicationOf = ({ acks = 1, minAcks }) => ({
    ...{ acks, ...DATA, ...(acks > 1 && fallBack) },
    ...(minAcks && { 'min-acks': minAcks }),
  })
  return {
    ...ofStandby(drawn),
    safer: [{ acks: 2 }, { acks: 2, minAcks: 2 }, { acks: 3 }],
    db: settings => ({ standby: drawn.keysOf(settings), replication: replicationOf(settings) }),
  }
}

function mysql(dice) {
  const drawn = standby(dice, true)
  const semiSync = ({ acks }) => acks && { rpl_semi_sync_source_enabled: true, rpl_semi_sync_source_timeout: '1h' }
  return {
    ...ofStandby(drawn),
    safer: [{ acks: 2 }],
    db: settings => ({ protocol: { mysql: { ...drawn.keysOf(settings), ...semiSync(settings) } }, replication: DATA }),
  }
}

/** A protocol with one time of its failover, `wait`. */
const protocol = (name: string, wait: number, keysOf, more = {}) => ({
  ...{ settings: { wait }, waits: ['wait'], step: 2 },
  db: settings => ({ protocol: { [name]: keysOf(settings.wait, settings) } }),
  ...more,
})

const around = (seconds: number): string => `${seconds}s..${seconds + 2}s`
const STORE = { nodes: { store: { count: 3 } }, step: 1 }

const lock = (name: string, wait: number, key: string) =>
  protocol(
    name,
    wait,
    (seconds, { fencing = false }) => ({ store: 'store', resource: 'disk', fencing, [key]: `${seconds}s` }),
    { ...STORE, nodes: { ...STORE.nodes, disk: {} }, safer: [{ fencing: true }] },
  )

const CHECK = { balancer: { 'health-check': { heartbeat: '1s', detector: { timeout: '2500ms' } } } }

/** One service on each node, of which `db` consists. */
const ofServices = (keysOf, more = {}) => ({
  db: (settings, members) => ({ on: undefined, of: members.map(node => `on-${node}`), ...keysOf(settings) }),
  others: members => Object.fromEntries(members.map(node => [`on-${node}`, { on: node }])),
  hasNoMembers: true,
  ...more,
})

const DESIGNS = {
  standby(dice) {
    const drawn = standby(dice)
    return { ...ofStandby(drawn), db: settings => ({ standby: drawn.keysOf(settings) }) }
  },
  'standby on pods': dice => ({ ...DESIGNS.standby(dice), isOnPods: true, hasNoMembers: true }),
  'standby with replication': replicatedStandby,
  mysql,
  'standby of services': ({ pick }) =>
    ofServices(
      ({ detector, promotion }) => ({ standby: { detector: { timeout: `${detector}s` }, promotion: `${promotion}s` } }),
      {
        ...{ settings: { detector: 10, promotion: pick(5, 20, 60) }, waits: ['detector', 'promotion'], step: 1 },
      },
    ),
  majority: () => ({
    ...{ settings: {}, safer: [{ isChecked: true }], step: 2, isLeaderless: true },
    db: ({ isChecked }) => ({ needs: 'majority', ...(isChecked && CHECK) }),
  }),
  'majority of services': () => ofServices(() => ({ needs: 'majority' }), { step: 2, isLeaderless: true }),
  providers: () =>
    ofServices(() => ({}), {
      others: members => Object.fromEntries(members.map(node => [`on-${node}`, { availability: '100%' }])),
      ...{ step: 1, isRented: true },
    }),
  raft: ({ chance }) => {
    const preVote = chance(0.7)
    const returns = !preVote && 'without `pre-vote`, a member that was cut off returns with a higher term'
    return protocol('raft', 2, s => ({ heartbeat: '500ms', 'election-timeout': around(s), 'pre-vote': preVote }), {
      returns,
    })
  },
  'multi-paxos': () =>
    protocol('multi-paxos', 2, s => ({ heartbeat: '500ms', 'election-timeout': around(s) }), {
      returns: 'it has no pre-vote, so a member that was cut off returns with a higher ballot',
    }),
  paxos: () => protocol('paxos', 5, s => ({ heartbeat: '1s', detector: { timeout: `${s}s` } })),
  zab: () => protocol('zab', 10, s => ({ 'sync-limit': s / 2 })),
  vsr: () =>
    protocol('vsr', 2, s => ({ heartbeat: '500ms', 'view-timeout': around(s), keeps: 'disk' }), {
      returns: 'a member that has begun a view change alone takes the others along when it reaches them',
    }),
  mongodb: () => protocol('mongodb', 10, s => ({ electionTimeoutMillis: `${s}s` })),
  kafka: () => protocol('kafka', 9, s => ({ 'broker.session.timeout.ms': `${s}s` }), { step: 1 }),
  patroni: () => protocol('patroni', 30, s => ({ store: 'store', ttl: `${s}s` }), { ...STORE, untilTakeover: 10 }),
  'redis-sentinel': () => protocol('redis-sentinel', 5, s => ({ sentinels: 'store', 'down-after': `${s}s` }), STORE),
  keepalived: () =>
    protocol('keepalived', 1, () => ({}), {
      step: 1,
      waits: [],
      returns: 'the member of the highest priority preempts',
    }),
  'etcd-lock': () => lock('etcd-lock', 10, 'ttl'),
  'consul-lock': () => ({ ...lock('consul-lock', 15, 'ttl'), untilTakeover: 30 }),
  'kubernetes-lease': () => lock('kubernetes-lease', 15, 'lease-duration'),
}

/** The standbys have the most settings, so they are drawn more often. */
const NAMES = [...Object.keys(DESIGNS), 'standby', 'mysql', 'standby with replication', 'standby with replication']

function drawFault({ pick }, design) {
  const seconds = pick(4, 25, 45, 120, 120)
  const [one, two] = [pick('db-1', 'db-1', 'db-2', 'db-3'), pick(['db-1', 'db-2'], ['db-2', 'db-3'])]
  const fault = effect => ({ seconds, faults: { trouble: { at: `${FAULT_AT}s`, for: `${seconds}s`, ...effect } } })
  if (design.isRented) return fault({ errors: { service: `on-${one}`, share: '100%' } })
  const ofMachines = effect =>
    fault(JSON.parse(JSON.stringify(effect).replaceAll('db-', design.isOnPods ? 'worker-' : 'db-')))
  const faults = [
    ...['kill-process', 'stop-process', 'hang-process'].map(kind => fault({ [kind]: one })),
    ...[{ crash: one }, { pause: one }, { crash: two }].map(ofMachines),
    ...[[one], [one], [two], [['db-1'], ['db-2', 'db-3']]].map(partition => ofMachines({ partition })),
  ]
  const restart = { operations: { patch: { at: `${FAULT_AT}s`, service: 'db', restart: { down: '15s' } } } }
  return pick(...faults, ...(design.hasNoMembers ? [] : [{ seconds: null, ...restart }]))
}

/** The time after a fault in which any of the designs has recovered, also with a setting that is a minute longer. */
const RECOVERY = 270

/** Draws a design and its fault. `fileOf` gives their scenario, or one with changes. */
export function drawDesign(seed: string, kind?: string) {
  const dice = diceOf(`${seed} design`, 0)
  const name = kind ?? dice.pick(...NAMES)
  const design = { name, settings: {}, waits: [], safer: [], ...DESIGNS[name](dice) }
  const { seconds, ...trouble } = drawFault(dice, design)
  const horizon = FAULT_AT + (seconds ?? 180) + RECOVERY
  function fileOf({ count = 3, settings = {}, stretch = 1, isCalled = false, hasLoad = true } = {}) {
    const members = Array.from({ length: count }, (_, m) => `db-${m + 1}`)
    const pods = { 'stateful-sets': { db: { on: 'worker', replicas: count } } }
    const load = { arrivals: { regular: '2/s' }, service: '5ms', timeout: '400ms' }
    const shop = { on: 'app', concurrency: 10, calls: [{ to: 'db', service: '5ms', timeout: '300ms' }] }
    const file = {
      ...{ version: 1, name, horizon: `${stretch * horizon}s`, limits: { 'outages-kept': 100 } },
      nodes: { ...(design.isOnPods ? { worker: { count } } : { db: { count } }), app: {}, ...design.nodes },
      ...(design.isOnPods && { kubernetes: pods }),
      services: {
        db: { on: 'db', ...design.db({ ...design.settings, ...settings }, members) },
        ...design.others?.(members),
        ...(isCalled && { shop }),
      },
      ...(hasLoad && { workload: { users: { to: isCalled ? 'shop' : 'db', ...load } } }),
      ...trouble,
    }
    // It drops the keys without a value.
    return JSON.parse(JSON.stringify(file))
  }
  const { partition, pause, 'hang-process': hang } = trouble.faults?.trouble ?? {}
  // A standby that has begun its promotion completes it, and the primary yields as soon as it hears of that.
  const { detector, promotion, 'clients-learn': learning = 0 } = design.settings
  const endsInPromotion = design.isStandby && (partition ?? pause ?? hang) && seconds <= detector + promotion + learning
  // A primary that wakes without its lock steps down. Until a replica of Patroni has its next loop, or until Consul's
  // second `ttl` and its `lock-delay` have passed, no other one has taken over.
  const wakesAlone =
    design.untilTakeover && (pause ?? hang) && seconds <= Object.values(design.settings)[0] + design.untilTakeover
  const returns =
    design.returns || (endsInPromotion && 'a promotion is under way') || (wakesAlone && 'its lock has expired')
  return { ...design, returns, horizon, endsAt: seconds === null ? null : FAULT_AT + seconds, fileOf }
}
