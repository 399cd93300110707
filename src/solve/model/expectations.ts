import {
  areWide,
  asWritten,
  decide,
  isAbout,
  isAboutFirstOutage,
  largestValueOf,
  type SolvedExpectation,
  type SolvedService,
  traitsOf,
  type Unit,
  unplannedMark,
  type Verdict,
  worst,
} from '../../results/index.js'
import {
  cutsOfNeededLinks,
  dependsOnUnrepaired,
  type Expectation,
  type Measure,
  metrics,
  periodOf,
  type Scenario,
  serviceWithHours,
} from '../../scenario/index.js'
import { assertBounds } from './bounded-estimate.js'
import { type BoundedEstimate, exactly, serviceBounds } from './bounds.js'
import { hasKnownOverlaps } from './calendar/periodic.js'
import { consistencyFor } from './consistency/targets.js'
import { lossBounds } from './durability/figures.js'
import { overlapsWithDown } from './failover/member-shares.js'
import { overPageDelays } from './failover/page-delays.js'
import { findGaps, openByGaps, whyOpenByFormula } from './gaps/gaps.js'
import type { Model } from './model.js'
import { besideFirstOutage, firstOutageFor, periodsBrokenFor } from './over-time/targets.js'
import { presetDoubt } from './preset-limits.js'
import { lacksEventsForLosses, lossFor } from './replication/losses.js'
import { shardsDownBounds } from './shards-down.js'
import { shareOfTimeFor } from './share-of-time.js'
import { tieBehind } from './ties/ties.js'
import type { UnplannedModel } from './unplanned.js'

/** Checks the promises of the file as far as formulas allow. */
export function judged(
  model: Model,
  services: readonly SolvedService[],
  unplanned: UnplannedModel | null = null,
): SolvedExpectation[] {
  return model.scenario.expectations.map(expectation => {
    const { text, name, metric, subject, op, threshold } = expectation
    const unit = metrics.find(known => known.name === metric)?.unit ?? 'count'
    const known = solveTarget((expectation.unplanned && unplanned) || model, services, expectation)
    const base = {
      text,
      name,
      verdict: 'not-solved',
      metric,
      subject,
      op,
      threshold,
      unit,
      ...unplannedMark(expectation),
    } as const
    const withoutFigure = (verdict: SolvedExpectation['verdict'], why: string): SolvedExpectation => ({
      ...base,
      verdict,
      observed: null,
      low: null,
      high: null,
      why,
      asWritten: asWritten(unit, op, threshold, { value: null, low: null, high: null }),
    })
    const s = services.findIndex(({ id }) => id === subject)
    const tie = s < 0 ? null : tieBehind(model.scenario, s)
    if (typeof known === 'string' || 'incomplete' in known) {
      if (typeof known === 'string') return withoutFigure('not-solved', known)
      return tie === null ? withoutFigure('not-solved', known.incomplete) : withoutFigure('unknown', whyUnbounded(tie))
    }
    assertBounds(known, largestValueOf(metric))
    const found = held(known, op, threshold, unit, metric === 'durability' ? null : tie)
    if (needsLongRun(expectation, found.verdict) && dependsOnUnrepaired(model.scenario, expectation))
      return withoutFigure('unknown', NO_LONG_RUN)
    const bounds = { low: known.low, high: known.high ?? Infinity }
    const doubt = presetDoubt(model.scenario, expectation, bounds)
    const isDoubted = doubt !== null && decide({ unit, op, threshold }, { formula: doubt }).verdict !== found.verdict
    const { verdict, why } = isDoubted ? { verdict: 'unknown' as const, why: doubt.why } : found
    const { observed, low, high } = known
    const worse = traitsOf(metric).higherIsBetter ? bounds.low : bounds.high
    const figure = { value: areWide(bounds.low, bounds.high) ? worse : observed, ...(doubt ?? bounds) }
    const open =
      verdict === 'pass' ? openByGaps(model.scenario, expectation, figure, findGaps(model.scenario, expectation)) : null
    const beside = isAboutFirstOutage(expectation) && besideFirstOutage(model, s, expectation)
    return {
      ...base,
      verdict,
      observed,
      low,
      high,
      why,
      asWritten: asWritten(unit, op, threshold, { value: observed, low, high }),
      ...beside,
      ...(open !== null && {
        verdict: 'unknown',
        withdrawn: 'pass',
        why: whyOpenByFormula(model.scenario, expectation, open),
      }),
    }
  })
}

const NO_LONG_RUN = 'formulas give the long run, in which a part without repair has failed; use `nines run`'

/**
 * Whether a verdict rests on the long run. The first outage and the first loss are those of a new system. And a new
 * system is up no less than one whose unrepaired parts have all failed, so a target that even this one meets is met.
 */
function needsLongRun(target: Expectation, verdict: Verdict): boolean {
  if (isAboutFirstOutage(target) || target.metric === 'durability') return false
  const isShareOfTime = ['availability', 'nines', 'downtime'].includes(target.metric)
  return !(isShareOfTime && verdict === 'pass' && target.op.startsWith(target.metric === 'downtime' ? '<' : '>'))
}

/** The worst verdict. A target without a formula is not met. */
export const overall = (expectations: readonly SolvedExpectation[]): Verdict =>
  worst(expectations.map(({ verdict }) => (verdict === 'not-solved' ? 'unknown' : verdict)))

function solveTarget(model: Model, services: readonly SolvedService[], expectation: Expectation): Known {
  const { metric, subject } = expectation
  const s = services.findIndex(({ id }) => id === subject)
  const bounded = <T extends BoundedEstimate | string>(of: (one: Model) => T) => overPageDelays(model, of(model), of)

  // Metrics with a method of their own.
  if (!hasFormulaWithinHours(model.scenario, expectation)) return NO_FORMULA
  if (isAboutFirstOutage(expectation)) return bounded(one => firstOutageFor(one, s, expectation))
  if (metric === 'durability') return lossBounds(model, s)
  const period = periodOf(metric)
  if (period !== null && !expectation.ofWorkload)
    return model.excluded(s).value > 0 ? NO_FORMULA : bounded(one => periodsBrokenFor(one, s, period))
  const lost = lossFor(model, s, expectation) ?? consistencyFor(model, expectation)
  if (typeof lost === 'string' && isAbout(metric, 'lost-data') && lacksEventsForLosses(model, s))
    return { incomplete: lost }
  if (lost !== null) return lost

  // All others follow from the shares of time of a fault tree.
  if (!solvable.has(metric)) return NO_FORMULA
  if (metric === 'shards-down') return bounded(one => shardsDownBounds(one, s))
  const ofTime = shareOfTimeFor(model, expectation)
  if (ofTime !== null) return ofTime
  if (s < 0 || model.excluded(s).value > 0) return NO_FORMULA
  if (metric === 'degraded') return ofDegraded(model, services, s)
  return ofOutages(model, services[s], s, metric, serviceBounds(model, s))
}

/** Metrics that follow from shares of time and rates of outages. */
export const solvable: ReadonlySet<string> = new Set([
  ...['availability', 'nines', 'downtime', 'degraded', 'shards-down'],
  ...['outages', 'mean-outage', 'mean-up'],
])

/** Within the hours of a service, formulas know shares of time. Nights join and shorten its outages. */
export const hasFormulaWithinHours = (scenario: Scenario, measure: Measure): boolean =>
  serviceWithHours(scenario, measure) < 0 || isAbout(measure.metric, 'uptime', 'partial')

const NO_FORMULA = 'there is no formula; use `nines run`'

const isComplete = ({ leftOut, failover, total, unavailability }: SolvedService): boolean =>
  leftOut.length === 0 && failover === null && total === unavailability

/** A figure, or why there is none. `incomplete` has that reason if the formulas omit events. */
type Known = BoundedEstimate | string | { readonly incomplete: string }

const INCOMPLETE: Known = { incomplete: 'failovers and other omitted events cause outages too; use `nines run`' }

function ofDegraded(model: Model, services: readonly SolvedService[], s: number): Known {
  const { degraded } = services[s]
  if (degraded === null) return 'it has no soft dependency'
  if (!services.every(isComplete) || cutsOfNeededLinks(model.scenario, s, 'soft').length > 0) return INCOMPLETE
  const soft = model.scenario.services[s].dependsOn.filter(({ kind }) => kind === 'soft')
  const each = soft.map(({ service }) => serviceBounds(model, service))
  const low = degraded - each.reduce((sum, u) => sum + (u.observed - u.low), 0)
  const high = degraded + each.reduce((sum, u) => sum + ((u.high ?? 1) - u.observed), 0)
  const because = each.find(u => u.because !== '')?.because ?? ''
  return { observed: degraded, low: Math.max(0, low), high: Math.min(1, high), because }
}

/** The number and the length of outages are taken to be as uncertain as the unavailability `u`. */
function ofOutages(model: Model, service: SolvedService, s: number, metric: string, u: BoundedEstimate): Known {
  const { outages } = service
  if (!isComplete(service)) return INCOMPLETE
  if (outages === null) return metric === 'outages' ? exactly(0) : 'it never fails'
  const overlaps = overlapsWithDown(model, s)
  if (overlaps === null) return `${OF_DOWN_MEMBERS} count too; use \`nines run\``
  const { perYear, meanUp, meanOutage } = outages
  if (!hasKnownOverlaps(model, model.ask(model.structure.serviceDown(s)))) {
    const observed = metric === 'outages' ? perYear : metric === 'mean-up' ? meanUp : meanOutage
    return { observed, low: 0, high: null, because: 'the times of periodic faults' }
  }
  const cycle = meanUp + meanOutage
  const fewer = Math.max(0, 1 - overlaps.rate * cycle)
  const oftener = 1 + overlaps.rate * cycle
  const less = u.low / u.observed
  const more = (u.high ?? 1) / u.observed
  const because = u.because || (overlaps.share > 0 ? OF_DOWN_MEMBERS : '')
  const scaled = (observed: number, low: number, high: number): BoundedEstimate =>
    because === ''
      ? exactly(observed)
      : { because, observed, low: observed * low, high: high < Infinity ? observed * high : null }
  if (metric === 'outages') return scaled(perYear, less * fewer, more * oftener)
  const miscounted = overlaps.share * cycle
  if (metric === 'mean-up') return scaled(meanUp, 1 / (more * oftener), (1 + miscounted / meanUp) / (less * fewer))
  // The distribution of waits may move the downtime and the number of outages in opposite directions.
  const [shorter, longer] = service.range === undefined ? [less, more] : [less / more, more / less]
  return scaled(meanOutage, (shorter * Math.max(0, 1 - miscounted / meanOutage)) / oftener, longer / fewer)
}

const OF_DOWN_MEMBERS = 'partial outages of members that are down'

const whyUnbounded = (tie: string): string => `${tie}; formulas cannot bound that, so use \`nines run\``

function held(
  { low, high, because }: BoundedEstimate,
  op: Expectation['op'],
  threshold: number,
  unit: Unit,
  tie: string | null,
): { readonly verdict: Verdict; readonly why: string } {
  const { verdict } = decide(
    { unit, op, threshold },
    { formula: { low, high: high ?? (unit === 'share' ? 1 : Infinity) } },
  )
  if (verdict === 'unknown' && tie !== null) return { verdict, why: whyUnbounded(tie) }
  if (verdict === 'unknown') return { verdict, why: `${because} decide; use \`nines run\`` }
  const exact = low === high
  if (verdict === 'pass') return { verdict, why: exact ? 'exact' : `also with the margin for ${because}` }
  return { verdict, why: exact ? 'exact' : `even with the margin for ${because}` }
}
