/** What a side run, or a trial between its faults, has seen of the top event. Every figure is weighted. */
import { expm1 } from '../../../base/numerics/index.js'
import { type Charge, type ChargeSets, chargeKey, type FailingShares, splitDowntime } from '../../tallies/index.js'
import type { World } from '../world/world.js'
import type { ForcingPlan } from './plan.js'
import type { ForcedEvent } from './top-event.js'

export interface SideTally {
  /** Microseconds. */
  downtime: number
  /** The outages that began, and whether there was one at all. */
  outages: number
  wentDown: number
  /** The same for losses of data. */
  losses: number
  lostData: number
  /** Downtime by `chargeKey`. If the top event is losses, the first by the fault that completed it. */
  readonly charges: Map<number, number>
  /** False if it was given up before all was repaired. */
  isComplete: boolean
}

/** The state of the top event from one stop of a path to the next. */
export interface PathSegment {
  readonly from: number
  readonly sets: ChargeSets
  readonly failing: FailingShares
  /** The fault that completed the loss that lasts, or null. */
  readonly lostBy: number | null
}

const NONE: FailingShares = []

export function emptyTally(): SideTally {
  return { downtime: 0, outages: 0, wentDown: 0, losses: 0, lostData: 0, charges: new Map(), isComplete: true }
}

export class Tallying {
  readonly tally = emptyTally()
  /** True once the first outage or loss has come, if no other counts. */
  isOver = false
  readonly #topEvent: ForcedEvent
  readonly #world: World
  readonly #service: number
  readonly #store: number
  #wasDown: boolean
  #wasLost = false

  constructor(world: World, { topEvent }: ForcingPlan) {
    this.#topEvent = topEvent
    this.#world = world
    this.#service = topEvent.service
    this.#store = world.plan.dataStores.findIndex(({ service }) => service === topEvent.service)
    this.#wasDown = !world.state.services[topEvent.service].up
  }

  begin(): PathSegment {
    const { now, state } = this.#world
    const { charges, partial } = state.services[this.#service]
    const lostBy = this.#store < 0 ? null : (state.dataStores![this.#store].loss?.cause ?? null)
    return { from: now, sets: charges, failing: partial?.failing ?? NONE, lostBy }
  }

  /**
   * Counts a stretch that ends now.
   *
   * @param weight at its beginning
   * @param rate at which the weight has grown since then
   */
  end({ from, sets, failing, lostBy }: PathSegment, weight: number, rate: number): void {
    const { tally } = this
    const length = this.#world.now - from
    if (length === 0) return
    const isDown = sets.length > 0 || failing.length > 0
    const isLost = lostBy !== null
    const isOnLosses = this.#topEvent.of === 'losses'
    if (this.#topEvent.first !== undefined) this.isOver ||= isOnLosses ? isLost : isDown && !this.#wasDown
    if (isDown && !this.#wasDown) {
      tally.outages += weight
      tally.wentDown ||= weight
    }
    if (isLost && !this.#wasLost) {
      tally.losses += weight
      if (isOnLosses && tally.lostData === 0) tally.charges.set(chargeKey({ cause: lostBy, phase: 'repair' }), weight)
      tally.lostData ||= weight
    }
    this.#wasDown = isDown
    this.#wasLost = isLost
    if (!isDown || isOnLosses) return
    const mean = rate === 0 ? weight : (weight * expm1(rate * length)) / (rate * length)
    const parts =
      sets.length > 0
        ? splitDowntime(length, sets, () => 0)
        : failing.map((charge: Charge & { share: number }) => ({
            key: chargeKey(charge),
            downtime: charge.share * length,
          }))
    for (const { key, downtime } of parts) {
      tally.downtime += mean * downtime
      tally.charges.set(key, (tally.charges.get(key) ?? 0) + mean * downtime)
    }
  }
}
