/** Whether a change that lowers the downtime of one service works against another target of the file. */
import { sum } from '../../../base/numerics/index.js'
import { type ExpectationResult, limitsLosses } from '../../../results/index.js'
import { countedUntil, countedYear, type Expectation, type Scenario } from '../../../scenario/index.js'
import { downtimeTarget } from '../../../solve/advice/index.js'
import type { Kept, Trials } from './paired-trials.js'

/** A figure is worse if it grows by this factor. */
const WORSE = 1.05

const totalOf = (trials: readonly Kept[], field: 'downtime' | 'dual' | 'outages'): number =>
  sum(trials.map(trial => trial[field]))

const quantileOf = (values: readonly number[], p: number): number =>
  values.toSorted((a, b) => a - b)[Math.ceil(p * values.length) - 1] ?? 0

/** The figure of a target on outages or failovers; null for other targets. */
function figureOf(
  { metric, quantile }: Expectation,
  trials: readonly Kept[],
  scenario: Scenario,
  s: number,
): number | null {
  const time = trials.length * countedUntil(scenario.services[s], scenario.horizon)
  const outages = totalOf(trials, 'outages')
  switch (metric) {
    case 'outages':
      return (outages * countedYear(scenario, s)) / time
    case 'mean-up':
      return (time - totalOf(trials, 'downtime')) / outages
    case 'mean-outage':
      return outages && totalOf(trials, 'downtime') / outages
    case 'longest-outage':
      return Math.max(...trials.map(({ longest }) => longest))
    case 'failover': {
      const ended = trials.flatMap(({ failovers }) => failovers)
      // A slow failover is often overtaken by the repair, and would have taken at least as long as that wait.
      const waits = [...ended, ...trials.flatMap(({ failoversCutShort = [] }) => failoversCutShort)]
      return Math.max(quantileOf(ended, quantile), quantileOf(waits, quantile))
    }
    default:
      return null
  }
}

/** The targets that limit the lost writes of one service. */
export const lossTargetsOf = <T extends Pick<ExpectationResult, 'metric' | 'subject' | 'op'>>(
  targets: readonly T[],
  id: string,
): T[] => targets.filter(target => target.subject === id && limitsLosses(target))

/** What the trials of a design have kept of all services. */
type KeptTrials = Pick<Trials, 'all' | 'lost'>

/** Whether a figure gets worse and misses its target, or more of what a target limits is lost or split. */
export function harms(after: KeptTrials, before: KeptTrials, scenario: Scenario, s: number): boolean {
  const count = Math.min(after.all.length, before.all.length)
  const grows = (pick: (trials: KeptTrials) => number): boolean => pick(after) > WORSE * pick(before)
  return scenario.expectations.some(target => {
    const other = scenario.services.findIndex(({ id }) => id === target.subject)
    if (other < 0) return false
    const own = ({ all }: KeptTrials): Kept[] => all.slice(0, count).map(trial => trial[other])
    if (limitsLosses(target)) return grows(({ lost }) => sum(lost.slice(0, count).map(trial => trial[other])))
    if (target.metric === 'two-at-once') return grows(trials => totalOf(own(trials), 'dual'))
    const [now, then] = [after, before].map(trials => figureOf(target, own(trials), scenario, other))
    if (now !== null && then !== null) {
      return target.op.startsWith('<')
        ? now > Math.max(target.threshold, WORSE * then)
        : now < Math.min(target.threshold, then / WORSE)
    }
    const downIn = (trials: KeptTrials): number =>
      totalOf(own(trials), 'downtime') / count / countedUntil(scenario.services[other], scenario.horizon)
    return other !== s && downtimeTarget(scenario, other)?.isMetBy(downIn(after)) === false && grows(downIn)
  })
}
