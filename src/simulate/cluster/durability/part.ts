import { yearLength } from '../../../base/units/index.js'
import { fatalLosses } from '../../../scenario/index.js'
import {
  closeFirstOutage,
  type DurabilityTally,
  type FirstOutageTally,
  observeFirstOutage,
  openFirstOutage,
} from '../../tallies/index.js'
import { isErased } from '../faults/erasure.js'
import { hasFault } from '../faults/state.js'
import { countLoss, type Placed, placementOf, withoutLosses } from '../services/sharded-service.js'
import { assertSame } from '../world/assert-same.js'
import { RESTORED } from '../world/events.js'
import type { ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import { type StorePlan, storesOf } from './plan.js'
import {
  awaitRestore,
  beginRestore,
  countRestore,
  endRestore,
  firstRestores,
  noteDamage,
  type RestoreState,
} from './restores.js'

declare module '../world/state.js' {
  interface WorldState {
    /** In the order of the plan; absent if it has none. */
    readonly dataStores?: StoreState[]
  }
  interface Tools {
    /** By store, the erased replicas of each copyset. They follow from `erased`, so snapshots need not have them. */
    readonly erasedReplicas: (Placed | undefined)[]
  }
}

interface StoreState {
  /** The places of the holders that are without their data. */
  erased: number[]
  /** The loss that lasts, with the largest share of shards that it has had. */
  loss: { readonly since: number; readonly cause: SourceIndex; share: number } | null
  /** The sources of `renewing` that may have a fault. */
  changed: SourceIndex[]
  /** Samples of a year from all new, in which a loss takes the place of an outage; null until faults can begin. */
  years: FirstOutageTally | null
  readonly losses: { readonly cause: SourceIndex; count: number }[]
  shardsLost: number
  /** The indices into `arrays` of those whose rebuild cannot read a stripe. */
  unread: number[]
  /** Present with a backup. */
  readonly restores?: RestoreState
}

/** Counts the losses of data by erasures. Only a service with a backup notices them. */
export const durability: Part = {
  name: 'durability',
  isUsed: plan => plan.dataStores.length > 0,
  plan: plan => ({ dataStores: storesOf(plan) }),
  state: ({ dataStores, scenario }) =>
    dataStores.length === 0
      ? {}
      : {
          dataStores: dataStores.map(({ service }) => ({
            erased: [],
            unread: [],
            loss: null,
            changed: [],
            years: null,
            losses: [],
            shardsLost: 0,
            ...(scenario.services[service].backup && { restores: firstRestores() }),
          })),
        },
  tools: () => ({ erasedReplicas: [] }),
  events: { [RESTORED]: (world, { target }) => endRestore(world, target, world.state.dataStores![target].restores!) },
  hooks: {
    release: world => forEach(world, begin),
    settle: world => forEach(world, observe),
    close: world => forEach(world, close),
    faultChanged(world, source) {
      const { dataStores } = world.plan
      for (let i = 0; i < dataStores.length; i++) {
        const { changed } = world.state.dataStores![i]
        if (dataStores[i].renewing?.has(source) && !changed.includes(source)) changed.push(source)
        world.unsettled = true
      }
    },
    erasureChanged(world, source, active, nodes) {
      for (const [i, store] of world.plan.dataStores.entries())
        if (store.members.length > 0 || store.erasers.includes(source)) noteErasure(world, i, source, active, nodes)
    },
  },
  check(world) {
    forEach(world, (_, store, { erased }) => {
      const holders = store.members.length === 0 ? [-1] : store.members
      assertSame('the number of erased holders', erased.length, holders.filter(n => lacksData(world, store, n)).length)
    })
  },
}

function forEach(world: World, act: (world: World, store: StorePlan, state: StoreState) => void): void {
  const { dataStores } = world.plan
  for (let i = 0; i < dataStores.length; i++) act(world, dataStores[i], world.state.dataStores![i])
}

/** Whether holder `n` is without its data. A service without nodes is, while a fault that erases it lasts. */
const lacksData = (world: World, { members, erasers }: StorePlan, n: number): boolean =>
  members.length === 0 ? erasers.some(source => hasFault(world.state.sources[source])) : isErased(world, n)

function noteErasure(world: World, i: number, cause: SourceIndex, begins: boolean, nodes: readonly number[]): void {
  const store = world.plan.dataStores[i]
  const state = world.state.dataStores![i]
  const placed = world.tools.erasedReplicas[i]
  const erased = new Set(state.erased)
  const changed = new Set<number>()
  const struck = store.members.length === 0 ? [0] : nodes.flatMap(n => store.places.get(n) ?? [])
  if (struck.length === 0) return
  for (const m of struck) {
    if (erased.has(m) === lacksData(world, store, store.members[m])) continue
    const change = erased.delete(m) ? -1 : 1
    if (change > 0) erased.add(m)
    if (placed !== undefined) countLoss(placed, m, change)
    changed.add(m)
  }
  for (const [a, array] of store.arrays.entries()) {
    if (!array.some(m => changed.has(m))) continue
    state.unread = state.unread.filter(other => other !== a)
    if (begins && failsToRead(world, store, array, erased)) state.unread.push(a)
  }
  state.erased = [...erased]
  const share = shareLost(world, i)
  if (share === 0) return endLoss(world, i, world.now)
  if (state.restores !== undefined && state.loss === null) awaitRestore(world, i, state.restores, cause)
  if (state.restores !== undefined && begins) noteDamage(world, i, state.restores, cause)
  state.loss ??= { since: world.now, cause, share }
  state.loss.share = Math.max(state.loss.share, share)
}

/**
 * An array is rebuilt stripe by stripe, and two bad sectors almost never lie in the same one of its billions of stripes.
 * So a bad sector loses data only if no block is to spare. The rebuild then reads all other holders whole.
 */
function failsToRead(world: World, store: StorePlan, array: readonly number[], erased: ReadonlySet<number>): boolean {
  const { nodes, services } = world.plan.scenario
  const intact = array.filter(m => !erased.has(m)).map(m => nodes[store.members[m]])
  return (
    intact.length === store.sharding.needs &&
    intact.some(
      ({ id, unreadable = 0 }) => world.streams.of('rebuild', services[store.service].id, id).unit() < unreadable,
    )
  )
}

/** A stripe that cannot be read belongs to one shard. */
function shareLost(world: World, i: number): number {
  const { service, sharding } = world.plan.dataStores[i]
  const { erased, unread } = world.state.dataStores![i]
  let shards = unread.length
  if (erased.length < fatalLosses(sharding)) return shards / sharding.shards
  if (world.plan.scenario.services[service].sharding === undefined) return 1
  if (world.tools.erasedReplicas[i] === undefined) {
    const placed = (world.tools.erasedReplicas[i] = withoutLosses(placementOf(world, service), sharding))
    for (const m of erased) countLoss(placed, m, 1)
  }
  const { down, shared } = world.tools.erasedReplicas[i]
  for (const copyset of down) shards += shared?.shards[copyset] ?? 1
  return shards / sharding.shards
}

/** A rebuild that ends at the very time of the last erasure has come in time. */
function endLoss(world: World, i: number, now: number): void {
  const state = world.state.dataStores![i]
  const { loss, losses, restores } = state
  state.loss = null
  if (loss === null) return
  if (restores?.open?.since === now && restores.open.damagedAt === now) endRestore(world, i, restores)
  else if (restores !== undefined) beginRestore(world, i, restores, now)
  if (loss.since === now) return
  const known = losses.find(({ cause }) => cause === loss.cause)
  if (known === undefined) losses.push({ cause: loss.cause, count: 1 })
  else known.count++
  state.shardsLost += loss.share
}

function begin(world: World, store: StorePlan, state: StoreState): void {
  const { horizon, calendar, start } = world.plan.scenario
  const period = yearLength(calendar)
  state.years = openFirstOutage({ period, minLength: 0, withFailovers: true }, horizon - period)
  if (start === 'new' || isAsNew(world, store, state)) state.years.began = 0
  observe(world, store, state)
}

function isAsNew({ plan, state: { sources, services } }: World, store: StorePlan, state: StoreState): boolean {
  if (store.renewing === null) return false
  if (state.changed.length > 0) state.changed = state.changed.filter(source => hasFault(sources[source]))
  const { members } = plan.scenario.services[store.service]
  return state.changed.length === 0 && services[store.service].servingMembers === members.length
}

function observe(world: World, store: StorePlan, state: StoreState): void {
  const { years, loss } = state
  if (years === null || world.state.stage === 'closed') return
  const now = world.now - world.plan.from
  observeFirstOutage(
    years,
    now,
    loss !== null,
    !isAsNew(world, store, state) ? -1 : years.newFrom < 0 ? now : years.newFrom,
  )
}

function close(world: World, store: StorePlan, state: StoreState): void {
  const { plan } = world
  endLoss(world, plan.dataStores.indexOf(store), plan.to)
  if (state.restores !== undefined) countRestore(world, plan.dataStores.indexOf(store), state.restores)
  if (state.years !== null) closeFirstOutage(state.years, plan.scenario.horizon)
}

/** The field of a service's summary. */
export function durabilityOf({ plan, state }: World, s: ServiceIndex): { durability: DurabilityTally } | null {
  const i = plan.dataStores.findIndex(({ service }) => service === s)
  if (i < 0) return null
  const { years, losses, shardsLost, restores } = state.dataStores![i]
  const { outages: lost = 0, survived = 0, censored = 0 } = years?.counts ?? {}
  const open = plan.dataStores[i].isComplete ? 0 : censored
  return {
    durability: {
      lost,
      intact: survived + censored - open,
      censored: open,
      losses,
      shardsLost,
      ...(restores && { restores: restores.tally }),
    },
  }
}
