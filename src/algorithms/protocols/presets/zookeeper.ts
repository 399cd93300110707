import { constant, type Distribution } from '../../../base/distributions/index.js'
import { MILLISECOND, SECOND } from '../../../base/units/index.js'
import { membersOf } from '../../quorum/index.js'
import type { BuiltInProtocol } from '../built-in-protocol.js'
import type { Effects, Input, Protocol } from '../contract.js'
import { waitsFor } from '../failover.js'
import { isSince, releaseSetting } from '../releases.js'
import { quorumOf, type ZabConfig } from '../zab/config.js'
import { syncLimitOwner, zabDescriptor } from '../zab/descriptor.js'
import { drop } from '../zab/learners.js'
import type { ZabMessage } from '../zab/messages.js'
import { settings as ofZab } from '../zab/settings.js'
import type { ZabState } from '../zab/state.js'
import { zab } from '../zab/zab.js'
import { presets } from './presets.js'
import { zooKeeperReleases } from './releases.js'

const settings = {
  release: releaseSetting(zooKeeperReleases),
  tickTime: { ...ofZab['tick-time'], unit: MILLISECOND, misspellings: ['tick-time'] },
  initLimit: { ...ofZab['init-limit'], misspellings: ['init-limit'] },
  syncLimit: { ...ofZab['sync-limit'], misspellings: ['sync-limit'] },
  observers: ofZab.observers,
  // The default has the quartiles of `promoted` in zookeeper.default.kill, less the 304 ms that the rules explain.
  promotion: { is: 'law', default: '75ms..190ms', about: 'time that the servers work to take up their new roles' },
} as const

export interface ZooKeeperConfig extends ZabConfig {
  readonly promotion: Distribution
}

interface ZooKeeperState extends ZabState {
  /** Whether its port for followers is open, if it leads. */
  listens: boolean
  /** The synced writes that a new leader handles after its `promotion`; null at other times. */
  postponed: number[] | null
}

type Out = Effects<ZabMessage>

/** A new leader builds its server before it opens its port. This estimate only decides if a follower must retry. */
const portOpens = constant(10 * MILLISECOND)

function step(config: ZooKeeperConfig, state: ZooKeeperState, input: Input<ZabMessage>, out: Out): void {
  const before = state.leading?.stage
  handle(config, state, input, out)
  const stage = state.leading?.stage
  if (stage === before) return
  if (stage === 'epoch') {
    state.listens = false
    out.after('port', portOpens)
  } else if (stage === 'accepting') {
    state.postponed = []
    out.after('promotion', config.promotion)
  } else if (stage === undefined) {
    endPromotion(config, state, out)
  }
}

function handle(config: ZooKeeperConfig, state: ZooKeeperState, input: Input<ZabMessage>, out: Out): void {
  if (input.kind === 'message' && input.message.type === 'connect' && !state.listens) return
  if (input.kind === 'refused') onReset(config, state, input.peer, out)
  else if (input.kind === 'timer' && input.name === 'port') state.listens = true
  else if (input.kind === 'timer' && input.name === 'promotion') endPromotion(config, state, out)
  else if (input.kind === 'stored' && state.postponed !== null) state.postponed.push(input.token)
  else zab.step(config, state, input, out)
}

/** Either end gives up a connection that is reset, as it does after `syncLimit`. A refused one is tried again. */
function onReset(config: ZooKeeperConfig, state: ZooKeeperState, peer: number, out: Out): void {
  const { leading, following } = state
  if (leading !== null) drop(leading, out, peer)
  else if (following?.leader === peer && following.stage !== 'connecting')
    zab.step(config, state, { kind: 'timer', name: 'leader' }, out)
}

function endPromotion(config: ZooKeeperConfig, state: ZooKeeperState, out: Out): void {
  const tokens = state.postponed ?? []
  state.postponed = null
  out.cancel('promotion')
  for (const token of tokens) zab.step(config, state, { kind: 'stored', token }, out)
}

const zookeeper: Protocol<ZooKeeperConfig, ZooKeeperState, ZabMessage> = {
  ...zab,
  name: 'zookeeper',
  seesRefusals: true,
  init: (config, self, stored) => ({ ...zab.init(config, self, stored), listens: true, postponed: null }),
  step,
}

export const zooKeeperDescriptor: BuiltInProtocol<ZooKeeperConfig, typeof settings> = {
  protocol: zookeeper,
  settings,
  traits: zabDescriptor.traits,
  brokenInvariant: zabDescriptor.brokenInvariant,
  title: 'zookeeper',
  about: 'ZooKeeper: ZAB with the keys of zoo.cfg, and connections that close with their process',
  preset: presets.zookeeper,
  voters: config => membersOf(quorumOf(config)),
  configure: ({ release, observers, ...times }, members) => ({
    members,
    ...times,
    ...(observers !== null && { observers }),
    // `Learner.connectToLeader` slept for a second until `leaderConnectDelayDuringRetryMs` came.
    ...(release !== null && !isSince(release, '3.6') && { connectRetry: SECOND }),
  }),
  owners: config => ({ detect: syncLimitOwner('syncLimit', config), promote: waitsFor('promotion', config.promotion) }),
}
