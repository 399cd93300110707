/** Which other targets of a file each judge protects from a change. Advice names all the rest, and ticks nothing beside them. */
import { isAbout, type MetricName } from '../../results/index.js'
import type { Expectation, Scenario } from '../../scenario/index.js'
import { findGaps, hasUnmodelledFault } from '../model/index.js'

export type JudgeKind = 'formulas' | 'trials'

const BOTH = ['formulas', 'trials'] as const
const TRIALS = ['trials'] as const

/** A new metric does not compile without an entry. The trials of advice have no requests, and keep only their longest outage. */
const CHECKED_BY: Readonly<Record<MetricName, readonly JudgeKind[]>> = {
  availability: BOTH,
  nines: BOTH,
  downtime: BOTH,
  // `isSafe` refuses a further soft dependency, and a change that ends a guarantee on data.
  degraded: BOTH,
  durability: BOTH,
  outages: TRIALS,
  'longest-outage': TRIALS,
  'mean-outage': TRIALS,
  'mean-up': TRIALS,
  failover: TRIALS,
  'two-at-once': TRIALS,
  'lost-writes': TRIALS,
  'data-loss': [],
  'first-outage': [],
  reliability: [],
  'outage-length': [],
  conflicts: [],
  'stale-reads': [],
  'months-broken': [],
  'years-broken': [],
  'shards-down': [],
  'request-availability': [],
  'good-minutes': [],
  goodput: [],
  imbalance: [],
  latency: [],
  detection: [],
  'false-suspicions': [],
  'time-to-decide': [],
}

/**
 * The targets that a change for service `s` could break unnoticed, as `metric(subject)`.
 *
 * @param judge null if no change was tried
 */
export function uncheckedTargets({ expectations, services }: Scenario, s: number, judge: JudgeKind | null): string[] {
  const ids = new Set(services.map(({ id }) => id))
  const isChecked = ({ metric, subject, unplanned }: Expectation): boolean => {
    if (unplanned || !ids.has(subject)) return false
    if (judge !== null) return CHECKED_BY[metric as MetricName].includes(judge)
    return subject === services[s].id && ['availability', 'nines', 'downtime'].includes(metric)
  }
  const textOf = ({ metric, subject, unplanned }: Expectation): string =>
    `${metric}(${subject}${unplanned ? ', unplanned' : ''})`
  return [...new Set(expectations.filter(target => !isChecked(target)).map(textOf))]
}

/** Whether advice on the data of service `s` may tick a change. It knows only such targets, and those on downtime. */
export function mayTickForData(scenario: Scenario, s: number, metric: 'lost-writes' | 'durability'): boolean {
  const measure = { metric, subject: scenario.services[s].id, quantile: 0 }
  const areChecked = scenario.expectations.every(target => isAbout(target.metric, 'uptime', 'lost-data', 'durability'))
  return areChecked && !hasUnmodelledFault(scenario, s) && findGaps(scenario, measure).length === 0
}
