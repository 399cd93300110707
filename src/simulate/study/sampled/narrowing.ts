/** Further draws for a comparison, which needs one end of an interval narrower than a run would. */
import { halfWidth } from '../../../base/statistics/index.js'
import { additions, drawsFor, withinBudget } from './allocation.js'
import { type AnyStratum, addUpErrors, boundUnseen, type SampleError } from './errors.js'
import { leastDraws } from './first-draws.js'
import { LEVEL } from './goals.js'
import type { Narrowing, Strata } from './strata.js'
import type { StratumScales } from './stratum.js'
import { StateStratum } from './stratum.js'

/** The requests without a simulation may take this part of the bound. One draw ends their share, so they come cheap. */
const SHARE_OF_UNKNOWN = 1 / 4

/** Returns what `allocate` does, for the events that are left. The aims are fixed now, by the errors that the sample has. */
export function planNarrowing(strata: Strata, all: readonly Narrowing[]): (left: number) => Map<AnyStratum, number> {
  const aims = all.map(({ group, scales, chance, missed }) => {
    const error = addUpErrors(strata, group, scales)
    const bound = boundUnseen(error.parts, LEVEL) + error.unknown * error.requests
    return {
      group,
      scales,
      tolerance: chance * halfWidth(error, LEVEL),
      allowed: missed < 1 ? missed * bound : Infinity,
    }
  })
  return left => {
    const wishes = aims.flatMap(({ group, scales, tolerance, allowed }) => {
      const error = addUpErrors(strata, group, scales)
      const first = largestUnknown(strata, error, scales, SHARE_OF_UNKNOWN * allowed)
      return [
        ...first.map(one => [one, leastDraws(strata, one)] as const),
        ...drawsFor({ error, tolerance: tolerance || Infinity, ofUnseen: (1 - SHARE_OF_UNKNOWN) * allowed }),
      ]
    })
    return withinBudget(additions(strata, wishes), left)
  }
}

/** A round gives so many strata their first draw, whose cost is not known before. */
const MOST_FIRST = 32

/** The strata without a draw that must get one, so that the others have at most `allowed` requests. */
function largestUnknown(
  strata: Strata,
  { unknown }: SampleError,
  scales: StratumScales | undefined,
  allowed: number,
): AnyStratum[] {
  if (unknown === 0) return []
  const harm = ({ key, requests }: AnyStratum): number => requests * (scales?.get(key) ?? 1)
  const undrawn = [...strata.states, ...strata.changes.values()]
    .filter(one => one.draws.length === 0 && !(one instanceof StateStratum && one.settling === null))
    .sort((a, b) => harm(a) - harm(b))
  let room = allowed
  return undrawn.filter(one => (room -= harm(one)) < 0).slice(-MOST_FIRST)
}
