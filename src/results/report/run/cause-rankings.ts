import type { ServiceResult, WorkloadResult } from '../../index.js'
import type { Ranking } from '../document/blocks.js'
import { grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { rowsOfCauses } from './cause-rows.js'
import { requestCauseGroups } from './causes.js'
import { rowsShown } from './ranking.js'

/** The causes of a service's downtime, in at most `most` rows. */
export function causeRanking(
  service: Pick<ServiceResult, 'causes' | 'equalCauses' | 'forcing' | 'formulaCauses'>,
  most: number,
): Ranking {
  const all = rowsOfCauses(service, most - 1).map(group => ({
    ...group,
    amount: group.downtime,
    count: group.outages,
    isSum: group.members.length > 1,
  }))
  const ranking = rankingOf(all, most, 'outages')
  // Side runs and formulas have no outages to count, and trials count them by fault.
  const hasFailovers = service.causes.some(({ failovers }) => failovers !== undefined)
  return service.forcing === undefined && service.formulaCauses === undefined && !hasFailovers
    ? ranking
    : { ...ranking, titles: ranking.titles.slice(0, 2), rows: ranking.rows.map(row => row.slice(0, 2)) }
}

/** The same for failed requests. */
export function requestCauseRanking(workload: WorkloadResult, most: number): Ranking {
  const all = requestCauseGroups(workload).map(group => ({ ...group, amount: group.requests, count: group.requests }))
  return rankingOf(all, most, 'failed requests')
}

/** Beside several parts, the singular would read as if they were one. */
export const singlePointText = (areSeveral = false): string => `${areSeveral ? 'each a ' : ''}single point of failure`

interface Row {
  readonly label: string
  readonly singlePoint: boolean
  readonly amount: number
  readonly count: number
  readonly isSum?: boolean
}

/** A mere count would hide a cause that is nearly all of the rest, and a notable share of the whole. */
const NEARLY_ALL = 0.8
const NOTABLE = 0.05

const sum = (rows: readonly Row[], key: 'amount' | 'count'): number => rows.reduce((n, row) => n + row[key], 0)

function labelOthers(rest: readonly Row[], whole: number): string {
  const isOneCause = rest.length > 1 && rest[0].amount > Math.max(NEARLY_ALL * sum(rest, 'amount'), NOTABLE * whole)
  return isOneCause ? `${rest[0].label}, and ${grouped(rest.length - 1)} more` : `${grouped(rest.length)} others`
}

/** The last row adds up the causes that have none, so that the shares sum to 100%. */
function rankingOf(all: readonly Row[], most: number, countTitle: string): Ranking {
  const whole = sum(all, 'amount')
  const amounts = all.map(({ amount }) => amount)
  const shown = rowsShown(amounts, most - 1)
  const rest = all.slice(shown)
  const others = { label: labelOthers(rest, whole), amount: sum(rest, 'amount'), count: sum(rest, 'count') }
  const rows: readonly Row[] = rest.length === 0 ? all : [...all.slice(0, shown), { ...others, singlePoint: false }]
  return {
    titles: ['caused by', 'share', countTitle],
    rows: rows.map(({ label, amount, count }) => [label, percent(amount, whole), grouped(count)]),
    asides: rows.map(({ singlePoint, isSum }) => (singlePoint ? singlePointText(isSum) : '')),
    shares: rows.map(({ amount }) => amount / whole),
    textColumns: 2,
    bare: true,
  }
}
