/** The metrics of what replication loses, and of the reads that it leaves stale. */
import { type FailoverRules, failoverLossOf, mayBeDown } from '../../algorithms/quorum/index.js'
import { isAbout, isAboutData } from '../../results/index.js'
import type { Measure, Scenario, Service } from '../scenario.js'
import type { Backup } from '../services/backups.js'
import { writeRateOf } from '../services/replication.js'
import { firstQuorums } from '../services/service-quorums.js'
import { hasPrimary, replicationOf } from '../services/service-shape.js'
import { standbyOf } from '../services/standby.js'

/** The service whose data a metric is about, and the indices into its `Replication.load` that count. */
export interface DataSubject {
  readonly service: number
  readonly loads: readonly number[]
}

/** The backup that a metric of lost data is about; undefined for other metrics and services. */
export const backupAskedFor = (
  { services }: Pick<Scenario, 'services'>,
  measure: Pick<Measure, 'metric' | 'subject'>,
): Backup | undefined =>
  isAbout(measure.metric, 'lost-data') ? services.find(({ id }) => id === measure.subject)?.backup : undefined

/** The subject of `stale-reads` is a workload, or else a service with all of its workloads. Null without `replication` or `backup`. */
export function dataSubjectOf(
  { services }: Pick<Scenario, 'services'>,
  { metric, subject }: Pick<Measure, 'metric' | 'subject'>,
): DataSubject | null {
  if (isAbout(metric, 'stale-reads')) {
    for (const [service, { replication }] of services.entries()) {
      const load = replication?.load.findIndex(({ workload }) => workload === subject) ?? -1
      if (load >= 0) return { service, loads: [load] }
    }
  }
  const service = services.findIndex(({ id }) => id === subject)
  const replication = services[service]?.replication
  if (replication === undefined)
    return backupAskedFor({ services }, { metric, subject }) ? { service, loads: [] } : null
  return { service, loads: [...replication.load.keys()] }
}

/** What a scenario lacks for a metric of data. */
interface Lack {
  readonly of: 'replication' | 'requests'
  readonly why: string
  readonly help: string
}

/** Null for other metrics, and for a subject that does not exist. A target of no lost writes needs no rate. */
export function lackOf(
  parts: Pick<Scenario, 'services' | 'workloads'>,
  measure: Measure & { readonly threshold?: number },
): Lack | null {
  const { metric, subject } = measure
  if (!isAboutData(measure)) return null
  const workload = isAbout(metric, 'stale-reads') ? parts.workloads.find(({ id }) => id === subject) : undefined
  const service = workload ? parts.services[workload.service] : parts.services.find(({ id }) => id === subject)
  if (service === undefined) return null
  const { id, replication } = service
  const backup = backupAskedFor(parts, measure)
  if (backup !== undefined) {
    if (metric === 'data-loss' || measure.threshold === 0 || writeRateOf(backup) > 0) return null
    return {
      of: 'requests',
      why: `needs a rate of writes, and none reach \`${id}\``,
      help: 'add `writes: 100/s` to its `backup`',
    }
  }
  if (replication === undefined) return lackOfReplication(parts, service)
  const loads = replication.load.filter(load => workload === undefined || load.workload === subject)
  if (isAbout(metric, 'stale-reads') && loads.every(({ rate, reads }) => rate * reads === 0)) {
    const why = `needs reads, and ${workload ? `\`${subject}\` has none` : `none reach \`${id}\``}`
    return { of: 'requests', why, help: `give ${workload ? 'the' : 'a'} workload its share of reads: \`reads: 80%\`` }
  }
  const isOfTime = metric === 'data-loss' || (metric === 'lost-writes' && measure.threshold === 0)
  if (writeRateOf(replication) > 0 || (isOfTime && hasPrimary(service))) return null
  const help = 'add a workload that writes, or `writes: 100/s` to its `replication`'
  return { of: 'requests', why: `needs a rate of writes, and none reach \`${id}\``, help }
}

function lackOfReplication({ services }: Pick<Scenario, 'services'>, service: Service): Lack {
  const keeping = services.find(({ replication }) => replication !== undefined)
  const why = `needs a service that copies its data, and \`${service.id}\` has no \`replication\``
  const other = keeping && `, or ask about \`${keeping.id}\``
  const block = hasPrimary(service) ? '{ acks: 1, lag: 1s }' : '{ acks: majority }'
  return { of: 'replication', why, help: `add \`replication: ${block}\` to the service${other ?? ''}` }
}

/** Whether a service promotes only members that have missed no write. */
export const refusesStale = (service: Service): boolean =>
  (service.replication?.preset === 'patroni' && service.replication.acks > 1) || standbyOf(service)?.stale === 'refuse'

/** The protocols whose leader is elected by votes on its log, and commits with a majority. */
export const LOG_PROTOCOLS: readonly string[] = [
  'raft',
  'multi-paxos',
  'zab',
  'vsr',
  'etcd',
  'zookeeper',
  'consul',
  'mongodb',
]

/** The rules of a service with a primary, as formulas, simulator and checker all take them. */
export function failoverRulesOf(service: Service): FailoverRules {
  const { copies, acks, minAcks, fallBack } = replicationOf(service)
  const standby = standbyOf(service)
  const elect = standby === null ? 'newest' : (standby.elect ?? 'order')
  return { copies, acks, minAcks, fallsBack: fallBack !== undefined, takeOver: takeOverOf(service), elect }
}

function takeOverOf(service: Service): FailoverRules['takeOver'] {
  const { copies, acks, minAcks, preset } = replicationOf(service)
  if (refusesStale(service)) return 'refuse'
  const standby = standbyOf(service)
  // Kafka's unclean election takes the first replica to return, even below `min-acks`. `elect: newest` waits for that
  // many, to compare their copies.
  const takesFirst = acks === copies && minAcks > 1 && standby?.elect !== 'newest'
  if (standby !== null)
    return preset === 'kafka' || takesFirst || (standby.stale === 'any' && minAcks > 1) ? 'any' : 'allow'
  const elect = LOG_PROTOCOLS.includes(service.redundancy.kind) ? firstQuorums(service)?.elect : undefined
  // An arbiter's vote says nothing about the data, so only the other votes count.
  if ((elect?.kind === 'majority' || elect?.kind === 'count') && (elect.of.length === copies || preset === 'mongodb'))
    return { votes: Math.max(1, copies - mayBeDown(elect)) }
  // Sentinel and a lock promote a member whatever those have that they cannot reach.
  return acks === 1 ? 'allow' : 'any'
}

/** Why no failover of a service can lose an acknowledged write, whatever fails; null if one can. Erasure is left out. */
export function whyFailoversKeepWrites(service: Service): string | null {
  const { copies, minAcks } = replicationOf(service)
  if (!hasPrimary(service) || failoverLossOf(failoverRulesOf(service)) !== null) return null
  if (copies === 1) return 'no other member can take over'
  if (minAcks === 1) return 'only a member that is in sync takes over'
  return `each write is on ${minAcks} of ${copies} members, and the next primary has it`
}
