import { table } from '../document/html-elements.js'
import type { Content } from '../drawing/markup.js'
import { percent } from '../format/percent-text.js'
import { causeGroups, requestCauseGroups } from '../run/causes.js'
import { mainCauses } from '../run/ranking.js'
import { causeLabel, MOST_CAUSES } from './run-causes.js'
import { type RunSubjects, wordsOf } from './run-subjects.js'
import { MOST_CAUSES as MOST_REQUEST_CAUSES } from './traffic-summary.js'

/** Every cause of the first workload or service, where the first screen adds some of them up. */
export function allCauses({ charted: [service], workloads: [workload], isAboutRequests }: RunSubjects): Content {
  if (isAboutRequests) {
    const rows = requestCauseGroups(workload).map(one => [wordsOf(one.words), percent(one.requests, workload.failed)])
    const titles = [`requests of ${workload.id} fail because`, 'share of the failed ones']
    return rows.length > MOST_REQUEST_CAUSES && table({ titles, rows })
  }
  if (service === undefined) return null
  const rows = causeGroups(service).map(cause => [causeLabel(cause), percent(cause.downtime, service.downtime)])
  const titles = [`${service.id} is down because`, 'share of the downtime']
  return rows.length > mainCauses(service, MOST_CAUSES.first).length && table({ titles, rows })
}
