import { constant } from '../../../base/distributions/index.js'
import type { BuiltInProtocol } from '../built-in-protocol.js'
import type { Owner } from '../failover.js'
import type { Traits } from '../traits.js'
import { usualTraits } from '../traits.js'
import { hasWeight, quorumOf, type ZabConfig } from './config.js'
import { inWords } from './format-message.js'
import { brokenInvariant } from './invariants.js'
import { configure, ranges, settings } from './settings.js'
import { zab } from './zab.js'

const traits: Traits<ZabConfig> = {
  ...usualTraits,
  inWords,
  round: 'epoch',
  roles: { leading: ['leading'], choosing: ['looking'] },
  quorums(config) {
    const quorum = quorumOf(config)
    return { elect: quorum, commit: quorum }
  },
  mayLead: hasWeight,
  waits: ({ tickTime, initLimit, syncLimit }) => [tickTime * Math.max(initLimit, syncLimit)],
  orders: { snapshot: { kind: 'snapshot' } },
  // Even a read after `sync` can be stale, because `sync` asks no quorum.
  staleReads: true,
  // The leader shortens the time-out to its maximum.
  opensCheckedSession: { kind: 'open-session', timeout: Number.MAX_SAFE_INTEGER },
}

/** A leader stays until so many followers have left it that it has no majority. */
export function syncLimitOwner(setting: string, { tickTime, syncLimit, members }: ZabConfig): Owner {
  const rest = { period: tickTime / 2, watchers: members - 1, together: Math.ceil(members / 2) }
  return {
    setting,
    value: syncLimit,
    isCount: true,
    silence: factor => ({ ...rest, timeout: constant(factor * syncLimit * tickTime) }),
  }
}

export const zabDescriptor: BuiltInProtocol<ZabConfig, typeof settings> = {
  protocol: zab,
  settings,
  ranges,
  traits,
  title: 'zab',
  about: 'ZAB, the protocol of Apache ZooKeeper',
  noWitnesses: 'a voting follower of ZAB may become the leader, and any quorum commits; `observers` have no vote',
  configure,
  brokenInvariant,
  owners: config => ({
    detect: syncLimitOwner('sync-limit', config),
    agree: { setting: 'finalize-wait', value: config.finalizeWait ?? 0 },
  }),
}
