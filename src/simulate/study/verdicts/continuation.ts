/**
 * When a run without a stated number of trials goes on, and at which levels it looks at its targets.
 *
 * Every look is a chance of a wrong verdict, so the looks share the error α of a target (Bonferroni). The first has
 * α / 5, and the later ones have α / 2 together. A run that ends at its first look reports the usual interval. That
 * covers too: it misses on the far side of the threshold with α / 2, and where it misses on the near side the run
 * mostly goes on.
 */

import { sum } from '../../../base/numerics/index.js'
import { isAbout } from '../../../results/index.js'
import type { Expectation, Scenario } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { forcedShare, totalOf } from '../forced/index.js'
import { downShare } from '../metrics/unavailability.js'
import { needsSecondPass } from '../run/second-pass.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { USUAL_LEVEL } from './run-doubt.js'
import { verdictOn } from './verdicts.js'
import { verdictWithGaps } from './with-gaps.js'

/** Work is counted in events, so that every machine gives the same result. This much takes ten seconds on two cores. */
const WORK_OF_RUN = 6_000_000
/** Setting a trial up and adding it to the others takes as long as this many events, and one for each source of faults. */
const WORK_OF_TRIAL = 100
/** Each look has this many times the trials of the one before. */
const GROWTH = 4
/** The share of α at the first look, and at all later ones. */
const ERROR_SHARE = { first: 1 / 5, later: 1 / 2 }
/** Trials that stay in memory, or whose false suspicions the leap neglects, grow by at most these factors. */
const MOST_FACTOR = { inMemory: 16, neglecting: 100 }
/** The number of trials that a verdict needs is rough. So a run tries until it is this many times what is left. */
const HOPE = 4

export const mayContinue = ({ trials, defaultTrials, expectations }: Scenario): boolean =>
  trials === defaultTrials && expectations.length > 0

export interface Looks {
  /** The number of trials at each further look. */
  readonly counts: readonly number[]
  /** The share of α that each of them has. */
  readonly errorShare: number
}

/** The looks that the work allows after the first trials and their side runs; null if those suffice, or none helps. */
export function looksAfter(study: StudyTrials): Looks | null {
  const first = trialCount(study.trials)
  const most = mostTrials(study)
  if (most < 2 * first || !needsTrials(study, ERROR_SHARE.first, most)) return null
  const counts: number[] = []
  for (let count = GROWTH * first; 2 * count <= most; count *= GROWTH) counts.push(count)
  return { counts: [...counts, most], errorShare: ERROR_SHARE.later / (counts.length + 1) }
}

function mostTrials({ plan, trials, forced = new Map(), firsts = new Map() }: StudyTrials): number {
  const first = trialCount(trials)
  const ofTrial = total(trials, ({ events }) => events) / first + WORK_OF_TRIAL + plan.sources.length
  const samples = [...forced.values(), ...firsts.values()].flatMap(one => (typeof one === 'string' ? [] : [one.sample]))
  const affordable = (WORK_OF_RUN - sum(samples.map(sample => totalOf(sample, 'work')))) / ofTrial
  return first * Math.floor(Math.min(affordable / first, limitGrowthOfTrials(plan)))
}

function limitGrowthOfTrials({ sampling, groups }: Plan): number {
  if (sampling !== null) return MOST_FACTOR.inMemory
  return groups.some(({ neglected }) => neglected > 0) ? MOST_FACTOR.neglecting : Infinity
}

export const levelAt = (level: number, errorShare: number): number => 1 - (1 - level) * errorShare

/** Whether a target is open at a look, and `most` trials could decide it. */
export function needsTrials(study: StudyTrials, errorShare: number, most: number): boolean {
  const left = most - trialCount(study.trials)
  return study.plan.scenario.expectations.some(written => {
    const target = { ...written, level: levelAt(written.level, errorShare) }
    if (awaitsSecondPass(study.plan, target)) return false
    const { verdict, withdrawn, moreTrials } = verdictWithGaps(study, target).result
    if (verdict !== 'unknown') return false
    if (withdrawn !== undefined) return moreTrials !== null && moreTrials <= left
    const { result, open } = verdictOn({ plan: study.plan, trials: study.trials, trialsOnly: study.trialsOnly }, target)
    // An estimate that happens to be near the threshold says little about the trials that are needed.
    const isOfChance = open === null && result.observed !== null && result.observed.value !== 0
    return result.moreTrials !== null && (isOfChance || result.moreTrials <= HOPE * left)
  })
}

/** Sampled requests are known only after the last trial. */
export const awaitsSecondPass = (plan: Plan, target: Expectation): boolean =>
  needsSecondPass(plan) && (subjectOf(plan.scenario, target).kind === 'workload' || isAbout(target.metric, 'balance'))

/** The study without the side runs that its trials have overtaken. */
export function withNarrowerEstimates(study: StudyTrials): StudyTrials {
  const { plan, trials, forced = new Map() } = study
  const narrower = [...forced].filter(([s, found]) => {
    if (typeof found === 'string') return true
    const bySideRuns = forcedShare(study, found, USUAL_LEVEL)
    const byTrials = downShare({ plan, trials }, s, USUAL_LEVEL)
    return bySideRuns.high - bySideRuns.low < byTrials.high - byTrials.low
  })
  return { ...study, forced: new Map(narrower) }
}
