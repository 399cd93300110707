/** Every cell of the table of presets that follows the source gets a fault that must hurt, or a reason why it cannot. */
import { expect, it } from 'vitest'
import { presetFaults } from '../../src/scenario/index.js'
import { runText } from '../simulate/study/support/run-text.js'

/** Each preset with settings under which its members need each other. */
const PROTOCOLS: Readonly<Record<string, string | null>> = {
  etcd: '{}',
  consul: '{}',
  zookeeper: '{}',
  'etcd-lock': '{ store: aux, ttl: 10s }',
  'consul-lock': '{ store: aux }',
  'kubernetes-lease': '{ store: aux }',
  patroni: '{ store: aux }',
  'redis-sentinel': '{ min-replicas-to-write: 1 }',
  'redis-cluster': '{ other-masters: aux }',
  mongodb: '{}',
  keepalived: '{}',
  kafka: '{ min.insync.replicas: 2 }',
  mysql: '{ rpl_semi_sync_source_enabled: ON, rpl_semi_sync_source_timeout: 1h }',
  cassandra: '{ consistency: QUORUM }',
  kubernetes: null,
}

const LINKS = 'from: [db, aux], to: [db, aux]'

/** Each fault strikes all members, from the tenth second to the end. `member` stands for nodes or pods. */
const FAULTS: Readonly<Record<string, string>> = {
  crash: 'crash: db',
  power: 'power: z',
  pause: 'pause: db',
  'kill-process': 'kill-process: member',
  'stop-process': 'stop-process: member',
  'hang-process': 'hang-process: member',
  'crash-loop': 'crash-loop: member',
  'bad-release': 'bad-release: member',
  partition: 'partition: [[db-1], [db-2], [db-3], [aux]]',
  network: 'network: z',
  loss: `loss: { ${LINKS}, probability: 100% }`,
  delay: `delay: { ${LINKS}, by: 2h }`,
  slow: 'slow: db, factor: 99',
  'one-way': `one-way: { ${LINKS} }`,
  'clock-step': 'clock-step: { node: db-1, by: 1h }',
  'disk-stall': 'disk-stall: db',
}

const MONOTONIC = 'its timers count ticks, or use a monotonic clock'

/** Why a fault does not take the real product down, by kind or by cell. */
const HARMLESS: Readonly<Record<string, string>> = {
  slow: 'a sync of 99 ms is within its timeouts, and anything slower counts as `slow-disk`',
  'clock-step': MONOTONIC,
  'keepalived disk-stall': 'VRRP stores nothing',
}

const SPLIT_BRAIN = 'two-at-once(s) <= 1s'

/** Cells in which the fault does its harm while the service is up. */
const OTHER_TARGETS: Readonly<Record<string, string>> = {
  'keepalived partition': SPLIT_BRAIN,
  'keepalived loss': SPLIT_BRAIN,
  'keepalived delay': SPLIT_BRAIN,
  'keepalived one-way': SPLIT_BRAIN,
  'cassandra clock-step': 'lost-writes(s) <= 0',
}

/** Cells in which the preset stays up, and a limit of it keeps the target open. */
const OPEN = ['cassandra delay', 'kubernetes partition', 'kubernetes loss', 'kubernetes delay', 'kubernetes one-way']

/** Presets that serve with one member of three. The others need two. */
const NEED_ONE = ['etcd-lock', 'consul-lock', 'kubernetes-lease', 'patroni', 'redis-cluster', 'keepalived']

/** A bad release stops after the third pod. That hurts once the service has lost the other pods that it can spare. */
const lossOfSpares = (preset: string): string =>
  `, g: { at: 20s, for: 2m, hang-process: ${NEED_ONE.includes(preset) ? '[pod-1, pod-2]' : 'pod-1'} }`

/** Cassandra cannot run on pods, and only those have releases. */
const REFUSED = ['cassandra bad-release']

function scenarioFor(preset: string, kind: string): string {
  const hasPods = preset === 'kubernetes' || kind === 'bad-release'
  const member = hasPods ? 'pod' : 'db'
  const set = 'on: db, replicas: 3, readiness-probe: {}'
  const pods = `kubernetes: { control-plane: { on: aux }, stateful-sets: { pod: { ${set} } } }`
  const supervisor = kind === 'crash-loop' && !hasPods ? ', process: { supervisor: systemd }' : ''
  const protocol = PROTOCOLS[preset] === null ? '' : `, protocol: { ${preset}: ${PROTOCOLS[preset]} }`
  const writes = `${preset} ${kind}` === 'cassandra clock-step' ? ', replication: { writes: 10/s, lag: 1ms }' : ''
  const further = kind === 'bad-release' ? lossOfSpares(preset) : ''
  return `horizon: 2m
zones: { z: {} }
nodes: { db: { count: 3, in: z${supervisor} }, aux: { count: 3 } }
${hasPods ? pods : ''}
services: { s: { on: ${member}${protocol}${writes} } }
faults: { f: { at: 10s, ${kind === 'clock-step' ? '' : 'for: 2m,'} ${FAULTS[kind].replace('member', member)} }${further} }
expect: ["${OTHER_TARGETS[`${preset} ${kind}`] ?? 'availability(s) >= 90%'}"]`
}

const cells = Object.entries(presetFaults).flatMap(([preset, row]) =>
  Object.entries(row).flatMap(([kind, coverage]) => (coverage === 'source' ? [[preset, kind]] : [])),
)

it.each(cells)('%s under %s', async (preset, kind) => {
  const cell = `${preset} ${kind}`
  expect([PROTOCOLS[preset], FAULTS[kind]], 'the cell needs a row').not.toContain(undefined)
  const running = runText(scenarioFor(preset, kind), { trials: cell in OTHER_TARGETS ? 2 : 1 })
  if (REFUSED.includes(cell)) return expect(running).rejects.toThrow('S149')
  const { expectations, services } = await running
  const [{ verdict, why, observed }] = expectations
  if (OPEN.includes(cell)) expect([verdict, why]).toEqual(['unknown', expect.stringContaining('does not model')])
  else if (cell in OTHER_TARGETS) expect(verdict).toBe('fail')
  else if (cell in HARMLESS || kind in HARMLESS) expect(services[0].downtime).toBe(0)
  // A failover takes at most a third of the trial.
  else expect(observed!.value).toBeGreaterThan(0.5)
})
