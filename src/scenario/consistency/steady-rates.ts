/** What the delays between replicas cause while nothing changes: stale reads, conflicts and waits. */

import { type Race, raceOf, raceTableOf, staleShareOf } from '../../algorithms/quorum/staleness/index.js'
import {
  certainly,
  type Discrete,
  discreteMean,
  discreteOf,
  discreteSum,
  kthSmallest,
} from '../../base/distributions/discrete/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import { byText, sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import { remembered } from '../remembered.js'
import type { Scenario } from '../scenario.js'
import { hasPrimary, replicationOf } from '../services/service-shape.js'
import { type Coordinator, placesReachedBy, type Reader, type Way, writesOverlap } from './coordinator.js'
import { type KeyClass, keyClassesOf } from './key-classes.js'

/** The ways of a write to one replica, of its confirmation, and of a read; null for none. */
type Ways = readonly [write: Way | null, confirmed: Way | null, read: Way | null]

/** The figures of one service. All are pure functions of their arguments, and are computed once. */
export class SteadyRates {
  readonly classes: readonly KeyClass[]
  readonly #isLog: boolean
  readonly #ordersWrites: boolean
  /** The rate of the requests that members take in turn; 0 if they do not. */
  readonly #inTurns: number
  readonly #distributions: Distribution[] = []
  readonly #places = new Map<Distribution | string, number>()
  readonly #lag: Way
  /** By load, the time from an acknowledgement at a coordinator until a read that follows it has begun at one. */
  readonly #turns: readonly Way[]
  readonly #delays = new Map<string, Discrete>()
  readonly #races = new Map<string, Race>()
  readonly #shares = new Map<string, readonly number[]>()

  constructor({ services, nodes, network, faults }: Scenario, s: number) {
    const service = services[s]
    const { lag, load, spread } = replicationOf(service)
    this.#isLog = hasPrimary(service)
    this.#ordersWrites = writesOverlap(replicationOf(service))
    this.classes = keyClassesOf(load)
    this.#inTurns = spread === 'round-robin' ? sum(load.map(({ rate }) => rate)) / SECOND : 0
    // Ways are part of snapshots, so their numbers must not depend on which is asked for first.
    this.wayOf([...network.classes.map(({ latency }) => latency), ...nodes.map(({ disk }) => disk.sync)])
    this.wayOf(faults.flatMap(({ effect }) => (effect.kind === 'delay' ? [effect.by] : [])))
    this.#lag = this.wayOf([lag])
    // What is not the same for all requests is left out, like queues. Reads then come sooner, and are stale more often.
    const isEven = service.work === undefined && service.members.every(n => nodes[n].speed <= 1)
    const { latency } = network.classes[network.clients]
    const toClients = load.some(({ workload }) => workload?.includes('/')) ? [] : [latency, latency]
    this.#turns = load.map(({ work }) => this.wayOf([...toClients, ...(isEven && work !== undefined ? [work] : [])]))
  }

  /** Equal distributions have the same index. */
  wayOf(distributions: readonly Distribution[]): Way {
    return distributions.map(distribution => {
      if (!this.#places.has(distribution)) {
        const text = JSON.stringify(distribution)
        if (!this.#places.has(text)) this.#places.set(text, this.#distributions.push(distribution) - 1)
        this.#places.set(distribution, this.#places.get(text)!)
      }
      return this.#places.get(distribution)!
    })
  }

  /** The mean time for which a write of this coordinator waits for `acks` copies. */
  wait(writer: Coordinator, acks: number): number {
    const confirmed = placesReachedBy(writer).map(i => this.#delayOf(this.#waysOf(writer, i)[1]))
    return discreteMean(kthSmallest(confirmed, acks))
  }

  /**
   * By class of keys, the share of a load's reads that miss a write which is still on its way.
   *
   * @param among the replicas whose confirmations count, as a bit mask
   */
  stale(load: number, reader: Reader, writers: readonly Coordinator[], acks: number, among = -1): readonly number[] {
    const waysOf = (writer: Coordinator): Ways[] =>
      writer.trips.map((_, i) => {
        const [write, confirmed] = this.#waysOf(writer, i)
        return [write, (among >>> i) & 1 ? confirmed : null, (reader.asked >>> i) & 1 ? reader.by.trips[i]![0] : null]
      })
    return this.#overtaken(reader.by, writers, waysOf, acks, this.#turns[load], this.#isLog)
  }

  /**
   * By class of keys, the share of a coordinator's writes that replace a version which it has not seen. Without that
   * copy, or cut off from the other writer, it sees what the replicas have that it reaches.
   */
  crossing(coordinator: Coordinator, writers: readonly Coordinator[]): readonly number[] {
    if (this.#ordersWrites) return this.classes.map(() => 0)
    const { own, trips } = coordinator
    const waysOf = (writer: Coordinator): Ways[] =>
      (own >= 0 && writer.trips[own] !== null ? [own] : [...trips.keys()]).flatMap((i): Ways[] =>
        trips[i] === null ? [] : [[this.#waysOf(writer, i)[0], null, []]],
      )
    // A write can be replaced from its start, as if it waited for nothing.
    return this.#overtaken(coordinator, writers, writer => [...waysOf(writer), [null, [], null]], 1, [], true)
  }

  #waysOf({ own, trips }: Coordinator, i: number): readonly [write: Way | null, confirmed: Way | null] {
    const trip = trips[i]
    if (trip === null) return [null, null]
    return i === own
      ? [[], []]
      : [
          [...this.#lag, ...trip[0]],
          [...this.#lag, ...trip.flat()],
        ]
  }

  /** Writes that reach none of the asked replicas are not on their way, and are left out. */
  #overtaken(
    by: Coordinator,
    writers: readonly Coordinator[],
    waysOf: (writer: Coordinator) => Ways[],
    acks: number,
    turn: Way,
    isLog: boolean,
  ): readonly number[] {
    const shares = new Map<string, number>()
    let own: string | null = null
    for (const writer of writers) {
      const ways = waysOf(writer)
      if (!ways.some(([write, , read]) => write !== null && read !== null)) continue
      const key = `[${acks},[${turn}],${ways.map(one => JSON.stringify(one)).sort(byText)}]`
      shares.set(key, (shares.get(key) ?? 0) + writer.share)
      if (writer === by && by.own >= 0 && this.#inTurns > 0) own = key
    }
    const mixture = [...shares].sort(([a], [b]) => byText(a, b))
    const members = own === null ? 1 : Math.round(1 / by.share)
    const raceFor = (key: string): Race => remembered(this.#races, key, () => this.#raceOf(key))
    return remembered(this.#shares, `${isLog} ${mixture} ${own} ${members}`, () => {
      const races = mixture.map(([key, share]) => [raceFor(key), share] as const)
      const table = raceTableOf(races, own === null ? null : raceFor(own), isLog)
      return this.classes.map(({ lasting, turnover }) =>
        staleShareOf(table, lasting, turnover, { members, rate: this.#inTurns - lasting }),
      )
    })
  }

  #raceOf(key: string): Race {
    const [acks, turn, ...ways] = JSON.parse(key) as [number, Way, ...Ways[]]
    const replicas = ways.map(([write, confirmed, read]) => ({
      write: this.#delayOf(write),
      confirmed: this.#delayOf(confirmed),
      read: read === null ? null : this.#delayOf(read),
    }))
    return raceOf(replicas, acks, this.#delayOf(turn))
  }

  #delayOf(way: Way | null): Discrete {
    if (way === null || way.length === 0) return certainly(way === null ? Infinity : 0)
    return remembered(this.#delays, way.join(), () =>
      way.length === 1
        ? discreteOf(this.#distributions[way[0]])
        : discreteSum(this.#delayOf(way.slice(0, -1)), this.#delayOf(way.slice(-1))),
    )
  }
}
