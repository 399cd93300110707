/** The number of buckets of a calendar and the µs that each covers. Both are powers of two. */
export interface CalendarShape {
  readonly buckets: number
  readonly width: number
}

/** Up to this many buckets fit in the cache of a core, so empty ones cost little. */
const CHEAP_BUCKETS = 2 ** 16
/** A gap between events is estimated from at least this many, or from half of all. */
const SAMPLE = 32

/**
 * Chooses a shape from the distances of the pending events from the present. Most buckets stay empty where events are
 * densest. By Little's law the mean delay is the gap between events times their number. The buckets cover several mean
 * delays, so most new events fall into one.
 */
export function shapeFor(distances: Float64Array): CalendarShape {
  const pending = distances.length
  const gap = smallestGap(distances)
  const buckets = powerOfTwo(Math.max(32, 2 * pending, Math.min(128 * pending, CHEAP_BUCKETS)))
  const delays = pending < CHEAP_BUCKETS / 8 ? 8 : 3
  return { buckets, width: powerOfTwo(gap * Math.max(1 / 12, (delays * pending) / buckets)) }
}

/** The smallest mean gap between the events of the next 2^k µs, for any k. Events of the present do not count. */
function smallestGap(distances: Float64Array): number {
  const byBits = new Int32Array(54)
  for (let i = 0; i < distances.length; i++) {
    const distance = distances[i]
    byBits[distance < 2 ** 32 ? 32 - Math.clz32(distance) : 64 - Math.clz32(distance / 2 ** 32)]++
  }
  const enough = Math.min(SAMPLE, (distances.length - byBits[0]) / 2)
  let gap = 2 ** 40
  for (let bits = 1, span = 2, count = 0; bits < byBits.length; bits++, span *= 2) {
    count += byBits[bits]
    if (count >= enough) gap = Math.min(gap, span / count)
  }
  return gap
}

function powerOfTwo(least: number): number {
  let power = 1
  while (power < least) power *= 2
  return power
}
