import { ADDRESS_OWNER, type BuiltInKind, meanToFailedCheck, resumesLock } from '../../../algorithms/protocols/index.js'
import { membersOf } from '../../../algorithms/quorum/index.js'
import { mean } from '../../../base/distributions/index.js'
import {
  type BuiltInRedundancy,
  firstQuorums,
  isProtocol,
  mayLead,
  meanLearning,
  type Service,
} from '../../../scenario/index.js'

/** Which member of a service leads, and which follows it. Members are places in the service, times are microseconds. */
export interface Succession {
  /** The members that may lead. Unless `next` is `any`, the first one leads at the start. */
  readonly candidates: readonly number[]
  /** The successor among the candidates that are up: the first, the one after the leader, or any with equal chances. */
  readonly next: 'first' | 'following' | 'any' | 'unknown'
  /** For each candidate. One that returns takes the lead back from those with a higher number. */
  readonly ranks: readonly number[]
  /** Time from the return of a member until it may lead. */
  readonly catchUp: number
  /** Downtime when a member takes the lead back. */
  readonly handBack: number
  /** Of a leader that restarts before it is suspected: the downtime after that. Null if the others wait all the same. */
  readonly restart: { readonly downtime: number; readonly keepsLead: boolean } | null
  /**
   * What follows when a follower returns that was cut off for longer than its time-out. With a higher term it deposes the
   * leader. In a `quick-election` it wins with its next request for votes.
   */
  readonly rejoin: 'nothing' | 'election' | 'quick-election' | 'takes-over' | 'unknown'
}

type Rules = Partial<Succession> & Pick<Succession, 'next'>

const unknown = (): Rules => ({ next: 'unknown', rejoin: 'unknown' })

/** The rules of each protocol. A protocol without an entry does not compile. */
const rules: { readonly [K in BuiltInKind]: (redundancy: BuiltInRedundancy<K>, candidates: number[]) => Rules } = {
  raft({ config: { preVote, checkQuorum, ways } }) {
    const election = checkQuorum === true || ways === 'etcd' ? 'election' : 'quick-election'
    return { next: 'any', rejoin: preVote === true ? 'nothing' : election }
  },
  etcd: ({ config }) => ({ next: 'any', rejoin: config.preVote === true ? 'nothing' : 'election' }),
  consul: ({ config }) => ({ next: 'any', rejoin: config.preVote === true ? 'nothing' : 'election' }),
  mongodb: () => ({ next: 'any', rejoin: 'nothing' }),
  'multi-paxos': () => ({ next: 'any', rejoin: 'quick-election' }),
  paxos: () => ({ next: 'any', restart: { downtime: 0, keepsLead: true }, rejoin: 'quick-election' }),
  vsr: () => ({ next: 'following', restart: { downtime: 0, keepsLead: false }, rejoin: 'unknown' }),
  standby: ({ config: { failback, promotion, resync, elect, clientsLearn } }, candidates) => ({
    next: elect === undefined || candidates.length === 2 ? 'first' : 'unknown',
    ...(failback === true && { ranks: candidates }),
    catchUp: mean(resync),
    handBack: mean(promotion) + meanLearning({ clientsLearn }),
    restart: { downtime: mean(promotion) + meanLearning({ clientsLearn }), keepsLead: false },
    rejoin: 'takes-over',
  }),
  keepalived({ config: { priorities, preempt, preemptDelay, clientsLearn } }, members) {
    const candidates = members.sort((a, b) => priorities[b] - priorities[a] || a - b)
    const ranks = candidates.map(m => (preempt || priorities[m] === ADDRESS_OWNER ? -priorities[m] : 0))
    const hasOwner = priorities.includes(ADDRESS_OWNER)
    const decides = (preempt || hasOwner) && new Set(ranks).size === ranks.length
    return {
      candidates,
      next: 'first',
      ranks,
      ...(hasOwner && { restart: { downtime: mean(clientsLearn), keepsLead: true } }),
      catchUp: preempt && !hasOwner ? preemptDelay : 0,
      handBack: mean(clientsLearn),
      // Of two masters the one with the higher priority remains, also without preemption.
      rejoin: decides ? 'nothing' : 'unknown',
    }
  },
  patroni: holderOfLock,
  'etcd-lock': holderOfLock,
  'consul-lock': holderOfLock,
  'kubernetes-lease': holderOfLock,
  'single-paxos': unknown,
  zab: unknown,
  zookeeper: unknown,
  'redis-sentinel': unknown,
  'redis-cluster': unknown,
}

/** Two contenders take turns. Among more, the order of their polls has favourites. */
function holderOfLock({
  config,
}: BuiltInRedundancy<'patroni' | 'etcd-lock' | 'consul-lock' | 'kubernetes-lease'>): Rules {
  const { contenders, recovery, startTimeout, promotion, clientsLearn, ttl, period, lockDelay } = config
  const next = contenders.length > 2 ? 'unknown' : 'any'
  const timeLimit = (startTimeout ?? Infinity) + mean(promotion)
  if (resumesLock(config))
    return { next, restart: { downtime: Math.min(mean(recovery), timeLimit) + mean(clientsLearn), keepsLead: true } }
  // A machine that returns before its agent has failed leaves the old session to its time to live.
  const expiry = ttl - period / 2
  const check = meanToFailedCheck(config)
  const downtime = expiry - check / 2 + lockDelay + mean(promotion) + mean(clientsLearn)
  return { next, restart: check < expiry ? { downtime, keepsLead: false } : null }
}

export function successionOf(service: Service): Succession {
  const { members, redundancy } = service
  const quorums = firstQuorums(service)
  const voters = quorums === null ? members.map((_, m) => m) : membersOf(quorums.elect)
  const candidates = voters.filter(m => mayLead(service, m))
  const own =
    redundancy.kind === 'own' || !isProtocol(redundancy)
      ? unknown()
      : (rules[redundancy.kind] as (redundancy: unknown, candidates: number[]) => Rules)(redundancy, [...candidates])
  const ranks = candidates.map(() => 0)
  return { candidates, ranks, catchUp: 0, handBack: 0, restart: null, rejoin: 'nothing', ...own }
}
