/** Stale reads and conflicts while all members are up. */
import { mean } from '../../../base/distributions/index.js'
import { byText, sum } from '../../../base/numerics/index.js'
import {
  type Coordinator,
  coordinatorsOf,
  readersOf,
  type SteadyRates,
  shardRatesOf,
} from '../../../scenario/consistency/index.js'
import {
  classOfDomains,
  hasPrimary,
  nodesByMember,
  placementUnits,
  replicationOf,
  type Service,
} from '../../../scenario/index.js'
import type { Model } from '../model.js'

/** The requests that a metric is about: by load and class of keys, their share of all of them. */
export interface Asked {
  readonly steady: SteadyRates
  /** Null for the writes. */
  readonly reads: readonly (readonly number[])[] | null
  /** By class of keys, over all loads. */
  readonly shares: readonly number[]
}

/** The share for each primary, or for each kind of copyset. Null if there are too many kinds. */
export function steadySharesOf(model: Model, s: number, { steady, reads }: Asked): number[] | null {
  const { services, network, nodes } = model.scenario
  const service = services[s]
  const replication = replicationOf(service)
  const nodeOf = nodesByMember(services, s).map(([first]): number | undefined => first)
  const coordinators = (members: readonly number[], replicas: readonly number[]): Coordinator[] =>
    coordinatorsOf(members, replicas, (m, replica) => {
      const from = nodeOf[m]
      const to = nodeOf[replica]
      if (from === undefined || to === undefined) return [[], []]
      const { latency } = network.classes[linkClassOf(model, from, to)]
      return [steady.wayOf([latency]), steady.wayOf([nodes[to].disk.sync, latency])]
    })
  const ofReads = (staleOf: (load: number) => readonly number[]): number =>
    sum(reads!.map((shares, l) => (sum(shares) === 0 ? 0 : sum(staleOf(l).map((stale, k) => stale * shares[k])))))

  // Without a primary, each kind of copyset has a share of its own.
  if (!hasPrimary(service)) {
    const kinds = copysetsOf(model, service)?.map(one => JSON.stringify(coordinators([...nodeOf.keys()], one)))
    const rates = kinds && [...new Set(kinds)].map(kind => shardRatesOf(steady, service, JSON.parse(kind)))
    return rates?.map(({ crossing, stale }) => (reads === null ? crossing : ofReads(l => stale[l]))) ?? null
  }

  // With one, each holder may be the primary. Its share is the mean over the members that answer reads.
  const { copies, readFrom, acks, awaits } = replication
  if (readFrom === 'primary' || copies === 1) return [0]
  const holders = [...nodeOf.keys()].slice(0, copies)
  return holders.map(primary => {
    const replicas = holders.filter(m => m !== primary)
    const awaited = [primary, ...(awaits === 'first' ? replicas.slice(0, acks - 1) : replicas)]
    const among = awaited.reduce((mask, m) => mask | (1 << m), 0)
    const readers = coordinators(readFrom === 'replicas' ? replicas : holders, holders)
    const writers = coordinators([primary], holders)
    const each = readers.flatMap(one => readersOf(one, replication))
    return sum(each.map(reader => reader.share * ofReads(l => steady.stale(l, reader, writers, acks, among))))
  })
}

function linkClassOf({ scenario, layout: { domainsOfNode } }: Model, a: number, b: number): number {
  return classOfDomains(scenario, domainsOfNode[a][0] ?? -1, domainsOfNode[b][0] ?? -1)
}

const MOST_COPYSETS = 500

/** A copyset for each choice among the kinds of members. Members of a kind have the same links and disks. */
function copysetsOf({ scenario: { nodes, network } }: Model, service: Service): (readonly number[])[] | null {
  const { members, sharding } = service
  if (sharding === undefined) return [[...members.keys()]]
  if (sharding.copysets !== undefined) return sharding.copysets.map(copyset => copyset.members)
  const latencies = network.classes.flatMap(({ name, latency }) =>
    name === 'clients' ? [] : [JSON.stringify(latency)],
  )
  const isFlat = new Set(latencies).size === 1
  const kindOf = (m: number): string =>
    JSON.stringify([isFlat || nodes[members[m]].domain, nodes[members[m]].disk.sync])
  const units = placementUnits(service).map(unit => [...Map.groupBy(unit, kindOf)])
  let chosen = new Map<string, readonly number[]>([['', []]])
  for (const unit of units) {
    const open = [...chosen.values()].filter(some => some.length < sharding.replicas)
    const longer = open.flatMap(some => unit.map(([, [m]]) => [...some, m]))
    chosen = new Map([...longer.map(some => [some.map(kindOf).sort(byText).join(), some] as const), ...chosen])
    if (chosen.size > MOST_COPYSETS) return null
  }
  return [...chosen.values()].filter(some => some.length === sharding.replicas)
}

/**
 * Whichever members are up, at most this share of the requests meets a write that is on its way.
 * By Little's law, a key that is written at the rate w has w × delay writes on their way, which bounds the chance of any.
 */
export function mostOnItsWay({ scenario }: Model, s: number, { steady, shares }: Asked): number {
  const latency = Math.max(...scenario.network.classes.map(link => mean(link.latency)))
  const delay = mean(replicationOf(scenario.services[s]).lag) + latency
  return sum(steady.classes.map(({ writes }, k) => (writes === 0 ? 0 : shares[k] * Math.min(1, writes * delay))))
}
