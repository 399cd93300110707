/** What targets on data need of their service. */
import { say, words } from '../../base/diagnostics/index.js'
import { isAbout, isAboutData } from '../../results/index.js'
import { differenceParts, type ExpectationLine, partsOf } from '../language/expectations.js'
import type { ProtocolBody } from '../language/protocols.js'
import { replication } from '../language/replication.js'
import type { Root } from '../language/root.js'
import type { ServiceEntry } from '../language/services.js'
import type { Expectation, Scenario, Service, Workload } from '../scenario.js'
import { keepsData } from '../services/keeps-log.js'
import { type Reading, report } from '../shape/reading.js'
import { LOG_PROTOCOLS, lackOf } from '../targets/data-metrics.js'
import { type Place, treeOf } from '../text/tree.js'
import { answeringService } from './forwards.js'

const ASYNCHRONOUS: readonly string[] = ['redis-sentinel', 'redis-cluster', 'patroni']

/** The copies that a write waits for under a protocol that replicates by itself; null for any other. */
function acksOf({ kind }: ProtocolBody): 'majority' | 1 | null {
  return ASYNCHRONOUS.includes(kind) ? 1 : LOG_PROTOCOLS.includes(kind) ? 'majority' : null
}

const wordsOf = (line: ExpectationLine['line']): { readonly [part: string]: string } =>
  (line && (partsOf(line.text) ?? differenceParts(line.text)))?.groups ?? {}

/** The subjects of the targets on durability. */
export const durableIn = ({ expect }: Root): string[] =>
  expect
    .map(({ line }) => wordsOf(line))
    .flatMap(({ metric, subject }) => (isAbout(metric, 'durability') ? [subject] : []))

/** A service of the file. Its `replication` may be one that only a target has brought. */
export type ResolvedEntry = ServiceEntry & { readonly isReplicationImplied?: true }

/** The services, with a `replication` that observes their protocol where a target asks about their data. */
export function withImpliedReplication(
  { services, workload, expect }: Root,
  reading: Reading,
): readonly ResolvedEntry[] {
  const asked = new Map<string, Place>()
  for (const { line } of expect) {
    const { metric = '', subject, argument, length } = wordsOf(line)
    if (!isAboutData({ metric }) && ![argument, length].includes('reads')) continue
    const load = isAbout(metric, 'stale-reads') ? workload.find(({ name }) => name === subject) : undefined
    asked.set(load?.value.to.value ?? subject, line!.place)
  }
  if (asked.size === 0) return services
  return services.map(entry => {
    const place = asked.get(entry.name)
    const { protocol, replication: written } = entry.value
    const acks = protocol === null || written !== null ? null : acksOf(protocol.value)
    if (place === undefined || acks === null) return entry
    const implied = { value: replication.read(treeOf({ acks }, place), reading), place }
    return { ...entry, value: { ...entry.value, replication: implied }, isReplicationImplied: true }
  })
}

/**
 * The shares of reads have gone into the loads of the observed services. Their requests must be the same as without
 * the target, and only a log tells reads from writes then.
 */
export function withoutObservedOrders(workloads: readonly Workload[], services: readonly Service[]): Workload[] {
  if (!services.some(({ replication }) => replication?.onlyObserves)) return [...workloads]
  const unobserved = services.map(one => (one.replication?.onlyObserves ? { ...one, replication: undefined } : one))
  return workloads.map(workload => {
    const { orders, ...rest } = workload
    return orders === undefined || keepsData(answeringService(unobserved, workload.service)) ? workload : rest
  })
}

/** Reports a target on data that its service or workload cannot have. */
export function checkDataTarget(
  parts: Pick<Scenario, 'services' | 'workloads'>,
  target: Expectation,
  place: Place,
  reading: Reading,
): void {
  const lack = lackOf(parts, target)
  if (lack === null) return
  const message = say`${`${target.metric}(${target.subject})`} ${words(lack.why)}`
  report(reading, lack.of === 'replication' ? 'S165' : 'S166', place, message, { help: [words(lack.help)] })
}
