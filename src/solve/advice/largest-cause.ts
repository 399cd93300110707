/** Advice begins with the largest cause that the team owns, or says why it does not. */
import { nearly } from '../../base/numerics/index.js'
import { type CauseRow, causeRows, LARGE_CAUSE } from '../../results/index.js'
import { type Blame, type Remedy, unavailabilityOf } from './remedies.js'

/** The rows of a report. One of waits for people has no causes of its own. */
function rowsOf(causes: readonly Blame[]): CauseRow<{ readonly blame: Blame }>[] {
  const weighed = causes.map(blame => ({ ...blame, blame, id: blame.ids[0], downtime: blame.unavailability }))
  return causeRows(weighed)
}

/**
 * Whether a remedy acts on the largest cause of the largest row that is not one of providers. None does if that row is
 * small beside the providers. Equal causes all count, or their names would decide.
 */
export function actsOnLargestCause(causes: readonly Blame[]): (remedy: Remedy) => boolean {
  const rows = rowsOf(causes)
  const own = rows.find(({ trouble }) => trouble !== 'providers')
  const isLarge = own === rows[0] || (own?.downtime ?? 0) >= LARGE_CAUSE * unavailabilityOf(causes)
  const members = isLarge ? (own?.members ?? []) : []
  const largest = members.filter(
    ({ blame }) => nearly(blame.unavailability) === nearly(members[0].blame.unavailability),
  )
  return remedy => largest.some(({ blame }) => remedy.causes.includes(blame))
}

interface Choice {
  /** The first step, and then every other change that helps. */
  readonly remedies: readonly Remedy[]
  readonly truncated: boolean
}

/** Why the first step does not act on the largest row of causes; undefined if it does. */
export function whyNotLargest(causes: readonly Blame[], { remedies, truncated }: Choice): string | undefined {
  const [row] = rowsOf(causes)
  if (row === undefined || remedies.length === 0) return undefined
  const actsOnRow = (remedy: Remedy): boolean => row.members.some(({ blame }) => remedy.causes.includes(blame))
  if (actsOnRow(remedies[0])) return undefined
  if (row.trouble === 'providers') return 'your own causes come before those of providers'
  if (remedies.some(actsOnRow)) return 'the first change gains more than those for the largest cause'
  return truncated
    ? 'no change for the largest cause was found in time'
    : 'no known change removes much of the largest cause'
}

/**
 * Why a search has found nothing. That no change helps is known only if it was whole, and tried some against the largest cause.
 *
 * @param figure what the changes should have removed
 */
export function whyNoChange(
  causes: readonly Blame[],
  { tried, truncated }: { readonly tried: readonly Remedy[]; readonly truncated: boolean },
  figure: string,
): string {
  const [row] = rowsOf(causes)
  const wasTried = row?.members.some(({ blame }) => tried.some(remedy => remedy.causes.includes(blame)))
  if (truncated) return 'the search was cut short before it found a change that helps'
  return wasTried ? `no known change removes 5% ${figure}` : 'nines has no change to try against the largest cause'
}
