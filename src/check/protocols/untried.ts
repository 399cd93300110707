import type { UntriedFault } from '../../results/index.js'
import type { Answer } from './answer.js'
import { whyUnfelt } from './properties/exercise.js'
import { type FaultKind, faultKinds } from './subject.js'

/** The kinds of faults that the user selected, and that no run of a search had. */
export function untriedFaults({ subject, explored, events }: Answer): UntriedFault[] {
  const whyOf = (kind: FaultKind): UntriedFault['why'] | null => {
    if (subject.withheld.includes(kind)) return 'withheld'
    if (subject.spared.has(kind)) return 'no-effect'
    if (explored.faults[kind] !== 0 || explored.runs === 0) return null
    if (kind === 'crash' && !subject.isCrashable) return 'withheld'
    return whyUnfelt(kind, events, subject) === null ? 'not-drawn' : 'no-effect'
  }
  return faultKinds.flatMap(kind => {
    const why = whyOf(kind)
    return why === null ? [] : [{ kind, why }]
  })
}
