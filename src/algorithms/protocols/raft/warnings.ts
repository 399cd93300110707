import { say, words } from '../../../base/diagnostics/index.js'
import { quantile } from '../../../base/distributions/index.js'
import { formatDuration } from '../../../base/units/index.js'
import type { ConfigWarning, Group } from '../built-in-protocol.js'
import { firstVoters, type RaftConfig } from './config.js'

/** Warns of options of Raft with a disadvantage that affects the scenario. The table in `config.ts` lists the options. */
export function configWarnings(config: RaftConfig, group: Group): readonly ConfigWarning[] {
  return [stickyLease, equalTimeouts, appliedChanges, starvedElections, unguardedLease].flatMap(
    warningOf => warningOf(config, group) ?? [],
  )
}

/** Warns of leases without the rule that members refuse to vote while they hear from a leader. */
function stickyLease({ reads, stickiness }: RaftConfig, { service }: Group): ConfigWarning | null {
  if (reads !== 'lease' || stickiness !== false) return null
  return { code: 'S309', message: say`members of ${service} may elect another leader while a lease is valid` }
}

/** Members with equal timeouts start elections together. Each votes for itself, and all wait equally long again. */
function equalTimeouts(config: RaftConfig, { service }: Group): ConfigWarning | null {
  const distribution = config.electionTimeout
  const least = quantile(distribution, 0)
  const most = quantile(distribution, 1)
  if (least !== most || firstVoters(config).length < 3) return null
  const fixed = `election-timeout: ${formatDuration(least)}`
  const range = `election-timeout: ${formatDuration(least)}..${formatDuration(2 * least)}`
  return {
    code: 'S317',
    at: 'election-timeout',
    message: say`${fixed} makes all members of ${service} start elections at the same time, so votes split repeatedly`,
    help: [say`with a range such as ${range} one member starts before the others`],
  }
}

/**
 * A change of members that takes effect when it is applied. The member with the longest log may have applied its own
 * removal, and the others, which do not know of it, vote for no other member.
 */
function appliedChanges({ configurationWhen }: RaftConfig, { service, orders }: Group): ConfigWarning | null {
  const changes = orders.filter(({ kind }) => kind === 'members')
  if (configurationWhen !== 'applied' || changes.length === 0) return null
  return {
    code: 'S311',
    at: 'configuration-when',
    message: say`${changes[0].name} changes the members of ${service}, which takes effect when it is applied: after a crash at that time the group may have no possible leader`,
    beside: changes.map(({ name }) => ({ order: name, text: words('changes the members') })),
    instead: { word: 'appended', effect: words('makes changes take effect at once') },
  }
}

/**
 * With a timeout that is redrawn and restarted at every term, a candidate delays the others even if its log is too old
 * to win. The slowest member never becomes a candidate if its minimum timeout, with the sync of its own vote, is at
 * least the maximum of the fastest one. With PreVote a member that cannot win does not raise the term.
 */
function starvedElections(config: RaftConfig, { members }: Group): ConfigWarning | null {
  if (config.redraw !== 'each-term' || config.preVote === true) return null
  const voters = firstVoters(config).map(voter => members[voter])
  if (voters.length < 2) return null
  const distribution = config.electionTimeout
  const [least, most] =
    distribution.kind === 'uniform'
      ? [distribution.low, distribution.high]
      : [quantile(distribution, 0), quantile(distribution, 1)]
  const waits = voters.map(({ drift, slowSync }) => {
    const sync = config.campaign === 'at-once' ? 0 : slowSync
    return { slowest: least / (1 - drift) + sync, fastest: most / (1 + drift), odd: drift + sync > 0 }
  })
  for (const [v, { slowest, odd }] of waits.entries()) {
    const others = waits.filter((_, other) => other !== v)
    const first = others.reduce((least, { fastest }) => Math.min(least, fastest), Number.POSITIVE_INFINITY)
    if (!(slowest >= first) || !(odd || others.some(other => other.odd))) continue
    return {
      code: 'S312',
      at: 'redraw',
      message: say`${voters[v].id} may wait ${formatDuration(Math.floor(slowest))} or longer before it starts an election, and others at most ${formatDuration(Math.ceil(first))}: if their logs are old, an election may never end`,
      beside: [{ setting: 'election-timeout', text: words('the timeouts that are drawn') }],
      help: [
        words(
          'with `pre-vote: true` a member that cannot win does not raise the term; a wider range of timeouts lets every member become a candidate',
        ),
      ],
    }
  }
  return null
}

/** In etcd a lease is valid only while CheckQuorum confirms the leader. Without CheckQuorum reads ask a quorum. */
function unguardedLease({ reads, ways, checkQuorum }: RaftConfig, { service }: Group): ConfigWarning | null {
  if (reads !== 'lease' || ways !== 'etcd' || checkQuorum === true) return null
  return {
    code: 'S309',
    message: say`reads of ${service} ask a quorum in spite of ${'reads: lease'}, because ${'check-quorum'} is off`,
    help: [words('etcd requires `check-quorum: true` for leases')],
  }
}
