import type { BuiltInProtocol } from '../built-in-protocol.js'
import { waitsFor } from '../failover.js'
import { clientsLearnSetting } from '../presets/clients.js'
import { positive, type ValuesOf } from '../settings.js'
import { action, type NoteTexts } from '../trace-texts.js'
import type { Traits } from '../traits.js'
import { usualTraits } from '../traits.js'
import type { PrimaryBackupConfig } from './config.js'
import { inWords } from './messages.js'
import { primaryBackup } from './primary-backup.js'

const settings = {
  heartbeat: { ...positive('1s', 'time between heartbeats'), misspellings: ['interval'] },
  detector: {
    is: 'detector',
    default: { timeout: '5s' },
    about: 'the failure detector of the members',
  },
  promotion: { is: 'law', default: '0s', about: 'time from the decision to take over until it serves' },
  resync: { is: 'law', default: '0s', about: 'time for a returning member to copy data before it may be promoted' },
  'hand-over': {
    is: 'law',
    default: null,
    about:
      'downtime of a switchover: after a warning, in a failback or by `transfer`; by default `promotion`. If it is stated, a rolling restart switches over too',
    misspellings: ['handover', 'switchover', 'switch-over', 'handoff'],
  },
  'clients-learn': { ...clientsLearnSetting, default: null },
  failback: { is: 'flag', default: false, about: 'whether a preferred member takes over again after its return' },
  stale: {
    is: 'choice',
    of: ['allow', 'refuse', 'any'],
    default: 'allow',
    about:
      'whether a member that may lack the last writes is promoted if no other is available; with `any`, even one that reaches too few replicas to take writes',
  },
  elect: {
    is: 'choice',
    of: ['order', 'newest', 'oldest', 'random'],
    default: null,
    about: 'which member takes over: the first in order (the default), with the newest data, up for longest, or any',
    misspellings: ['election', 'select', 'choose', 'successor', 'prefer'],
  },
} as const

const traits: Traits<PrimaryBackupConfig> = {
  ...usualTraits,
  inWords,
  keepsLog: false,
  roles: { leading: ['primary', 'promoting'], choosing: [] },
  servesAlone: true,
  waits: ({ clientsLearn }) => (clientsLearn === undefined ? [] : [clientsLearn]),
  orders: {
    warn: isWarned => ({ kind: 'warn', isWarned }),
    switchOver: to => ({ kind: 'switch-over', to }),
    leave: { kind: 'leave' },
  },
}

const notes: NoteTexts = {
  'hand-over': () => action('begins to hand over'),
  // The note of the promotion says more than that of its role.
  role(role) {
    if (role === 'promoting') return null
    return action(role === 'waiting' ? 'is ready to take over' : `becomes ${role}`)
  },
  'election-started': term => action(`starts its promotion for term ${term}`),
}

function configure(parsed: ValuesOf<typeof settings>, members: number): PrimaryBackupConfig {
  const {
    heartbeat,
    promotion,
    resync,
    failback,
    stale,
    elect,
    'hand-over': handOver,
    'clients-learn': clientsLearn,
  } = parsed
  return {
    members,
    heartbeat,
    promotion,
    resync,
    failback,
    stale,
    ...(handOver !== null && { handOver }),
    ...(clientsLearn !== null && { clientsLearn }),
    ...(elect && elect !== 'order' && { elect }),
  }
}

export const primaryBackupDescriptor: BuiltInProtocol<PrimaryBackupConfig, typeof settings> = {
  protocol: primaryBackup,
  settings,
  traits,
  title: 'active–standby',
  about: 'one serves, the others stand by',
  configure,
  trace: { notes },
  owners: ({ promotion, clientsLearn }) => ({
    promote: waitsFor('promotion', promotion),
    ...(clientsLearn && { learn: waitsFor('clients-learn', clientsLearn) }),
  }),
}
