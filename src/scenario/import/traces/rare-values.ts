/** No pattern tells `/alice` from `/about`. But users and customers show as many values at one place, each of them rare. */

export const FEW_TIMES = 5
/** Fewer values are never folded. */
const MANY = 10
/** A short recording has few requests for each true route too. So values that occur three times must be 15, and so on. */
const VALUES_PER_TIME = 5
/** In a long recording each customer occurs often. So many values are enough if each has a small share. */
const VERY_MANY = 50
/** A value stands out among them if it occurs this many times as often as the median one. */
const STANDS_OUT = 10

/**
 * The values that seem to belong to users or customers.
 * @param counts how often each value occurs at one place
 * @param traces the number of traces in the files. In a single trace, a value that occurs once is not rare.
 */
export function rareAmongMany(counts: ReadonlyMap<string, number>, traces: number): Set<string> {
  if (counts.size < MANY) return new Set()
  const upTo = (most: number): string[] => [...counts].flatMap(([value, count]) => (count <= most ? value : []))
  const sorted = [...counts.values()].sort((a, b) => a - b)
  const total = sorted.reduce((sum, count) => sum + count, 0)
  const withSmallShare = upTo(Math.min(total / VERY_MANY, STANDS_OUT * sorted[sorted.length >> 1]))
  const rare = new Set(withSmallShare.length >= VERY_MANY ? withSmallShare : [])
  for (let times = 1; times <= Math.min(FEW_TIMES, traces / MANY); times++) {
    const values = upTo(times)
    if (values.length >= Math.max(MANY, VALUES_PER_TIME * times)) for (const value of values) rare.add(value)
  }
  return rare
}
