import { type ChargeSets, chargeKey, type EqualShares, equalShares } from './charge.js'

/** The part of an interval that one charge receives: whole microseconds, and the remainder that it is owed. */
export interface ChargePart {
  readonly key: number
  downtime: number
  /** What it was owed before, plus its fraction of this interval, minus what rounding gave it. */
  credit: number
}

/**
 * Splits `length` whole microseconds of downtime: equally between the sets, within a set equally between its causes,
 * and within a cause equally between its phases. The parts are whole and sum to `length` exactly. The fractions add up
 * to whole microseconds, which go one by one to the cause that is owed the most, the lowest among equals. The remainder
 * is carried in `credit`, so that rounding favours no cause in the long run.
 *
 * @param owed what earlier splits owe to the charge with this key
 */
export function splitDowntime(length: number, sets: ChargeSets, owed: (key: number) => number): ChargePart[] {
  const shares = sets.length > 1 ? equalShares(sets) : undefined
  if (shares !== undefined) return splitEqually(length, sets.length * sets[0].length, shares, owed)
  const parts = new Map<number, ChargePart>()
  let left = length
  for (const set of sets) {
    const phases = phasesOf(set)
    let divisor = sets.length * set.length
    let rest = length % divisor
    for (const charge of set) {
      const key = chargeKey(charge)
      if (phases !== null) {
        divisor = sets.length * phases.size * phases.get(charge.cause)!
        rest = length % divisor
      }
      const whole = (length - rest) / divisor
      let part = parts.get(key)
      if (part === undefined) {
        part = { key, downtime: 0, credit: owed(key) }
        parts.set(key, part)
      }
      part.downtime += whole
      part.credit += rest / divisor
      left -= whole
    }
  }
  const ordered = [...parts.values()].sort((a, b) => a.key - b.key)
  giveOut(left, ordered)
  return ordered
}

function splitEqually(
  length: number,
  divisor: number,
  { charges, times }: EqualShares,
  owed: (key: number) => number,
): ChargePart[] {
  const rest = length % divisor
  const whole = (length - rest) / divisor
  const fraction = rest / divisor
  const parts = charges.map((charge): ChargePart => {
    const key = chargeKey(charge)
    let credit = owed(key)
    // Added one by one, as set by set, because a product would be rounded differently.
    for (let i = 0; i < times; i++) credit += fraction
    return { key, downtime: whole * times, credit }
  })
  giveOut(length - whole * times * charges.length, parts)
  return parts
}

/**
 * Gives microseconds one by one to the part that is owed the most. The parts form a heap, because a large fleet may
 * have hundreds to distribute.
 */
function giveOut(count: number, parts: readonly ChargePart[]): void {
  const rest = count > parts.length ? count - giveMost(count, parts) : count
  const heap = [...parts]
  for (let at = (heap.length >>> 1) - 1; at >= 0; at--) siftDown(heap, at)
  for (let left = rest; left > 0; left--) {
    heap[0].downtime++
    heap[0].credit--
    siftDown(heap, 0)
  }
}

/**
 * Distributes most of the microseconds at once, with the result of giving them one by one: each part receives what it
 * is owed above a common level. Credits stay at 1 or more, where whole numbers are subtracted without rounding. Returns
 * the number distributed.
 */
function giveMost(count: number, parts: readonly ChargePart[]): number {
  const owed = parts.reduce((sum, { credit }) => sum + credit, 0)
  const level = Math.max(1, (owed - count) / parts.length + 1)
  const above = parts.map(({ credit }) => Math.max(0, Math.floor(credit - level)))
  const given = above.reduce((sum, one) => sum + one, 0)
  if (given > count) return 0
  for (const [i, part] of parts.entries()) {
    part.downtime += above[i]
    part.credit -= above[i]
  }
  return given
}

function siftDown(heap: ChargePart[], from: number): void {
  for (let at = from; ;) {
    let next = at
    for (let child = 2 * at + 1; child <= 2 * at + 2 && child < heap.length; child++) {
      if (isFirst(heap[child], heap[next])) next = child
    }
    if (next === at) return
    const part = heap[at]
    heap[at] = heap[next]
    heap[next] = part
    at = next
  }
}

/** Whether `a` is owed more than `b`. Among equals the lower cause comes first. */
const isFirst = (a: ChargePart, b: ChargePart): boolean =>
  a.credit > b.credit || (a.credit === b.credit && a.key < b.key)

/** The number of phases of each cause in a set; null if each has one, which is the usual case. */
function phasesOf(set: ChargeSets[number]): Map<number, number> | null {
  if (set.every(({ cause }, i) => i === 0 || cause > set[i - 1].cause)) return null
  const phases = new Map<number, number>()
  for (const { cause } of set) phases.set(cause, (phases.get(cause) ?? 0) + 1)
  return phases
}
