import {
  type Plain,
  type ZabConfig,
  type ZabMessage,
  type ZabState,
  zab,
} from '../../../../../../src/algorithms/protocols/index.js'
import { zabMutants } from '../../../../../../src/algorithms/protocols/mutants/zab.js'
import type { Stream } from '../../../../../../src/base/random/index.js'
import { type Drawn, late, type Subject, sought } from '../subject.js'

const timeouts = [40_000, 80_000, 160_000]

/** ZooKeeper's times, shrunk so that a follower's timeout is some 20 to 40 ms. */
export function drawZab(stream: Stream): Drawn<ZabConfig> {
  const voters = 3 + stream.below(3)
  const observers = stream.below(4) === 0 ? 1 : 0
  const tickTime = 8000
  const syncLimit = 3 + stream.below(3)
  const config: ZabConfig = {
    members: voters + observers,
    tickTime,
    syncLimit,
    initLimit: 8 + stream.below(8),
    ...(observers === 0 ? {} : { observers: [voters] }),
    finalizeWait: 2000 * (1 + stream.below(5)),
    minNotification: 10_000,
    maxNotification: 40_000 * (1 + stream.below(3)),
    connectRetry: 6000,
    retransmission: 12_000,
    delayedAcknowledgement: 2000,
    batch: 1 + stream.below(4),
    backlog: 16,
    snapshotEvery: [0, 3, 8][stream.below(3)],
    committedLog: [0, 2, 5, 500][stream.below(4)],
    sessions: 1 + stream.below(8),
    reads: stream.below(2) === 0 ? 'local' : 'sync',
  }
  // A sync asks no quorum, so that even a read after it is only promised not to go back.
  return {
    config,
    processes: config.members,
    timeout: syncLimit * tickTime,
    calm: 3_000_000,
    reads: 'local',
  }
}

/** Three voters that keep nothing but the log, so that every follower that lags gets a snapshot. */
function drawSmall(stream: Stream): Drawn<ZabConfig> {
  const { config, ...drawn } = drawZab(stream)
  const { observers: _, ...rest } = config
  return { ...drawn, processes: 3, config: { ...rest, members: 3, committedLog: 0, snapshotEvery: 0 } }
}

export const zabSubject: Subject<ZabConfig, ZabState, ZabMessage> = {
  name: 'ZAB',
  protocol: zab,
  oneLeaderATerm: true,
  draw: drawZab,
  mutants: sought(zabMutants, {
    'zk-4643': { hostility: 'forgetting', ...late },
    'zk-4646': { draw: drawSmall, hostility: 'forgetting' },
    'zab-ack-before-sync': { draw: drawSmall, hostility: 'forgetting' },
    'zab-own-ack-before-sync': { draw: drawSmall, hostility: 'forgetting' },
    'zk-3104': { hostility: 'forgetting' },
    'zk-3911': { hostility: 'forgetting' },
    'zk-3642': { draw: drawSmall, hostility: 'forgetting', ...late },
    'zk-1154': late,
    'zk-1419': late,
    'zab-commitld-zxid': late,
  }),
  sessions: {
    kind: 'opened',
    order: { kind: 'open-session', timeout: timeouts[1] },
    clientOf: reply => (reply.kind === 'done' && typeof reply.result === 'number' ? reply.result : null),
  },
  operation: ({ state }, at, stream) => {
    const { timeouts: open } = state(at).sessions
    const client = open.length > 0 ? open[stream.below(open.length)].client : 1 + stream.below(20)
    const orders: Plain[] = [
      { kind: 'open-session', timeout: timeouts[stream.below(3)] },
      { kind: 'touch', client },
      { kind: 'close-session', client },
      { kind: 'sync' },
      { kind: 'snapshot' },
    ]
    return orders[stream.below(orders.length)]
  },
  follow: ({ members }) => Array.from({ length: members }, (_, member) => member),
}
