import type { MonthlyDowntime } from '../../../results/index.js'
import type { Plan } from '../../cluster/index.js'
import { type ServiceOrBatch, type Summed, totalsBy } from '../estimates/batch.js'
import { type MonthBins, type MonthCounter, monthsByDowntime } from '../estimates/months.js'

const MOST_EDGES = 11
/** The shortest downtimes, up to this share of the months that have any, do not get bins of their own. */
const SHORTEST = 0.05

/**
 * The histogram of the downtime in a month; undefined if a trial contains no whole month.
 *
 * @param objective the unavailability that the target allows, if there is one
 */
export function monthlyDowntimeOf(
  plan: Plan,
  s: number,
  summaries: readonly ServiceOrBatch[],
  objective: number | null,
): MonthlyDowntime | undefined {
  return plan.months.length < 2 ? undefined : monthlyHistogram(summaries, monthsByDowntime(plan, s, objective))
}

/** The histogram of a share over the months of all trials, as amounts of a whole month. */
export function monthlyHistogram<T extends Summed>(trials: readonly T[], counter: MonthCounter<T>): MonthlyDowntime {
  const { edges, budget } = counter
  const counts = totalsBy(counter, trials)
  const kept = [0, ...shownEdges(counter, counts)]
  const bins = kept.map((last, i) => {
    const before = i === 0 ? -1 : kept[i - 1]
    const months = counts.slice(before + 1, last + 1).reduce((sum, count) => sum + count, 0)
    return { from: edges[before] ?? 0, to: edges[last], months }
  })
  return { months: counts.reduce((sum, count) => sum + count), budget, bins }
}

/** The places of the positive edges that span the counts and the error budget. */
function shownEdges({ edges, atBudget, coarse }: MonthBins, counts: readonly number[]): number[] {
  const withDowntime = counts.slice(1).reduce((sum, count) => sum + count, 0)
  if (withDowntime === 0) return atBudget > 0 ? [atBudget] : []
  let first = 1
  let below = counts[1]
  while (below <= SHORTEST * withDowntime) below += counts[++first]
  const last = counts.findLastIndex(count => count > 0)
  const from = Math.min(first - 1, atBudget > 0 ? atBudget : first)
  const to = Math.max(last, atBudget)
  const places = edges.flatMap((_, i) => (i > 0 && i >= from && i <= to ? [i] : []))
  return places.length <= MOST_EDGES ? places : places.filter(i => i === atBudget || i === to || coarse.has(edges[i]))
}
