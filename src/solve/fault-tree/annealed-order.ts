import { SeedTree, type Stream } from '../../base/random/index.js'
import type { TreeSection } from './section.js'
import type { SimplifiedTree } from './structure.js'

/** Maximum number of positions to read. Large sections get fewer sweeps. */
const MOST_READS = 200_000_000
/** The first temperature, as a share of the number of nodes, and the last one, in positions. */
const HOT = 0.1
const COLD = 0.3
/** Positions are sorted in steps of 1/16. */
const STEPS = 16

/**
 * Places gates and leaves on a line by simulated annealing, so that each gate spans few positions with its arguments.
 * Few gates are then half decided at any level, which keeps the diagram narrow. The draws are the same in every run.
 *
 * @param leaves the order to start from
 * @param sweeps how often each node may move
 */
export function annealedOrder(
  structure: SimplifiedTree,
  section: TreeSection,
  leaves: readonly number[],
  sweeps: number,
): number[] {
  const placeOf = new Map([...leaves, ...section.gates].map((node, place) => [node, place]))
  const spans = section.gates.map(node =>
    [node + 1, ...structure.gates[node - structure.events]!.args].map(literal => placeOf.get(Math.abs(literal) - 1)!),
  )
  const position = Float64Array.from(placeOf.values())
  const spansOf = Array.from(position, (): number[][] => [])
  let reads = 0
  for (const span of spans) {
    const [gate, ...args] = span
    position[gate] = args.reduce((sum, arg) => sum + position[arg], 0) / args.length
    for (const node of span) spansOf[node].push(span)
    reads += span.length * span.length
  }
  const stream = new SeedTree('variable order').stream(`${sweeps}`)
  const keys = new Float64Array(position.length)
  const allowed = Math.min(sweeps, Math.floor(MOST_READS / reads))
  for (let left = allowed; left > 0; left--) {
    spread(position, keys)
    sweep(position, spansOf, COLD + HOT * position.length * (left / allowed) * (left / allowed), stream)
  }
  return [...leaves].sort((a, b) => position[placeOf.get(a)!] - position[placeOf.get(b)!])
}

/** Proposes one move to each node. It is accepted if the spans grow by less than a random threshold. */
function sweep(position: Float64Array, spansOf: readonly number[][][], temperature: number, stream: Stream): void {
  for (let node = 0; node < position.length; node++) {
    const from = position[node]
    const to = from + (stream.unit() - 0.5) * (6 * temperature + 4)
    const spans = spansOf[node]
    let growth = 0
    for (let i = 0; i < spans.length; i++) {
      const span = spans[i]
      let first = Infinity
      let last = -Infinity
      for (let j = 0; j < span.length; j++) {
        if (span[j] === node) continue
        const at = position[span[j]]
        if (at < first) first = at
        if (at > last) last = at
      }
      growth += Math.max(0, first - to, to - last) - Math.max(0, first - from, from - last)
    }
    if (growth < 2 * temperature * stream.unit()) position[node] = to
  }
}

/** Replaces positions by their ranks. Otherwise all nodes would move to one point. */
function spread(position: Float64Array, keys: Float64Array): void {
  const nodes = position.length
  // A key holds position and node, because sorting without a comparison function is faster.
  for (let node = 0; node < nodes; node++) keys[node] = Math.floor(STEPS * position[node]) * nodes + node
  const sorted = Float64Array.from(keys).sort()
  for (let rank = 0; rank < nodes; rank++) position[sorted[rank] - Math.floor(sorted[rank] / nodes) * nodes] = rank
}
