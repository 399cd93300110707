import type { Moment } from '../../index.js'

/** What happens at one instant. */
export interface Instant {
  readonly at: number
  readonly moments: readonly Moment[]
}

/** An instant to print, or a number of repetitions of the round printed before, up to a time. */
export type FoldedRow =
  | { readonly kind: 'instant'; readonly instant: Instant }
  | { readonly kind: 'rounds'; readonly count: number; readonly until: number }

export function instantsOf(moments: readonly Moment[]): Instant[] {
  const instants: { at: number; moments: Moment[] }[] = []
  for (const moment of moments) {
    const last = instants.at(-1)
    if (last?.at === moment.at) last.moments.push(moment)
    else instants.push({ at: moment.at, moments: [moment] })
  }
  return instants
}

/** Fewer repetitions than this are printed in full. */
const leastFolded = 2
/** Rounds of more instants than this are not searched for. */
const longestRound = 200

/**
 * Folds repeated heartbeats. A round is what happens from one tick of a timer to the next. Rounds that differ only in
 * their times and the order of arrivals are counted instead of printed.
 */
export function folded(instants: readonly Instant[]): FoldedRow[] {
  const parts: FoldedRow[] = []
  const next = nextTicks(instants)
  for (let i = 0; i < instants.length;) {
    const { length, count } = roundsAt(instants, next, i)
    for (let k = 0; k < length; k++) parts.push({ kind: 'instant', instant: instants[i + k] })
    i += length
    if (count === 0) continue
    for (let round = 0; round < count; round++) i = next[i]
    parts.push({ kind: 'rounds', count, until: instants[i].at })
  }
  return parts
}

/**
 * The length of the round that begins at `i`, and the number of rounds like it that follow; a single instant if there
 * are none.
 */
function roundsAt(instants: readonly Instant[], next: readonly number[], i: number): { length: number; count: number } {
  const none = { length: 1, count: 0 }
  const end = next[i]
  if (end < 0 || end - i > longestRound) return none
  const pattern = patternOf(instants, i, end)
  let count = 0
  for (let at = end; next[at] >= 0 && patternOf(instants, at, next[at]) === pattern; at = next[at]) count++
  return count < leastFolded ? none : { length: end - i, count }
}

/** For every instant at which a timer fires, the next one at which the same timer fires; otherwise -1. */
function nextTicks(instants: readonly Instant[]): number[] {
  const next = instants.map(() => -1)
  const last = new Map<string, number>()
  for (let i = instants.length - 1; i >= 0; i--) {
    const tick = instants[i].moments.find(({ kind }) => kind === 'timer')
    if (tick === undefined) continue
    const name = `${tick.lane} ${tick.text}`
    next[i] = last.get(name) ?? -1
    last.set(name, i)
  }
  return next
}

function patternOf(instants: readonly Instant[], from: number, to: number): string {
  const texts: string[] = []
  for (let i = from; i < to; i++) {
    for (const { at: _, message: __, arrives: ___, ...rest } of instants[i].moments as readonly Fields[]) {
      texts.push(JSON.stringify(rest))
    }
  }
  return texts.sort((a, b) => (a < b ? -1 : a > b ? 1 : 0)).join('\n')
}

/** A moment with the fields of any kind. */
interface Fields {
  readonly at: number
  readonly message?: number | null
  readonly arrives?: number | null
}
