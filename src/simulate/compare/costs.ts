/**
 * The monthly cost of each variant: its running cost plus the cost of its outages.
 *
 * The price of a service is the cost of a whole month of downtime, so outages cost price · unavailability. A variant is
 * `unbeaten` if it is on the Pareto front: no other is as cheap to run and as good in the metric, and better in either.
 */
import { type Estimate, isAbout, type VariantCost } from '../../results/index.js'
import { countedYear, type Measure } from '../../scenario/index.js'
import { outagePrices } from '../../solve/model/index.js'
import type { ComparisonDesign } from './design.js'
import { TOTAL_COST } from './measures.js'
import { pairsAmong, pairwiseTest } from './ranking.js'

/** The cost of a month in which the main service is down, if all variants price only that and alike; otherwise null. */
function onlyPriceOf({ runs, by, availability }: ComparisonDesign): number | null {
  const prices = runs.map(({ scenario }) => {
    const [first, second] = outagePrices(scenario)
    return first && !second && scenario.services[first.s].id === availability?.subject ? first.price : null
  })
  return !isAbout(by.metric, 'cost') && prices.every(price => price === prices[0]) ? prices[0] : null
}

/** Running costs that differ by less than this share count as equal. */
const SAME_COST = 0.01

/**
 * The difference in the metric whose outages cost as much as the smallest step between the running costs of variants:
 * step / price as an unavailability, times a year for `downtime`. Null for other metrics, without a price, or if two
 * variants cost about the same.
 */
export function breakEvenOf({ runs, by: { metric, subject } }: ComparisonDesign): number | null {
  const [{ scenario }] = runs
  const priced = outagePrices(scenario).find(({ s }) => scenario.services[s].id === subject)
  if (runs.some(({ cost }) => cost === null)) return null
  if (priced === undefined || (metric !== 'availability' && metric !== 'downtime')) return null
  const costs = runs.map(({ cost }) => cost!.running).sort((a, b) => a - b)
  const steps = costs.slice(1).map((cost, i) => cost - costs[i])
  if (steps.length === 0 || steps.some((step, i) => step <= SAME_COST * costs[i])) return null
  return (Math.min(...steps) / priced.price) * (metric === 'downtime' ? countedYear(scenario, priced.s) : 1)
}

/**
 * With one price, the cost of outages follows from the availability. That may have side runs, which a sum of costs lacks.
 *
 * @param reference the variant to which differences refer, or null
 */
export function costsOf(
  design: ComparisonDesign,
  estimatesOf: (measure: Measure | null) => readonly (Estimate | null)[],
  reference: number | null,
): (VariantCost | null)[] {
  const { runs, rules, by, availability } = design
  if (runs.some(({ cost }) => cost === null)) return runs.map(() => null)
  const running = runs.map(({ cost }) => cost!.running)
  const metric = estimatesOf(isAbout(by.metric, 'cost') ? availability : by)
  const dominates = (a: number, b: number): boolean => {
    const extraCost = running[a] - running[b]
    const worseBy = rules.sign * ((metric[a]?.value ?? Number.NaN) - (metric[b]?.value ?? Number.NaN))
    return extraCost <= 0 && worseBy <= 0 && extraCost + worseBy < 0
  }
  const price = onlyPriceOf(design)
  const measure = price === null ? TOTAL_COST : availability!
  const inMoney = (amount: number, fixed: number): number => (price === null ? amount : fixed + price * amount)
  const differenceOf = (v: number, other: number): Pick<VariantCost, 'difference'> => {
    const test = pairwiseTest(runs[v].evidence(measure), runs[other].evidence(measure), pairsAmong(runs.length), rules)
    if (test === null) return {}
    const { estimate } = test
    const [low, value, high] = [estimate.low, estimate.value, estimate.high].map(end =>
      inMoney(end, running[v] - running[other]),
    )
    return { difference: { ...estimate, low, value, high } }
  }
  return estimatesOf(measure).map((estimate, v) => ({
    ...runs[v].cost!,
    total: estimate && inMoney(estimate.value, running[v]),
    unbeaten: !runs.some((_, rival) => dominates(rival, v)),
    ...(reference !== null && reference !== v && differenceOf(v, reference)),
  }))
}
