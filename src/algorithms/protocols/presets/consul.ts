import { type Distribution, mixture, uniform } from '../../../base/distributions/index.js'
import { MILLISECOND, SECOND } from '../../../base/units/index.js'
import { moreThanHalf } from '../../quorum/index.js'
import type { BuiltInProtocol } from '../built-in-protocol.js'
import type { Effects, Protocol } from '../contract.js'
import { firstVoters, type RaftConfig } from '../raft/config.js'
import { raftDescriptor } from '../raft/descriptor.js'
import type { RaftMessage } from '../raft/messages.js'
import { raft } from '../raft/raft.js'
import { settings as ofRaft } from '../raft/settings.js'
import type { RaftState } from '../raft/state.js'
import { releaseSetting } from '../releases.js'
import { withDiskStalls } from './disk-stalls.js'
import { presets } from './presets.js'
import { Relay } from './relay.js'
import { consulReleases } from './releases.js'

export const multiplierSetting = {
  is: 'count',
  default: 5,
  least: 1,
  most: 10,
  about: 'the heartbeat and election timeouts of the servers, in seconds',
} as const

export const preVoteSetting = {
  is: 'flag',
  default: true,
  about: 'whether a server asks if it could win an election before it raises its term; off before release 1.20',
  misspellings: ['prevote', 'raft_prevote_disabled'],
} as const

const settings = {
  release: releaseSetting(consulReleases),
  raft_multiplier: multiplierSetting,
  'pre-vote': preVoteSetting,
  members: { ...ofRaft.members, about: 'initial voters; by default all members' },
} as const

export interface ConsulConfig extends RaftConfig {
  readonly multiplier: number
  /** The silence after which a follower leaves its leader. */
  readonly silence: Distribution
}

/** A leader also sends its commit index every 50 to 100 ms (`CommitTimeout`). This is the mean age of the last one. */
const LAST_CONTACT = 39 * MILLISECOND

/**
 * A follower looks at its last contact every T to 2T, and leaves a leader that was silent for T. So it waits for T and
 * the rest of one such interval. The density of that rest is flat up to T and then falls, here in four steps. Only
 * heartbeats are simulated, and the last one is older than the last contact.
 */
function silenceOf(timeout: number): Distribution {
  const ends = [2.125, 2.375, 2.625, 2.875]
  const later = Math.max(0, timeout / 20 - LAST_CONTACT)
  return mixture(ends.map(end => ({ weight: (end - 1) / 6, law: uniform(timeout + later, end * timeout + later) })))
}

/** Raft as Consul's servers configure it. */
export function consulConfig(members: number, multiplier: number, preVote: boolean): ConsulConfig {
  const timeout = multiplier * SECOND
  return {
    members,
    multiplier,
    silence: silenceOf(timeout),
    heartbeat: timeout / 10,
    electionTimeout: uniform(timeout, 2 * timeout),
    redraw: 'each-reset',
    backtracking: 'by-one',
    preVote,
    checkQuorum: true,
    batch: ofRaft.batch.default,
    window: ofRaft.window.default,
    backlog: ofRaft.backlog.default,
  }
}

class FollowerTimer extends Relay<RaftMessage, RaftMessage> {
  readonly #silence: Distribution
  readonly #state: RaftState

  constructor(out: Effects<RaftMessage>, silence: Distribution, state: RaftState) {
    super(out)
    this.#silence = silence
    this.#state = state
  }

  send(to: number, message: RaftMessage): void {
    this.out.send(to, message)
  }

  override after(name: string, distribution: Distribution): void {
    if (name !== 'sticky')
      this.out.after(name, name === 'election' && this.#state.role === 'follower' ? this.#silence : distribution)
  }

  /** A candidate asks once in a term. */
  override every(name: string, period: number): void {
    if (name !== 'retry') this.out.every(name, period)
  }
}

export const consul: Protocol<ConsulConfig, RaftState, RaftMessage> = {
  ...raft,
  name: 'consul',
  step(config, state, input, out) {
    const wasFollower = state.role === 'follower' && input.kind !== 'start'
    // A follower votes only for its leader, until it has left that leader itself (`requestVote`).
    state.sticky = state.leader >= 0 && input.kind === 'message' && input.from !== state.leader
    raft.step(config, state, input, new FollowerTimer(out, config.silence, state))
    // A new candidate waits for T to 2T, and so does a new follower before its first look at the last contact.
    if (wasFollower !== (state.role === 'follower') && state.leader < 0) out.after('election', config.electionTimeout)
  },
}

export const consulDescriptor: BuiltInProtocol<ConsulConfig, typeof settings> = {
  // A leader syncs an entry before it sends it (`dispatchLogs`), and its heartbeats do not wait for that.
  protocol: withDiskStalls(consul, 'keeps-lead'),
  settings,
  traits: raftDescriptor.traits,
  brokenInvariant: raftDescriptor.brokenInvariant,
  title: 'consul',
  about: 'the servers of Consul: Raft with its timers, and followers that vote only after their own timeout',
  preset: presets.consul,
  voters: firstVoters,
  configure: (parsed, members) => ({
    ...consulConfig(members, parsed.raft_multiplier, parsed['pre-vote']),
    ...(parsed.members !== null && { voters: parsed.members }),
  }),
  owners({ members, multiplier, heartbeat, preVote }) {
    const owner = { setting: 'raft_multiplier', value: multiplier, isCount: true } as const
    const silence = (factor: number) => ({
      timeout: silenceOf(factor * multiplier * SECOND),
      period: factor * heartbeat,
      watchers: members - 1,
      together: preVote ? moreThanHalf(members) : 1,
    })
    return { detect: { ...owner, silence }, agree: owner }
  },
}
