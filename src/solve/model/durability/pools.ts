/** The holders as pools of units that may be exchanged, so that only the number of erased ones matters. */
import { byText } from '../../../base/numerics/index.js'
import { fatalLosses, placementUnits } from '../../../scenario/index.js'
import { type DataStore, type Erasure, waitsFor } from './erasures.js'
import { type Layer, layerOf, type Spend } from './layers.js'
import { queueOf } from './queues.js'

export interface Pool {
  /** The holders of each unit: a node, a domain, or all that a fault erases together. */
  readonly units: readonly (readonly number[])[]
  /** Independent of each other. */
  readonly layers: readonly Layer[]
}

export interface Pools {
  /** All holders one by one, with what erases them all alike. Its units need not be exchangeable. */
  readonly main: Pool
  readonly others: readonly Pool[]
  /** What the pools lack, as plural nouns. It can only add losses. */
  readonly omitted: readonly string[]
}

interface Candidate {
  readonly units: readonly (readonly number[])[]
  readonly erasures: readonly Erasure[]
}

/** Equal for erasures that differ only in their parts. */
export const timesOf = ({ family, part, onset, steps, shock, agesAlways, crew, waits, rough }: Erasure): string =>
  JSON.stringify([family, part.kind, onset, steps, shock, agesAlways, crew?.id, waits, rough])

export function poolsOf(store: DataStore, spend: Spend): Pools {
  const { holders, erasures, sharding, year } = store
  const omitted = new Set(erasures.flatMap(({ waits }) => waits ?? []))
  const all = candidatesOf(erasures)

  // The main pool has the erasures that strike each holder by itself. All others form pools of exchangeable units.
  const isMain = ({ units }: Candidate): boolean => units.length === holders && units.every(unit => unit.length === 1)
  const mains = all.filter(one => isMain(one) && ('life' in one.erasures[0].onset || one.erasures[0].shock))
  const others = exchangeable(
    store,
    all.filter(one => !mains.includes(one)),
    omitted,
  )
  const own = mains.flatMap(one => one.erasures)
  const layersOf = (some: readonly Erasure[], units: number): Layer[] =>
    some.map(one => layerOf(one, units, year, spend))

  // The queue of a crew has a formula only if the crew works for the main pool alone.
  const elsewhere = new Set(all.flatMap(one => (mains.includes(one) ? [] : one.erasures.map(({ crew }) => crew))))
  for (const crew of elsewhere) if (crew !== undefined) omitted.add(waitsFor(crew))
  const layers = [...Map.groupBy(own, ({ crew }) => (elsewhere.has(crew) ? undefined : crew))].flatMap(
    ([crew, some]) => {
      const parallel = layersOf(some, holders)
      if (crew === undefined) return parallel
      const triggers = parallel.flatMap(layer => layer.triggers)
      const queue = queueOf(triggers, holders, fatalLosses(sharding), spend)
      if (queue === null) omitted.add(waitsFor(crew))
      return queue ?? parallel
    },
  )

  return {
    main: { units: Array.from({ length: holders }, (_, m) => [m]), layers },
    others: others.map(({ units, erasures }) => ({ units, layers: layersOf(erasures, units.length) })),
    omitted: [...omitted],
  }
}

/** Parts with equal erasures, and the nodes of equal shocks. */
function candidatesOf(erasures: readonly Erasure[]): Candidate[] {
  const plain = erasures.filter(({ shock }) => shock === undefined)
  const parts = Map.groupBy(plain, ({ part }) => `${part.kind} ${part.index}`)
  const shocks = erasures.filter(({ shock }) => shock !== undefined)
  return [
    ...[...Map.groupBy(parts.values(), own => own.map(timesOf).join()).values()].map(alike => ({
      units: alike.map(([{ members }]) => members),
      erasures: alike[0],
    })),
    ...[...Map.groupBy(shocks, ({ members }) => members.join()).values()].map(alike => ({
      units: alike[0].members.map(m => [m]),
      erasures: alike,
    })),
  ]
}

/** Divides candidates until their units have equal places among the shards and in other units. A shock must stay whole. */
function exchangeable(store: DataStore, all: readonly Candidate[], omitted: Set<string>): Candidate[] {
  const { copysets, spread } = store.sharding
  const members = Array.from({ length: store.holders }, (_, m) => m)
  const units = spread === undefined ? [] : placementUnits({ members, sharding: store.sharding })
  const sets = copysets ?? units.map(unit => ({ members: unit, shards: 0 }))
  const setOf = new Map(sets.flatMap((set, i) => set.members.map(m => [m, i])))

  // The place of a unit is its sets of shards, and the other units that contain its holders.
  const nameOf = (c: number, u: number): string => (all[c].erasures[0].shock === undefined ? `${c}/${u}` : `${c}`)
  const around = members.map((): string[] => [])
  for (const [c, { units }] of all.entries())
    for (const [u, unit] of units.entries()) for (const m of unit) around[m].push(nameOf(c, u))
  const placeOf = (unit: readonly number[], name: string): string =>
    [...Map.groupBy(unit, m => setOf.get(m) ?? -1)]
      .map(([i, inside]) => {
        const others = inside.map(m => around[m].filter(other => other !== name).join()).sort(byText)
        return `${inside.length === sets[i]?.members.length ? `all of ${sets[i].shards}` : i}:${others.join(';')}`
      })
      .sort(byText)
      .join(' ')

  return all.flatMap(({ units, erasures }, c) => {
    const alike = [...Map.groupBy(units.keys(), u => placeOf(units[u], nameOf(c, u))).values()]
    if (erasures[0].shock === undefined || alike.length === 1)
      return alike.map(some => ({ units: some.map(u => units[u]), erasures }))
    omitted.add(`the victims of ${erasures[0].id}`)
    return []
  })
}
