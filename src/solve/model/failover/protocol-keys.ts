/**
 * Every setting of each protocol that has a formula, with the downtime that the formula leaves out because of it. Null
 * if the formula contains the setting, or if the setting does not change who serves. A new setting does not compile
 * without an entry.
 */

import type { BuiltInConfig, BuiltInKind } from '../../../algorithms/protocols/index.js'
import { mean } from '../../../base/distributions/index.js'
import { isProtocol, writtenIndex } from '../../../scenario/index.js'
import type { Model } from '../model.js'
import { awaitingOf } from '../replication/awaited.js'
import type { OmittedCause } from './failover.js'

type Rule<Config> = (config: Config, model: Model, s: number) => OmittedCause | null
type Rules<Config> = { readonly [Key in keyof Config]-?: Rule<Config> | null }

const ofLog = { members: null, heartbeat: null, voters: null, batch: null, window: null, backlog: null } as const
const ofReads = { reads: null, driftBound: null, sessions: null, keepEntries: null } as const

const ofLock: Rules<BuiltInConfig<'patroni'>> = {
  members: null,
  contenders: null,
  store: null,
  resource: null,
  serves: null,
  quorums: null,
  engine: null,
  raft: null,
  ttl: null,
  period: null,
  givesUp: null,
  expiry: null,
  sweep: null,
  extension: null,
  lockDelay: null,
  serfHealth: null,
  replicates: null,
  failsafe: null,
  releases: null,
  fencing: null,
  recovery: null,
  startTimeout: null,
  promotion: null,
  demotion: null,
  clientsLearn: null,
}

/** Null for a protocol without a formula, all of whose failovers are left out. */
const rules: { readonly [K in BuiltInKind]: Rules<BuiltInConfig<K>> | null } = {
  standby: {
    members: null,
    heartbeat: null,
    promotion: null,
    failback: null,
    resync: null,
    elect: null,
    handOver: null,
    clientsLearn: null,
    stale: waitsForAll,
  },
  paxos: { members: null, heartbeat: null, backoff: null, patience: null },
  keepalived: {
    members: null,
    interval: null,
    version: null,
    priorities: null,
    preempt: null,
    preemptDelay: null,
    clientsLearn: null,
  },
  raft: {
    ...ofLog,
    ...ofReads,
    electionTimeout: null,
    redraw: null,
    learners: null,
    preVote: null,
    checkQuorum: null,
    stickiness: null,
    backtracking: null,
    snapshotEvery: null,
    configurationWhen: null,
    heartbeats: null,
    commitNews: null,
    campaign: null,
    stepDownOnRemoval: null,
    forwarding: null,
    ways: null,
    transferTimeout: null,
    preferred: ({ preferred }) =>
      preferred ? { reason: 'its leader returns to a preferred member', most: Infinity } : null,
    inflightMessages: null,
    inflightBytes: null,
    batchBytes: null,
    backlogBytes: null,
  },
  'multi-paxos': {
    ...ofLog,
    ...ofReads,
    electionTimeout: null,
    quorums: null,
    witnesses: null,
    checkQuorum: null,
    snapshotEvery: null,
    lease: ({ reads, lease = 0, electionTimeout }) =>
      reads === 'lease' && lease > mean(electionTimeout)
        ? { reason: 'its `lease` outlasts the election timeout', most: Infinity }
        : null,
  },
  vsr: {
    ...ofLog,
    ...ofReads,
    viewTimeout: null,
    redraw: null,
    checkpointEvery: null,
    keeps: null,
    recovery: null,
  },
  patroni: ofLock,
  'etcd-lock': ofLock,
  'consul-lock': ofLock,
  'kubernetes-lease': null,
  'single-paxos': null,
  zab: null,
  zookeeper: null,
  etcd: null,
  consul: null,
  mongodb: null,
  'redis-sentinel': null,
  'redis-cluster': null,
}

/** What the settings of a service's protocol add to its estimated failovers. */
export function omittedBySettings(model: Model, s: number): OmittedCause[] {
  const { redundancy } = model.scenario.services[s]
  if (!isProtocol(redundancy) || redundancy.kind === 'own') return []
  const own = rules[redundancy.kind] as Record<string, Rule<unknown> | null> | null
  if (own === null) return [{ reason: 'the effects of its settings are not known', most: Infinity }]
  return Object.values(own).flatMap(rule => rule?.(redundancy.config, model, s) ?? [])
}

/**
 * With `stale: refuse`, the members wait for each other once none has an up-to-date copy. They wait only while a
 * component is down, and only if all others were down or copying at some time of its repair.
 */
function waitsForAll({ stale, resync }: BuiltInConfig<'standby'>, model: Model, s: number): OmittedCause | null {
  // Members that are awaited know who is in sync, and `withStalls` has their waits.
  if (stale !== 'refuse' || awaitingOf(model.scenario.services[writtenIndex(model.scenario, s)]) !== null) return null
  const { components, probabilities, structure } = model
  const topEvent = model.ask(structure.ownDown(s))
  // A random moment falls into a repair whose mean length is E[R²] / E[R].
  const lengths = topEvent.components.map(c => {
    const { meanDown, cycle } = components[c]
    return meanDown + (meanDown > 0 ? (cycle?.repairVariance ?? 0) / meanDown : 0)
  })
  let most = -topEvent.probability(probabilities)
  for (const length of new Set(lengths)) {
    const window = mean(resync) + length
    const unready = components.map(({ probability, rate }) => Math.min(1, probability + (rate && rate * window)))
    for (const [i, { down }] of topEvent.eachDownAndUp(unready).entries())
      if (lengths[i] === length) most += components[topEvent.components[i]].unavailability * down
  }
  const copying = mean(resync) > 0 ? ' or in its `resync`' : ''
  return {
    kind: 'no-successor',
    reason: `with \`stale: refuse\`, no member takes over that was down${copying}`,
    most: Math.max(0, most),
  }
}
