import type { Backend, Balancer } from './contract.js'
import { initSmooth, pickSmooth, type SmoothState } from './smooth-round-robin.js'

/**
 * The fewest requests in flight for the weight. Equal servers take turns by smooth round robin, as in nginx's
 * `least_conn`. HAProxy's `leastconn` takes equal servers first in, first out, and counts the request that is about to
 * be sent.
 */
export const leastConnections: Balancer<SmoothState> = {
  name: 'least-connections',
  init: initSmooth,
  pick: (state, backends) => pickAmongEqual(state, backends) ?? pickByWeight(state, backends),
}

/** The rule for any weights and any number of servers. */
export function pickByWeight(state: SmoothState, backends: readonly Backend[]): number {
  let least: Backend | null = null
  for (const backend of backends) {
    if (backend.eligible && (least === null || compareLoad(backend, least) < 0)) least = backend
  }
  if (least === null) return -1
  const lightest = least
  return pickSmooth(state, backends, backend => backend.eligible && compareLoad(backend, lightest) === 0)
}

/** A set of servers is an integer with this many bits. */
const BITS = 32
/** Its difference from any count of requests still fits into such an integer. */
const ABOVE_ANY_LOAD = 2 ** 30

const lastServerIn = (set: number): number => BITS - 1 - Math.clz32(set)

/**
 * The same rule for 1 to 32 servers of equal weight. Returns null for others. Loads are compared by the signs of their
 * differences, because the processor mispredicts branches on them.
 */
function pickAmongEqual({ current }: SmoothState, backends: readonly Backend[]): number | null {
  if (backends.length === 0 || backends.length > BITS) return null
  const { weight } = backends[0]

  let least = ABOVE_ANY_LOAD
  // One bit for each server with the least load.
  let lightest = 0
  for (let i = 0; i < backends.length; i++) {
    const backend = backends[i]
    if (backend.weight !== weight) return null
    if (backend.eligible === false) continue
    // A shift by 31 gives all bits for a negative number, and none for any other.
    const excess = (backend.inFlight - least) | 0
    const ifLower = excess >> 31
    const ifNotHigher = (excess - 1) >> 31
    // A lower load starts a new set, and an equal one joins the present set.
    lightest = (lightest & ~ifLower) | ((1 << i) & ifNotHigher)
    least = (least + (excess & ifLower)) | 0
  }
  if (lightest === 0) return -1

  // `pickSmooth` among those, from the last server to the first, which wins among equal sums.
  let best = lastServerIn(lightest)
  let total = 0
  while (lightest !== 0) {
    const i = lastServerIn(lightest)
    lightest ^= 1 << i
    total += weight
    current[i] += weight
    // Takes `i` if its sum is not lower.
    best ^= (best ^ i) * Number(current[i] >= current[best])
  }
  current[best] -= total
  return best
}

/** Compares requests in flight over weight without division. */
function compareLoad(a: Backend, b: Backend): number {
  return a.inFlight * b.weight - b.inFlight * a.weight
}
