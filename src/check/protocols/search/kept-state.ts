import { keptStateError } from '../host/audit.js'
import { guarded, stoppable } from '../host/guard.js'
import { isOwnCondition, type Subject } from '../subject.js'
import { execute } from './run.js'
import type { Search } from './search.js'

/** The earlier runs that are repeated have about so many steps together. A step of a Node program is far dearer. */
const MOST_STEPS = { ofMachine: 30_000, ofProgram: 1500 }

/**
 * A condition with a variable in its module carries one run into the next, and then blames a right design. The audit
 * sees that only where it repeats the run that sets the variable. So after a condition has broken, the failing run must
 * fail in the same step again, and runs that have passed must still pass.
 *
 * @throws CheckError if a condition answers otherwise than before
 */
export function refuseKeptState(subject: Subject, { failure, failingOutcome, passed }: Search): void {
  const property = failingOutcome?.violation?.property
  if (subject.module === null || failure === null || property === undefined || !isOwnCondition(subject, property))
    return
  stoppable(() => {
    const again = guarded(() => execute(subject, failure))
    if (again.violation?.property !== property || again.steps !== failingOutcome!.steps)
      throw keptStateError(property, subject)
    let left = MOST_STEPS[subject.protocol.opaque ? 'ofProgram' : 'ofMachine']
    for (const recipe of passed.toReversed()) {
      const { violation, steps } = guarded(() => execute(subject, recipe))
      if (violation?.property === property) throw keptStateError(property, subject)
      left -= steps
      if (left < 0) return
    }
  })
}
