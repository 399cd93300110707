import { uniform } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import { ageOf, comparePositions, noteAge } from '../replication.js'
import { gossip } from './gossip.js'
import {
  adoptOwner,
  isMaster,
  mastersOf,
  type Out,
  type ShardConfig,
  type ShardState,
  save,
  sendTo,
  shardOf,
  shardsOf,
} from './state.js'

/** The default of `repl-ping-replica-period`. */
const REPLICA_PING = 10 * SECOND

export const electionTimeout = ({ timeout }: ShardConfig): number => Math.max(2 * timeout, 2 * SECOND)

/** Whether this is a replica whose master has failed, and whose data is new enough. After a restart it has no age. */
export function isCandidate({ timeout, validityFactor }: ShardConfig, me: ShardState): boolean {
  if (me.failedAt[me.home] === null) return false
  const age = ageOf(me.copy, me.now + me.leapt)
  return validityFactor === 0 || (me.hasSynced && age - timeout <= REPLICA_PING + validityFactor * timeout)
}

/** The tick of a replica whose master has failed. */
export function campaign(config: ShardConfig, me: ShardState, out: Out): void {
  const { now, election, saved, copy, peers, home } = me
  const owner = saved.owners[home]
  const rivals = shardsOf(config)[home].filter(m => m !== owner.node && m !== me.self)
  // A replica waits a second for each other one that has more data.
  const rank = rivals.filter(m => comparePositions(peers[m].position, copy.position) > 0).length
  if (election === null || now - election.at > 2 * electionTimeout(config)) {
    const at = now + out.draw('delay', uniform(SECOND / 2, SECOND)) + rank * SECOND
    me.election = { at, rank, epoch: 0, votes: [] }
    // The others can have an old position of this replica, and correct their ranks.
    for (const m of rivals) gossip(me, out, m, 'pong')
  } else if (election.epoch === 0 && rank > election.rank) {
    election.at += (rank - election.rank) * SECOND
    election.rank = rank
  } else if (now >= election.at && election.epoch === 0) {
    save(me, out, { epoch: saved.epoch + 1 })
    election.epoch = saved.epoch
    if (home === 0) out.note('election-started', saved.epoch)
    sendTo(me, out, mastersOf(saved), { type: 'auth-request', epoch: saved.epoch, configEpoch: owner.epoch })
  }
}

/** A master votes once in an epoch, and once in two time-outs for the replicas of one master. */
export function onAuthRequest(
  config: ShardConfig,
  me: ShardState,
  out: Out,
  from: number,
  { epoch, configEpoch }: { readonly epoch: number; readonly configEpoch: number },
): void {
  const { saved, now } = me
  const shard = shardOf(config, from)
  if (epoch < saved.epoch || epoch <= saved.voteEpoch || configEpoch < saved.owners[shard].epoch) return
  if (!isMaster(me) || me.failedAt[shard] === null || now - me.votedAt[shard] < 2 * config.timeout) return
  me.votedAt[shard] = now
  save(me, out, { epoch, voteEpoch: epoch })
  if (shard === 0) out.note('vote', from)
  sendTo(me, out, [from], { type: 'auth-ack', epoch })
}

export function onAuthAck(config: ShardConfig, me: ShardState, out: Out, from: number, epoch: number): void {
  const { election, self } = me
  if (election?.epoch !== epoch || election.votes.includes(from) || me.now - election.at > electionTimeout(config))
    return
  if (election.votes.push(from) < config.majority) return
  adoptOwner(config, me, out, me.home, { node: self, epoch })
  if (me.home === 0) {
    out.note('role', 'master')
    noteAge(me.copy, SECOND, out)
    me.known = false
    out.after('learn', config.clientsLearn)
  } else {
    out.note('other-master', true)
  }
  for (const m of me.peers.keys()) if (m !== self) gossip(me, out, m, 'pong')
}
