/** What happens to the requests for one shard of a service without a primary, while its links stay as they are. */
import { sum } from '../../base/numerics/index.js'
import type { Service } from '../scenario.js'
import { replicationOf } from '../services/service-shape.js'
import { type Coordinator, placesReachedBy, quorumsOverlap, type Reader, readersOf } from './coordinator.js'
import { writeSharesOf } from './key-classes.js'
import type { SteadyRates } from './steady-rates.js'

/** Shares are of all writes or reads, whether they are answered or not. */
export interface ShardRates {
  /** The coordinators that reach enough replicas. The others refuse. */
  readonly writers: readonly Coordinator[]
  readonly acknowledged: number
  /** The time for which writes wait for replicas, divided by their number. */
  readonly wait: number
  /** The writes that another coordinator replaces before it has seen them. */
  readonly crossing: number
  /** Empty if no read can miss a write. */
  readonly readers: readonly Reader[]
  readonly answered: number
  /** By load and class of keys, the reads that miss a write which is on its way. */
  readonly stale: readonly (readonly number[])[]
}

export function shardRatesOf(steady: SteadyRates, service: Service, coordinators: readonly Coordinator[]): ShardRates {
  const replication = replicationOf(service)
  const { acks, readFrom, load } = replication
  // A shard with a higher `needs` is an erasure code, and no request can do with less.
  const least = (service.sharding?.needs ?? 0) > acks ? service.sharding!.needs : 0
  const reaching = (count: number): Coordinator[] =>
    coordinators.filter(one => placesReachedBy(one).length >= Math.max(least, count))
  const writers = reaching(acks)
  const answering = reaching(readFrom as number)
  const readers = quorumsOverlap(replication) ? [] : answering.flatMap(one => readersOf(one, replication))
  const ofWrites = writeSharesOf(steady.classes)
  const crossingAt = (one: Coordinator): number => sum(steady.crossing(one, writers).map((of, k) => of * ofWrites[k]))
  const staleOf = (l: number): number[] => {
    const each = load[l].reads === 0 ? [] : readers.map(reader => steady.stale(l, reader, writers, acks))
    return steady.classes.map((_, k) => sum(each.map((of, r) => readers[r].share * of[k])))
  }
  return {
    writers,
    acknowledged: sum(writers.map(({ share }) => share)),
    wait: sum(writers.map(one => one.share * steady.wait(one, acks))),
    crossing: sum(writers.map(one => one.share * crossingAt(one))),
    readers,
    answered: sum(answering.map(({ share }) => share)),
    stale: load.map((_, l) => staleOf(l)),
  }
}

/**
 * Spreads the requests evenly over the members that take them.
 *
 * @param tripOf null if a member does not reach a replica
 */
export function coordinatorsOf(
  members: readonly number[],
  replicas: readonly number[],
  tripOf: (member: number, replica: number) => Coordinator['trips'][number],
): Coordinator[] {
  const all = members.map(m => ({
    own: replicas.indexOf(m),
    trips: replicas.map((replica): Coordinator['trips'][number] => (replica === m ? [[], []] : tripOf(m, replica))),
  }))
  return [...Map.groupBy(all, one => (one.own >= 0 ? one.own : JSON.stringify(one.trips)))]
    .sort(([a], [b]) => (`${a}` < `${b}` ? -1 : 1))
    .map(([, alike]) => ({ share: alike.length / members.length, ...alike[0] }))
}
