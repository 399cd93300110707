/** Which services have outages that are too rare for the trials of a run. */
import { sum } from '../../../base/numerics/index.js'
import type { Expectation } from '../../../scenario/index.js'
import { obstacleToForcing, type Plan } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { FORCED_METRICS, isForced } from '../forced/index.js'
import { failingOfService } from '../metrics/determined.js'
import { rareAmong } from '../metrics/rare.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { causes, type MissedCause, remembered } from '../unseen/index.js'

/** Outages are rare if fewer trials than this have one, or if kinds that the trials lack have this share of them. */
const SELDOM = 0.1
/** So many outages give an interval of about ± 10%. */
const MANY = 800

export const outagesSeen = ({ trials }: StudyTrials, s: number): number => total(summariesOf(trials, s), t => t.outages)

const sharesOf = (kinds: readonly MissedCause[]): number => sum(kinds.map(({ share }) => share))

/** Whether side runs would find much that the trials cannot have seen often enough. */
export function hasRareOutages(study: StudyTrials, s: number): boolean {
  const { plan, trials } = study
  if (plan.scenario.fidelity === 'full' || failingOfService(plan, s) !== 'random') return false
  const { kinds, common } = rareAmong(study, causes.outages(plan, s))
  const isSeldom = outagesSeen(study, s) < Math.min(MANY, SELDOM * trialCount(trials))
  const all = sharesOf([...kinds, ...common])
  return sharesOf((isSeldom ? [...kinds, ...common] : kinds).filter(isForced)) > SELDOM * all
}

/** The targets of a service that side runs can decide. */
export function targetsToForce({ scenario }: Plan, s: number): Expectation[] {
  return scenario.expectations.filter(target => {
    if (!FORCED_METRICS.has(target.metric) || target.unplanned) return false
    const { kind, place } = subjectOf(scenario, target)
    return kind === 'service' && place === s
  })
}

const obstacles = remembered<string | null>()

export const whyNotForced = (plan: Plan, service: number): string | null =>
  obstacles(plan, String(service), () => obstacleToForcing(plan, { service, of: 'outages' }))

const OUTAGES_AT_PRECISION_ONE = 2 * 4

/** Whether a precision is left to side runs, because all trials that are allowed would not have enough outages for it. */
export function leavesToForcing(study: StudyTrials, s: number, precision: number, maxTrials: number): boolean {
  const { plan, trials } = study
  const done = trialCount(trials)
  if (done < Math.min(maxTrials, plan.scenario.trials)) return false
  // A relative half-width p at 95% needs z² / p² outages, with z² ≈ 4. Their lengths double the variance.
  const isShort = (outagesSeen(study, s) * maxTrials) / done < OUTAGES_AT_PRECISION_ONE / (precision * precision)
  return isShort && hasRareOutages(study, s) && whyNotForced(plan, s) === null
}
