import type { LinearFamily } from './linear-family.js'

/** Doubles count exactly up to this number. */
const EXACT = Number.MAX_SAFE_INTEGER

/** The exact number of sets of a family. */
export function countSets(family: LinearFamily): bigint {
  const { high, low, root } = family
  const counts = roughCounts(family)
  if (counts[root] <= EXACT) return BigInt(counts[root])
  const long = new Map<number, bigint>()
  const exactly = (node: number) => long.get(node) ?? BigInt(counts[node])
  for (let node = 2; node < counts.length; node++) {
    if (counts[node] > EXACT) long.set(node, exactly(high[node]) + exactly(low[node]))
  }
  return exactly(root)
}

/** The exact numbers of sets of a family by order: [i] is the number with i elements. The last one is not 0. */
export function countSetsByOrder(family: LinearFamily): bigint[] {
  const { high, low, root } = family
  const counts = roughCounts(family)
  const least = leastOrders(family)
  // Counts begin at the minimum order of a node. For sets of k of n parts there is only one order.
  const byOrder: (Float64Array | bigint[] | undefined)[] = new Array(high.length)
  const parents = parentsOf(family)
  byOrder[0] = new Float64Array(0)
  byOrder[1] = Float64Array.of(1)
  for (let node = 2; node < high.length; node++) {
    const having = { counts: byOrder[high[node]]!, from: least[high[node]] + 1 - least[node] }
    const lacking = { counts: byOrder[low[node]]!, from: least[low[node]] - least[node] }
    byOrder[node] = counts[node] <= EXACT ? sumOf(having as Exact, lacking as Exact) : longSumOf(having, lacking)
    for (const child of [high[node], low[node]]) if (--parents[child] === 0) byOrder[child] = undefined
  }
  const found = Array.from<number | bigint, bigint>(byOrder[root]!, count => BigInt(count))
  return found.length === 0 ? found : [...new Array<bigint>(least[root]).fill(0n), ...found]
}

/** For each node, the minimum number of elements in its sets; a number above the maximum if it has none. */
function leastOrders({ high, low, elements }: LinearFamily): Int32Array {
  const least = new Int32Array(high.length)
  least[0] = elements + 1
  for (let node = 2; node < least.length; node++) least[node] = Math.min(least[high[node]] + 1, least[low[node]])
  return least
}

/** For each node, the number of its sets. It is exact up to `EXACT`, and a lower bound beyond. */
function roughCounts({ high, low }: LinearFamily): Float64Array {
  const counts = new Float64Array(high.length)
  counts[1] = 1
  for (let node = 2; node < counts.length; node++) counts[node] = counts[high[node]] + counts[low[node]]
  return counts
}

/** Counts of a child, shifted by `from` orders against the minimum of the node. */
interface Exact {
  readonly counts: Float64Array
  readonly from: number
}
interface Long {
  readonly counts: Float64Array | bigint[]
  readonly from: number
}

const lengthOf = (all: readonly Long[]): number =>
  all.reduce((most, { counts, from }) => (counts.length === 0 ? most : Math.max(most, from + counts.length)), 0)

/** The counts of a node, from those of the sets with its element and without it. */
function sumOf(...children: readonly Exact[]): Float64Array {
  const sum = new Float64Array(lengthOf(children))
  for (const { counts, from } of children) for (let i = 0; i < counts.length; i++) sum[from + i] += counts[i]
  return sum
}

/** The same with big integers, which are used only if doubles would not be exact. */
function longSumOf(...children: readonly Long[]): bigint[] {
  const sum = new Array<bigint>(lengthOf(children)).fill(0n)
  for (const { counts, from } of children) for (let i = 0; i < counts.length; i++) sum[from + i] += BigInt(counts[i])
  return sum
}

/**
 * The number of parents of each node. Its counts can be dropped after the last parent, except those of constants and
 * root.
 */
function parentsOf({ high, low, root }: LinearFamily): Int32Array {
  const parents = new Int32Array(high.length)
  for (let node = 2; node < high.length; node++) {
    parents[high[node]]++
    parents[low[node]]++
  }
  for (const kept of [0, 1, root]) parents[kept] = -1
  return parents
}
