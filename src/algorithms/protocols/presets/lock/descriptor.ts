import { words } from '../../../../base/diagnostics/index.js'
import { constant } from '../../../../base/distributions/index.js'
import { MILLISECOND, SECOND } from '../../../../base/units/index.js'
import { moreThanHalf, type Quorum } from '../../../quorum/index.js'
import type { ConfigWarning } from '../../built-in-protocol.js'
import { type Owner, type Owners, waitsFor } from '../../failover.js'
import type { ValuesOf } from '../../settings.js'
import { action, type NoteTexts } from '../../trace-texts.js'
import type { Traits } from '../../traits.js'
import { usualTraits } from '../../traits.js'
import { clientsLearnSetting } from '../clients.js'
import { etcdConfig } from '../etcd.js'
import { atLeast, firstPlaces, leaderAndVoters } from '../members.js'
import { presets } from '../presets.js'
import type { LockConfig, LockRules } from './config.js'
import { lock } from './lock.js'
import { inWords } from './messages.js'
import { noStaleWrite } from './resource.js'

/** The settings that all locks share. */
export const lockSettings = {
  store: {
    is: 'nodes',
    default: null,
    about: 'the servers of the store that has the lock; by default the nodes of `on`',
    misspellings: ['dcs', 'etcd', 'servers'],
  },
  promotion: { is: 'law', default: '0s', about: 'time from acquiring the lock until the member serves' },
  demotion: { is: 'law', default: '0s', about: 'time from the end of serving until the release, in a hand-over' },
  'clients-learn': clientsLearnSetting,
  resource: {
    is: 'nodes',
    default: null,
    about: 'a separate node that the holder writes to; stale writes are counted there',
  },
  fencing: {
    is: 'flag',
    default: false,
    about: 'whether the resource rejects a write with an older token than it has seen',
  },
} as const

type Differences = Pick<LockRules, 'ttl' | 'period' | 'givesUp'> & Partial<LockRules>

/** The configuration of a lease in etcd with its default times, except for `rules`. */
export function lockConfig(
  parsed: ValuesOf<typeof lockSettings>,
  members: number,
  own: number,
  rules: Differences,
): LockConfig {
  const contenders = firstPlaces(own)
  const store = parsed.store ?? contenders
  const resource = parsed.resource ?? []
  const withResource = (quorum: Quorum): Quorum =>
    resource.length === 0 ? quorum : { kind: 'joint', of: [quorum, atLeast(1, resource)] }
  const serves = withResource(atLeast(1, contenders))
  const elect = withResource(leaderAndVoters(contenders, moreThanHalf(store.length), store))
  // A lost store that shares nodes with the contenders takes contenders along, so the failsafe mode cannot help.
  const outlivesStore = rules.failsafe === true && store.some(m => m >= own)
  return {
    engine: 'etcd',
    raft: etcdConfig(store.length, 100 * MILLISECOND, SECOND, true),
    expiry: 'store',
    sweep: 500 * MILLISECOND,
    // One election time-out (`lessor.Promote`).
    extension: SECOND,
    lockDelay: 0,
    replicates: false,
    failsafe: false,
    releases: true,
    recovery: parsed.promotion,
    startTimeout: null,
    ...rules,
    members,
    contenders,
    store,
    resource,
    fencing: parsed.fencing,
    promotion: parsed.promotion,
    demotion: parsed.demotion,
    clientsLearn: parsed['clients-learn'],
    serves,
    quorums: { elect, commit: outlivesStore ? serves : elect },
  }
}

export function lockOwners({ lockDelay, promotion, clientsLearn }: LockConfig, detect: Owner): Owners {
  return {
    detect,
    agree: waitsFor('lock-delay', constant(lockDelay)),
    promote: waitsFor('promotion', promotion),
    learn: waitsFor('clients-learn', clientsLearn),
  }
}

const traits: Traits<LockConfig> = {
  ...usualTraits,
  inWords,
  roles: { leading: ['promoting', 'announcing', 'primary'], choosing: [] },
  quorums: ({ quorums }) => quorums,
  mayLead: ({ contenders }, member) => contenders.includes(member),
  waits: ({ ttl, lockDelay, raft, promotion, clientsLearn }) => [
    ttl + lockDelay,
    raft.electionTimeout,
    promotion,
    clientsLearn,
  ],
  patience: ({ ttl }) => ttl,
  orders: { transfer: to => ({ kind: 'transfer', to }) },
  unclaimed: { 'one-at-a-time': 'a paused holder can outlive its lock' },
  invariants: ({ resource }) => resource.map(place => ['no-stale-write', members => noStaleWrite(members, place)]),
}

export function lockConflicts({ resource, fencing, contenders, store }: LockConfig): ConfigWarning[] {
  const help = [words('add a node for the storage, and name it as `resource`')]
  if (fencing && resource.length === 0) {
    return [
      { code: 'S260', at: 'fencing', message: words('`fencing` needs a `resource` that checks the tokens'), help },
    ]
  }
  if (resource.length > 1 || resource.some(m => contenders.includes(m) || store.includes(m))) {
    return [
      { code: 'S260', at: 'resource', message: words('`resource` must be one node outside of `on` and `store`'), help },
    ]
  }
  return []
}

const notes: NoteTexts = {
  'store-leader': () => action('leads the store'),
  'agent-failed': () => action("finds that the holder's check serfHealth has failed"),
  'lock-expired': () => action('lets the lock expire'),
  'lock-token': token => action(`holds the lock with token ${token}`),
  'stale-write': () => action('accepts a stale write'),
  'fenced-write': () => action('rejects a stale write'),
}

/** What the descriptions of all locks share. */
export function lockDescriptor(name: keyof typeof presets) {
  return {
    protocol: { ...lock, name },
    traits,
    title: name,
    preset: presets[name],
    trace: { notes, routine: /^(store: (heartbeat|append)|(is primary|is replica|ping|ack)$)/ },
    voters: ({ store }: LockConfig) => store,
    conflicts: lockConflicts,
  }
}
