/** The shocks before the start of a trial, and which of their victims are still down. */

import { type Stream, sample } from '../../../../base/random/index.js'
import { drawVictims } from '../shocks.js'
import type { Source } from '../source.js'
import type { Victim } from '../state.js'
import type { DownInterval } from './initial-state.js'

/** The time for which a shock keeps one node down. `victim` is its state at the start, if it lasts until then. */
export interface PastHit extends DownInterval {
  readonly victim: Victim | null
}

/** The hits by node, each list in order. A hit ends when the next one begins. */
export function drawPastHits(
  s: number,
  { hits, effect, repair }: Source,
  times: readonly number[],
  stream: Stream,
): Map<number, PastHit[]> {
  const found = new Map<number, PastHit[]>()
  for (const from of times.toSorted((a, b) => a - b)) {
    for (const node of drawVictims(hits!, 'nodes' in effect ? effect.nodes : [], stream)) {
      let step = 0
      let to = from + sample(repair[0].law, stream)
      while (to < 0 && step < repair.length - 1) to += sample(repair[++step].law, stream)
      const earlier = found.get(node) ?? []
      const last = earlier.pop()
      if (last !== undefined) earlier.push({ ...last, to: Math.min(last.to, from), victim: null })
      earlier.push({
        source: s,
        from,
        ...(to < 0 ? { to, victim: null } : { to: Infinity, victim: { node, step, due: to } }),
      })
      found.set(node, earlier)
    }
  }
  return found
}

/** The hits on one node, which are admitted in their order unless another crash keeps them away. */
export class PendingHits {
  readonly admitted: PastHit[] = []
  readonly #pending: PastHit[]
  readonly #excluding: readonly DownInterval[]

  /** @param excluding crashes of the node that are known beforehand, and keep shocks away */
  constructor(hits: readonly PastHit[], excluding: readonly DownInterval[]) {
    this.#pending = hits.toSorted((a, b) => b.from - a.from || b.source - a.source)
    this.#excluding = excluding
  }

  /** When the next hit begins. */
  get next(): number {
    return this.#pending.at(-1)?.from ?? Infinity
  }

  dropBefore(time: number): void {
    while (this.next < time) this.#pending.pop()
  }

  admitUntil(time: number): void {
    while (this.next <= Math.min(time, 0)) {
      const hit = this.#pending.pop()!
      const covers = ({ source, from, to }: DownInterval): boolean =>
        source !== hit.source && from <= hit.from && hit.from < to
      if (!this.admitted.some(covers) && !this.#excluding.some(covers)) this.admitted.push(hit)
    }
  }
}
