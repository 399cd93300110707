import { detectorFor } from '../../../algorithms/detectors/index.js'
import { type BuiltInKind, meanToFailedCheck } from '../../../algorithms/protocols/index.js'
import { type Distribution, mean, quantile, survivalQuantile } from '../../../base/distributions/index.js'
import { pow } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { type BuiltInRedundancy, type Monitor, meanLearning, type OwnRedundancy } from '../../../scenario/index.js'

/** The parts of a failover with their mean lengths, or the reason why there is no formula. */
export type FailoverTerms = readonly { readonly what: string; readonly mean: number }[] | string

/** Means over the members of a service, in microseconds, and the number of members that may follow a leader. */
interface Members {
  readonly latency: number
  readonly sync: number
  readonly rivals: number
}

/**
 * Two round trips to a quorum: one for votes or promises, and one for the first entry. The candidate syncs its own vote, a voter
 * syncs its vote, and a follower syncs the entry while the leader does.
 */
const twoRounds = (latency: number, sync: number): number => 4 * latency + 3 * sync

/** A heuristic: timeouts that spread over fewer latencies than this let two candidates start together too often for one round. */
const LEAST_SPREAD = 20
const mayCollide = (timeout: Distribution, latency: number): boolean => spread(timeout) < LEAST_SPREAD * latency

/** A backup of VRRP waits for three intervals after the last advertisement. On average, the master stops half an interval after that. */
const ADVERTISEMENTS_LEFT = 2.5
/** The skew time of VRRP is (256 − priority) / 256 of its unit. */
const PRIORITIES = 256

/**
 * The store commits the expiry (2) and tells the contenders (1). One asks for the lock (1), and the store commits that (2) and
 * answers (1). Each of the two commits waits for one sync.
 */
const LOCK_MESSAGES = 7
/** Before it asks, a replica of Patroni probes the other members, and the lost one does not answer. */
const PROBE_TIMEOUT = 2 * SECOND

/** One formula for each protocol. A protocol without an entry does not compile. */
const formulas: { readonly [K in BuiltInKind]: (redundancy: BuiltInRedundancy<K>, of: Members) => FailoverTerms } = {
  raft({ config }, { latency, sync, rivals }) {
    const { electionTimeout, heartbeat } = config
    if (mayCollide(electionTimeout, latency)) return 'election timeouts are so close to each other that votes split'
    return [
      { what: 'the first election timeout', mean: meanLeast(electionTimeout, rivals) - heartbeat / 2 + latency },
      { what: 'a vote and a first entry', mean: twoRounds(latency, sync) },
    ]
  },
  etcd: () => 'its voters ignore an early candidate, which then needs another term',
  'multi-paxos': ({ config }, of) => twoPhases(config.electionTimeout, config.heartbeat, of),
  vsr({ config }, of) {
    if (config.keeps === 'nothing')
      return 'members restart without their state, and count only after they have recovered'
    return twoPhases(config.viewTimeout, config.heartbeat, of)
  },
  zab: () => 'the duration of a ZAB election depends on timeouts of its connections',
  standby({ config, monitor }, { latency }) {
    const notice = meanNotice(monitor, latency)
    if (typeof notice === 'string') return notice
    return [
      { what: 'notice', mean: notice },
      { what: 'promotion', mean: mean(config.promotion) },
      ...(config.clientsLearn ? [{ what: 'clients learn', mean: meanLearning(config) }] : []),
    ]
  },
  paxos({ config, monitor }, { latency, sync, rivals }) {
    const notice = meanNotice(monitor, latency)
    if (typeof notice === 'string') return notice
    return [
      { what: 'notice', mean: notice },
      { what: 'back-off', mean: meanLeast(config.backoff, rivals) },
      { what: 'two round trips', mean: twoRounds(latency, sync) },
    ]
  },
  'single-paxos': () => 'it has no leader',
  zookeeper: () => 'the duration of a ZAB election depends on timeouts of its connections',
  consul: () => 'its followers vote only after their own timeouts',
  mongodb: () => 'its catch-up depends on whether the lost primary is silent',
  'redis-sentinel': () => 'a rare split vote of the sentinels costs twice the failover-timeout',
  'redis-cluster': () => 'its suspicions spread by gossip',
  keepalived({ config: { interval, version, priorities, clientsLearn } }, { latency }) {
    const [, second] = [...priorities].sort((a, b) => b - a)
    return [
      { what: 'three advertisements', mean: ADVERTISEMENTS_LEFT * interval + latency },
      { what: 'the skew time', mean: (1 - second / PRIORITIES) * (version === 2 ? SECOND : interval) },
      { what: 'clients learn', mean: mean(clientsLearn) },
    ]
  },
  patroni: expiringLock,
  'etcd-lock': expiringLock,
  'consul-lock': expiringLock,
  'kubernetes-lease': () => 'its candidates poll at random times',
}

export function protocolTerms(redundancy: BuiltInRedundancy<BuiltInKind> | OwnRedundancy, of: Members): FailoverTerms {
  if (redundancy.kind === 'own') return `${redundancy.name} is a user's protocol, and its election time is not known`
  return (formulas[redundancy.kind] as (redundancy: unknown, of: Members) => FailoverTerms)(redundancy, of)
}

function expiringLock(
  { config }: BuiltInRedundancy<'patroni' | 'etcd-lock' | 'consul-lock'>,
  { latency, sync }: Members,
): FailoverTerms {
  const { store, contenders, ttl, period, sweep, lockDelay, replicates, promotion, clientsLearn } = config
  if (contenders.length < 2) return 'only one member can hold its lock'
  if (store.some(m => contenders.includes(m))) return 'the holder of its lock may also lead the store'
  const expiry = { what: 'the rest of the time to live', mean: ttl - period / 2 + sweep / 2 }
  const check = { what: 'the failed check of its agent', mean: meanToFailedCheck(config) }
  return [
    check.mean < expiry.mean ? check : expiry,
    {
      what: 'acquiring the lock',
      mean: lockDelay + (replicates ? PROBE_TIMEOUT : 0) + LOCK_MESSAGES * latency + 2 * sync,
    },
    { what: 'promotion', mean: mean(promotion) + mean(clientsLearn) },
  ]
}

/** A member waits for a timeout, and then needs a promise and an acceptance from a quorum. */
function twoPhases(timeout: Distribution, heartbeat: number, { latency, sync, rivals }: Members): FailoverTerms {
  if (mayCollide(timeout, latency)) return 'timeouts are so close to each other that ballots collide'
  return [
    { what: 'the first timeout', mean: meanLeast(timeout, rivals) - heartbeat / 2 + latency },
    { what: 'two round trips', mean: twoRounds(latency, sync) },
  ]
}

/** Time from a stop, which is independent of the heartbeats, to the end of the tolerated silence. */
function meanNotice({ heartbeat, detector }: Monitor, latency: number): number | string {
  const { memory, silence } = detectorFor(detector)
  if (memory(detector) > 0) return 'the silence that an accrual detector tolerates depends on earlier heartbeats'
  return silence(detector, heartbeat) - heartbeat / 2 + latency
}

const STEPS = 512

/** E[minimum of k independent draws], by the midpoint rule over its quantiles. */
function meanLeast(distribution: Distribution, k: number): number {
  if (distribution.kind === 'constant') return distribution.value
  let sum = 0
  for (let i = 0; i < STEPS; i++) sum += survivalQuantile(distribution, pow(1 - (i + 0.5) / STEPS, 1 / k))
  return sum / STEPS
}

/** The range of the middle 80% of the values. */
const spread = (distribution: Distribution): number =>
  distribution.kind === 'constant' ? 0 : quantile(distribution, 0.9) - quantile(distribution, 0.1)
