import type { AggregateExpression } from './expression.js'
import { distinctOf, groupOf } from './labels.js'
import { summaryOf } from './series.js'
import type { Values, Vector } from './vector.js'

type Statistic = (values: readonly number[], parameter: number) => number

const mean = (values: readonly number[]): number => summaryOf(values).sum / values.length

/** Relative to the first value, so that equal values give exactly 0. */
function variance(values: readonly number[]): number {
  const differences = values.map(value => value - values[0])
  const middle = mean(differences)
  return mean(differences.map(value => (value - middle) * (value - middle)))
}

/** NaN comes first. */
const ascending = (a: number, b: number): number => Number(Number.isNaN(b)) - Number(Number.isNaN(a)) || a - b || 0

function quantile(values: readonly number[], share: number): number {
  if (!(share >= 0 && share <= 1)) return share * Infinity
  const sorted = values.toSorted(ascending)
  const rank = share * (sorted.length - 1)
  const below = Math.floor(rank)
  return sorted[below] * (1 - (rank - below)) + sorted[Math.min(below + 1, sorted.length - 1)] * (rank - below)
}

/** Each takes at least one value. */
export const STATISTICS: Readonly<Record<string, Statistic>> = {
  sum: values => summaryOf(values).sum,
  min: values => summaryOf(values).min,
  max: values => summaryOf(values).max,
  avg: mean,
  count: values => values.length,
  group: () => 1,
  stdvar: variance,
  stddev: values => Math.sqrt(variance(values)),
  quantile,
}

/** These keep some series as they are. The number is the sign that sorts the kept ones to the end. */
export const RANKINGS: Readonly<Record<string, number>> = { topk: 1, bottomk: -1 }

export function bindAggregate({ name, grouping }: AggregateExpression, of: Vector, parameter: Vector | null): Vector {
  const { labels, indices } = distinctOf(of.labels.map(one => groupOf(one, grouping)))
  const members = labels.map((): number[] => [])
  for (const [i, group] of indices.entries()) members[group].push(i)
  const statistic = STATISTICS[name]
  const ranked = (values: Values, count: number): Values => {
    const kept = values.map((): number | null => null)
    for (const group of members) {
      const best = group
        .filter(i => values[i] !== null)
        .sort((i, j) => ascending(RANKINGS[name] * values[j]!, RANKINGS[name] * values[i]!))
      for (const i of best.slice(0, Math.max(0, count))) kept[i] = values[i]
    }
    return kept
  }
  return {
    labels: statistic === undefined ? of.labels : labels,
    at(time) {
      const values = of.at(time)
      const number = parameter?.at(time)[0] ?? 0
      if (statistic === undefined) return ranked(values, number)
      return members.map(group => {
        const present: number[] = []
        for (const i of group) if (values[i] !== null) present.push(values[i])
        return present.length === 0 ? null : statistic(present, number)
      })
    },
  }
}
