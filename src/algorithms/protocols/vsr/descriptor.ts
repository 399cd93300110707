import { say, words } from '../../../base/diagnostics/index.js'
import { majority } from '../../quorum/index.js'
import type { BuiltInProtocol, ConfigWarning, Group } from '../built-in-protocol.js'
import { electionTimer } from '../failover.js'
import type { Traits } from '../traits.js'
import { usualTraits } from '../traits.js'
import { firstMembers, type VsrConfig } from './config.js'
import { inWords } from './format-message.js'
import { brokenInvariant } from './invariants.js'
import { configure, settings } from './settings.js'
import { vsr } from './vsr.js'

const traits: Traits<VsrConfig> = {
  ...usualTraits,
  inWords,
  round: 'view',
  roles: { leading: ['primary'], choosing: ['view-change'] },
  quorums(config) {
    const quorum = majority(firstMembers(config))
    return { elect: quorum, commit: quorum }
  },
  waits: ({ viewTimeout }) => [viewTimeout],
  orders: { ...usualTraits.orders, snapshot: { kind: 'checkpoint' } },
  opensSession: { kind: 'open-session' },
}

/** Warns of the recovery of the 2012 report, which can lose acknowledged operations (Michael et al., DISC 2017). */
function configWarnings({ keeps, recovery }: VsrConfig, { service }: Group): readonly ConfigWarning[] {
  if (keeps === 'disk' || recovery !== 'liskov') return []
  return [
    {
      code: 'S314',
      at: 'recovery',
      message: say`with ${'recovery: liskov'} late messages from before a crash can make ${service} lose acknowledged operations (safety)`,
      help: [words('write `recovery: crash-vector`, which prevents this')],
      losesWrites: { unless: 'crash-vector' },
    },
  ]
}

export const vsrDescriptor: BuiltInProtocol<VsrConfig, typeof settings> = {
  protocol: vsr,
  settings,
  traits,
  title: 'vsr',
  about: 'Viewstamped Replication: a replicated log that needs no disk',
  noWitnesses: 'every member becomes the primary when its turn comes',
  configure,
  brokenInvariant,
  owners: ({ viewTimeout, heartbeat: period, members }) => ({
    detect: electionTimer('view-timeout', viewTimeout, { period, watchers: members - 1 }),
  }),
  doubts: configWarnings,
}
