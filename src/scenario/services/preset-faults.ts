/** What each preset knows of each kind of fault. Verdicts, the word "validated" and the manual's table come from here. */
import type { presets } from '../../algorithms/protocols/index.js'
import type { FaultEffect } from '../scenario.js'

export type PresetName = keyof typeof presets | 'kafka' | 'mysql' | 'cassandra' | 'kubernetes'

/**
 * `errors` is left out, because it strikes no node. `slow-disk` is a `slow` under which a sync lasts as long as a
 * heartbeat of etcd, or which has a factor of 100 or more.
 */
export type PresetFault = Exclude<FaultEffect['kind'], 'errors'> | 'slow-disk'

/**
 * `recorded`: a recording in test/real has this fault, and a test holds the preset to it. `source`: the rules that were
 * read in the product's source or manual cover it. `not-modelled`: the product may do worse than the preset.
 */
export type FaultCoverage = 'recorded' | 'source' | 'not-modelled'

type Row = Readonly<Record<PresetFault, FaultCoverage>>

/**
 * Every preset has its product's rules for silent and refusing peers. Anything else needs evidence of its own.
 * `solve/model/late-messages.ts` has the time-outs that presets lack, because there the size of a fault decides.
 */
const usual: Row = {
  crash: 'source',
  power: 'source',
  pause: 'source',
  'kill-process': 'source',
  'stop-process': 'source',
  'hang-process': 'source',
  'crash-loop': 'source',
  'bad-release': 'source',
  partition: 'source',
  network: 'source',
  loss: 'source',
  delay: 'source',
  slow: 'source',
  // A TCP connection stalls in both directions, and the messages of a preset only in one.
  'one-way': 'not-modelled',
  'clock-step': 'not-modelled',
  'disk-stall': 'not-modelled',
  'slow-disk': 'not-modelled',
}

const killsAndHangs = { 'kill-process': 'recorded', 'hang-process': 'recorded' } as const
const stops = { 'stop-process': 'recorded' } as const
/** The timers of these products count ticks, or run on a monotonic clock. */
const ignoresWallClock = { 'clock-step': 'source' } as const
/** Replicas of these presets exchange writes only while both directions work. */
const needsBothDirections = { 'one-way': 'source' } as const

export const presetFaults: Readonly<Record<PresetName, Row>> = {
  etcd: { ...usual, ...killsAndHangs, ...stops, ...ignoresWallClock, 'disk-stall': 'recorded' },
  consul: { ...usual, ...killsAndHangs, ...ignoresWallClock, 'disk-stall': 'recorded' },
  zookeeper: { ...usual, ...killsAndHangs, ...ignoresWallClock },
  'etcd-lock': { ...usual, ...ignoresWallClock },
  'consul-lock': { ...usual, ...ignoresWallClock, 'kill-process': 'recorded', crash: 'recorded', pause: 'recorded' },
  'kubernetes-lease': { ...usual, ...ignoresWallClock },
  patroni: { ...usual, ...killsAndHangs, ...stops },
  'redis-sentinel': { ...usual, ...killsAndHangs, ...stops },
  'redis-cluster': { ...usual, ...killsAndHangs },
  mongodb: { ...usual, ...killsAndHangs, ...stops },
  // VRRP sends datagrams, and stores nothing. A very slow machine may send them late.
  keepalived: {
    ...usual,
    ...killsAndHangs,
    ...stops,
    ...ignoresWallClock,
    'one-way': 'source',
    'disk-stall': 'source',
  },
  kafka: { ...usual, ...needsBothDirections },
  // The recordings of MariaDB have no failover.
  mysql: { ...usual, ...needsBothDirections },
  // The wall clock decides which write wins, and the preset follows it.
  cassandra: { ...usual, ...needsBothDirections, 'clock-step': 'source' },
  // The control plane sees only leases and probes. Its probes never time out on a slow node, and what a kubelet does
  // with a hung disk is not known.
  kubernetes: {
    ...usual,
    ...ignoresWallClock,
    crash: 'recorded',
    'bad-release': 'recorded',
    'one-way': 'source',
  },
}
