import type { Note } from '../../results/index.js'
import { unrecoveredWorkload } from '../study/index.js'
import type { ComparisonDesign } from './design.js'
import { some } from './notes.js'
import type { Tally } from './tally.js'

/** A table cannot tell a long outage from one that never ends, so a warning names the variants that do not recover. */
export function noteUnrecovered({ runs }: ComparisonDesign, tallies: ReadonlyMap<number, Tally>): Note[] {
  const names = runs.flatMap(({ name }, v) => {
    const study = tallies.get(v)?.study
    return study !== undefined && unrecoveredWorkload(study) !== null ? [name] : []
  })
  if (names.length === 0) return []
  const isSampled = [...tallies.values()].some(({ study }) => study?.sample !== undefined)
  const message = isSampled
    ? `with ${some(names)}, the sample did not see the failures end, so their share may depend on the horizon`
    : `with ${some(names)}, the failures never ended, so their share depends on the horizon`
  return [{ code: 'R450', severity: 'warning', message }]
}
