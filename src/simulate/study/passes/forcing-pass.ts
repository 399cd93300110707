/** Importance sampling after the trials, for the services that need it. */
import { relativeHalfWidth } from '../../../base/statistics/index.js'
import { DAY } from '../../../base/units/index.js'
import { type Estimate, isAbout } from '../../../results/index.js'
import { leadService } from '../../../scenario/index.js'
import { trialCount } from '../estimates/batch.js'
import { manyTrials } from '../estimates/index.js'
import { watchedServices } from '../estimates/objectives.js'
import {
  type ForcedOutages,
  type ForcedSample,
  type ForcedServices,
  forcedRate,
  forcedShare,
  MOST_WORK,
  sampleByForcing,
  totalOf,
  unreachedBy,
  whyUntrusted,
} from '../forced/index.js'
import { downShare } from '../metrics/unavailability.js'
import { type PassContext, Stopped, workOf } from '../run/second-pass.js'
import type { StudyTrials } from '../run/study-trials.js'
import { hasRareOutages, outagesSeen, targetsToForce, whyNotForced } from '../verdicts/needs-forcing.js'
import { verdictOn } from '../verdicts/verdicts.js'

/** The relative half-width that is aimed at unless a precision is requested: while that is cheap, and later. */
const PRECISION = { cheap: 0.05, later: 0.1 }
/** A requested precision may take this many times the work. */
const WORK_FOR_PRECISION = 10
/** Looking again and again gives a verdict more chances. So the sample stops for one only at this level. */
export const STRICT = 0.998

/**
 * Fewer trials than this ask for a quick answer, and get fewer side runs in proportion. Side runs that only give a figure
 * or check a formula yield sooner than those which may decide a target.
 */
const FULL_EFFORT = { deciding: 20, other: 100 }

/** The relative half-width that is aimed at, and the most work for it. */
export interface Effort {
  readonly precision: number
  readonly mostWork: number
}

/** @param requested the requested relative half-width, or 0 */
export const effortFor = (requested: number, trials = Infinity, isDeciding = true): Effort =>
  requested > 0
    ? { precision: requested, mostWork: WORK_FOR_PRECISION * MOST_WORK }
    : {
        precision: PRECISION.cheap,
        mostWork: MOST_WORK * Math.min(1, trials / FULL_EFFORT[isDeciding ? 'deciding' : 'other']),
      }

/**
 * Null if it was stopped.
 *
 * @param precision the requested relative half-width, or 0
 */
export async function forcingPass(
  pass: PassContext,
  study: StudyTrials,
  precision: number,
): Promise<ForcedServices | null> {
  const forced = new Map<number, ForcedOutages | string>()
  try {
    for (const s of servicesToForce(study, precision)) {
      const effort = effortFor(precision, trialCount(study.trials), hasOpenTarget(study, s))
      const found = await forceOutages(pass, study, s, { ...effort, precision })
      if (found !== null) forced.set(s, found)
    }
  } catch (error) {
    if (error instanceof Stopped) return null
    throw error
  }
  return forced
}

const hasOpenTarget = (study: StudyTrials, s: number): boolean =>
  targetsToForce(study.plan, s).some(target => verdictOn(study, target).result.verdict === 'unknown')

function servicesToForce(study: StudyTrials, precision: number): number[] {
  const { scenario } = study.plan
  if (study.trials.length === 0) return []
  // A few trials, or brief ones, are a look at a scenario and ask for no availability.
  const wantsFigure =
    scenario.expectations.length === 0 && trialCount(study.trials) >= manyTrials && scenario.horizon >= DAY
  const isWanted = (s: number): boolean =>
    (precision > 0 && !(relativeHalfWidth(downShare(study, s, 0.95)) <= precision)) ||
    (wantsFigure && s === leadService(scenario) && outagesSeen(study, s) === 0) ||
    hasOpenTarget(study, s)
  return watchedServices(scenario).filter(s => hasRareOutages(study, s) && isWanted(s))
}

/**
 * The side runs for the outages of a service, or why they give nothing; null if the trials give the better estimate.
 * A precision of 0 is the usual one.
 *
 * @throws Stopped
 */
export async function forceOutages(
  pass: PassContext,
  study: StudyTrials,
  s: number,
  { precision, mostWork }: Effort,
): Promise<ForcedOutages | string | null> {
  const { plan } = study
  const obstacle = whyNotForced(plan, s)
  if (obstacle !== null) return obstacle
  const outagesOf = (sample: ForcedSample): ForcedOutages => ({ sample, unreached: unreachedBy(plan, s, sample) })
  const sample = await sampleByForcing(
    plan,
    { service: s, of: 'outages' },
    {
      run: workOf(pass),
      isEnough: sample => whyNot(sample) === null && isEnough(study, s, outagesOf(sample), precision || aimOf(sample)),
      mostWork: mostWork * (pass.workShare ?? 1),
    },
  )
  const why = whyNot(sample)
  if (why !== null) return why
  const found = outagesOf(sample)
  const seen = { ...study, seenOnly: true }
  // A few outages may be luck, even if they are far too many.
  const level = outagesSeen(study, s) < 30 ? 0.9999 : 0.95
  if (downShare(seen, s, level).low > forcedShare(study, found, level).high)
    return 'the trials had more downtime than its runs with forced failures'
  return widthOf(forcedShare(study, found, 0.95)) < widthOf(downShare(study, s, 0.95)) ? found : null
}

const whyNot = (sample: ForcedSample): string | null =>
  whyUntrusted(sample, 'downtime') ?? whyUntrusted(sample, 'outages')

const aimOf = (sample: ForcedSample): number => PRECISION[totalOf(sample, 'work') < MOST_WORK / 6 ? 'cheap' : 'later']

const widthOf = ({ low, high }: Estimate): number => high - low

/** Whether the sample has the precision, and more side runs would decide no further target. */
function isEnough(plain: StudyTrials, s: number, found: ForcedOutages, precision: number): boolean {
  const study = { ...plain, forced: new Map([[s, found]]) }
  const seen = { ...study, seenOnly: true }
  const targets = targetsToForce(plain.plan, s)
  const figures = targets.some(({ metric }) => isAbout(metric, 'outages')) ? [forcedShare, forcedRate] : [forcedShare]
  if (figures.some(of => relativeHalfWidth(of(seen, found, 0.95)) > precision)) return false
  return targets.every(
    target => verdictOn(seen, { ...target, level: Math.max(STRICT, target.level) }).result.verdict !== 'unknown',
  )
}
