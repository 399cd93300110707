import { table } from '../document/html-elements.js'
import type { Content } from '../drawing/markup.js'
import { percent } from '../format/percent-text.js'
import { causeGroups, requestCauseGroups } from '../run/causes.js'
import { causeLabel, MOST_CAUSES } from './run-causes.js'
import { type RunSubjects, wordsOf } from './run-subjects.js'

/** Every cause of the first workload or service, where the first screen adds some of them up. */
export function allCauses({ charted: [service], workloads: [workload], isAboutRequests }: RunSubjects): Content {
  const tableOf = (titles: string[], rows: Content[][]): Content =>
    rows.length > MOST_CAUSES.first && table({ titles, rows })
  if (isAboutRequests) {
    const rows = requestCauseGroups(workload).map(one => [wordsOf(one.words), percent(one.requests, workload.failed)])
    return tableOf([`requests of ${workload.id} fail because`, 'share of the failed ones'], rows)
  }
  if (service === undefined) return null
  const rows = causeGroups(service).map(cause => [causeLabel(cause), percent(cause.downtime, service.downtime)])
  return tableOf([`${service.id} is down because`, 'share of the downtime'], rows)
}
