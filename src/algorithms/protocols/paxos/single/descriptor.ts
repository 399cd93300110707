import { say, words } from '../../../../base/diagnostics/index.js'
import type { BuiltInProtocol, ConfigWarning, Group } from '../../built-in-protocol.js'
import { many, positive, type ValuesOf } from '../../settings.js'
import type { Traits } from '../../traits.js'
import { usualTraits } from '../../traits.js'
import { inBothPhases, quorumOptions } from '../quorums.js'
import { isWitness, quorumsOf, type SinglePaxosConfig } from './config.js'
import { inWords } from './messages.js'
import { singlePaxos } from './single-paxos.js'

const settings = {
  backoff: { is: 'law', default: '0ms..100ms', about: 'delay before a proposer without a quorum tries again' },
  patience: {
    ...positive('200ms', 'time after which an attempt without a quorum is abandoned'),
    means: 'attempt',
  },
  'ask-every': positive('10s', 'interval at which a member without the decision asks for it'),
  quorums: { is: 'quorums', default: null, about: 'quorums of the phases; majorities by default' },
  backlog: many(1024, 'maximum number of waiting clients at a member; more are rejected'),
} as const

const traits: Traits<SinglePaxosConfig> = {
  ...usualTraits,
  inWords,
  round: 'ballot',
  hasLeader: false,
  roles: { leading: [], choosing: ['proposer'] },
  quorums: config => inBothPhases(quorumsOf(config)),
  mayLead: (config, member) => !isWitness(config, member),
  orders: { propose: true },
  decisions: { begins: 'election-started', ends: 'commit', many: false, longestPause: () => Number.POSITIVE_INFINITY },
}

function configure(parsed: ValuesOf<typeof settings>, members: number): SinglePaxosConfig {
  const { backoff, patience, quorums, backlog } = parsed
  return { members, heartbeat: parsed['ask-every'], backoff, patience, ...quorumOptions(quorums), backlog }
}

/** Clients that wait for a decision repeat their question, which fills a long trial without a proposal. */
function configWarnings(_: SinglePaxosConfig, { service, orders, hasClients }: Group): readonly ConfigWarning[] {
  if (hasClients || orders.some(({ kind, inTime }) => kind === 'propose' && inTime)) return []
  const order = `operations: { red: { at: 1s, service: ${service}, propose: red, by: … } }`
  return [
    {
      code: 'S315',
      message: say`${service} receives no proposals, so it never decides on a value`,
      help: [say`add ${order}, or a ${words('`workload`')}`],
    },
  ]
}

export const singlePaxosDescriptor: BuiltInProtocol<SinglePaxosConfig, typeof settings> = {
  protocol: singlePaxos,
  settings,
  traits,
  title: 'single-decree paxos',
  about: 'single-decree Paxos: a single decision',
  configure,
  doubts: configWarnings,
}
