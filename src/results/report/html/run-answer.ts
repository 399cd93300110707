import { printAvailability } from '../../../base/units/index.js'
import type { ServiceResult, WorkloadResult } from '../../index.js'
import { capitalized } from '../document/blocks.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { observed } from '../format/expectation.js'
import { availabilityValue, duration, durationValue } from '../format/numbers.js'
import { subjectOf } from '../run/answer.js'
import { targetsText } from '../run/brief.js'
import { downtimeIn } from '../run/facts.js'
import { dataRisks } from '../run/failover-facts.js'
import { qualifierOf } from '../run/maintenance.js'
import { missedText } from '../run/record-facts.js'
import { harmOf, isDownForFailovers, measureOf, type RunSubjects } from './run-subjects.js'

/** The verdict in words, and the fact behind it. */
export function answerOfRun(subjects: RunSubjects): Content {
  const { result, targets, services } = subjects
  if (result.trials.done === 0) return 'No trial has finished.'
  const harmful = services.find(service => harmOf(service) !== '')
  const harm = harmful !== undefined && html`${named(harmful.id)} ${harmOf(harmful)}`
  // The badge beside the name says it for a single target.
  const verdict =
    (targets.length > 1 || (targets.length === 1 && harm !== false)) &&
    targetsText(targets) + (result.trials.incomplete ? ' so far' : '')
  const joint = result.verdict === 'pass' ? ', but ' : ', and '
  const first = verdict === false ? harm : [verdict, harm && [joint, harm]]
  const missed = missedText(result.record)
  return [
    first && [first, '. '],
    factOf(subjects),
    '.',
    missed !== '' && html` <b>${result.verdict === 'pass' ? `But ${missed}` : capitalized(missed)}.</b>`,
  ]
}

function factOf(subjects: RunSubjects): Content {
  const { result, services, workloads, isAboutRequests } = subjects
  const [first] = subjects.targets
  const isPlain =
    first?.op.startsWith('>') &&
    ['availability', 'request-availability'].includes(first.metric) &&
    subjectOf(first, result)
  if (first !== undefined && !isPlain) {
    const [value] = observed(first).split(/ \((?:[\d.]+% CI|exact)/)
    const limit = first.text
      .replace(/^.*\)\s*/, '')
      .replace('<=', '≤')
      .replace('>=', '≥')
    return html`${named(measureOf(first))}${first.observed === null ? ' has no data' : html` is <b>${value}</b>, against a target of ${limit}`}`
  }
  const goal = first && `, against an SLO of ${printAvailability(first.threshold)}`
  if (isAboutRequests) return [workloadText(workloads[0]), goal ?? null]
  if (services.length === 0) return 'The scenario has no service'
  return serviceText(services[0], subjects)
}

function serviceText(service: ServiceResult, subjects: RunSubjects): Content {
  const { id, unavailability: u, budget, failover } = service
  if (u.value === 0 && qualifierOf(service) !== '') return html`${named(id)} had no unplanned outage`
  if (u.value === 0)
    return u.high === 0 ? html`Nothing that is modelled can take ${named(id)} down` : html`${named(id)} had no outage`
  if (subjects.result.scripted && budget === null) {
    return failover === null || !isDownForFailovers(service)
      ? html`${named(id)} is down for ${downtimeText(service, subjects)} ${subjects.period.text}`
      : html`A failover of ${named(id)} takes ${duration(failover.p50)}${failover.count > 1 && ' in the median'}`
  }
  const target = budget !== null && `, against an SLO of ${printAvailability(budget.objective)}`
  return html`${named(id)} is available <b>${availabilityValue(u, budget?.objective)}</b> of the time${qualifierOf(service)}${target}`
}

const downtimeText = (service: ServiceResult, { period }: RunSubjects): string =>
  durationValue(downtimeIn(service, period))

const inTime = ({ unavailability: u }: WorkloadResult): string => (u.value === 0 ? 'all' : availabilityValue(u))

const workloadText = (workload: WorkloadResult): Content =>
  html`${named(workload.id)} gets <b>${inTime(workload)}</b> of its requests answered in time`

/** Lost writes, stale writes and split brain. They need no target to matter. */
export function riskNotes({ services, result }: RunSubjects): Content {
  const items = services.flatMap(service =>
    dataRisks(service, result).map(risk => html`<li>${named(service.id)}: ${risk}.</li>`),
  )
  return items.length > 0 && html`<div class="note danger"><b>Data at risk</b><ul>${items}</ul></div>`
}
