/** The chance of a year from all new in which erasures destroy data, by all methods that apply. */
import { expm1, log1p, pow, sum } from '../../../base/numerics/index.js'
import { canLoseData, fatalLosses, nodesByMember, storedDataOf } from '../../../scenario/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import type { Model } from '../model.js'
import { byComponents, byCounts } from './by-chain.js'
import { byFrequency, type LossChance } from './by-frequency.js'
import { type DataStore, type Erasure, storeOf, storesOfCopysets } from './erasures.js'
import { type IdleShares, idleSharesOf } from './idle-time.js'
import type { Spend } from './layers.js'
import { poolsOf, timesOf } from './pools.js'
import { withUnreadable } from './unreadable.js'

export interface Loss extends LossChance {
  /** What lies between the bounds, as a plural noun; empty if they are equal. */
  readonly because: string
}

export interface LossOfService extends Loss {
  readonly erasures: readonly Erasure[]
  /** Present if dormant members make it a range. */
  readonly isDormant?: boolean
}

const NONE: Loss = { low: 0, value: 0, high: 0, shardsLost: 0, rate: 0, causes: new Map(), because: '' }

/** Multiplications for one method, which take about a second. */
const MOST_WORK = 6e8
/** Bounds that are closer than this share differ by rounding. */
const SAME = 1e-9

const known = new WeakMap<Model, Map<number, LossOfService | string>>()

/** The loss of a service's data, or why there is no formula. */
export function lossOf(model: Model, s: number, work = MOST_WORK): LossOfService | string {
  const own = known.get(model) ?? known.set(model, new Map()).get(model)!
  if (!own.has(s)) own.set(s, computed(model, s, work))
  return own.get(s)!
}

function computed(model: Model, s: number, work: number): LossOfService | string {
  const found = byErasures(model, s, work)
  const data = storedDataOf(model.scenario.services[s])
  const unreadable = data?.members.map(n => model.scenario.nodes[n].unreadable ?? 0) ?? []
  if (typeof found === 'string' || found.erasures.length === 0 || !unreadable.some(Boolean)) return found
  // Without a block to spare, the first erasure is a loss anyway.
  if (fatalLosses(data!.sharding) === 1) return found
  const store = storeOf(model, s)
  const { own, shared, timed } = idleSharesOf(model, store, data!.members)
  const whole = withUnreadable(store, found, unreadable, found.isDormant ? 1 : own + shared + timed)
  return whole === null ? 'its formula needs equal disks without a crew; use `nines run`' : { ...found, ...whole }
}

function byErasures(model: Model, s: number, work: number): LossOfService | string {
  const data = storedDataOf(model.scenario.services[s])
  if (data === null) return { ...NONE, erasures: [] }
  const store = storeOf(model, s)
  const { erasures } = store
  if (!canLoseData(data, new Set(erasures.flatMap(({ members }) => members)))) return { ...NONE, erasures }

  const context = { model, idle: idleSharesOf(model, store, data.members), work }
  const found = withRoughTimes(store, one => ofStore(one, data.members, context))
  if (found === null) return 'the system is too large for its formula; use `nines run`'
  if (Number.isNaN(found.low + found.value + found.high)) return 'its times are beyond the formula; use `nines run`'

  // Dormant members age more slowly than the formula takes them to, so its lower bound does not hold for them.
  const { services } = model.scenario
  const isDormant = services.some(
    ({ dormancy }, n) =>
      dormancy !== undefined &&
      nodesByMember(services, n)
        .flat()
        .some(node => data.members.includes(node)),
  )
  const ofTimes = isDormant || found.low < found.high ? certainLoss(store, context) : 0
  const low = Math.max(ofTimes, isDormant ? 0 : found.low)
  const value = Math.max(low, found.value)

  if (found.high - low <= SAME * Math.min(low, 1 - low))
    return { ...found, low: value, value, high: value, because: '', erasures }
  return { ...found, low, value, because: isDormant ? 'dormant members' : found.because, erasures, isDormant }
}

interface Context {
  readonly model: Model
  readonly idle: IdleShares
  readonly work: number
}

/** Runs a method with its own allowance of work; null if that is not enough. */
function within<T>(work: number, method: (spend: Spend) => T): T | null {
  let left = work
  try {
    return method(amount => {
      left -= amount
      if (!(left >= 0)) throw new AnalysisLimitError('steps', work, 'the formula for durability needs too many steps')
    })
  } catch (error) {
    if (error instanceof AnalysisLimitError) return null
    throw error
  }
}

/** A fault at given times without `hits` erases its nodes whatever else happens. */
function certainLoss(store: DataStore, { work }: Context): number {
  const erasures = store.erasures.filter(({ onset, shock }) => 'times' in onset && shock === undefined)
  const alone = { ...store, erasures: erasures.map(withoutWaits) }
  return erasures.length === 0 ? 0 : (within(work, spend => byFrequency(alone, poolsOf(alone, spend), spend))?.low ?? 0)
}

const withoutWaits = ({ crew: _, waits: __, atWorst: ___, ...erasure }: Erasure): Erasure => erasure

/** An erasure whose times are only estimated may cause no loss, or a certain one. */
function withRoughTimes(store: DataStore, solve: (store: DataStore) => Loss | null): Loss | null {
  const found = solve(store)
  const because = store.erasures.find(({ rough }) => rough !== undefined)?.rough
  if (found === null || because === undefined) return found
  const low = solve({ ...store, erasures: store.erasures.filter(({ rough }) => rough === undefined) })?.low ?? 0
  return { ...found, low: Math.min(low, found.value), high: 1, because }
}

function ofStore(written: DataStore, holders: readonly number[], context: Context): Loss | null {
  const store = withoutIdleCrews(written)
  const { copysets } = store.sharding
  if (copysets === undefined || store.holders === store.sharding.replicas) return ofWhole(store, holders, context)
  if (store.erasures.some(({ crew, waits }) => (crew ?? waits) !== undefined)) return ofWhole(store, holders, context)

  // Equal copysets are solved once.
  const stores = storesOfCopysets(store)
  const alike = Map.groupBy(stores.keys(), c => stores[c].erasures.map(one => timesOf(one) + one.members.join()).join())
  const work = context.work / alike.size
  const parts = [...alike.values()].map(all => ({
    count: all.length,
    share: sum(all.map(c => copysets[c].shards)) / store.sharding.shards,
    loss: ofWhole(
      stores[all[0]],
      copysets[all[0]].members.map(m => holders[m]),
      { ...context, work },
    ),
  }))

  // Copysets that no erasure shares are independent, so the chance of any loss is 1 − ∏ (1 − p).
  const isApart =
    sum(stores.map(one => one.erasures.length)) <= new Set(stores.flatMap(one => one.erasures.map(({ id }) => id))).size
  const whole = isApart ? null : ofWhole(store, holders, context)
  if (parts.some(({ loss }) => loss === null)) return whole
  const total = (of: (loss: Loss) => number): number => sum(parts.map(({ count, loss }) => count * of(loss!)))
  const anyOf = (end: 'low' | 'value' | 'high'): number =>
    total(loss => Number(loss[end] >= 1)) > 0 ? 1 : -expm1(total(loss => log1p(-loss[end])))
  const families = [...new Set(store.erasures.map(({ family }) => family))]
  const apart = {
    low: anyOf('low'),
    value: anyOf('value'),
    high: anyOf('high'),
    rate: total(loss => loss.rate),
    shardsLost: sum(parts.map(({ share, loss }) => share * loss!.value)),
    causes: new Map(families.map(family => [family, total(loss => loss.causes.get(family) ?? 0)])),
    because: parts.map(({ loss }) => loss!.because).find(Boolean) ?? '',
  }
  if (isApart) return apart

  // Otherwise it lies between the largest chance and the union bound.
  const low = Math.max(...parts.map(({ loss }) => loss!.low))
  const together = {
    ...apart,
    low,
    high: Math.min(
      1,
      total(loss => loss.high),
    ),
    because: 'copysets that fail together',
  }
  return { ...tightest(whole ?? together, together), shardsLost: apart.shardsLost }
}

/** A crew is never short of people before a loss if it has one for each holder that can be spared. */
function withoutIdleCrews(store: DataStore): DataStore {
  const { holders, sharding, erasures } = store
  const most = holders === sharding.replicas ? fatalLosses(sharding) - 1 : holders
  const jobs = Map.groupBy(erasures, ({ crew }) => crew)
  const isIdle = ({ crew }: Erasure): boolean =>
    crew !== undefined &&
    crew.count >= most &&
    jobs.get(crew)!.every(({ part, agesAlways }) => part.kind === 'node' && !agesAlways) &&
    crew.hours === undefined
  const idle = new Set([...jobs.values()].flatMap(([first]) => (isIdle(first) ? [first.crew] : [])))
  return { ...store, erasures: erasures.map(one => (idle.has(one.crew) ? withoutWaits(one) : one)) }
}

/** The estimate of the first within the bounds of both. */
function tightest(first: Loss, second: Loss): Loss {
  const high = Math.min(first.high, second.high)
  const low = Math.min(high, Math.max(first.low, second.low))
  return { ...first, low, value: Math.min(high, Math.max(low, first.value)), high }
}

/** The margin for the time in which a holder is erased is about this many times its effect. */
const ERASED_MARGIN = 6
const REPEATS = 'losses that follow each other'
const IDLE = 'nodes that do not fail while they are down'

function ofWhole(store: DataStore, holders: readonly number[], context: Context): Loss | null {
  if (store.erasures.length === 0) return NONE
  const { model, idle, work } = context
  const fatal = fatalLosses(store.sharding)
  const kept = (share: number): number => pow(Math.max(0, 1 - share), fatal)
  const frequency = within(work, spend => {
    const pools = poolsOf(store, spend)
    const found = byFrequency(store, pools, spend)
    const erased = idle.erasedAlone + idle.erasedTogether
    const low = found.low * kept(idle.own + idle.shared + idle.timed + erased)
    const value = Math.max(low, found.value * kept(idle.own + idle.shared + erased / ERASED_MARGIN))
    const [omitted] = pools.omitted
    const because = omitted ?? (found.low - low > found.high - found.low ? IDLE : REPEATS)
    const loss = { ...found, low, value, high: omitted === undefined ? found.high : 1, because }
    const settling = Math.max(0, ...pools.main.layers.map(({ settling = 0 }) => settling))
    if (settling === 0) return loss
    // Waiting only adds losses.
    const parallel = ofWhole({ ...store, erasures: store.erasures.map(withoutWaits) }, holders, context) ?? NONE
    const both = settling < Infinity ? tightest(loss, { ...loss, low: parallel.low }) : { ...parallel, high: loss.high }
    return { ...both, value: Math.min(both.value, both.high), because: omitted ?? 'waits for a crew' }
  })
  const ofCounts = within(work, spend => byCounts(store, poolsOf(store, spend), spend))
  const chain = ofCounts ?? within(work, spend => byComponents(model, store, holders, spend))
  if (chain === null) return frequency
  const factor = kept(idle.shared + idle.timed + (ofCounts === null ? idle.erasedTogether : idle.own))
  const { chance, meanTime } = chain
  const value = chance * kept(idle.shared + (ofCounts === null ? idle.erasedTogether / ERASED_MARGIN : idle.own))
  const shardsLost =
    frequency === null || frequency.value === 0 ? value : (frequency.shardsLost * value) / frequency.value
  return {
    low: chance * factor,
    value,
    high: chance,
    rate: 1 / meanTime,
    because: factor < 1 ? IDLE : '',
    shardsLost: store.holders === store.sharding.replicas ? value : shardsLost,
    causes: frequency?.causes ?? new Map(),
  }
}
