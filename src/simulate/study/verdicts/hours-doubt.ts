import { sum } from '../../../base/numerics/index.js'
import { type Hours, isOpen, openShare, openTimeUntil, WEEK, YEAR } from '../../../base/units/index.js'
import type { Estimate } from '../../../results/index.js'
import {
  countedYear,
  leastMultiple,
  occurrencesOf,
  rateOf,
  repetitionOf,
  serviceWithHours,
} from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { FOREVER, hasUnevenHours, remembered, type TimedCause, timedCauses } from '../unseen/index.js'
import { widenedByShare } from './rare-draw-doubt.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'
import { horizonOfWhole } from './run-doubt.js'
import { scaledBounds } from './scaled-bounds.js'

/** How much of a recurring cause falls within the hours, for each microsecond of them. */
interface Exposure {
  /** The time that its occurrences cover, and the number of those that cover any. */
  readonly share: number
  readonly rate: number
  /** The number of those that begin within the hours. A failover costs only there. */
  readonly starts: number
}

type ComparedExposure = Pick<TimedCause, 'label' | 'cause'> & Record<'trial' | 'longRun', Exposure>

/** The metrics that add up over the occurrences of a cause. */
const OF_SUMS = ['availability', 'nines', 'downtime', 'degraded', 'outages']
/** A smaller difference is rounding. */
const SAME = 1e-3
/** Other metrics have no bound. They stand if trials are this near to the long run, as for the warning on a horizon. */
const TYPICAL = 0.05
/** The long run is one repetition of a cause and the week, but at most so many occurrences and so long. */
const LONG_RUN = { occurrences: 5000, time: 200 * YEAR }

const exposures = remembered<readonly ComparedExposure[]>()

/**
 * If a share w of the downtime is due to a cause that the long run has g times as much within the hours, the long run
 * has 1 + w (g − 1) times the downtime. A cause of which trials have nothing there may cost all the time that it covers.
 */
export function hoursDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const { plan } = study
  const s = serviceWithHours(plan.scenario, target)
  if (s < 0 || !hasUnevenHours(plan, s)) return null

  // For each cause, how much less or more of it the long run has within the hours.
  const all = exposures(plan, `${s}`, () => compareExposures(plan, s))
  const lacking = all.filter(({ trial, longRun }) => ratios(trial, longRun).includes(Infinity))
  const changes = all
    .filter(one => !lacking.includes(one))
    .map(({ label, cause, trial, longRun }) => {
      const weight = weightOfCause(study, s, cause, target.metric)
      const growths = [0, ...ratios(trial, longRun).map(ratio => weight * (ratio - 1))]
      return { label, less: -Math.min(...growths), more: Math.max(...growths) }
    })

  // The factors on the lower and the upper end.
  const surplus = surplusOfHours(plan, s)
  const less = Math.max(0, 1 - sum(changes.map(one => one.less))) * Math.min(1, surplus)
  const more = (1 + sum(changes.map(one => one.more))) * Math.max(1, surplus)
  const isSum = OF_SUMS.includes(target.metric)
  if (lacking.length === 0 && more - less <= (isSum ? SAME : TYPICAL)) return null

  // Only sums scale with a factor. A length or a percentile can then be anything.
  const [largest] = changes.filter(one => one.less + one.more > 0).sort((a, b) => b.less + b.more - a.less - a.more)
  const lacks = (of: keyof Exposure): number => sum(lacking.map(({ longRun }) => longRun[of]))
  const scaled = isSum ? scaledBounds(target, before, less, more) : { ...before, low: 0, high: FOREVER }
  const bounds =
    !isSum || lacking.length === 0
      ? scaled
      : target.metric === 'outages'
        ? { ...scaled, high: scaled.high + lacks('rate') * countedYear(plan.scenario, s) }
        : widenedByShare(study, target, scaled, lacks('share'))

  const label = (lacking.at(0) ?? largest)?.label
  return {
    ...bounds,
    method: `${before.method}; with what the long run has within the hours`,
    kind: 'horizon',
    why:
      label === undefined
        ? `a trial has other days than the long run; ${horizonOfWhole(study.plan.scenario, WEEK)}`
        : `${label} meets the hours otherwise in the long run; give it a period of whole weeks, and ${horizonOfWhole(study.plan.scenario, WEEK)}`,
  }
}

/** The long run divided by a trial, for the time and for the starts that the long run has at all. */
const ratios = (trial: Exposure, longRun: Exposure): number[] =>
  (['share', 'starts'] as const).flatMap(of => (longRun[of] > 0 ? [longRun[of] / trial[of]] : []))

/** The share of a metric that is due to a cause. It is 1 where that is not recorded. */
function weightOfCause({ plan, trials }: StudyTrials, s: number, id: string, metric: string): number {
  const cause = plan.causes.findIndex(one => one.id === id)
  if (cause < 0 || metric === 'degraded') return 1
  const summaries = summariesOf(trials, s)
  const own = total(summaries, t => t.causes.find(one => one.cause === cause)?.downtime ?? 0)
  if (own === 0) return 0
  return ['availability', 'nines', 'downtime'].includes(metric) ? own / total(summaries, t => t.downtime) : 1
}

/** Where random faults or crews keep to days, a trial of nine days spreads their downtime over too many hours. */
function surplusOfHours({ scenario, sources }: Plan, s: number): number {
  const { services, crews = [], horizon } = scenario
  const hasDays = sources.some(({ begins }) => begins) || crews.some(({ hours, onCall }) => hours ?? onCall)
  const hours = services[s].hours!
  return hasDays ? openTimeUntil(hours, horizon) / (openShare(hours) * horizon) : 1
}

function compareExposures(plan: Plan, s: number): ComparedExposure[] {
  const { services, horizon } = plan.scenario
  const hours = services[s].hours!
  return timedCauses(plan, s).flatMap(({ label, cause, times, recurs, length }) => {
    if (recurs === undefined) return []
    const { from, length: repetition } = repetitionOf(recurs)
    const most = Math.min(LONG_RUN.time, LONG_RUN.occurrences / rateOf(recurs))
    const span = Math.min(leastMultiple(repetition, WEEK), Math.ceil(most / WEEK) * WEEK)
    return {
      label,
      cause,
      trial: exposureAt(times, length, hours, openTimeUntil(hours, horizon)),
      longRun: exposureAt(occurrencesOf(recurs, from + span, from), length, hours, openShare(hours) * span),
    }
  })
}

function exposureAt(times: readonly number[], length: number, hours: Hours, counted: number): Exposure {
  const covered = times.map(time => openTimeUntil(hours, time + length) - openTimeUntil(hours, time))
  return {
    share: sum(covered) / counted,
    rate: covered.filter(time => time > 0).length / counted,
    starts: times.filter(time => isOpen(hours, time)).length / counted,
  }
}
