import type { Input } from '../contract.js'
import type { RaftConfig } from '../raft/config.js'
import type { RaftMessage } from '../raft/messages.js'
import { raft } from '../raft/raft.js'
import { confirmReads } from '../raft/reads.js'
import { noteContext } from '../raft/rounds.js'
import { mutate, type Needs } from './mutant.js'
import { asIfCommitted } from './raft-wrappers.js'
import { after, configured, messageOf, readingLocally, withMessage } from './wrappers.js'

/** etcd's lease does not use the clock, and each of its reads has a round of its own. */
function readsBy(way: 'index' | 'lease'): Needs<RaftConfig> {
  return { text: `reads: ${way}, ways: thesis`, met: ({ reads = 'index', ways }) => reads === way && ways !== 'etcd' }
}

function isRead(input: Input<RaftMessage>): boolean {
  return input.kind === 'read' || messageOf(input, 'MsgReadIndex') !== null
}

function answerOf(input: Input<RaftMessage>): RaftMessage | null {
  return messageOf(input, 'MsgAppResp') ?? messageOf(input, 'MsgHeartbeatResp')
}

/** Reads and leases. */
export const raftReadMutants = mutate(raft, [
  {
    id: 'raft-stale-local-read',
    rule: 'a leader answers reads without asking whether it still leads',
    source: 'thesis 6.4',
    step: readingLocally(raft),
  },
  {
    id: 'raft-readindex-before-term-commit',
    rule: 'reads are answered before an entry of the term is committed',
    source: 'thesis 6.4',
    step(config, state, input, out) {
      const answer = answerOf(input)
      if (state.role === 'leader' && answer?.term === state.currentTerm) {
        noteContext(state.progress[answer.from], answer.context)
        asIfCommitted(state, () => confirmReads(config, state, out))
      }
      if (isRead(input)) asIfCommitted(state, () => raft.step(config, state, input, out))
      else raft.step(config, state, input, out)
    },
  },
  {
    id: 'raft-read-joins-old-round',
    rule: 'a read is confirmed by heartbeats that were sent before it',
    source: 'thesis 6.4',
    needs: readsBy('index'),
    step: after(raft, (_config, { reads, round }) => {
      for (const read of reads) read.round = Math.min(read.round, round)
    }),
  },
  {
    id: 'raft-lease-too-long',
    rule: 'a lease lasts nine election timeouts',
    source: 'thesis 6.4.1',
    needs: readsBy('lease'),
    // A lease lasts (1 - drift) / (1 + drift) election timeouts.
    ...configured(raft, config => ({ ...config, driftBound: -0.8 })),
  },
  {
    id: 'raft-lease-from-answer',
    rule: 'a lease begins when a heartbeat is answered, not when it is sent',
    source: 'thesis 6.4.1',
    needs: readsBy('lease'),
    step(config, state, input, out) {
      const answer = answerOf(input)
      if (answer === null || !Array.isArray(answer.context)) raft.step(config, state, input, out)
      else raft.step(config, state, withMessage(input, { ...answer, context: [answer.context[0], out.clock()] }), out)
    },
  },
  {
    id: 'raft-lease-after-transfer',
    rule: 'a leader keeps its lease during a transfer of leadership',
    source: 'thesis 6.4.1',
    needs: readsBy('lease'),
    step(config, state, input, out) {
      const ignored = state.leaseBroken && isRead(input)
      if (ignored) state.leaseBroken = false
      raft.step(config, state, input, out)
      if (ignored) state.leaseBroken = true
    },
  },
])
