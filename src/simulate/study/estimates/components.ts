import type { Estimate } from '../../../results/index.js'
import type { ComponentSummary } from '../../tallies/index.js'
import { componentUnavailability } from './unavailability.js'

/**
 * The unavailability of several parts, with lower ends that hold for all of them at once. A report names the worst part,
 * and chance makes one of several equal parts the worst in every study. Parts of the same kind have the same true
 * value, which the observations of all of them bound. Each interval extends from there to the observed value of the
 * part. The error of the lower ends is divided among different kinds (Bonferroni). The upper ends hold only one at
 * a time, because choosing the worst part favours estimates that are too high. No verdict uses these intervals.
 *
 * @param partsOf all parts in a trial
 * @param kinds equal numbers for similar parts
 * @param count the number of trials, if `trials` are batches
 */
export function unavailabilities<T>(
  trials: readonly T[],
  partsOf: (trial: T) => readonly ComponentSummary[],
  kinds: readonly number[],
  level: number,
  count = trials.length,
): Estimate[] {
  const all = [...new Set(kinds)]
  const strict = 1 - (1 - level) / Math.max(1, all.length)
  const whole = kinds.map(nothing)
  const summed = new Map(all.map(kind => [kind, trials.map(nothing)]))
  for (const [t, trial] of trials.entries()) {
    for (const [p, part] of partsOf(trial).entries()) {
      add(whole[p], part)
      add(summed.get(kinds[p])![t], part)
    }
  }
  const ofKind = new Map(
    all.map(kind => {
      const common = componentUnavailability(summed.get(kind)!, level, count)
      const low = componentUnavailability(summed.get(kind)!, strict, count).low
      return [kind, { ...common, low, method: methodOf(common.method, kinds.filter(other => other === kind).length) }]
    }),
  )
  return whole.map(({ downtime, measured }, p) => {
    const common = ofKind.get(kinds[p])!
    const value = downtime / measured
    return { ...common, value, low: Math.min(value, common.low), high: Math.max(value, common.high) }
  })
}

type Sum = { -readonly [K in keyof ComponentSummary]: ComponentSummary[K] }

const nothing = (): Sum => ({ measured: 0, downtime: 0, failures: 0 })

function add(sum: Sum, { measured, downtime, failures }: ComponentSummary): void {
  sum.measured += measured
  sum.downtime += downtime
  sum.failures += failures
}

const methodOf = (method: string, parts: number): string => (parts === 1 ? method : `${method}, ${parts} equal parts`)
