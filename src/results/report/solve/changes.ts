import type { Change, SolvedService } from '../../index.js'
import type { Block } from '../document/blocks.js'
import { assumedBy, CUT_SHORT, joined, MOST_ROWS, NOTABLE, sentences } from '../run/advice.js'

/** Each change once. An additional domain is listed for every service that it helps. */
export function distinctChanges({ changes }: SolvedService): Change[] {
  const seen = new Set<string>()
  return changes.filter(change => seen.size < seen.add(change.instruction!).size)
}

/** The best single changes of a service that misses no target, for one screen. */
export function changesBlock(service: SolvedService): Block {
  const { total, changesTruncated } = service
  const notable = distinctChanges(service).filter(({ unavailability }) => unavailability <= (1 - NOTABLE) * total)
  // Teams can seldom halve a failure rate, so such changes come last.
  const isRarer = (change: Change): number => Number(change.lowersFailureRate === true)
  const rows = notable
    .sort((a, b) => isRarer(a) - isRarer(b))
    .slice(0, MOST_ROWS)
    .map((change, i) => {
      const one = { ...change, instruction: change.instruction!, meets: false }
      return { ...one, text: i === 0 ? one.instruction : joined('or', one) }
    })
  return sentences(rows, total, [...assumedBy(rows), ...(changesTruncated ? [CUT_SHORT] : [])].join('; ') || undefined)
}
