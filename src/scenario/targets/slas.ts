/** Targets that count months or minutes, as service level agreements do. */

import { MINUTE, SECOND } from '../../base/units/index.js'
import { isAbout, withMetric } from '../../results/index.js'
import type { Expectation, Measure, Scenario, Workload } from '../scenario.js'
import { hasSlowPhases } from '../traffic/phases.js'
import { periodOf } from './metrics.js'

/** A service or a workload. They may have the same name. */
export type SlaSubject = Pick<Measure, 'subject' | 'ofWorkload'>

/** What a month or year may have at most: a share of failed requests or, with `errorShare`, of bad minutes. */
export interface SlaObjective {
  readonly errorShare?: number
  readonly allowed: number
}

type Targets = Pick<Scenario, 'expectations' | 'differences' | 'compared'>

const isOn = (measure: SlaSubject, { subject, ofWorkload }: SlaSubject): boolean =>
  measure.subject === subject && measure.ofWorkload === ofWorkload

/** Whether a trial has to count for this metric. The downtime of services is counted by month in any case. */
export const needsCounting = ({ metric, ofWorkload }: Measure): boolean =>
  isAbout(metric, 'minutes') || (ofWorkload === true && periodOf(metric) !== null)

/** The metrics for which trials count months or minutes. */
const slaMeasures = ({ expectations, differences = [], compared = [] }: Targets): Measure[] =>
  [...expectations, ...differences, ...compared].filter(needsCounting)

/** The thresholds of a subject's bad minutes, ascending; null if neither its minutes nor its months are counted. */
export function errorSharesOf(scenario: Targets, of: SlaSubject): number[] | null {
  const own = slaMeasures(scenario).filter(measure => isOn(measure, of))
  return own.length === 0 ? null : [...new Set(own.flatMap(({ errorShare }) => errorShare ?? []))].sort((a, b) => a - b)
}

/** The strictest target on a subject's availability, or with `errorShare` on its good minutes; null without one. */
export function allowedShare({ expectations }: Targets, of: SlaSubject, errorShare?: number): number | null {
  const availability = of.ofWorkload ? 'request-availability' : 'availability'
  const targets =
    errorShare === undefined
      ? withMetric(expectations, availability, of.subject).filter(one => !one.unplanned)
      : expectations.filter(one => one.errorShare === errorShare && isOn(one, of))
  const allowed = targets.filter(({ op }) => op.startsWith('>')).map(({ threshold }) => threshold)
  return allowed.length === 0 ? null : Math.min(...allowed)
}

/** The targets that a broken month misses: that on availability if there is one, or else any of those on good minutes. */
export function objectivesOf(scenario: Targets, of: SlaSubject): SlaObjective[] {
  const whole = allowedShare(scenario, of)
  if (whole !== null) return [{ allowed: whole }]
  return (errorSharesOf(scenario, of) ?? []).flatMap(errorShare => {
    const allowed = allowedShare(scenario, of, errorShare)
    return allowed === null ? [] : [{ errorShare, allowed }]
  })
}

/** Whether months and years of this subject have a target that they can miss. */
export const hasObjective = (scenario: Targets, of: SlaSubject): boolean =>
  objectivesOf(scenario, of).length > 0 ||
  (!of.ofWorkload && withMetric(scenario.expectations, 'availability', of.subject).some(one => !one.unplanned))

/** Phases that are on average longer than this make minutes differ in their load. */
const LONGEST_PHASE = 10 * SECOND

/** Why the months and minutes of a workload cannot be drawn from a sample, or null. */
function whyNotDrawn({ caller, arrivals }: Workload, hasMinutes: boolean): string | null {
  if (caller !== undefined) return 'months and minutes of calls need every request'
  if (arrivals?.kind === 'phases' && arrivals.phases.some(({ mean }) => mean > LONGEST_PHASE))
    return 'with phases of more than 10s, its months and minutes need every request'
  if (arrivals?.kind !== 'profile' || !hasMinutes) return null
  const isWhole = [arrivals.period, ...arrivals.pieces.map(({ at }) => at)].every(time => time % MINUTE === 0)
  return isWhole ? null : 'its load changes within a minute, so its bad minutes need every request'
}

/** The workloads whose months or minutes sampled traffic does not support, with the reasons. */
export const unsampledSlas = (scenario: Scenario): { readonly of: string; readonly why: string }[] =>
  scenario.workloads.flatMap(workload => {
    const errorShares = errorSharesOf(scenario, { subject: workload.id, ofWorkload: true })
    if (errorShares === null) return []
    const other = scenario.workloads.find(hasSlowPhases)
    const why =
      whyNotDrawn(workload, errorShares.length > 0) ??
      (other && `beside the rare phases of ${other.id}, its months and minutes need every request`)
    return why === undefined ? [] : [{ of: workload.id, why }]
  })

/** Where one failure often makes a minute bad: the shares of failed requests that would use up targets on good minutes. */
export const sharesForMinutes = (expectations: readonly Expectation[], workloads: readonly Workload[]): number[] =>
  expectations.flatMap(({ subject, ofWorkload, errorShare, threshold }) => {
    if (!ofWorkload || errorShare === undefined || threshold === 0) return []
    const inMinute = ((workloads.find(({ id }) => id === subject)?.rate ?? Infinity) * MINUTE) / SECOND
    return inMinute * errorShare < 1.5 ? [threshold / Math.max(1, Math.min(inMinute, 1 / errorShare))] : []
  })
