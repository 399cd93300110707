import type { Stream } from '../../../base/random/index.js'
import { MOST_DRAWN_REPLICAS, placementUnits, type Service, type Sharding } from '../../../scenario/index.js'
import { KernelLimitError } from '../../kernel/index.js'

/** Where the shards of a service are in one trial. Shards on the same members may share a copyset. */
export interface ShardPlacement {
  /** The members of one copyset after the other, `replicas` each. */
  readonly members: Int32Array
  /** The copyset of each shard, and the number of shards of each copyset. Null if each shard has its own. */
  readonly shared: { readonly copysetOf: Int32Array; readonly shards: Int32Array } | null
  /** The copysets of member m are `copysets[starts[m]]` up to those of the next member. */
  readonly starts: Int32Array
  readonly copysets: Int32Array
}

type PlacementSampler = (stream: Stream) => ShardPlacement

const samplers = new WeakMap<Service, PlacementSampler>()

/** Draws the placement of a sharded service. Every set of members that `spread` allows is equally likely. */
export function drawPlacement(service: Service, stream: Stream): ShardPlacement {
  if (!samplers.has(service)) samplers.set(service, placementSamplerOf(service, service.sharding!))
  return samplers.get(service)!(stream)
}

function placementSamplerOf(service: Service, { shards, replicas, copysets }: Sharding): PlacementSampler {
  const { length } = service.members
  if (copysets !== undefined) {
    const sets = indexed(Int32Array.from(copysets.flatMap(({ members }) => members)), replicas, length)
    const fixed = { ...sets, shared: sharedAmong(copysets.length, shards, shard => shard % copysets.length) }
    return () => fixed
  }
  if (shards * replicas > MOST_DRAWN_REPLICAS) {
    const message = `${service.id} has more than ${MOST_DRAWN_REPLICAS} replicas to place`
    throw new KernelLimitError('max-replicas', message, { replicas: shards * replicas })
  }
  const units = placementUnits(service)
  const count = waysOf(units, replicas)[replicas][0]
  if (count > shards) {
    const draw = memberSamplerOf(units, replicas)
    return stream => ({ ...indexed(draw(stream, shards), replicas, length), shared: null })
  }
  // A small cluster has fewer copysets than shards.
  const all = indexed(allCopysets(units, replicas), replicas, length)
  return stream => ({ ...all, shared: sharedAmong(count, shards, () => stream.below(count)) })
}

/**
 * `ways[r][u]` is the number of ways to choose r members of different units, from unit u on. It may be infinite for
 * many replicas, unless `scale` divides the size of each unit.
 */
function waysOf(units: readonly (readonly number[])[], replicas: number, scale = 1): Float64Array[] {
  const ways = [new Float64Array(units.length + 1).fill(1)]
  for (let r = 1; r <= replicas; r++) {
    const row = new Float64Array(units.length + 1)
    for (let u = units.length - 1; u >= 0; u--) row[u] = row[u + 1] + (units[u].length / scale) * ways[r - 1][u + 1]
    ways.push(row)
  }
  return ways
}

/** Returns a function that draws the members of so many shards. */
function memberSamplerOf(
  units: readonly (readonly number[])[],
  replicas: number,
): (stream: Stream, shards: number) => Int32Array {
  const isEven = units.every(unit => unit.length === units[0].length)
  const ways = waysOf(units, replicas, units.flat().length / replicas)
  return (stream, shards) => {
    const members = new Int32Array(shards * replicas)
    const order = Int32Array.from(units.keys())
    for (let at = 0; at < members.length;) {
      for (let r = 0, u = -1; r < replicas; r++) {
        u = isEven ? shuffleNext(order, r, stream) : nextUnit(ways[replicas - r], u + 1, stream)
        const unit = units[u]
        members[at++] = unit[unit.length === 1 ? 0 : stream.below(unit.length)]
      }
    }
    return members
  }
}

/** One step of a Fisher–Yates shuffle. */
function shuffleNext(order: Int32Array, at: number, stream: Stream): number {
  const other = at + stream.below(order.length - at)
  const chosen = order[other]
  order[other] = order[at]
  order[at] = chosen
  return chosen
}

/** Draws the first unit of the remaining replicas, by the number of ways that begin with it. */
function nextUnit(ways: Float64Array, from: number, stream: Stream): number {
  const beyond = stream.unit() * ways[from]
  let low = from
  let high = ways.length - 2
  while (low < high) {
    const middle = (low + high) >>> 1
    if (ways[middle + 1] <= beyond) high = middle
    else low = middle + 1
  }
  return low
}

function allCopysets(units: readonly (readonly number[])[], replicas: number): Int32Array {
  const all: number[] = []
  const extend = (chosen: readonly number[], from: number): void => {
    if (chosen.length === replicas) {
      all.push(...chosen)
    } else {
      for (let u = from; u <= units.length - replicas + chosen.length; u++)
        for (const m of units[u]) extend([...chosen, m], u + 1)
    }
  }
  extend([], 0)
  return Int32Array.from(all)
}

function sharedAmong(copysets: number, shards: number, choose: (shard: number) => number): ShardPlacement['shared'] {
  const shared = { copysetOf: new Int32Array(shards), shards: new Int32Array(copysets) }
  for (let shard = 0; shard < shards; shard++) {
    shared.copysetOf[shard] = choose(shard)
    shared.shards[shared.copysetOf[shard]]++
  }
  return shared
}

/** Sorts the copysets by member, by counting. */
function indexed(members: Int32Array, replicas: number, count: number): Omit<ShardPlacement, 'shared'> {
  const starts = new Int32Array(count + 1)
  for (let at = 0; at < members.length; at++) starts[members[at] + 1]++
  for (let m = 0; m < count; m++) starts[m + 1] += starts[m]
  const next = starts.slice()
  const copysets = new Int32Array(members.length)
  for (let at = 0, copyset = 0; at < members.length; copyset++)
    for (let r = 0; r < replicas; r++) copysets[next[members[at++]]++] = copyset
  return { members, starts, copysets }
}
