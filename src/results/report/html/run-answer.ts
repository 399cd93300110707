import { printAvailability } from '../../../base/units/index.js'
import { isAbout, type ServiceResult, type WorkloadResult } from '../../index.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { observed } from '../format/expectation.js'
import { availabilityValue, counted, duration, durationValue } from '../format/numbers.js'
import { subjectOf } from '../run/answer.js'
import { targetsText } from '../run/brief.js'
import { downtimeIn } from '../run/facts.js'
import { dataRisks } from '../run/failover-facts.js'
import { qualifierOf } from '../run/maintenance.js'
import { harmOf, isDownForFailovers, measureOf, type RunSubjects } from './run-subjects.js'
import { extremes } from './traffic-words.js'

/** The verdict in words, and the fact behind it. */
export function answerOfRun(subjects: RunSubjects): Content {
  const { result, targets, services } = subjects
  if (result.trials.done === 0) return 'No trial has finished.'
  const harmful = services.find(service => harmOf(service) !== '')
  const harm = harmful !== undefined && html`${named(harmful.id)} ${harmOf(harmful)}`
  const verdict = targets.length > 0 && targetsText(targets) + (result.trials.incomplete ? ' so far' : '')
  const joint = result.verdict === 'pass' ? ', but ' : ', and '
  const first = verdict === false ? harm : [verdict, harm && [joint, harm]]
  return [first && [first, '. '], factOf(subjects), '.']
}

function factOf(subjects: RunSubjects): Content {
  const { result, services, workloads, designs, isAboutRequests } = subjects
  const [first] = subjects.targets
  const isPlain = first?.op.startsWith('>') && first.metric.endsWith('availability') && subjectOf(first, result)
  if (
    first !== undefined &&
    !isPlain &&
    (first.verdict !== 'pass' || services.length === 0 || isAbout(first.metric, 'durability'))
  )
    return html`${named(measureOf(first))}${first.observed === null ? ' has no data' : ` is ${observed(first)}`}`
  const isMet = result.verdict === 'pass'
  if (isAboutRequests) return isMet && workloads.length > 1 ? workloadsText(workloads) : workloadText(workloads[0])
  if (services.length === 0) return 'The scenario has no service'
  const isComparison = isMet && designs.some(({ downtime }) => downtime > 0)
  return isComparison ? comparisonText(subjects) : serviceText(services[0], subjects)
}

function serviceText(service: ServiceResult, subjects: RunSubjects): Content {
  const { id, unavailability: u, budget, failover } = service
  if (u.value === 0 && qualifierOf(service) !== '') return html`${named(id)} had no unplanned outage`
  if (u.value === 0)
    return u.high === 0 ? html`Nothing in this scenario can take ${named(id)} down` : html`${named(id)} had no outage`
  if (subjects.result.scripted && budget === null)
    return failover === null || !isDownForFailovers(service)
      ? html`${named(id)} is down for ${downtimeText(service, subjects)} ${subjects.period.text}`
      : html`A failover of ${named(id)} takes ${duration(failover.p50)}${failover.count > 1 && ' in the median'}`
  const target = budget !== null && `, against an SLO of ${printAvailability(budget.objective)}`
  return html`${named(id)} is available ${availabilityValue(u, budget?.objective)} of the time${qualifierOf(service)}${target}`
}

const downtimeText = (service: ServiceResult, { period }: RunSubjects): string =>
  durationValue(downtimeIn(service, period))

/** The designs with the least and the most downtime, or with the shortest and the longest failover. */
function comparisonText(subjects: RunSubjects): Content {
  const { designs, period, result } = subjects
  if (result.scripted && designs.every(isDownForFailovers)) {
    const [fast, slow] = extremes(designs, ({ failover }) => failover!.p50)
    const [less, more] = [fast, slow].map(({ failover }) => duration(failover!.p50))
    if (less !== more)
      return html`A failover takes ${less} for ${named(fast.id)} and ${more} for ${named(slow.id)}, in the median`
  }
  const [best, worst] = extremes(designs, ({ unavailability }) => unavailability.value)
  const [less, more] = [best, worst].map(service => downtimeText(service, subjects))
  if (best.downtime === 0)
    return html`${named(best.id)} had no outage, while ${named(worst.id)} is down for ${more} ${period.text}`
  if (less === more)
    return `${designs.length === 2 ? 'Both' : `All ${designs.length}`} services are down for ${less} ${period.text}`
  const both = html`${named(best.id)} is down for ${less} ${period.text}, and ${named(worst.id)} for ${more}`
  if (best.unavailability.high >= worst.unavailability.low) return html`${both}; their confidence intervals overlap`
  const [shorter, longer] = [best, worst].map(({ outages }) => outages.longest?.length ?? 0)
  const isLongestTelling = !result.scripted && longer > 2 * shorter
  return [both, isLongestTelling && `; their longest outages take ${duration(shorter)} and ${duration(longer)}`]
}

const inTime = ({ unavailability: u }: WorkloadResult): string => (u.value === 0 ? 'all' : availabilityValue(u))

const workloadText = (workload: WorkloadResult): Content =>
  html`${named(workload.id)} gets ${inTime(workload)} of its requests answered in time`

/** Failed requests tell workloads apart; without any, the p99 does. */
function workloadsText(all: readonly WorkloadResult[]): Content {
  const [best, worst] = extremes(all, ({ unavailability }) => unavailability.value)
  if (inTime(best) !== inTime(worst)) return html`${workloadText(best)}, and ${named(worst.id)} ${inTime(worst)}`
  const p99 = ({ latency }: WorkloadResult): number => latency?.p99 ?? 0
  const [fast, slow] = extremes(all, p99).map(one => html`${duration(p99(one))} for ${named(one.id)}`)
  return html`${counted(all.length, 'workload')} get ${inTime(best)} of their requests answered in time. The p99 is ${fast}, and ${slow}`
}

/** Lost writes, stale writes and split brain. They need no target to matter. */
export function riskNotes({ services, result }: RunSubjects): Content {
  const items = services.flatMap(service =>
    dataRisks(service, result).map(risk => html`<li>${named(service.id)}: ${risk}.</li>`),
  )
  return items.length > 0 && html`<div class="note danger"><b>Data at risk</b><ul>${items}</ul></div>`
}
