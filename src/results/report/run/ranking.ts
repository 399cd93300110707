import { sum } from '../../../base/numerics/index.js'
import type { ComponentResult, ServiceResult } from '../../index.js'
import { grouped } from '../format/numbers.js'
import { rowsOfCauses } from './cause-rows.js'
import type { CauseGroup } from './causes.js'

/**
 * The parts with the highest unavailability first, without those that never failed. Equal ones keep the order of the
 * file.
 */
export function worstParts(parts: readonly ComponentResult[], limit: number): ComponentResult[] {
  return parts
    .filter(part => part.failures > 0 || part.unavailability.value > 0)
    .sort((a, b) => b.unavailability.value - a.unavailability.value)
    .slice(0, limit)
}

/** The first rows of causes, with all others added up in one line. */
export function mainCauses(service: Pick<ServiceResult, 'causes' | 'equalCauses'>, limit: number): CauseGroup[] {
  const causes = rowsOfCauses(service, limit)
  const amounts = causes.map(({ downtime }) => downtime)
  const shown = causes.slice(0, rowsShown(amounts, limit))
  const rest = causes.slice(shown.length)
  if (rest.length === 0) return shown
  const total = (pick: (cause: CauseGroup) => number): number => sum(rest.map(pick))
  const label = `${grouped(rest.length)} others`
  const others = { label, words: [label], ids: rest.flatMap(({ ids }) => ids), parts: [], singlePoint: false }
  return [
    ...shown,
    { ...others, id: rest[0].id, downtime: total(c => c.downtime), crew: 0, outages: total(c => c.outages) },
  ]
}

/** So many more rows may be spent to keep the others from being the largest. That is enough for all kinds. */
const MOST_MORE = 10
/** A cause with this share is never among the others. */
const OWN_ROW = 0.1

/** How many of these descending amounts get a row: `limit`, or more where the rest would be a single one, the largest, or hide a large one. */
export function rowsShown(amounts: readonly number[], limit: number): number {
  let rows = Math.min(limit, amounts.length)
  const hidesMuch = (): boolean => sum(amounts.slice(rows)) > amounts[0] || amounts[rows] >= OWN_ROW * sum(amounts)
  while (rows > 0 && rows < limit + MOST_MORE && hidesMuch()) rows++
  return amounts.length === rows + 1 ? rows + 1 : rows
}
