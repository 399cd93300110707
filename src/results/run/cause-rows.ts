/** The one grouping of causes. A row is what one change could remove. Reports, pictures and advice all read it. */
import { sum } from '../../base/numerics/index.js'
import { type ClassedCause, type Trouble, troubleOf } from './cause-kinds.js'

export interface WeighedCause extends ClassedCause {
  /** In any unit. */
  readonly downtime: number
  /** The part of the downtime that waited for a person. */
  readonly crew?: number
}

export interface CauseRow<Cause> {
  readonly trouble: Trouble
  /** The largest first. A row of waits for people has the causes that waited, and those are in other rows too. */
  readonly members: readonly Cause[]
  readonly downtime: number
}

/** One decision fixes all causes of such a trouble, as readiness probes do for rollouts. */
const OF_ONE_REMEDY: readonly Trouble[] = ['failovers', 'rollouts', 'drains', 'hangs', 'exits', 'pod-exits', 'releases']
/** Other troubles need work for each part. They are added up only where a reader would face more causes than this. */
const MOST_APART = 6
/** Two causes are easier to read as two rows. */
const FEWEST_ADDED = 3
/** A cause with this share of the downtime is worth a change of its own. */
export const LARGE_CAUSE = 0.15
/** Waits for people get a row if they have this share of the downtime. */
const NOTABLE_WAITS = 0.05

const downtimeOf = (all: readonly { readonly downtime: number }[]): number => sum(all.map(({ downtime }) => downtime))
const largestFirst = <T extends { readonly downtime: number }>(all: readonly T[]): T[] =>
  all.toSorted((a, b) => b.downtime - a.downtime)

const rowOf = <Cause extends WeighedCause>(members: readonly Cause[]): CauseRow<Cause> => ({
  trouble: troubleOf(members[0]),
  members,
  downtime: downtimeOf(members),
})

/**
 * The rows, the largest first. Their downtimes sum to that of the causes.
 *
 * @param listed so many of the largest causes keep their own rows, for a list of details
 */
export function causeRows<Cause extends WeighedCause>(causes: readonly Cause[], listed = 0): CauseRow<Cause>[] {
  const sorted = largestFirst(causes)
  const whole = downtimeOf(sorted)
  // A table of risks is there to rank its incidents, and a sum of small ones would stand among the largest.
  const isTableOfRisks = sorted.every(cause => ['incidents', 'releases'].includes(troubleOf(cause)))
  const rows = [...Map.groupBy(sorted.slice(listed), troubleOf)].flatMap(([trouble, alike]) => {
    const hasOneRemedy = OF_ONE_REMEDY.includes(trouble)
    const mayBeAdded = hasOneRemedy || (trouble !== 'other' && !isTableOfRisks && sorted.length > MOST_APART)
    const ownRowFrom = Math.max(LARGE_CAUSE * whole, hasOneRemedy ? downtimeOf(alike) / 2 : 0)
    const small = alike.filter(({ downtime }) => downtime < ownRowFrom)
    if (!mayBeAdded || small.length < FEWEST_ADDED) return alike.map(cause => rowOf([cause]))
    return [...alike.slice(0, alike.length - small.length).map(cause => rowOf([cause])), rowOf(small)]
  })
  const own = sorted.slice(0, listed).map(cause => rowOf([cause]))
  return largestFirst(withWaitsApart([...own, ...rows], whole))
}

/** Faults that need different repairs can still share their wait for a person, which one pager would shorten. */
function withWaitsApart<Cause extends WeighedCause>(
  rows: readonly CauseRow<Cause>[],
  whole: number,
): readonly CauseRow<Cause>[] {
  const mixed = rows.filter(({ trouble, members }) => members.length > 1 && !OF_ONE_REMEDY.includes(trouble))
  const waitsOf = (members: readonly Cause[]): number => sum(members.map(({ crew = 0 }) => crew))
  const waiting = mixed.flatMap(({ members }) => members).filter(({ crew = 0 }) => crew > 0)
  if (waiting.length === 0 || waitsOf(waiting) < NOTABLE_WAITS * whole) return rows
  const members = waiting.sort((a, b) => b.crew! - a.crew!)
  return [
    ...rows.map(row => (mixed.includes(row) ? { ...row, downtime: row.downtime - waitsOf(row.members) } : row)),
    { trouble: 'people', members, downtime: waitsOf(members) },
  ]
}

/** The rows for a reader. A single row of 100% would hide how its causes compare, so the largest one then has its own. */
export function shownCauseRows<Cause extends WeighedCause>(causes: readonly Cause[], listed = 0): CauseRow<Cause>[] {
  const rows = causeRows(causes, listed)
  return rows.length === 1 && causes.length > 1 ? causeRows(causes, 1) : rows
}
