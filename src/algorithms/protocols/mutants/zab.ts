import type { Input } from '../contract.js'
import { commitTo, install } from '../zab/commit.js'
import { onLearnerSynced } from '../zab/follow.js'
import { lastIndex, lastZxid } from '../zab/history.js'
import { onLeaderSynced } from '../zab/lead.js'
import type { Packet, Segment, Txn, ZabMessage } from '../zab/messages.js'
import { zab } from '../zab/zab.js'
import { sameZxid } from '../zab/zxid.js'
import { mutate } from './mutant.js'
import { after, before, ignoringSessions, messageOf, notWriting, withMessage, writing } from './wrappers.js'

/** Changes the packet in a segment as it arrives. */
function arriving(input: Input<ZabMessage>, change: (body: Packet) => Packet): Input<ZabMessage> {
  const segment = messageOf(input, 'data')
  return segment === null ? input : withMessage(input, { ...segment, body: change(segment.body) })
}

/** Steps of this kind do not wait for the disk. */
function atOnce(kind: string): typeof zab.step {
  return (config, state, input, out) => {
    zab.step(config, state, input, out)
    const { deferred } = state.outbox
    for (let place = deferred.findIndex(step => step.kind === kind); place >= 0;) {
      const [{ term, index }] = deferred.splice(place, 1)
      if (kind.startsWith('lead-')) onLeaderSynced(config, state, out, kind, term, index)
      else onLearnerSynced(config, state, out, kind, term, index)
      place = deferred.findIndex(step => step.kind === kind)
    }
  }
}

/** Changes the packets that a leader sends to a learner in one step, and their copies for retransmission. */
function saying(
  change: (stage: string, offered: number, bodies: readonly Packet[]) => readonly Packet[],
): typeof zab.step {
  return (config, state, input, out) => {
    const before = (state.leading?.learners ?? []).map(learner => ({
      stage: learner?.stage ?? '',
      offered: learner?.offered ?? 0,
      sent: learner?.channel.sent ?? 0,
    }))
    const sends: { to: number; message: ZabMessage }[] = []
    zab.step(config, state, input, { ...out, send: (to, message) => sends.push({ to, message }) })
    for (const [peer, learner] of (state.leading?.learners ?? []).entries()) {
      const { stage, offered, sent } = before[peer] ?? { stage: '', offered: 0, sent: 0 }
      if (learner === null) continue
      const { unheard } = learner.channel
      const first = unheard.findIndex(({ number }) => number > sent)
      if (first < 0) continue
      const bodies = change(
        stage,
        offered,
        unheard.slice(first).map(({ body }) => body),
      )
      for (const [i, body] of bodies.entries()) unheard[first + i] = { number: unheard[first + i].number, body }
    }
    for (const { to, message } of sends) {
      const pending =
        message.type === 'data' && state.leading !== null
          ? state.leading.learners[to]?.channel.unheard.find(({ number }) => number === message.number)
          : undefined
      out.send(
        to,
        pending === undefined ? message : { ...(message as Extract<Segment, { type: 'data' }>), body: pending.body },
      )
    }
  }
}

/** Takes the place of a dropped packet, so that the connection sees no gap. */
const nothing: Packet = { packet: 'COMMIT', index: 0 }

const toAcknowledged = saying((stage, _offered, bodies) =>
  stage === 'synchronising' ? bodies.map(body => (body.packet === 'PROPOSAL' ? nothing : body)) : bodies,
)

export const zabMutants = mutate(zab, [
  {
    id: 'zk-4643',
    rule: 'currentEpoch is written before the transactions are',
    source: 'ZOOKEEPER-4643',
    step: writing(zab, (write, { following }) =>
      following !== null && write.kind === 'put' && write.key === 'acceptedEpoch'
        ? [write, { ...write, key: 'currentEpoch' }]
        : [write],
    ),
  },
  {
    id: 'zk-4646',
    rule: 'NEWLEADER is acknowledged before the disk has synced',
    source: 'ZOOKEEPER-4646',
    step: atOnce('new-leader'),
  },
  {
    id: 'zab-ack-before-sync',
    rule: 'a proposal is acknowledged before the disk has synced',
    step: atOnce('ack'),
  },
  {
    id: 'zab-own-ack-before-sync',
    rule: 'a leader counts its own disk before it has synced',
    step: atOnce('lead-txn'),
  },
  {
    id: 'zk-1154',
    rule: 'a follower gets DIFF where it needs TRUNC',
    source: 'ZOOKEEPER-1154, 2832',
    step(config, state, input, out) {
      const diff = (body: Packet): Packet =>
        body.packet === 'TRUNC' ? { packet: 'DIFF', index: lastIndex(state), zxid: lastZxid(state) } : body
      zab.step(config, state, arriving(input, diff), out)
    },
  },
  {
    id: 'zk-3104',
    rule: 'NEWLEADER is sent before the transactions that it concludes',
    source: 'ZOOKEEPER-3104',
    step: saying((_stage, _offered, bodies) => {
      const end = bodies.findIndex(({ packet }) => packet === 'NEWLEADER')
      const start = bodies.findIndex(({ packet }) => packet === 'DIFF' || packet === 'TRUNC' || packet === 'SNAP')
      if (end < 0 || start < 0) return bodies
      return [...bodies.slice(0, start + 1), bodies[end], ...bodies.slice(start + 1, end), ...bodies.slice(end + 1)]
    }),
  },
  {
    id: 'zk-3911',
    rule: 'the transactions of a DIFF count as committed',
    source: 'ZOOKEEPER-3911',
    step: after(zab, (config, state, _input, out) => {
      if (state.following?.stage === 'new-leader') commitTo(config, state, out, lastIndex(state))
    }),
  },
  {
    id: 'zk-2845',
    rule: 'a member applies its whole log when it starts a new election',
    source: 'ZOOKEEPER-2845',
    step(config, state, input, out) {
      const { role } = state
      zab.step(config, state, input, out)
      if (role !== 'looking' && state.role === 'looking') commitTo(config, state, out, lastIndex(state))
    },
  },
  {
    id: 'zk-1419',
    rule: 'the order of votes is not total',
    source: 'ZOOKEEPER-1419',
    breaks: 'progress',
    step: before(zab, (_config, { election }, input) => {
      const { vote } = election
      const other = messageOf(input, 'notification')
      if (other?.state !== 'looking' || !sameZxid(other.zxid, vote.zxid)) return
      const { leader, peerEpoch } = other
      if (leader > vote.leader && peerEpoch < vote.peerEpoch) election.vote = { ...vote, peerEpoch }
    }),
  },
  {
    id: 'zk-582',
    rule: 'a restarted member takes its epochs from the log alone',
    source: 'ZOOKEEPER-582',
    init(config, self, stored) {
      const { epoch = 0 } = (stored.log.at(-1) ?? {}) as Partial<Txn>
      const values = { ...stored.values, acceptedEpoch: epoch, currentEpoch: epoch }
      return zab.init(config, self, { ...stored, values })
    },
  },
  {
    id: 'zab-q-set',
    rule: 'proposals go only to followers that have acknowledged NEWLEADER',
    source: 'ZAB specification, issue 1',
    step(config, state, input, out) {
      // As in the paper, the follower does not notice that a proposal is missing.
      const next = (body: Packet): Packet =>
        body.packet === 'PROPOSAL' && state.following?.stage === 'up-to-date'
          ? { ...body, index: Math.min(body.index, lastIndex(state) + 1) }
          : body
      toAcknowledged(config, state, arriving(input, next), out)
    },
  },
  {
    id: 'zab-commitld-zxid',
    rule: 'a follower misses the commits between NEWLEADER and UPTODATE',
    source: 'ZAB specification, issue 3',
    breaks: 'progress',
    step: saying((stage, offered, bodies) =>
      bodies.map(body => {
        if (stage !== 'synchronising') return body
        if (body.packet === 'UPTODATE') return { ...body, index: Math.min(body.index, offered) }
        return body.packet === 'COMMIT' ? nothing : body
      }),
    ),
  },
  {
    id: 'zk-3642',
    rule: 'a snapshot replaces the log before the later transactions arrive',
    source: 'ZOOKEEPER-3642',
    step: after(zab, (_config, state, _input, out) => {
      const { following } = state
      if (following === null || following.incoming === null) return
      install(state, out, following.incoming)
      following.incoming = null
    }),
  },
  {
    id: 'zab-accepted-epoch-lost',
    rule: 'acceptedEpoch is not persisted',
    step: notWriting(zab, 'acceptedEpoch'),
  },
  {
    id: 'zab-current-epoch-lost',
    rule: 'currentEpoch is not persisted',
    step: notWriting(zab, 'currentEpoch'),
  },
  {
    id: 'zab-out-of-order',
    rule: 'a connection skips packets that were overtaken',
    step: before(zab, (_config, { leading, following }, input) => {
      if (input.kind !== 'message' || input.message.type !== 'data') return
      const { link, grant, number } = input.message
      const channel = following?.channel ?? leading?.learners[input.from]?.channel
      if (channel?.link === link && channel.grant === grant) channel.heard = Math.max(channel.heard, number - 1)
    }),
  },
  {
    id: 'zab-retry-applied-twice',
    rule: 'a request that is retried in its session is applied again',
    step: ignoringSessions(zab),
  },
])
