import type { BuiltInProtocol } from '../built-in-protocol.js'
import { waitsFor } from '../failover.js'
import { positive, type ValuesOf } from '../settings.js'
import { action, type NoteTexts } from '../trace-texts.js'
import type { Traits } from '../traits.js'
import { usualTraits } from '../traits.js'
import type { PaxosLockConfig } from './config.js'
import { inWords } from './messages.js'
import { paxosLock } from './paxos-lock.js'

const settings = {
  heartbeat: { ...positive('100ms', 'time between heartbeats'), misspellings: ['interval'] },
  detector: {
    is: 'detector',
    default: { timeout: '500ms' },
    about: 'the failure detector of the members',
  },
  backoff: { is: 'law', default: '0ms..100ms', about: 'delay before every attempt to propose' },
  patience: {
    ...positive('200ms', 'time after which an attempt without a majority is abandoned'),
    means: 'attempt',
  },
} as const

const traits: Traits<PaxosLockConfig> = {
  ...usualTraits,
  inWords,
  round: 'ballot',
  keepsLog: false,
  roles: { leading: ['holder'], choosing: ['proposer'] },
  orders: {},
  decisions: {
    begins: 'propose',
    ends: 'decided',
    many: true,
    // Several attempts in a row: longer than one takes to be given up and followed by another.
    longestPause: ({ patience }) => 4 * patience,
  },
}

function configure({ heartbeat, backoff, patience }: ValuesOf<typeof settings>, members: number): PaxosLockConfig {
  return { members, heartbeat, backoff, patience }
}

const notes: NoteTexts = {
  propose: instance => action(`proposes ${instance}`),
  decided: instance => action(`learns the decision ${instance}`),
}

export const paxosLockDescriptor: BuiltInProtocol<PaxosLockConfig, typeof settings> = {
  protocol: paxosLock,
  settings,
  traits,
  title: 'paxos lock',
  trace: { notes },
  about: 'a lock whose holders single-decree Paxos chooses',
  configure,
  owners: ({ backoff }) => ({ agree: waitsFor('backoff', backoff) }),
}
