/** The preset `kafka`: one partition, with a replica on each node of the service. */
import { say, words } from '../../base/diagnostics/index.js'
import { uniform } from '../../base/distributions/index.js'
import { formatDuration, printDuration } from '../../base/units/index.js'
import { refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { type FieldsOf, type KeyRefusal, maybe, preset } from '../shape/object.js'
import { type Reading, readingAside, report } from '../shape/reading.js'
import { reference } from '../shape/reference.js'
import { count, flag, scalar } from '../shape/scalar.js'
import { located } from '../shape/shape.js'
import { type Tree, treeOf } from '../text/tree.js'
import { detector } from './detector.js'
import { kafkaReleases, releaseKey } from './product-releases.js'
import { milliseconds } from './product-times.js'
import { standby } from './protocols.js'
import { presetObject } from './release.js'
import { at, idleKeys, type StoreBody } from './store-body.js'

const acks = scalar<'all' | 1>({
  expected: '`all`, `-1` or `1`',
  parse: text => {
    if (text === 'all' || text === '-1') return { ok: true, value: 'all' }
    if (text === '1') return { ok: true, value: 1 }
    return text === '0'
      ? { ok: false, reason: 'a producer that gets no acknowledgements is not modelled', suggestion: '1' }
      : { ok: false, reason: 'a producer waits for the leader, or for all in-sync replicas', suggestion: 'all' }
  },
  fallback: 'all',
  schema: { enum: ['all', -1, 1, '-1', '1'] },
})

const fields = {
  release: releaseKey(kafkaReleases),
  acks: preset(located(acks), 'all', 'whether a producer waits for all in-sync replicas, or only for the leader'),
  'min.insync.replicas': preset(located(count(1, 1000)), 1, 'with fewer in-sync replicas, `acks: all` is refused', {
    misspellings: ['min-acks', 'min-isr', 'min.isr'],
  }),
  'replica.lag.time.max.ms': preset(milliseconds, '30s', 'time after which a leader drops a follower that is behind', {
    misspellings: ['fall-back'],
  }),
  'unclean.leader.election.enable': preset(
    located(flag),
    false,
    'whether a replica that is not in sync may lead when no other is left',
    { misspellings: ['unclean', 'stale'] },
  ),
  'broker.session.timeout.ms': preset(milliseconds, '9s', 'time after which the controller drops a silent broker', {
    misspellings: ['zookeeper.session.timeout.ms', 'detector'],
  }),
  'broker.heartbeat.interval.ms': preset(milliseconds, '2s', "time between a broker's heartbeats", {
    misspellings: ['heartbeat'],
  }),
  'eligible.leader.replicas.version': preset(
    count(0, 1),
    0,
    'with 1, a replica that leaves a set below its minimum may still be elected',
  ),
  controllers: maybe(
    reference('the name of a service'),
    'the service of the controller quorum; by default it never fails',
    {
      misspellings: ['controller', 'kraft', 'zookeeper'],
    },
  ),
  promotion: preset(located(time), '0s', 'time from an election until producers use the new leader'),
  'clients-learn': maybe(
    located(time),
    'further time until clients use a new leader, as for stale metadata; none by default',
  ),
  resync: preset(located(time), '0s', 'time that a returning follower needs to catch up'),
}

const onEachNode: KeyRefusal = {
  code: 'S101',
  why: words('the number of replicas is not a key'),
  help: words('each node of `on` has a replica of the partition: give the nodes `count: 3`'),
}

function bodyOf(keys: FieldsOf<typeof fields>, { place }: Tree): StoreBody {
  const { acks, promotion, resync, 'min.insync.replicas': floor, 'replica.lag.time.max.ms': lagTime } = keys
  const { 'broker.session.timeout.ms': session, 'broker.heartbeat.interval.ms': heartbeat } = keys
  const unclean = keys['unclean.leader.election.enable']
  const { kind, settings } = standby.read(treeOf({}, place), readingAside())
  const timeout = detector.read(treeOf({ timeout: printDuration(session.value) }, session.place), readingAside())
  const stale = at(unclean, unclean.value ? 'allow' : 'refuse')
  // The session counts from the last heartbeat.
  const fallBack = at(session, uniform(Math.max(0, session.value - heartbeat.value), session.value))
  const waits = acks.value === 'all'
  const hasEligible = keys['eligible.leader.replicas.version'] === 1 && floor.value > 1
  return {
    kind: 'store',
    standby: {
      kind,
      settings: {
        ...settings,
        heartbeat,
        detector: timeout,
        promotion,
        resync,
        stale,
        'clients-learn': keys['clients-learn'],
      },
    },
    keys: { acks, 'fall-back': fallBack, ...(waits && { 'min-acks': floor }) },
    names: { acks: 'acks', 'min-acks': 'min.insync.replicas', 'fall-back': 'broker.session.timeout.ms' },
    // The leader looks for slow followers every half of this time.
    rules: {
      preset: 'kafka',
      cutOff: uniform(lagTime.value, 1.5 * lagTime.value),
      ...(hasEligible && { eligibleBelow: floor.value }),
    },
    ...(keys.controllers !== null && { controllers: keys.controllers }),
    idle: waits || floor.value === 1 ? [] : idleKeys({ 'min.insync.replicas': floor }, 'acks: all'),
  }
}

function checkSession(keys: FieldsOf<typeof fields>, _: Tree, reading: Reading): void {
  const { 'broker.session.timeout.ms': session, 'broker.heartbeat.interval.ms': heartbeat } = keys
  if (heartbeat.value < session.value) return
  const message = say`a heartbeat interval of ${formatDuration(heartbeat.value)} must be shorter than the session, ${formatDuration(session.value)}`
  report(reading, 'S217', (heartbeat.place.byDefault ? session : heartbeat).place, message, {
    help: [words('lower `broker.heartbeat.interval.ms`, or raise `broker.session.timeout.ms`')],
  })
}

const onePartition: KeyRefusal = {
  code: 'S101',
  why: words('the number of partitions is not a key'),
  help: words(
    'the preset models one partition; for all without their failovers, write `shards`, `replicas` and `needs`',
  ),
}

export const kafka = refine(
  presetObject(kafkaReleases, fields, [], {
    'replication.factor': onEachNode,
    'default.replication.factor': onEachNode,
    partitions: onePartition,
    'num.partitions': onePartition,
  }),
  bodyOf,
  checkSession,
)
