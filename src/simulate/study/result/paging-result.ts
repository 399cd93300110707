import { sum } from '../../../base/numerics/index.js'
import { grouped, monthLength } from '../../../base/units/index.js'
import type { Note, PagedCause, PagedIncidents, PagingResult } from '../../../results/index.js'
import { alertNamesOf, type Pager, unplannedTargets } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { IncidentTally, PageOutcome, PagingTally } from '../../tallies/index.js'
import { totalsBy, trialCount } from '../estimates/batch.js'
import { objectiveOf } from '../estimates/objectives.js'
import { familyOf, unrepairedTrials } from '../estimates/unrepaired.js'
import type { StudyTrials } from '../run/study-trials.js'

function pagedOf(all: readonly IncidentTally[]): PagedIncidents {
  const some = all.filter(({ rule }) => rule >= 0)
  const paged = sum(some.map(({ count }) => count))
  const meanOf = (key: 'time' | 'downtime'): number => paged && sum(some.map(one => one[key])) / paged
  const longestDelay = some.reduce((most, { longest }) => Math.max(most, longest), 0)
  return { paged, meanDelay: meanOf('time'), longestDelay, meanDowntime: meanOf('downtime') }
}

function causeOf(label: string, all: readonly IncidentTally[]): PagedCause {
  const totalOf = (key: 'count' | 'downtime', ...outcomes: PageOutcome[]): number =>
    sum(all.map(one => (outcomes.includes(one.outcome) ? one[key] : 0)))
  return {
    label,
    ...pagedOf(all),
    duringPage: totalOf('count', 'during'),
    unpaged: totalOf('count', 'ended', 'never'),
    unpagedDowntime: totalOf('downtime', 'ended', 'never'),
    brief: totalOf('count', 'brief'),
    open: totalOf('count', 'open'),
  }
}

export function pagingResult(plan: Plan, pager: Pager, tallies: readonly PagingTally[]): PagingResult {
  const { scenario } = plan
  const incidents = tallies.flatMap(tally => tally.incidents)
  const allowed = objectiveOf(scenario, pager.service) ?? objectiveOf(unplannedTargets(scenario), pager.service)
  const causes = [...Map.groupBy(incidents, ({ cause }) => familyOf(plan, cause))].map(([label, all]) =>
    causeOf(label, all),
  )
  return {
    service: scenario.services[pager.service].id,
    series: pager.mapping.map(({ role, selector, isInferred }) => ({ role, selector, inferred: isInferred })),
    rate: pager.config.rate,
    counters: pager.config.counters,
    budget: allowed === null ? null : allowed * monthLength(scenario.calendar),
    rules: alertNamesOf(pager).map((name, r) => ({
      name,
      pages: sum(tallies.map(({ rules }) => rules[r].pages)),
      inVain: sum(tallies.map(({ rules }) => rules[r].inVain)),
      ...pagedOf(incidents.filter(({ rule }) => rule === r)),
    })),
    causes: causes.sort((a, b) => b.paged + b.unpaged - a.paged - a.unpaged),
    leftOut: pager.leftOut,
    tickets: pager.tickets,
  }
}

/** One warning for each cause whose repairs were never begun. */
export function unrepairedNotes({ plan, trials }: StudyTrials): Note[] {
  const { pagers = [] } = plan.scenario
  const all = trialCount(trials)
  return pagers.flatMap(({ id }, p) => {
    const counter = unrepairedTrials(plan, p)
    return totalsBy(counter, trials).flatMap((count, place): Note[] => {
      if (count === 0) return []
      const some = `${grouped(count)} of ${grouped(all)} ${all === 1 ? 'trial' : 'trials'}`
      const message = `${counter.labels[place]} waited for a page of ${id} that never came, and lasted to the end of ${some}`
      return [{ code: 'R480', severity: 'warning', message }]
    })
  })
}
