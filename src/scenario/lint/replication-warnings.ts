/** Settings of `replication` that promise less than they seem to. */
import { say, words } from '../../base/diagnostics/index.js'
import { type Distribution, quantile } from '../../base/distributions/index.js'
import { formatDuration, formatRounded, printDuration, SECOND } from '../../base/units/index.js'
import { countsWrites, isAbout } from '../../results/index.js'
import { writesOverlap } from '../consistency/index.js'
import { natureOf, nodesStruck } from '../faults/fault-kinds.js'
import { levelOf } from '../language/cassandra.js'
import type { ReplicationKeys } from '../language/replication.js'
import type { Root } from '../language/root.js'
import type { StoreBody } from '../language/store-body.js'
import type { Scenario, Service } from '../scenario.js'
import { type Replication, waitLimitsOf } from '../services/replication.js'
import { hasPrimary } from '../services/service-shape.js'
import type { DoubtScope } from '../shape/reading.js'
import { refusesStale } from '../targets/data-metrics.js'
import { valueAt } from '../text/edit-tree.js'
import type { MapTree, Place } from '../text/tree.js'
import { statesKey } from './states-key.js'
import type { Warn } from './warn.js'

const OF_DATA = ['lost-data', 'stale-reads'] as const
const OF_DOWNTIME = [
  'uptime',
  'outages',
  'first-outage',
  'periods',
  'minutes',
  'partial',
  'leader',
  'requests',
  'latency',
] as const

interface Replicated {
  readonly service: Service
  readonly replication: Replication
  /** Null where a preset or a target implies the block. */
  readonly keys: ReplicationKeys | null
  /** Where a warning stands if its key is not written. */
  readonly place: Place
  /** The names that a preset has for the keys. */
  readonly names: StoreBody['names']
}

/** @param file the file with its variants, and before any change by a comparison or by advice */
export function warnOfReplication(root: Root, scenario: Scenario, file: MapTree, warn: Warn): void {
  for (const [s, { namePlace, value }] of root.services.entries()) {
    const service = scenario.services[s]
    const { replication } = service
    if (replication === undefined) continue
    const place = (value.replication ?? value.protocol)?.place ?? namePlace
    const names = value.store?.value.names ?? {}
    const replicated = { service, replication, keys: value.replication?.value ?? null, place, names }
    warnOfFloor(replicated, file, warn)
    warnOfQuorums(scenario, replicated, warn)
    warnOfLag(replicated, warn)
    warnOfPauses(scenario, replicated, warn)
    warnOfOneKey(root, scenario, replicated, warn)
  }
}

function warnOfFloor({ service, replication, keys, place, names }: Replicated, file: MapTree, warn: Warn): void {
  const { copies, acks, minAcks, fallBack, preset } = replication
  // Of the presets, only Kafka with `acks: all` has such a floor.
  if (preset !== undefined && keys?.acks?.value !== 'all') return
  const minName = names['min-acks'] ?? 'min-acks'
  const floor = keys?.['min-acks'] ?? null
  // A key that is idle only in some variants has not lost its partner by mistake.
  const scopeWithout = (partner: string, value: string, families: DoubtScope['families']): DoubtScope | undefined =>
    [['services', service.id], ['variants']].some(path => statesKey(valueAt(file, path), partner, text => text !== '1'))
      ? undefined
      : {
          services: [service.id],
          families,
          lines: [{ path: ['services', service.id, 'replication', partner], value }],
          isTried: true,
        }
  if (fallBack === undefined) {
    if (floor === null || floor.value === keys?.acks?.value || floor.value === acks) return
    const help = words(`write \`fall-back: 30s\`, or remove \`min-acks\`; a write now waits for ${acks} copies forever`)
    const message = say`${'min-acks'} changes nothing without a ${'fall-back'}`
    return warn('S373', floor.place, message, [help], scopeWithout('fall-back', '30s', OF_DATA))
  }
  if (acks === 1 && keys?.['fall-back']) {
    const help = words("write `acks: 2` for one replica, because the primary's copy counts too, or remove `fall-back`")
    const message = say`${'fall-back'} changes nothing, because no replica is awaited`
    return warn('S373', keys['fall-back'].place, message, [help], scopeWithout('acks', '2', OF_DOWNTIME))
  }
  const waitsForAll = keys?.acks?.value === 'all' || (acks > 2 && acks === copies)
  if (minAcks > 1 || !waitsForAll) return
  const message = say`with ${'acks: all'} and ${`${minName}: 1`}, the primary of ${service.id} may acknowledge writes alone`
  warn('S370', (floor ?? keys?.acks)?.place ?? place, message, [
    say`${'all'} means those that are in sync; write ${`${minName}: 2`}, so that a failover finds a second copy`,
  ])
}

function warnOfQuorums(
  { expectations }: Scenario,
  { service, replication, keys, place }: Replicated,
  warn: Warn,
): void {
  const { copies, minAcks: acks, readFrom, load } = replication
  if (typeof readFrom !== 'number' || acks + readFrom > copies || (hasPrimary(service) && readFrom === 1)) return
  const written = keys?.['read-from']?.place.byDefault === false ? keys['read-from'] : null
  if (written === null && acks === 1 && load.every(({ reads }) => reads === 0)) return
  // A target on stale reads shows that the author expects some.
  const isExpected = expectations.some(
    ({ metric, subject, threshold }) =>
      isAbout(metric, 'stale-reads') && threshold > 0 && load.some(({ workload }) => workload === subject),
  )
  if (isExpected) return
  const message = say`the quorums of ${service.id} do not overlap: a write has ${acks} of ${copies} copies, and a read asks ${readFrom}`
  const enough = copies - acks + 1
  const remedy =
    replication.preset === 'cassandra' ? `read_consistency: ${levelOf(enough, copies)}` : `read-from: ${enough}`
  warn('S371', (written ?? keys?.acks)?.place ?? place, message, [
    say`a read can miss an acknowledged write; write ${remedy}, or set a target on ${'stale-reads'}`,
  ])
}

function warnOfOneKey(root: Root, { expectations }: Scenario, replicated: Replicated, warn: Warn): void {
  const { service, replication, place } = replicated
  const load = replication.load.find(one => one.keys === undefined && one.rate * (1 - one.reads) > 0)
  if (load === undefined || hasPrimary(service) || writesOverlap(replication)) return
  const isAsked = expectations.some(({ metric, subject }) => subject === service.id && countsWrites(metric))
  if (!isAsked) return
  const written = root.workload.find(({ name }) => name === load.workload)?.namePlace
  const message = say`all writes of ${load.workload ?? service.id} have the same key, so those that cross each other conflict`
  const remedy = load.workload === undefined ? 'replace `writes` by a workload with' : 'give the workload its keys:'
  warn('S374', written ?? place, message, [
    words(`${remedy} \`keys: { uniform: 1000000 }\`; one key is \`{ uniform: 1 }\``),
  ])
}

/** A replica counts as in sync if at most one write in ten thousand is later than the fall-back. It is a heuristic. */
const LONG_LAG = 0.9999

/** The model drops only a replica that is silent. One that is merely late stays in sync, and so never lacks a write. */
function warnOfLag({ service, replication, keys, place, names }: Replicated, warn: Warn): void {
  const { acks, minAcks, preset } = replication
  // Patroni keeps a standby for as long as it streams.
  if (acks === 1 || preset === 'patroni') return
  const wait = waitLimitsOf(replication, 0).fallBack
  const lag = quantile(replication.lag, LONG_LAG)
  if (lag <= wait) return
  const key = preset === 'kafka' ? 'replica.lag.time.max.ms' : (names['fall-back'] ?? 'fall-back')
  const value = printDuration(2 * Math.ceil(lag / SECOND) * SECOND)
  const path = ['services', service.id, ...(preset === undefined ? ['replication'] : ['protocol', preset]), key]
  const mayStop = minAcks > 1 || refusesStale(service)
  warn(
    'S372',
    (keys?.lag ?? keys?.['fall-back'])?.place ?? place,
    say`the ${'lag'} of ${service.id} can outlast its fall-back of ${formatRounded(wait)}, but the model keeps a late replica in sync`,
    [
      say`write ${`${key}: ${value}`}, or model the replication as asynchronous`,
      say`a real replica is dropped each time, and then lacks the latest writes`,
    ],
    { services: [service.id], families: mayStop ? [...OF_DATA, ...OF_DOWNTIME] : OF_DATA, lines: [{ path, value }] },
  )
}

function warnOfPauses(scenario: Scenario, { service, replication, keys, place, names }: Replicated, warn: Warn): void {
  const { fallBack, acks, preset } = replication
  // Patroni waits longer for a standby that is only paused.
  if (fallBack === undefined || acks === 1 || preset === 'patroni') return
  const wait = quantile(fallBack, 0.5)
  const pause = pausesOf(scenario, service).find(({ length }) => length > wait)
  if (pause === undefined) return
  const message = say`the fall-back of ${formatDuration(wait)} is shorter than ${pause.what}, which usually takes ${formatDuration(pause.length)}`
  warn('S372', keys?.['fall-back']?.place ?? place, message, [
    say`each time, the replica is dropped and writes have fewer copies; raise ${names['fall-back'] ?? 'fall-back'} if that is not meant`,
  ])
}

/** The recurring times for which a healthy member is silent, with their usual lengths. */
function pausesOf(scenario: Scenario, service: Service): { what: string; length: number }[] {
  const { members } = service
  const usual = (what: string, ...distributions: Distribution[]) => ({
    what,
    length: distributions.reduce((sum, distribution) => sum + quantile(distribution, 0.5), 0),
  })
  const own = members.flatMap(n =>
    scenario.nodes[n].failures
      .filter(({ effect }) => effect === 'pause')
      .map(({ name, repair }) => usual(name, repair.detect, repair.diagnose, repair.repair, repair.restore)),
  )
  const written = scenario.faults
    .filter(({ effect }) => ['pause', 'stall'].includes(natureOf(effect.kind)))
    .filter(({ effect }) => nodesStruck(scenario, effect, []).some(n => members.includes(n)))
    .map(({ id, duration }) => usual(id, duration))
  return [...own, ...written]
}
