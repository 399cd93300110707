/** The key figures of a run, and the remarks that stand below them. */

import {
  type ExpectationResult,
  isAbout,
  isAboutData,
  type RunResult,
  type ServiceResult,
  type WorkloadResult,
} from '../../index.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { observed } from '../format/expectation.js'
import { firstOutageLines } from '../format/first-outage.js'
import { atLeast, availabilityInterval, counted, duration, durationValue, grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { countedPeriod } from '../format/service-hours.js'
import { shardsText } from '../format/shards.js'
import { subjectOf } from '../run/answer.js'
import { breakerLines } from '../run/breaker-facts.js'
import { isReplicated } from '../run/data-facts.js'
import { downtimeIn } from '../run/facts.js'
import { countPeriodOf, requestBudgetText } from '../run/request-counts.js'
import { retryLines } from '../run/retry-facts.js'
import { slaLines } from '../run/sla-facts.js'
import { linesWithSubjects, scopeOfRun } from '../run/verdict-scope.js'
import { warningLines } from '../run/warning-facts.js'
import { allowedFor, budgetOf, budgetUseText } from './error-budget.js'
import { measureOf, type RunSubjects } from './run-subjects.js'
import { type Tile, tiles, withRemarkAsNote } from './tiles.js'

type Tiles = (Tile | false)[]

const TITLES: { readonly [metric: string]: string } = {
  availability: 'Availability',
  'request-availability': 'Requests answered in time',
}

/** The figure of the first target comes first. The others describe its service or workload, and do not repeat it. */
export function tilesOfRun(subjects: RunSubjects): Content {
  const { result, targets, services, workloads, isAboutRequests } = subjects
  if (result.trials.done === 0) return null
  const target = targets.at(0)
  const others = isAboutRequests
    ? workloadTiles(workloads[0], target, subjects.result)
    : services.slice(0, 1).flatMap(service => serviceTiles(service, subjects))
  return tiles([target !== undefined && targetTile(target, subjects), ...others])
}

function targetTile(target: ExpectationResult, { services: [service], result }: RunSubjects): Tile {
  const label = TITLES[target.metric] ?? named(measureOf(target))
  // Where a formula gives the figure of the service, the rest of the page has that one, and not that of the trials.
  const isOfFormula = target.metric === 'availability' && subjectOf(target, result) === service && 'formula' in service
  const text = isOfFormula
    ? `${availabilityInterval(service.unavailability, target.threshold)} (exact formula)`
    : observed(target)
  return { label, ...withRemarkAsNote(text), verdict: target.verdict }
}

function serviceTiles(service: ServiceResult, subjects: RunSubjects): Tiles {
  const { result, targets, period } = subjects
  const { id, unavailability: u, months, failover, outages } = service
  const isFirst = (metric: string): boolean => targets[0]?.metric === metric && targets[0].subject === id
  // Figures for a month or a year would depend on the length of a trial.
  if (service.withoutRepair) return []
  const availability =
    u.value === 0 && u.high > 0 ? noOutageText(service) : availabilityInterval(u, service.budget?.objective)
  const downtime = downtimeIn(service, period)
  return [
    !isFirst('availability') && !result.scripted && { label: 'Availability', ...withRemarkAsNote(availability) },
    !isFirst('downtime') && {
      label: `Downtime ${period.text}`,
      value: u.value === 0 ? 'none' : durationValue(downtime),
      note: budgetUseText(downtime.value, budgetOf(allowedFor(service, result), countedPeriod(service, period))),
    },
    !isFirst('outages') && outagesTile(service, subjects),
    months !== null &&
      !isFirst('months-broken') && {
        label: 'Months over budget',
        value: percent(months.broken, months.total),
        note: `${grouped(months.broken)} of ${counted(months.total, 'simulated month')}`,
      },
    failover !== null &&
      !isFirst('failover') && {
        label: 'Median failover',
        value: duration(failover.p50),
        note: `from ${counted(failover.count, 'simulated failover')}`,
      },
    outages.longest !== null &&
      !isFirst('longest-outage') && {
        label: 'Longest outage',
        value: duration(outages.longest.length),
        note: `in ${counted(result.trials.done, 'trial')} of ${duration(result.scenario.horizon)}`,
      },
  ]
}

const noOutageText = ({ weakBound, unavailability }: ServiceResult): string =>
  weakBound ? 'no outage seen' : `≥ ${atLeast(unavailability.high)} (a lower bound, because no trial had an outage)`

function outagesTile({ outages, measured, forcing, hours }: ServiceResult, { result, period }: RunSubjects): Tile {
  if (forcing !== undefined) {
    const note = `an outage lasts ${duration(forcing.meanOutage)} on average`
    return { label: 'Outages', value: frequencyText(forcing.outagesPerYear.value, 'year'), note }
  }
  const { count, lengths } = outages
  const trials = `${counted(result.trials.done, 'trial')} of ${duration(result.scenario.horizon)}`
  if (count === 0) return { label: 'Outages', value: 'none seen', note: `in ${trials}` }
  const { length, year } = countedPeriod({ hours }, period)
  const rate = (count * (period.isTrial ? length : year)) / measured
  const note =
    count < FEW_OUTAGES || lengths === null
      ? `from only ${counted(count, 'outage')} in ${trials}`
      : `the median outage lasts ${duration(lengths.p50)}`
  return { label: 'Outages', value: frequencyText(rate, period.isTrial ? 'trial' : 'year'), note }
}

/** The frequency and the lengths of fewer outages may be chance, so the reader needs their number. */
const FEW_OUTAGES = 5

/** `13 a year`, or `1 in 4.5 years`. */
function frequencyText(rate: number, unit: string): string {
  if (rate === 0) return 'none'
  const rounded = (x: number): string => grouped(x >= 10 && x < 1000 ? Math.round(x) : Number(x.toPrecision(2)))
  return rate < 0.95 ? `1 in ${rounded(1 / rate)} ${unit}s` : `${rounded(rate)} a ${unit}`
}

function workloadTiles(workload: WorkloadResult, target: ExpectationResult | undefined, result: RunResult): Tiles {
  const period = countPeriodOf(result)
  const budget = workload.failed > 0 ? requestBudgetText(workload, target, result) : ''
  const { unavailability: u, requests, failed, errors, latency } = workload
  const [commonest] = errors.toSorted((a, b) => b.count - a.count)
  const answered = u.value === 0 ? 'all' : availabilityInterval(u)
  const kind = failed > 0 && commonest !== undefined && html`; the commonest error is ${named(commonest.kind)}`
  const percentiles = (['p50', 'p99'] as const).filter(
    name => target?.metric !== 'latency' || !measureOf(target).endsWith(`${name})`),
  )
  return [
    target?.metric !== 'request-availability' && {
      label: TITLES['request-availability'],
      ...withRemarkAsNote(answered),
    },
    {
      label: `Failed requests in ${period.text}`,
      value: period.mean(failed),
      note: [budget || `of ${period.counted(requests, 'request')}`, kind],
    },
    ...percentiles.map(
      name =>
        latency !== null && {
          label: `Latency, ${name}`,
          value: duration(latency[name]),
          note: 'of successful requests',
        },
    ),
  ]
}

/**
 * The lines of the text report that no tile replaces. Undefined for a target on data, whose lines all stay, because the
 * tiles have only the figures of downtime and of requests.
 */
export function remarksOfRun(subjects: RunSubjects): string[] | undefined {
  const { result, targets, period, workloads, services, isAboutRequests } = subjects
  const target = targets.at(0)
  const service = services.at(0)
  const isOfCopies = isAboutData(target) && service !== undefined && isReplicated(service)
  if (isOfCopies || isAbout(target?.metric, 'durability')) return undefined
  const scope = linesWithSubjects(scopeOfRun(result), target)
  if (isAboutRequests) {
    return [
      ...slaLines(workloads[0], target, result),
      ...retryLines(workloads[0], result),
      ...breakerLines(workloads[0], result),
      ...scope,
    ]
  }
  if (service === undefined) return undefined
  return [
    ...(target === undefined ? [] : firstOutageLines(target)),
    ...slaLines(service, target, result),
    ...warningLines(service, period),
    ...(service.shardsDown?.value ? [shardsText(service.shardsDown.value, period)] : []),
    ...scope,
  ]
}
