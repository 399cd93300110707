import type { Use } from './machine.js'

/** A use of a string. A list is a string with one line for each element. */
export interface Piece extends Use {
  readonly text: string
  /** Whether a read may contain this write or append. */
  seen: boolean
  /** The value that this append must find, if a read proves it. */
  follows: string | null
}

/**
 * Splits the reads of one key into the write and the appends that they consist of, and fills in `seen` and `follows`.
 * Returns the end of a required read that cannot have been built, if there is one.
 */
export function tracePieces(pieces: readonly Piece[]): number | undefined {
  const withVerb = (verb: Use['verb']) =>
    Map.groupBy(
      pieces.filter(piece => piece.verb === verb),
      piece => piece.text,
    )
  const appends = withVerb('append')
  const writes = withVerb('write')
  const lengths = [...new Set([...appends.keys(), ...writes.keys()].map(text => text.length))].filter(n => n > 0)
  const seen = new Set<readonly Piece[]>([writes.get('') ?? []])
  for (const [text, reads] of withVerb('read')) {
    // For each prefix: in how many ways it can be built, counted up to two, and the last step of one of them.
    const ways = new Uint8Array(text.length + 1)
    const last = new Array<readonly Piece[]>(text.length + 1)
    let furthest = 0
    const extend = (from: number, to: number, makers: readonly Piece[] | undefined): void => {
      if (makers === undefined) return
      ways[to] = Math.min(2, ways[to] + ways[from])
      last[to] = makers
      furthest = Math.max(furthest, to)
      seen.add(makers)
    }
    ways[0] = 1
    for (let from = 0; from <= furthest && from < text.length; from++) {
      if (ways[from] === 0) continue
      for (let i = 0; i < lengths.length; i++) {
        const length = lengths[i]
        if (from + length > text.length) continue
        const part = text.slice(from, from + length)
        extend(from, from + length, appends.get(part))
        if (from === 0) extend(0, length, writes.get(part))
      }
    }
    const deadline = reads.reduce((earliest, read) => Math.min(earliest, read.end), Infinity)
    if (deadline === Infinity || ways[text.length] > 1) continue
    if (ways[text.length] === 0 || !pin(text, last, deadline)) return deadline
  }
  for (const makers of seen) for (const piece of makers) piece.seen = true
  return undefined
}

/** Follows the only way to build a text. Returns false if it contradicts real time or another read. */
function pin(text: string, last: readonly (readonly Piece[])[], deadline: number): boolean {
  for (let end = text.length, latest = deadline; end > 0;) {
    const makers = last[end]
    const piece = makers[0]
    end -= piece.text.length
    if (makers.length > 1) continue
    if (piece.start > latest) return false
    latest = Math.min(latest, piece.end)
    if (piece.verb === 'write') continue
    // The search compares the text. To do so here would take cubic time for a growing list.
    if (piece.follows !== null && piece.follows.length !== end) return false
    piece.follows ??= text.slice(0, end)
  }
  return true
}
