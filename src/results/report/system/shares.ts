import type { ServiceResult, SolvedCauses } from '../../index.js'
import { withoutBootStage } from '../../stored-text/index.js'
import { rowsOfCauses, type ShownRow } from '../run/cause-rows.js'
import { asCausesOfRun } from '../solve/causes.js'
import type { SystemShares } from './marks.js'

/** Each cause with the label of its row. The causes that waited for people are in other rows already. */
export const sharesOfRows = (rows: readonly ShownRow[], whole: number): SystemShares['causes'] =>
  rows
    .filter(({ ids }) => ids.length > 0)
    .flatMap(({ label, members }) => members.map(({ ids, downtime }) => ({ label, ids, share: downtime / whole })))

/** The shares that trials measured. */
export function measuredShares(service: ServiceResult): SystemShares {
  const rows = service.downtime === 0 ? [] : rowsOfCauses(service)
  return { service: service.id, causes: sharesOfRows(rows, service.downtime) }
}

/** The shares by formula. As in the table of causes, they are those of the causes that have a formula. */
export function solvedShares(service: SolvedCauses): SystemShares {
  const causes = sharesOfRows(rowsOfCauses(asCausesOfRun(service)), 1)
  // The boots after a failure are components of their own.
  return { service: service.id, causes: causes.map(cause => ({ ...cause, ids: cause.ids.map(withoutBootStage) })) }
}
