import { pow } from '../../../base/numerics/index.js'
import type { Stream } from '../../../base/random/index.js'
import type { Keys } from '../../../scenario/index.js'
import type { WorkloadIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/** Draws the key of a request: a 32-bit number, unless the workload defines keys. */
export function drawKey(world: World, w: WorkloadIndex): number {
  const { keys } = world.plan.scenario.workloads[w]
  const stream = world.tools.draws.keys(w)
  return keys?.kind === 'sessions' ? ofVisitor(world, w, keys, stream) : drawIndependentKey(keys, stream)
}

/** The number of keys from which `drawIndependentKey` draws. */
export const numberOfKeys = (keys: Keys | undefined): number =>
  keys === undefined ? 2 ** 32 : keys.kind === 'sessions' ? keys.active : keys.count

/** Draws a key that depends on no earlier request. With sessions, it is that of one of the first visitors. */
export function drawIndependentKey(keys: Keys | undefined, stream: Stream): number {
  if (keys === undefined) return stream.uint32()
  switch (keys.kind) {
    case 'uniform':
      return stream.below(keys.count)
    case 'zipf':
      return firstAbove(zipf(keys), stream.unit())
    case 'hot':
      // The hot keys are the first ones.
      return stream.unit() < keys.share ? stream.below(keys.hot) : keys.hot + stream.below(keys.count - keys.hot)
    case 'sessions':
      return stream.below(keys.active)
  }
}

/** Draws the key of an active visitor. The visitor may leave after this request and be replaced by another. */
function ofVisitor(world: World, w: WorkloadIndex, keys: Extract<Keys, { kind: 'sessions' }>, stream: Stream): number {
  const { visitors } = world.state.workloads[w]
  while (visitors.length < keys.active) visitors.push(visitors.length)
  const place = stream.below(keys.active)
  const key = visitors[place]
  if (stream.unit() * keys.requests < 1) visitors[place] = ++world.state.workloads[w].lastVisitor + keys.active - 1
  return key
}

const tables = new WeakMap<Keys, Float64Array>()

/** Returns the cumulative shares of keys whose frequency is proportional to their rank to the power of -exponent. */
function zipf(keys: Extract<Keys, { kind: 'zipf' }>): Float64Array {
  let table = tables.get(keys)
  if (table === undefined) {
    table = new Float64Array(keys.count)
    let sum = 0
    for (let rank = 1; rank <= keys.count; rank++) {
      sum += pow(rank, -keys.exponent)
      table[rank - 1] = sum
    }
    for (let i = 0; i < keys.count; i++) table[i] /= sum
    tables.set(keys, table)
  }
  return table
}

function firstAbove(table: Float64Array, value: number): number {
  let low = 0
  let high = table.length - 1
  while (low < high) {
    const middle = (low + high) >>> 1
    if (table[middle] > value) high = middle
    else low = middle + 1
  }
  return low
}
