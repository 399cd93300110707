import { uniform } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import { RETRANSMISSION } from '../tcp.js'
import {
  adoptOwner,
  type Gossip,
  mastersOf,
  NEVER,
  type Out,
  type ShardConfig,
  type ShardState,
  save,
  sendTo,
} from './state.js'

/** Number of random nodes of which a node pings one each second, and that a message tells about. */
const SAMPLED = 5
const TOLD = 3

export const pick = (out: Out, count: number): number =>
  Math.min(count - 1, Math.floor(out.draw('pick', uniform(0, count))))

export function gossip(me: ShardState, out: Out, to: number, type: Gossip['type']): void {
  const { peers, now, self } = me
  const { owners, epoch } = me.saved
  const healthy = [...peers.keys()].filter(m => m !== self && !peers[m].suspected)
  const pongs: [number, number][] = []
  while (pongs.length < Math.min(TOLD, peers.length - 2) && healthy.length > 0) {
    const [m] = healthy.splice(pick(out, healthy.length), 1)
    // The message has whole seconds.
    pongs.push([m, now - Math.floor(peers[m].pongAt / SECOND) * SECOND])
  }
  if (type === 'ping') {
    peers[to].pingedAt = now
    peers[to].waitingSince ??= now
  }
  const suspects = owners.reduce(
    (mask, { node }, s) => (peers[node].suspected || me.failedAt[s] !== null ? mask | (1 << s) : mask),
    0,
  )
  sendTo(me, out, [to], { type, owners, epoch, suspects, position: [...me.copy.position], pongs })
}

/** Pings the node with the oldest pong in a random sample. */
export function pingSome(me: ShardState, out: Out): void {
  const { peers, self } = me
  const sample = Array.from({ length: SAMPLED }, () => pick(out, peers.length))
  const [oldest] = sample
    .filter(m => m !== self && peers[m].waitingSince === null)
    .sort((a, b) => peers[a].pongAt - peers[b].pongAt)
  if (oldest !== undefined) gossip(me, out, oldest, 'ping')
}

/** Sends the pings that are due, and suspects nodes whose answer is overdue. */
export function watch({ timeout }: ShardConfig, me: ShardState, out: Out): void {
  const { now, peers, self } = me
  for (const [m, peer] of peers.entries()) {
    if (m === self) continue
    const { waitingSince, suspected } = peer
    const isDue =
      waitingSince === null
        ? now - peer.pongAt > timeout / 2
        : now - peer.pingedAt >= (suspected ? SECOND : RETRANSMISSION)
    if (isDue) gossip(me, out, m, 'ping')
    if (suspected || now - Math.max(waitingSince ?? now, peer.heardAt) <= timeout) continue
    peer.suspected = true
    if (m === me.saved.owners[0].node) out.note('pfail', true)
  }
}

export function onGossip(config: ShardConfig, me: ShardState, out: Out, from: number, message: Gossip): void {
  const { now, peers, saved } = me
  const peer = peers[from]
  peer.heardAt = now
  peer.position = [...message.position]
  if (message.epoch > saved.epoch) save(me, out, { epoch: message.epoch })
  for (const [s, owner] of message.owners.entries())
    if (owner.epoch > saved.owners[s].epoch) adoptOwner(config, me, out, s, owner)
  const masters = mastersOf(saved)
  const led = masters.indexOf(from)
  if (message.type === 'ping') {
    gossip(me, out, from, 'pong')
  } else {
    peer.pongAt = now
    peer.waitingSince = null
    peer.suspected = false
    if (led >= 0 && now - (me.failedAt[led] ?? now) > 2 * config.timeout) me.failedAt[led] = null
  }
  // A pong that another node has received saves a ping.
  for (const [m, age] of message.pongs)
    if (peers[m].waitingSince === null) peers[m].pongAt = Math.max(peers[m].pongAt, now - age)
  if (led < 0) return
  for (const [s, master] of masters.entries()) {
    if (message.owners[s].node !== master) continue
    const suspects = (message.suspects & (1 << s)) !== 0
    peer.reportedAt[s] = suspects ? now : NEVER
    if (suspects) countReports(config, me, out, s)
  }
}

/** A suspicion becomes a failure when a report arrives and a majority of the masters shares it. */
function countReports({ majority, timeout }: ShardConfig, me: ShardState, out: Out, shard: number): void {
  const { now, peers, saved, self } = me
  const { node, epoch } = saved.owners[shard]
  if (me.failedAt[shard] !== null || !peers[node].suspected) return
  if (mastersOf(saved).filter(m => m === self || now - peers[m].reportedAt[shard] <= 2 * timeout).length < majority)
    return
  me.failedAt[shard] = now
  out.note(shard === 0 ? 'master-failed' : 'other-master-failed', true)
  sendTo(me, out, peers.keys(), { type: 'fail', shard, configEpoch: epoch })
}
