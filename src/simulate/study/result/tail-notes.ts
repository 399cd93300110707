import type { Note } from '../../../results/index.js'
import { findLongDraws } from '../metrics/long-draws.js'
import { unavailability } from '../metrics/unavailability.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { hasUnevenFailovers } from '../verdicts/uneven-failovers.js'

/** One warning for each heavy tail, with the services that it takes down. */
export function tailNotes(study: StudyTrials, level: number): Note[] {
  const all = study.plan.scenario.services.flatMap(({ id }, s) => {
    const message = describeTail(study, s, level)
    return message === null ? [] : [{ id, message }]
  })
  return [...Map.groupBy(all, ({ message }) => message)].map(([message, alike]) => {
    const services = alike.map(({ id }) => id)
    return { code: 'R401', severity: 'warning', message: `${services.join(', ')}: ${message}`, services }
  })
}

/** Long values are worth a warning if they add over a tenth to the estimate. */
function describeTail(study: StudyTrials, s: number, level: number): string | null {
  const subject = study.plan.scenario.services[s].id
  const draws = findLongDraws(study, { metric: 'availability', subject, quantile: 0 }, level)
  if (draws.length > 0) {
    const { value } = unavailability(study, s, level)
    const { label } = draws.reduce((most, one) => (one.share > most.share ? one : most))
    if (total(draws, ({ share }) => share) > value / 10)
      return `the trials may lack rare long values of ${label}, so the true downtime may be above the estimate`
  }
  if (!hasUnevenFailovers(study, s)) return null
  return 'the lengths of failovers have a heavy tail, so the true downtime may be above the confidence interval'
}
