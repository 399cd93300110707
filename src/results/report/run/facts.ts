import {
  type Calendar,
  DAY,
  describeCalendar,
  formatDuration,
  formatNines,
  printAvailability,
  yearLength,
} from '../../../base/units/index.js'
import type {
  DetectionResult,
  PeriodsBroken,
  RunResult,
  ScenarioSummary,
  ServiceResult,
  WorkloadResult,
} from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { phasesText, quantileText, simulatedTime } from '../format/durations.js'
import {
  atLeast,
  availabilityInterval,
  counted,
  duration,
  durationInterval,
  durationValue,
  grouped,
  percent,
  shareInterval,
  shareText,
} from '../format/numbers.js'
import { momentCommand, traceCommand } from '../format/trace-command.js'
import { failoverFacts } from './failover-facts.js'

/** Shorter trials usually play faults at given times, so their downtime cannot be scaled to a year. */
const fitForYears = 30 * DAY

/** The availability, and the used part of its budget. */
export function availabilityFacts(service: ServiceResult, scenario: ScenarioSummary): Fact[] {
  return [availabilityFact(service, scenario), ...budgetFacts(service, scenario)]
}

function availabilityFact(service: ServiceResult, scenario: ScenarioSummary): Fact {
  const label = 'availability'
  const u = service.unavailability
  const level = `${Math.round(u.level * 1000) / 10}%`
  if (u.value > 0) {
    const interval = u.low === u.high ? '' : ` · ${level} interval`
    return { label, value: `${availabilityInterval(u)}  ${formatNines(u.value)} nines${interval}` }
  }
  if (u.high === 0) return { label, value: '100%: nothing in this scenario can take it down' }
  const time = simulatedTime(service.measured, scenario.calendar)
  return { label, value: `no outage in ${time}; at least ${atLeast(u.high)} (${level} bound)` }
}

function budgetFacts(service: ServiceResult, scenario: ScenarioSummary): Fact[] {
  const u = service.unavailability
  const aside = describeCalendar(scenario.calendar as Calendar)
  if (service.budget !== null) {
    const { allowed, expected, window, objective } = service.budget
    const allows = `${formatDuration(allowed)} a ${window} that ${printAvailability(objective)} allows`
    const spent =
      expected.value === 0 ? 'none' : `${percent(expected.value, allowed)} spent: ${durationValue(expected)}`
    return [{ label: 'budget', value: `${spent} of the ${allows}`, aside }]
  }
  if (u.value === 0) return []
  const during = (time: number): string =>
    durationInterval({ ...u, value: u.value * time, low: u.low * time, high: u.high * time })
  const { horizon } = scenario
  if (horizon < fitForYears)
    return [{ label: 'downtime', value: `${during(horizon)} in a trial of ${formatDuration(horizon)}` }]
  return [{ label: 'downtime', value: `${during(yearLength(scenario.calendar as Calendar))} a year`, aside }]
}

/** The phases, number and length of outages. */
export function outageFacts(service: ServiceResult, { scenario, services }: RunResult): Fact[] {
  const only = services.length === 1
  const facts = [...phaseFacts(service), ...countFacts(service, scenario), ...longestFact(service, scenario, only)]
  facts.push(...brokenFacts('month', service.months), ...brokenFacts('year', service.years))
  if (service.failover !== null) facts.push({ label: 'failover', value: quantileText(service.failover) })
  facts.push(...failoverFacts(service))
  if (service.decision !== null) facts.push({ label: 'decided in', value: quantileText(service.decision) })
  if (service.dual > 0) facts.push(dualFact(service, scenario))
  if (service.degraded !== null)
    facts.push({ label: 'degraded', value: `${shareInterval(service.degraded)} of the time` })
  return facts
}

function brokenFacts(period: 'month' | 'year', found: PeriodsBroken | null | undefined): Fact[] {
  if (!found) return []
  const { broken, total, objective, share } = found
  const value = `${grouped(broken)} of ${counted(total, period)} below ${printAvailability(objective)}  ${shareInterval(share)}`
  return [{ label: `${period}s`, value }]
}

function phaseFacts({ phases, downtime }: ServiceResult): Fact[] {
  const value = phasesText(phases, time => percent(time, downtime))
  return value === '' ? [] : [{ label: 'waiting to', value }]
}

function countFacts({ outages, measured }: ServiceResult, scenario: ScenarioSummary): Fact[] {
  const { count, censored, meanUp, meanOutage, meanBetweenStarts, lengths } = outages
  if (count === 0) return []
  const open = censored === 0 ? '' : `; ${grouped(censored)} still open at the end`
  const facts = [
    { label: 'outages', value: `${grouped(count)} in ${simulatedTime(measured, scenario.calendar)}${open}` },
  ]
  if (meanUp !== null) facts.push({ label: 'mean up', value: durationInterval(meanUp) })
  if (meanOutage !== null) facts.push({ label: 'mean outage', value: durationInterval(meanOutage) })
  if (meanBetweenStarts !== null) facts.push({ label: 'start to start', value: durationInterval(meanBetweenStarts) })
  if (lengths !== null && lengths.count > 1) facts.push({ label: 'lengths', value: quantileText(lengths) })
  return facts
}

function dualFact({ id, dual, worstDual }: ServiceResult, scenario: ScenarioSummary): Fact {
  const fact = { label: 'two at once', value: `${duration(dual)} in which two members served at once` }
  if (worstDual === undefined) return fact
  const aside = `in all trials; most in trial ${worstDual.trial}, first after ${duration(worstDual.start)}`
  return { ...fact, aside, command: momentCommand(scenario, worstDual, id) }
}

function longestFact({ id, outages }: ServiceResult, scenario: ScenarioSummary, only: boolean): Fact[] {
  const { longest } = outages
  if (longest === null) return []
  const when = longest.start === 0 ? 'from the start' : `after ${formatDuration(longest.start)}`
  const value = `${duration(longest.length)} in trial ${longest.trial}, ${when}`
  return [{ label: 'longest', value, command: traceCommand(scenario, longest, 'worst', only ? null : id) }]
}

export function detectorFacts(detector: DetectionResult): Fact[] {
  const { detection, undetected, falseSuspicions, falseSuspicionTime } = detector
  const facts = [{ label: 'detected in', value: detection === null ? 'nothing to detect' : quantileText(detection) }]
  if (undetected > 0) facts.push({ label: 'undetected', value: counted(undetected, 'failure') })
  const cost = `${grouped(falseSuspicions)}, for ${duration(falseSuspicionTime)} in all`
  return [...facts, { label: 'false alarms', value: falseSuspicions === 0 ? 'none' : cost }]
}

export function workloadFacts(workload: WorkloadResult): Fact[] {
  const { requests, failed, unavailability: u, latency, errors } = workload
  if (requests === 0) return [{ label: 'in time', value: 'no request was made' }]
  const facts: Fact[] = []
  if (u.value === 0) {
    facts.push({ label: 'in time', value: `all ${counted(requests, 'request')}; at least ${atLeast(u.high)}` })
  } else {
    facts.push({ label: 'in time', value: `${availabilityInterval(u)}  ${formatNines(u.value)} nines` })
    facts.push({
      label: 'failed',
      value: `${grouped(failed)} of ${counted(requests, 'request')} (${shareText(u.value)})`,
    })
  }
  if (latency !== null) facts.push({ label: 'latency', value: quantileText(latency) })
  const sorted = [...errors].sort((a, b) => b.count - a.count)
  const kinds = sorted.filter(e => e.count > 0).map(e => `${e.kind} ${percent(e.count, failed)}`)
  return kinds.length === 0 ? facts : [...facts, { label: 'errors', value: kinds.join(' · ') }]
}
