import { committedIndex, count } from '../../quorum/index.js'
import type { Input } from '../contract.js'
import { newSessions } from '../sessions.js'
import { commitTo } from '../vsr/apply.js'
import { hasVectors, keepsDisk, type VsrConfig } from '../vsr/config.js'
import { append, flush } from '../vsr/disk.js'
import { commitStart, endEpoch } from '../vsr/epochs.js'
import { lastOp, pendingChange } from '../vsr/log.js'
import type { Entry, VsrMessage } from '../vsr/messages.js'
import { lead } from '../vsr/primary.js'
import { onRecovery } from '../vsr/recovery.js'
import { startStickiness } from '../vsr/role.js'
import { isPrimary, type Out, primaryOf, quorumSize, termOf, type VsrState } from '../vsr/state.js'
import { onOwnLogSent, startViewChange } from '../vsr/view-change.js'
import { vsr } from '../vsr/vsr.js'
import { syncingEarly } from './early-sync.js'
import { mutate, type Needs } from './mutant.js'
import { leases } from './needs.js'
import { after, before, configured, messageOf, notWriting, receiving, sending, withMessage } from './wrappers.js'

const disk: Needs<VsrConfig> = { text: 'keeps: disk', met: keepsDisk }
const noDisk: Needs<VsrConfig> = { text: 'keeps: nothing', met: config => !keepsDisk(config) }
const vectors: Needs<VsrConfig> = {
  text: 'keeps: nothing, recovery: crash-vector',
  met: config => !keepsDisk(config) && hasVectors(config),
}

/** Every step of the protocol ends so, and so must the actions that a mutant adds. */
function finish(config: VsrConfig, state: VsrState, out: Out): void {
  endEpoch(config, state, out)
  flush(state, out)
}

/** In some steps the process overlooks the change of members that ends its log. Its messages still contain the change. */
function overlookingChange(when: (input: Input<VsrMessage>) => boolean): typeof vsr.step {
  return (config, state, input, out) => {
    const change = when(input) ? pendingChange(state) : null
    if (change === null) {
      vsr.step(config, state, input, out)
      return
    }
    const hidden: Entry = { ...change, kind: 'read' }
    const shown = (entries: readonly Entry[]): Entry[] => entries.map(entry => (entry === hidden ? change : entry))
    const whole = sending(out, message => {
      if (message.type === 'PREPARE') return { ...message, entries: shown(message.entries) }
      if (message.type !== 'RECOVERYRESPONSE' || message.log === null) return message
      return { ...message, log: { ...message.log, entries: shown(message.log.entries) } }
    })
    state.log[state.log.length - 1] = hidden
    vsr.step(config, state, input, whole)
    state.log = shown(state.log)
  }
}

/** Rules that hold with and without a disk. */
export const vsrMutants = mutate(vsr, [
  {
    id: 'vr-longest-log-wins',
    rule: 'a view change picks the longest log, whatever its view',
    source: 'Liskov 2012, 4.2',
    step: before(vsr, (_config, state) => {
      state.lastNormal = 0
    }),
  },
  {
    id: 'vr-ack-after-gap',
    rule: 'a backup acknowledges an operation although earlier ones are missing',
    source: 'Liskov 2012, 4.1',
    step: after(vsr, (_config, state, input, out) => {
      const prepare = messageOf(input, 'PREPARE')
      if (prepare === null || input.kind !== 'message' || prepare.previous <= lastOp(state)) return
      const { epoch, view, previous, entries } = prepare
      if (state.status !== 'normal' || view !== state.view || epoch !== state.epoch.epoch) return
      const op = previous + entries.length
      out.send(input.from, { type: 'PREPAREOK', epoch, view, op, reading: -1, vector: state.vector })
    }),
  },
  {
    id: 'vr-commit-quorum-short',
    rule: 'a primary commits with one acknowledgement too few',
    source: 'Liskov 2012, 4.1',
    step: after(vsr, (config, state, _input, out) => {
      if (!isPrimary(state)) return
      const quorum = count(state.epoch.members, Math.max(1, quorumSize(state.epoch) - 1))
      const op = committedIndex(quorum, member => state.progress[member].match)
      commitTo(config, state, out, op)
      finish(config, state, out)
    }),
  },
  {
    id: 'vr-view-quorum-short',
    rule: 'a view begins with one log too few',
    source: 'Liskov 2012, 4.2',
    step: after(vsr, (config, state, _input, out) => {
      const { epoch, view, self, status, logs } = state
      if (status !== 'view-change' || logs[self] === null) return
      const missing = epoch.members.filter(member => logs[member] === null)
      if (epoch.members.length - missing.length !== quorumSize(epoch) - 1) return
      logs[missing[0]] = logs[self]
      onOwnLogSent(config, state, out, termOf(epoch, view))
      finish(config, state, out)
    }),
  },
  {
    id: 'vr-stale-startview',
    rule: 'a STARTVIEW of an earlier view counts for the present one',
    source: 'Liskov 2012, 4.2',
    step: receiving(vsr, (message, { status, epoch, view, self }) => {
      const waits = status === 'view-change' && primaryOf(epoch, view) !== self
      return waits && message.type === 'STARTVIEW' && message.view < view ? { ...message, view } : message
    }),
  },
  {
    id: 'vr-transfer-keeps-tail',
    rule: 'a state transfer from a later view keeps uncommitted entries',
    source: 'Liskov 2012, 5.2',
    step: receiving(vsr, (message, state) => {
      if (message.type !== 'NEWSTATE' || message.view <= state.view) return message
      const { base, entries, checkpoint } = message.log
      if (checkpoint !== null || base < state.base) return message
      const own = state.log.slice(base - state.base)
      return { ...message, log: { base, entries: [...own, ...entries.slice(own.length)], checkpoint } }
    }),
  },
  {
    id: 'vr-transfer-cuts-early',
    rule: 'a member cuts its log before the state of a later view arrives',
    source: 'Liskov 2012, 5.2',
    step: after(vsr, (config, state, input, out) => {
      const message = messageOf(input, 'PREPARE') ?? messageOf(input, 'COMMIT')
      if (message?.epoch !== state.epoch.epoch || message.view <= state.view) return
      if (!state.asking || lastOp(state) <= state.commit) return
      // A primary steps down first, or it would use the numbers of these operations again.
      if (isPrimary(state)) startViewChange(config, state, out, message.view)
      state.log.length = state.commit - state.base
      append(config, state, [])
      finish(config, state, out)
    }),
  },
  {
    id: 'vr-checkpoint-lacks-clients',
    rule: 'a checkpoint is sent without the client table',
    source: 'Liskov 2012, 5.1',
    needs: { text: 'checkpoint-every above 0', met: ({ checkpointEvery = 0 }) => checkpointEvery > 0 },
    step: receiving(vsr, message => {
      if (!('log' in message) || message.log === null || message.log.checkpoint === null) return message
      const checkpoint = { ...message.log.checkpoint, sessions: newSessions() }
      return { ...message, log: { ...message.log, checkpoint } }
    }),
  },
  {
    id: 'vr-requests-after-change',
    rule: 'a primary accepts requests after the change that ends its epoch',
    source: 'Liskov 2012, 7.1',
    step: overlookingChange(({ kind }) => kind === 'request'),
  },
  {
    id: 'vr-epoch-without-state',
    rule: 'a member begins an epoch without the state before it',
    source: 'Liskov 2012, 7.1',
    step: receiving(vsr, (message, { epoch, commit }) =>
      message.type === 'STARTEPOCH' && message.epoch.epoch > epoch.epoch
        ? { ...message, epoch: { ...message.epoch, start: commit } }
        : message,
    ),
  },
  {
    id: 'vr-lease-not-kept',
    rule: 'a backup joins a view change during the lease that it granted',
    source: 'Liskov 2012, 6.3',
    needs: leases,
    step: before(vsr, (_config, state) => {
      state.sticky = false
    }),
  },
])

const withoutVectors = configured(vsr, config => ({ ...config, recovery: 'liskov' as const }))

export const vsrDisklessMutants = mutate(vsr, [
  {
    id: 'vr-no-recovery',
    rule: 'a member that restarts empty rejoins without recovery',
    source: 'Liskov 2012, 4.3',
    needs: noDisk,
    init: (config, self, stored) => ({ ...vsr.init(config, self, stored), installed: false }),
  },
  {
    id: 'vr-recovery-in-view-change',
    rule: 'RECOVERY is answered during a view change',
    source: 'Liskov 2012, 4.3',
    needs: noDisk,
    step(config, state, input, out) {
      if (input.kind === 'message' && input.message.type === 'RECOVERY' && state.status === 'view-change') {
        state.status = 'normal'
        onRecovery(state, out, input.from, input.message)
        state.status = 'view-change'
      } else {
        vsr.step(config, state, input, out)
      }
    },
  },
  {
    id: 'vr-recovery-without-quorum',
    rule: 'a member recovers from the first answer of a primary',
    source: 'Liskov 2012, 4.3',
    needs: noDisk,
    step: before(vsr, (_config, { recovery, self }, input) => {
      const message = messageOf(input, 'RECOVERYRESPONSE')
      if (message === null || message.nonce !== recovery?.nonce || message.log === null) return
      for (const member of message.epoch.members) {
        if (member !== self) recovery.responses[member] ??= { ...message, log: null }
      }
    }),
  },
  {
    id: 'vr-diskless-recovery',
    rule: 'recovery uses no crash vectors',
    source: 'Michael 2017',
    needs: vectors,
    ...withoutVectors,
  },
  {
    id: 'vr-vote-from-before-crash',
    rule: 'a DOVIEWCHANGE from before the crash of its sender counts',
    source: 'Michael 2017, Algorithm 1',
    needs: vectors,
    step(config, state, input, out) {
      if (input.kind === 'message' && input.message.type === 'DOVIEWCHANGE') {
        const { from, message } = input
        const vector = message.vector.map((life, member) =>
          member === from ? Math.max(life, state.vector[from]) : life,
        )
        vsr.step(config, state, withMessage(input, { ...message, vector }), out)
      } else {
        vsr.step(config, state, input, out)
      }
    },
  },
  {
    id: 'vr-nonce-ignored',
    rule: 'recovery checks neither its nonce nor crash vectors',
    source: 'Liskov 2012, 4.3',
    needs: noDisk,
    // Crash vectors would reject the same late answers as the nonce does.
    ...withoutVectors,
    step: receiving({ ...vsr, ...withoutVectors }, (message, { recovery }) =>
      message.type === 'RECOVERYRESPONSE' && recovery !== null ? { ...message, nonce: recovery.nonce } : message,
    ),
  },
  {
    id: 'vr-recovery-at-epoch-end',
    rule: 'RECOVERY is answered when the epoch is about to end',
    needs: noDisk,
    step: overlookingChange(input => messageOf(input, 'RECOVERY') !== null),
  },
])

export const vsrDiskMutants = mutate(vsr, [
  {
    id: 'vr-view-not-persisted',
    rule: 'the view is not persisted',
    needs: disk,
    step: notWriting(vsr, 'place'),
  },
  {
    id: 'vr-acts-before-sync',
    rule: 'a member acts before its disk has synced',
    needs: disk,
    step: syncingEarly(vsr),
  },
  {
    id: 'vr-primary-resumes',
    rule: 'a restarted primary continues to lead its view',
    needs: disk,
    step(config, state, input, out) {
      if (input.kind !== 'start' || !state.installed || !isPrimary(state)) {
        vsr.step(config, state, input, out)
        return
      }
      if (state.checkpoint !== null) out.restore(state.checkpoint.op, state.checkpoint.machine)
      startStickiness(config, state, out)
      commitStart(config, state, out)
      lead(config, state, out, state.view)
      finish(config, state, out)
    },
  },
])
