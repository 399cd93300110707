import { type Calendar, formatDuration, formatNines, printAvailability, yearLength } from '../../../base/units/index.js'
import {
  type DetectionResult,
  type Estimate,
  type PeriodsBroken,
  type RunResult,
  type ScenarioSummary,
  type ServiceResult,
  type WorkloadResult,
  withMetric,
} from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { fitForYears } from '../format/data-loss.js'
import { simulatedTime } from '../format/duration-text.js'
import { phasesText, quantileText, TIME_SPENT } from '../format/durations.js'
import {
  atLeast,
  availabilityInterval,
  counted,
  duration,
  durationInterval,
  grouped,
  shareInterval,
} from '../format/numbers.js'
import { levelText, percent, shareText } from '../format/percent-text.js'
import { countedPeriod, shareCounted } from '../format/service-hours.js'
import { momentCommand, traceCommand } from '../format/trace-command.js'
import { failoverFacts } from './failover-facts.js'
import { forcingFacts } from './forcing-facts.js'
import { maintenanceFacts, neverDownText } from './maintenance.js'
import type { CountPeriod } from './request-counts.js'
import { warningFacts } from './warning-facts.js'

/** The one period of a report's downtimes. */
export interface ReportPeriod {
  /** `a month` */
  readonly text: string
  readonly length: number
  readonly isTrial: boolean
  /** Length of a year in the scenario's calendar. */
  readonly year: number
}

/** A trial if it is short; else a year if a target is stated for one, or if no service has an error budget. */
export function periodOf({ scenario, services, expectations }: RunResult): ReportPeriod {
  const { horizon, calendar } = scenario
  const year = yearLength(calendar as Calendar)
  if (horizon < fitForYears)
    return { text: `in a trial of ${formatDuration(horizon)}`, length: horizon, isTrial: true, year }
  const budget = services.find(service => service.budget !== null)?.budget
  if (!budget || withMetric(expectations, 'downtime').length > 0)
    return { text: 'a year', length: year, isTrial: false, year }
  return { text: `a ${budget.window}`, length: budget.windowLength, isTrial: false, year }
}

export function downtimeIn(service: ServiceResult, period: ReportPeriod): Estimate {
  const { unavailability: u } = service
  const { length } = countedPeriod(service, period)
  return { ...u, value: u.value * length, low: u.low * length, high: u.high * length }
}

/** The availability with its confidence interval. Without an outage it is a bound, if that says anything. */
export function availabilityText(service: ServiceResult, { scenario, trials }: RunResult): string {
  const u = service.unavailability
  if (u.value > 0)
    return availabilityInterval(u) + (service.withoutRepair ? ` of the first ${formatDuration(scenario.horizon)}` : '')
  if (u.high === 0) return neverDownText(service)
  if (service.weakBound) return `no outage in ${counted(trials.done, 'trial')}`
  const time = simulatedTime(service.measured / shareCounted(service), scenario.calendar)
  return `no outage in ${time}; at least ${atLeast(u.high)} (${levelText(u.level)} bound)`
}

/** The availability, the downtime, and the used part of the error budget. */
export function availabilityFacts(service: ServiceResult, result: RunResult): Fact[] {
  const { unavailability: u, budget } = service
  const period = periodOf(result)
  if (service.withoutRepair) return [{ label: 'availability', value: availabilityText(service, result) }]
  const nines = u.value > 0 ? ` · ${formatNines(u.value)} nines` : ''
  const facts = [{ label: 'availability', value: availabilityText(service, result) + nines }]
  if (u.value > 0) facts.push({ label: 'downtime', value: durationInterval(downtimeIn(service, period), period.text) })
  facts.push(...maintenanceFacts(service, period))
  if (budget === null) return facts
  const allowed = `${duration(budget.objective * countedPeriod(service, period).length)} ${period.text} at ${printAvailability(budget.objective)}`
  const spent = u.value === 0 ? 'none' : percent(u.value, budget.objective)
  return [...facts, { label: 'error budget', value: budget.objective === 0 ? allowed : `${allowed}; ${spent} spent` }]
}

/** The phases, number and length of outages. */
export function outageFacts(service: ServiceResult, result: RunResult): Fact[] {
  if (service.withoutRepair) return []
  const { scenario } = result
  const counts = service.forcing ? forcingFacts(service, periodOf(result).year) : countFacts(service, scenario)
  const facts = [...phaseFacts(service), ...counts, ...longestFact(service, result)]
  facts.push(...brokenFacts('month', service.months), ...brokenFacts('year', service.years))
  if (service.failover !== null) facts.push({ label: 'failover', value: quantileText(service.failover) })
  facts.push(...failoverFacts(service), ...warningFacts(service))
  if (service.decision !== null) facts.push({ label: 'decided in', value: quantileText(service.decision) })
  if (service.dual > 0) facts.push(dualFact(service, scenario))
  if (service.shardsDown !== undefined)
    facts.push({ label: 'shards down', value: `${shareInterval(service.shardsDown)} on average` })
  if (service.degraded !== null)
    facts.push({ label: 'degraded', value: `${shareInterval(service.degraded)} of the time` })
  return facts
}

export function brokenFacts(period: 'month' | 'year', found: PeriodsBroken | null | undefined): Fact[] {
  if (!found) return []
  const { broken, total, objective, share } = found
  const value = `${grouped(broken)} of ${counted(total, period)} below ${printAvailability(objective)}: ${shareInterval(share)}`
  return [{ label: `${period}s`, value }]
}

function phaseFacts({ phases, downtime }: ServiceResult): Fact[] {
  const value = phasesText(phases, time => percent(time, downtime))
  return value === '' ? [] : [{ label: TIME_SPENT, value }]
}

function countFacts(service: ServiceResult, scenario: ScenarioSummary): Fact[] {
  const { outages } = service
  const measured = service.measured / shareCounted(service)
  const { count, censored, meanUp, meanOutage, meanBetweenStarts, lengths } = outages
  if (count === 0) return []
  const open = censored === 0 ? '' : `; ${grouped(censored)} still open at the end`
  const facts = [
    { label: 'outages', value: `${grouped(count)} in ${simulatedTime(measured, scenario.calendar)}${open}` },
  ]
  if (meanUp !== null) facts.push({ label: 'MTTF', value: durationInterval(meanUp) })
  if (meanOutage !== null) facts.push({ label: 'MTTR', value: durationInterval(meanOutage) })
  if (meanBetweenStarts !== null) facts.push({ label: 'MTBF', value: durationInterval(meanBetweenStarts) })
  if (lengths !== null && lengths.count > 1) facts.push({ label: 'lengths', value: quantileText(lengths) })
  return facts
}

export function dualFact({ id, dual, worstDual }: ServiceResult, scenario: ScenarioSummary): Fact {
  const fact = { label: 'split brain', value: `${duration(dual)} in which two members served at once` }
  if (worstDual === undefined) return fact
  const aside = `in all trials; most in trial ${worstDual.trial}, first after ${duration(worstDual.start)}`
  return { ...fact, aside, command: momentCommand(scenario, worstDual, id) }
}

export function longestFact({ id, outages }: ServiceResult, { scenario, services }: RunResult): Fact[] {
  const { longest } = outages
  if (longest === null) return []
  const when = longest.start === 0 ? 'from the start' : `starting at ${formatDuration(longest.start)}`
  const value = `${duration(longest.length)} in trial ${longest.trial}, ${when}`
  return [{ label: 'longest', value, command: traceCommand(scenario, longest, services.length === 1 ? null : id) }]
}

export function detectorFacts(detector: DetectionResult): Fact[] {
  const { detection, undetected, falseSuspicions, falseSuspicionTime } = detector
  const facts = [{ label: 'detected in', value: detection === null ? 'nothing to detect' : quantileText(detection) }]
  if (undetected > 0) facts.push({ label: 'undetected', value: counted(undetected, 'failure') })
  const cost = `${grouped(falseSuspicions)}, for ${duration(falseSuspicionTime)} in all`
  return [...facts, { label: 'false alarms', value: falseSuspicions === 0 ? 'none' : cost }]
}

export function workloadFacts(workload: WorkloadResult, period: CountPeriod): Fact[] {
  const { requests, failed, unavailability: u, latency, errors } = workload
  if (requests === 0) return [{ label: 'in time', value: 'no request was made' }]
  const facts: Fact[] = []
  if (u.value === 0) {
    facts.push({
      label: 'in time',
      value: `all ${period.counted(requests, 'request')} of ${period.text}; at least ${atLeast(u.high)}`,
    })
  } else {
    facts.push({ label: 'in time', value: `${availabilityInterval(u)} · ${formatNines(u.value)} nines` })
    facts.push({
      label: 'failed',
      value: `${period.mean(failed)} of ${period.counted(requests, 'request')} in ${period.text} (${shareText(u.value)})`,
    })
  }
  if (latency !== null) facts.push({ label: 'latency', value: quantileText(latency) })
  if (workload.hedged !== undefined) {
    facts.push({
      label: 'hedged',
      value: `${period.counted(workload.hedged, 'request')} in ${period.text}; their copies add ${percent(workload.hedged, requests)} to the load`,
    })
  }
  const sorted = [...errors].sort((a, b) => b.count - a.count)
  const kinds = sorted.filter(e => e.count > 0).map(e => `${e.kind} ${percent(e.count, failed)}`)
  return kinds.length === 0 ? facts : [...facts, { label: 'errors', value: kinds.join(' · ') }]
}
