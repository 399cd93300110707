import damerauLevenshtein from 'damerau-levenshtein'

/**
 * The candidate that the user most likely meant, or null. It uses the restricted Damerau–Levenshtein distance, in which
 * a swap of neighbours counts once, and ignores case. Like in commander and git, there may be at most 3 edits, and at
 * least 60 % of the longer word must remain. The first of equally close candidates wins, so callers order them by
 * preference. Only the first 500 are considered.
 */
export function suggest(word: string, candidates: readonly string[]): string | null {
  if (word.length > longest) return null
  const wanted = normalise(word)
  let best: string | null = null
  let bestDistance = Number.POSITIVE_INFINITY
  for (const candidate of candidates.slice(0, mostCandidates)) {
    if (candidate.length > longest) continue
    const length = Math.max(word.length, candidate.length)
    const limit = Math.min(3, Math.floor(length * 0.4))
    const d = distance(wanted, normalise(candidate), limit)
    if (d <= limit && d < bestDistance) {
      best = candidate
      bestDistance = d
    }
  }
  return best
}

const longest = 100
const mostCandidates = 500

function normalise(word: string): string {
  return word.toLowerCase().replaceAll('_', '-')
}

/** The edits between two words, or Infinity if their lengths alone need more than `most`. The table is square, so a long text must not reach it. */
export const distance = (a: string, b: string, most: number): number =>
  Math.abs(a.length - b.length) > most ? Infinity : damerauLevenshtein(a, b).steps
