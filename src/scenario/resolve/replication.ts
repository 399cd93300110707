import { say, words } from '../../base/diagnostics/index.js'
import { constant, mixture, shifted, uniform } from '../../base/distributions/index.js'
import { patroniDefaults } from '../language/patroni.js'
import type { Copies, ReplicationKeys } from '../language/replication.js'
import type { Service, Workload } from '../scenario.js'
import { hasLeader } from '../services/keeps-log.js'
import type { DataLoad, Replication } from '../services/replication.js'
import { hasPrimary, isProtocol } from '../services/service-shape.js'
import { type Reading, report } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'
import type { ResolvedEntry } from './data-targets.js'
import { asReceived } from './routing.js'

/** Maximum number of members that each hold all data. */
const mostCopies = 31

/**
 * Adds its `replication` to a service. `holders` is the number of its members that hold data. Without a primary, the
 * service needs as many members as a write does.
 */
export function withReplication(
  service: Service,
  { value, isReplicationImplied }: ResolvedEntry,
  holders: number,
  reading: Reading,
  controllers?: number,
): Service {
  const block = value.replication
  if (block === null || !canReplicate(service, block, holders, reading)) return service
  const copies = service.sharding?.replicas ?? holders
  const written = replicationOf(service, block.value, copies, reading)
  if (isReplicationImplied) return { ...service, replication: { ...written, onlyObserves: true } }
  const replication = {
    ...written,
    ...(value.store?.value.rules ?? patroniRulesOf(service, written)),
    ...writeConcernOf(service),
    ...(controllers !== undefined && { controllers }),
  }
  const { redundancy, sharding } = service
  if (hasPrimary(service) || isProtocol(redundancy)) return { ...service, replication }
  const more = Math.max(0, replication.acks - (sharding?.needs ?? redundancy.needs))
  return {
    ...service,
    redundancy: { kind: 'k-of-n', needs: redundancy.needs + more },
    ...(sharding !== undefined && { sharding: { ...sharding, needs: sharding.needs + more } }),
    replication,
  }
}

/** Patroni limits the lag of a failover also in a file that has none of its keys on data. */
const patroniRulesOf = ({ redundancy }: Service, { acks }: Replication): Partial<Replication> =>
  redundancy.kind === 'patroni' && acks === 1 ? patroniDefaults : {}

const writeConcernOf = ({ redundancy }: Service): Partial<Replication> =>
  redundancy.kind === 'mongodb' ? { acks: redundancy.config.acks, minAcks: redundancy.config.acks } : {}

function canReplicate(service: Service, { place }: Located<unknown>, holders: number, reading: Reading): boolean {
  const refuse = (what: string, help: string): false => {
    report(reading, 'S149', place, say`${service.id} cannot have ${'replication'} ${words(what)}`, {
      help: [words(help)],
    })
    return false
  }
  // The members have their own diagnostic.
  if (holders === 0) return false
  if (service.pods !== undefined && !isProtocol(service.redundancy)) {
    return refuse(
      'on pods without a primary',
      'add a `standby` or a protocol, or name the nodes that hold the data with `on`',
    )
  }
  if (service.of !== undefined && service.standby === undefined)
    return refuse('between services without a `standby`', 'add a `standby`, or name the nodes of all with `on`')
  if (isProtocol(service.redundancy) && !hasLeader(service))
    return refuse('with a protocol that has no leader', 'remove the protocol; every member then takes writes')
  if (service.sharding === undefined && holders > mostCopies)
    return refuse(`between more than ${mostCopies} members`, 'say how many hold each piece: `shards` and `replicas`')
  if ((service.sharding?.replicas ?? 0) > mostCopies) {
    return refuse(
      `between more than ${mostCopies} replicas`,
      'lower `replicas`; an erasure code needs no `replication`',
    )
  }
  return true
}

function replicationOf(service: Service, keys: ReplicationKeys, copies: number, reading: Reading): Replication {
  const counted = (key: string, written: Located<Copies>): number => countOf(service, key, written, copies, reading)
  const acks = keys.acks === null ? 1 : counted('acks', keys.acks)
  const minAcks = keys['min-acks'] === null ? 1 : counted('min-acks', keys['min-acks'])
  if (minAcks > acks) {
    report(reading, 'S151', keys['min-acks']!.place, say`${'min-acks'} is ${minAcks}, but a write waits for ${acks}`, {
      help: [say`${'min-acks'} only limits the fall-back: write ${`acks: ${minAcks}`} or ${'acks: all'}, or lower it`],
    })
  }
  if (keys.every !== null && acks > 1) {
    report(
      reading,
      'S152',
      keys.every.place,
      say`${'every'} is for asynchronous replication, and a write of ${service.id} waits for ${acks} copies`,
      {
        help: [words('write `acks: 1`, or remove `every`')],
      },
    )
  }
  checkKeys(service, keys, reading)
  const fallBack = keys['fall-back']?.value
  return {
    copies,
    acks,
    minAcks: fallBack === undefined ? acks : minAcks,
    ...(fallBack !== undefined && { fallBack }),
    ...(keys.awaits?.value === 'first' && { awaits: 'first' as const }),
    ...lagsOf(keys),
    ...(keys.lag === null && keys.every === null && { lacksLag: true as const }),
    readFrom: readFromOf(service, keys['read-from'], counted),
    hints: keys.hints?.value ?? 0,
    load: keys.writes === null ? [] : [{ rate: keys.writes, reads: 0 }],
  }
}

/** A sum of two distributions is replaced by a mixture of so many. */
const SLICES = 32

/** A write at a random time waits for the next batch for a uniform part of the interval. */
function lagsOf(keys: ReplicationKeys): Pick<Replication, 'lag' | 'batches'> {
  const lag = keys.lag?.value ?? constant(0)
  const every = keys.every?.value
  if (every === undefined) return { lag }
  const batches = { every, lag }
  if (lag.kind === 'constant') return { lag: uniform(lag.value, lag.value + every), batches }
  // The slices reach from no wait to the whole interval, so that the longest lag stays a bound.
  const slice = (i: number) => ({ weight: 1 / SLICES, law: shifted(lag, (i * every) / (SLICES - 1)) })
  return { lag: mixture(Array.from({ length: SLICES }, (_, i) => slice(i))), batches }
}

function readFromOf(
  service: Service,
  written: ReplicationKeys['read-from'],
  counted: (key: string, written: Located<Copies>) => number,
): Replication['readFrom'] {
  if (written === null) return hasPrimary(service) ? 'primary' : 1
  const { value, place } = written
  if (value === 'primary' || value === 'replicas') return value
  return value === 'any' ? 1 : counted('read-from', { value, place })
}

function countOf(
  { id, sharding }: Service,
  key: string,
  { value, place }: Located<Copies>,
  copies: number,
  reading: Reading,
): number {
  if (value === 'all') return copies
  if (value === 'majority') return Math.floor(copies / 2) + 1
  if (value <= copies) return value
  const has = words(
    sharding === undefined ? `${copies} ${copies === 1 ? 'member' : 'members'}` : `${copies} of each shard`,
  )
  report(reading, 'S150', place, say`${key} asks for ${value} copies, but ${id} has ${has}`, {
    help: [say`write ${`${key}: all`}, or raise ${sharding === undefined ? 'count' : 'replicas'}`],
  })
  return copies
}

/** Reports the keys that need a primary, or the lack of one. */
function checkKeys(service: Service, keys: ReplicationKeys, reading: Reading): void {
  const { id } = service
  if (hasPrimary(service)) {
    if (keys.hints === null) return
    report(reading, 'S152', keys.hints.place, say`${'hints'} are for a service without a primary, and ${id} has one`, {
      help: [words('remove `hints`: a replica that returns catches up from its primary')],
    })
    return
  }
  const refuse = (what: string, { place }: Located<unknown>, instead: string): void =>
    report(reading, 'S152', place, say`${what} needs a primary, and ${id} has none`, {
      help: [words(`add a \`standby\` or a \`protocol\`, or ${instead}`)],
    })
  for (const key of ['fall-back', 'min-acks', 'awaits', 'every'] as const) {
    const written = keys[key]
    if (written !== null) refuse(key, written, 'remove it: without a primary, any `acks` members take a write')
  }
  const from = keys['read-from']
  if (from?.value === 'primary' || from?.value === 'replicas')
    refuse(`read-from: ${from.value}`, from, 'write `read-from: any`')
}

/** Adds to each replication and backup the workloads and calls that reach its service. */
export function withLoads(services: readonly Service[], workloads: readonly Workload[]): Service[] {
  return services.map((service, s) => {
    const { replication, backup } = service
    if (replication === undefined && backup === undefined) return service
    const sent = workloads
      .filter(workload => workload.service === s)
      .map(workload => loadOf(asReceived(workload, services, workloads)))
    const load = [...sent, ...(replication?.load ?? [])]
    // Without `replication` a workload cannot say how many of its requests write, so the backup's own rate goes first.
    const isStated = backup !== undefined && backup.load.length > 0 && (replication === undefined || load.length === 0)
    return {
      ...service,
      ...(replication && {
        replication: { ...replication, ...spreadOf(service), ...findWriters(services, workloads, s), load },
      }),
      ...(backup && !isStated && { backup: { ...backup, load } }),
    }
  })
}

function findWriters(
  services: readonly Service[],
  workloads: readonly Workload[],
  s: number,
): Pick<Replication, 'writers'> {
  const writesHere = (workload: Workload): boolean =>
    workload.service === s
      ? loadOf(asReceived(workload, services, workloads)).reads < 1
      : (workload.forwards ?? []).some(w => writesHere(workloads[w]))
  const writing = workloads.filter(workload => !workload.forwarded && writesHere(workload))
  const domains = writing.flatMap(({ domain }) => domain ?? [])
  const callers = writing.flatMap(({ caller }) => (caller === undefined ? [] : services[caller].id))
  return domains.length + callers.length === 0 ? {} : { writers: { domains, callers } }
}

function spreadOf(service: Service): Pick<Replication, 'spread'> {
  if (service.balancer === null || hasPrimary(service)) return {}
  const { config } = service.balancer
  const policy = 'policy' in config && config.weights === undefined ? config.policy : null
  return policy === 'random' ? {} : { spread: policy === 'round-robin' ? policy : 'uneven' }
}

const loadOf = ({ id, rate, orders, keys, arrivals, timeout, serviceTime }: Workload): DataLoad => ({
  workload: id,
  rate,
  reads: orders?.reads ?? 0,
  timeout,
  work: serviceTime,
  ...(keys !== undefined && { keys }),
  ...(arrivals !== undefined && { arrivals }),
})
