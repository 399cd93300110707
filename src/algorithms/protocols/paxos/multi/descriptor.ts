import { say, words } from '../../../../base/diagnostics/index.js'
import { mean } from '../../../../base/distributions/index.js'
import { formatDuration } from '../../../../base/units/index.js'
import type { BuiltInProtocol, ConfigWarning, Group } from '../../built-in-protocol.js'
import { electionTimer } from '../../failover.js'
import type { Traits } from '../../traits.js'
import { usualTraits } from '../../traits.js'
import { inBothPhases } from '../quorums.js'
import { firstQuorums, isWitness, type MultiPaxosConfig } from './config.js'
import { inWords } from './format-message.js'
import { brokenInvariant } from './invariants.js'
import { multiPaxos } from './multi-paxos.js'
import { configure, settings } from './settings.js'

const traits: Traits<MultiPaxosConfig> = {
  ...usualTraits,
  inWords,
  round: 'ballot',
  quorums: config => inBothPhases(firstQuorums(config)),
  mayLead: (config, member) => !isWitness(config, member),
  waits: ({ electionTimeout }) => [electionTimeout],
  opensSession: { kind: 'open-session' },
}

/** Warns of members that start elections while all others still refuse to promise anything. */
function configWarnings(
  { reads, lease, electionTimeout }: MultiPaxosConfig,
  { service }: Group,
): readonly ConfigWarning[] {
  const wait = mean(electionTimeout)
  if (reads !== 'lease' || lease === undefined || lease <= wait) return []
  return [
    {
      code: 'S313',
      at: 'lease',
      message: say`the lease of ${service} lasts ${formatDuration(lease)} after a heartbeat, longer than its election timeout of ${formatDuration(wait)}`,
      help: [words('every failover lasts at least as long as the lease')],
    },
  ]
}

export const multiPaxosDescriptor: BuiltInProtocol<MultiPaxosConfig, typeof settings> = {
  protocol: multiPaxos,
  settings,
  traits,
  title: 'multi-paxos',
  about: 'Multi-Paxos: a replicated log, with quorums of any shape',
  configure,
  brokenInvariant,
  owners: ({ electionTimeout, heartbeat: period, members }) => ({
    detect: electionTimer('election-timeout', electionTimeout, { period, watchers: members - 1 }),
  }),
  doubts: configWarnings,
}
