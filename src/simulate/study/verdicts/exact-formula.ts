/** The exact figure of a target by the formulas of `solve`, where it also holds for a run. */
import type { MetricBounds } from '../../../results/index.js'
import type { Expectation } from '../../../scenario/index.js'
import { findExactBounds } from '../../../solve/model/index.js'
import { subjectOf } from '../estimates/subject.js'
import { measured } from '../metrics/metric-values.js'
import type { StudyTrials } from '../run/study-trials.js'
import { remembered } from '../unseen/index.js'
import { rareDrawDoubt } from './rare-draw-doubt.js'
import { hasUnevenFailovers } from './uneven-failovers.js'

/** Trials contradict a formula if their interval at this level excludes it. */
export const CERTAIN = 1 - 1e-6

export interface FormulaEvidence {
  readonly formula?: MetricBounds & { readonly value: number }
  readonly isContradicted?: boolean
}

const formulas = remembered<ReturnType<typeof findExactBounds>>()

export function formulaOn(study: StudyTrials, target: Expectation): FormulaEvidence {
  const { plan, trials } = study
  if (study.trialsOnly === true || trials.length === 0) return {}
  const key = `${target.metric} ${target.subject} ${target.unplanned}`
  const formula = formulas(plan, key, () => findExactBounds(plan.scenario, target))
  if (formula === null) return {}
  const { kind, place } = subjectOf(plan.scenario, target)
  // The interval of trials is not that of the long run on the calendar.
  if (formula.followsCalendar || kind !== 'service' || hasUnevenFailovers(study, place))
    return { formula, isContradicted: false }
  const certain = { ...target, level: CERTAIN }
  const shown = measured({ ...study, asRandom: true }, certain)
  const seen = shown && (rareDrawDoubt(study, certain, shown) ?? shown)
  return { formula, isContradicted: seen !== null && (seen.low > formula.high || seen.high < formula.low) }
}
