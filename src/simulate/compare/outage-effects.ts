import { log10, sum } from '../../base/numerics/index.js'
import type { TrialObservation } from '../../base/statistics/decisions/index.js'
import { pooledQuantile } from '../../base/statistics/decisions/index.js'
import { countsFailed, isAbout, isAboutData, traitsOf } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { backupAskedFor } from '../../scenario/index.js'
import { outagePrices } from '../../solve/model/index.js'
import type { Plan } from '../cluster/index.js'
import {
  exposureOf,
  isRare,
  type MetricExposure,
  type MissedCause,
  mayShowLater,
  reachOf,
  weightOf,
} from '../study/index.js'
import { failoversIn, restoresIn } from './data-loss.js'

/** A kind of outage or another fault, by the rates in the scenario. */
export interface OutageEffect {
  readonly label: string
  /** Expected number in a trial. */
  readonly perTrial: number
  /** About what it adds to the metric. Trials without such an outage are wrong by this much. */
  readonly effect: number
  /** True if no formula knows the effect, so that it is anywhere from nothing to this. */
  readonly atMost?: boolean | undefined
  /** True for the part of a fault that the horizon cuts off. No number of trials shows it. */
  readonly cutOff?: boolean | undefined
  /** Why trials lack it, if the reason is not where they end. */
  readonly leftOut?: string | undefined
}

/** The trials of a variant so far, and the metric by them. */
export interface ObservedMetric {
  readonly value: number
  readonly trials: number
  readonly observations: readonly TrialObservation[]
}

/** The faults that affect a metric. Their effect on a quantile follows from the values seen, and is absent without. */
export function outageEffects(plan: Plan, measure: Measure, shown?: ObservedMetric): OutageEffect[] {
  const { scenario } = plan
  if (isAbout(measure.metric, 'cost')) {
    return outagePrices(scenario).flatMap(({ s, price }) => {
      const kinds = outageEffects(plan, { ...measure, metric: 'availability', subject: scenario.services[s].id })
      return kinds.map(kind => ({ ...kind, effect: kind.effect * price }))
    })
  }
  // An outage fails requests, which this mean leaves out. Their share stands beside it.
  if (isAbout(measure.metric, 'latency') && !countsFailed(measure.metric)) return []
  const exposure = exposureOf(plan, measure)
  const { form, quantile, missed } = exposure
  if (isAboutData(measure) && shown?.value === 0 && (form.kind === 'sum' || quantile === 1))
    return [...outageEffects(plan, measure), ...unseenLoss(plan, measure, exposure, shown)]
  // A latency counts failed requests, and so follows the faults behind their share.
  if (countsFailed(measure.metric) && quantile < 1) return []
  if (form.kind === 'values' && quantile < 1) return shown === undefined ? [] : onQuantile(exposure, shown)
  const all = { share: sum(missed.map(one => one.share)), rate: sum(missed.map(one => one.rate * one.events)) }
  return missed.flatMap(cause => {
    const amount = amountOf(exposure, cause, all, traitsOf(measure.metric).unit === 'nines')
    const effect = shown === undefined ? amount : Math.sign(amount) * Math.min(Math.abs(amount), limitOf(cause, shown))
    // A mean may move either way, because a fault without a formula may give one long outage or many short ones.
    const isTwoSided =
      form.kind === 'sum' ? form.eitherWay === true : form.kind === 'mean' && form.of === 'outage' && !cause.exact
    return (isTwoSided ? [effect, -effect] : [effect]).flatMap(one => entryOf(cause, one))
  })

  /** A cause that trials show often enough in part can at most have caused all that they measured. */
  function limitOf(cause: MissedCause, { value, trials }: ObservedMetric): number {
    if (!cause.cutOff || isRare(cause, trials)) return Infinity
    if (traitsOf(measure.metric).unit === 'nines') return log10(1 + cause.growth)
    return cause.growth * Math.abs(value - (form.kind === 'sum' ? (form.ideal?.(exposure.target) ?? 0) : 0))
  }
}

/** Trials without a loss show only that it is rare: three events in so many trials are still possible. */
function unseenLoss(
  plan: Plan,
  measure: Measure,
  exposure: MetricExposure,
  { trials, observations }: ObservedMetric,
): OutageEffect[] {
  if (!mayShowLater(plan, measure)) return []
  const { form, target, missed } = exposure
  const { horizon } = plan.scenario
  const common = missed.filter(cause => !cause.cutOff && !isRare(cause, trials))
  const ofThree = (cause: MissedCause): number =>
    form.kind === 'sum'
      ? (3 * form.adds(cause, target)) / (cause.rate * horizon * trials)
      : (3 * cause.longest) / trials
  const effect = Math.max(3 / sum(observations.map(([, amount]) => amount)), ...common.map(ofThree))
  return [{ label: 'an event that no trial had', perTrial: 1 / trials, effect, atMost: true }]
}

function entryOf({ label, perTrial, exact, cutOff, leftOut }: MissedCause, effect: number): OutageEffect[] {
  if (!Number.isFinite(effect) || effect === 0 || !(cutOff || perTrial > 0)) return []
  return [
    {
      label,
      perTrial,
      effect,
      ...(!exact && { atMost: true }),
      ...(cutOff && { cutOff, ...(leftOut && { leftOut }) }),
    },
  ]
}

/** Without the only kind a logarithm or a mean would be infinite. */
const rest = (part: number, all: number): number => Math.max(0.01, 1 - part / all)

function amountOf(
  { form, target }: MetricExposure,
  cause: MissedCause,
  all: Pick<MissedCause, 'share' | 'rate'>,
  inNines: boolean,
): number {
  const { share, rate, events, exact } = cause
  if (inNines) return log10(rest(share, all.share))
  switch (form.kind) {
    case 'sum':
      return form.adds(cause, target)
    case 'mean':
      if (form.of === 'up') return (1 - 1 / rest(rate * events, all.rate)) / all.rate
      return (all.share - (all.share - share) / rest(rate * events, all.rate)) / all.rate
    case 'values': {
      // The maximum is taken in each trial.
      const { horizon } = target.scenario
      return exact && form.share === undefined
        ? share * horizon
        : Math.min(1, rate * horizon + share) * form.largest(cause, target)
    }
  }
}

/** The faults that trials lack move a quantile together. Each gets its share of that. */
function onQuantile(exposure: MetricExposure, { value, trials, observations }: ObservedMetric): OutageEffect[] {
  const lacking = exposure.missed.filter(cause => cause.cutOff || isRare(cause, trials))
  if (lacking.length === 0) return []
  // With a backup, the faults that trials lack add failovers, and the quantile is at least that of the restores.
  const hasBackup = backupAskedFor(exposure.target.scenario, exposure.target.measure) !== undefined
  const least = hasBackup ? (pooledQuantile(restoresIn(observations), exposure.quantile)?.value ?? 0) : -Infinity
  const sorted = (hasBackup ? failoversIn(observations) : observations)
    .flatMap(trial => trial.flatMap((length, i) => (i % 2 === 0 ? [[length, trial[i + 1]]] : [])))
    .sort(([a], [b]) => a - b)
  const count = sum(sorted.map(([, times]) => times))
  const at = (p: number) => {
    let left = p * count
    const [found] = sorted.find(([, times]) => (left -= times) <= 0) ?? sorted.at(-1) ?? [0]
    return { low: found, high: found }
  }
  const seen = { value, low: value, high: value, trials, counted: true, events: () => count / trials, at }
  const { low, high } = reachOf(exposure, lacking, seen)
  const weights = lacking.map(cause => weightOf(exposure, cause))
  return lacking.flatMap((cause, i) =>
    [low, high].flatMap(end =>
      entryOf({ ...cause, exact: false }, ((Math.max(end, least) - value) * weights[i]) / sum(weights)),
    ),
  )
}
