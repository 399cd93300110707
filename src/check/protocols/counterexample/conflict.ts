import type { CounterexampleRow } from '../../../results/index.js'
import type { Observation } from '../host/step.js'

/** A command that was applied, with the number of its step, from 1. */
export type Application = Extract<Observation, { kind: 'applied' }> & { readonly step: number }

/** Members agree if they apply the same command as their next one, and at the same index. A no-op is not counted. */
function conflicts(a: Application, b: Application): boolean {
  if (a.index === b.index) return a.command !== b.command
  return a.count === b.count && a.command !== 0 && b.command !== 0
}

/** Marks a step that breaks a property by what it applies, and the first step that applied something else there. */
export function withConflict(rows: readonly CounterexampleRow[], applied: readonly Application[]): CounterexampleRow[] {
  const last = rows.findIndex(({ broken }) => broken.includes('agreement') || broken.includes('durability')) + 1
  const [first] = applied
    .filter(({ step }) => step === last)
    .flatMap(late => applied.find(early => early.step < last && conflicts(early, late)) ?? [])
  return rows.map((row, i) => {
    if (first === undefined || (i + 1 !== first.step && i + 1 !== last)) return row
    // A routine sync would get no row of its own.
    const { routine: _, ...shown } = row
    return { ...shown, conflictsWith: i + 1 === last ? first.step : last }
  })
}
