/** Envoy's panic, in which health checks and outlier detection seem to have no effect. */
import type { Note } from '../../../results/index.js'
import type { Service } from '../../../scenario/index.js'
import { talliesOf } from '../metrics/traffic.js'
import { type StudyTrials, total } from '../run/study-trials.js'

/** A note for each service whose balancer was in panic. */
export function panicNotes({ plan, trials }: StudyTrials): Note[] {
  return plan.scenario.services.flatMap((service, s): Note[] => {
    const panics = total(trials, one => one.services[s].panics ?? 0)
    if (panics === 0) return []
    const choices = total(talliesOf(trials, s), tally => tally.refused + total(tally.members, one => one.sent))
    const message = `Envoy was in panic for ${shareText(panics, choices)} of the attempts at ${service.id}: too few hosts were healthy, so it ${describeEffect(service)}; \`panic-threshold: 0%\` keeps to the healthy ones`
    return [{ code: 'R533', severity: 'warning', message, services: [service.id] }]
  })
}

function describeEffect({ balancer }: Service): string {
  const use = balancer!.config
  const refuses = 'config' in use && 'failOnPanic' in use.config && use.config.failOnPanic === true
  return refuses ? 'refused them' : 'sent them to unhealthy hosts too'
}

/** @param choices 0 with sampled traffic, which counts no attempts */
function shareText(panics: number, choices: number): string {
  if (choices === 0) return 'some'
  const percent = Math.min(100, (100 * panics) / choices)
  return percent < 1 ? 'less than 1%' : `${Math.round(percent)}%`
}
