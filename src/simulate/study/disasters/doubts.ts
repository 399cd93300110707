/** The doubts of a verdict, for a figure that has its disasters by formula. */
import { sum } from '../../../base/numerics/index.js'
import type { Measure } from '../../../scenario/index.js'
import { subjectOf } from '../estimates/subject.js'
import { rareAmong } from '../metrics/rare.js'
import type { StudyTrials } from '../run/study-trials.js'
import { withoutMaintenanceFor } from '../run/unplanned.js'
import { boundUnseenOutages, outageKindsOf } from '../unseen/index.js'
import { evidenceOn } from '../verdicts/evidence.js'
import type { Disasters } from './disasters.js'

/** By how much a share of time down may be above the interval of its trials. */
export interface DoubtedShare {
  /** For what these trials may lack, which more of them would show. */
  readonly unseen: number
  /** For what no number of trials shows, such as the limits of a preset. */
  readonly lasting: number
}

/** The upper end of a target's 95% interval with all doubts of a verdict; infinite if the trials show too little. */
export function highWithDoubts(whole: StudyTrials, asked: Measure): number {
  const { study, measure } = withoutMaintenanceFor(whole, asked)
  return evidenceOn(study, { ...measure, level: 0.95, threshold: 0 }).doubts.at(-1)?.high ?? Infinity
}

/** @param asked the availability of a service */
export function doubtsBesideDisasters(whole: StudyTrials, asked: Measure, disasters: Disasters): DoubtedShare {
  const { study, measure } = withoutMaintenanceFor(whole, asked)
  const { doubts } = evidenceOn(study, { ...measure, level: 0.95, threshold: 0 })
  // The first doubt is that of rare faults, which `rareBeside` replaces. Each further one widens the one before it.
  const further = doubts.slice(1).map(({ kind, high }, i) => ({ kind, amount: Math.max(0, high - doubts[i].high) }))
  const ofTails = sum(further.map(({ kind, amount }) => (kind === 'heavy-tail' ? amount : 0)))
  return {
    unseen: rareBeside(study, subjectOf(study.plan.scenario, measure).place, disasters) + ofTails,
    lasting: sum(further.map(({ kind, amount }) => (kind === 'heavy-tail' ? 0 : amount))),
  }
}

/** The share of the causes that are too rare for the trials, less what the disasters already have of them. */
function rareBeside(study: StudyTrials, s: number, { each }: Disasters): number {
  const kinds = outageKindsOf(study.plan)
  const counted = new Map<number | undefined, number>()
  for (const { id, unavailability } of each)
    counted.set(kinds.partKind(id), (counted.get(kinds.partKind(id)) ?? 0) + unavailability)
  let rest = 0
  for (const { exact, parts, share } of rareAmong(study, boundUnseenOutages(study.plan, s), s).kinds) {
    const known = exact && parts.length === 1 ? Math.min(share, counted.get(parts[0]) ?? 0) : 0
    if (known > 0) counted.set(parts[0], counted.get(parts[0])! - known)
    rest += share - known
  }
  return rest
}
