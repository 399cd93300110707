/**
 * The reads of a replicated service are a service of their own, after those of the file. So their outages get the
 * intervals, causes and formulas of any other.
 */
import type { Scenario, Service } from '../scenario.js'
import { isProtocol, replicationOf } from './service-shape.js'

type Services = Pick<Scenario, 'services'>

const READS = 'reads of '

/** The names in a file have no spaces, so this id is free. */
export const readsId = (id: string): string => READS + id

/** The id of the service in the file, for that of its reads; otherwise null. */
export const readIdOf = (id: string): string | null => (id.startsWith(READS) ? id.slice(READS.length) : null)

/** A subject as a target has it: `db, reads`. */
export const subjectText = (id: string): string => (readIdOf(id) === null ? id : `${readIdOf(id)}, reads`)

/** The index of the service in the file: that of a service itself, or of the one whose reads it stands for. */
export const writtenIndex = ({ services }: Services, s: number): number => services[s].readsOf ?? s

/** The services of the file. They keep their indices. */
export const writtenServices = ({ services }: Services): Service[] =>
  services.filter(({ readsOf }) => readsOf === undefined)

/** A service, and its reads if the scenario has them. */
export function withItsReads({ services }: Services, s: number): number[] {
  const reads = services.findIndex(({ readsOf }) => readsOf === s)
  return reads < 0 ? [s] : [s, reads]
}

/** Whether these are reads that depend on who the primary is. */
export const followsPrimary = ({ services }: Services, s: number): boolean => services[s].readsFrom !== undefined

/** Adds the reads of the replicated services that have a load with reads, or whose reads are among these subjects. */
export function withReads<S extends Services>(scenario: S, subjects: readonly string[]): S {
  const isWanted = ({ id, replication }: Service): boolean =>
    replication !== undefined &&
    (replication.load.some(({ reads }) => reads > 0) ||
      [...subjects, ...scenario.services.map(other => other.id)].includes(readsId(id)))
  const written = writtenServices(scenario)
  const reads = written.flatMap((service, s) => (isWanted(service) ? [readsOf(service, s)] : []))
  return reads.length === 0 ? scenario : { ...scenario, services: [...written, ...reads] }
}

function readsOf(service: Service, s: number): Service {
  const { id, members, of, dependsOn, sharding, concurrency, queue, hours } = service
  const { readFrom, copies } = replicationOf(service)
  const needs = copiesRead(service)
  const holders = sharding !== undefined || readFrom === 'primary' ? members : members.slice(0, copies)
  return {
    id: readsId(id),
    readsOf: s,
    members: holders,
    ...(of !== undefined && { of }),
    ...(typeof readFrom !== 'number' && { readsFrom: readFrom }),
    redundancy: { kind: 'k-of-n', needs: sharding === undefined ? needs : members.length - copies + needs },
    dependsOn,
    balancer: null,
    concurrency,
    queue,
    ...(hours !== undefined && { hours }),
    ...(sharding !== undefined && { sharding: { ...sharding, needs } }),
  }
}

/** The members that must be up for a read. A replica needs a primary beside it, or it takes over. */
function copiesRead(service: Service): number {
  const { redundancy, sharding } = service
  const { readFrom, acks, copies } = replicationOf(service)
  if (typeof readFrom !== 'number') return readFrom === 'primary' ? 1 : Math.min(2, copies)
  // A `needs` above that of writes is there for the load, or for an erasure code.
  const needs = sharding?.needs ?? (isProtocol(redundancy) ? 0 : redundancy.needs)
  return needs > acks ? Math.max(needs, readFrom) : readFrom
}

/**
 * The scenario for formulas. Reads from the primary are up while there is one, so they take the rules of their service.
 * The simulator must not get it, because it would run the protocol twice.
 */
export function withReadsAsWritten<S extends Services>(scenario: S): S {
  if (scenario.services.at(-1)?.readsOf === undefined) return scenario
  const services = scenario.services.map((service): Service => {
    if (service.readsFrom !== 'primary') return service
    const { redundancy, standby, manual } = scenario.services[service.readsOf!]
    return { ...service, redundancy, ...(standby && { standby }), ...(manual && { manual }) }
  })
  return { ...scenario, services }
}
