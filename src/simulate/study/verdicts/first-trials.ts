/** Where the default number of trials would take long, a run first makes fewer, and ends there if its verdict is plain. */
import { isMaximum, isOfWorkload } from '../../../results/index.js'
import type { Plan } from '../../cluster/index.js'
import { LEAST_SINGLE } from '../batches/trial-batches.js'
import { workOfEvent } from '../estimates/work-of-event.js'
import { needsSecondPass } from '../run/second-pass.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { boundUnseenFaults, isRare } from '../unseen/index.js'
import { levelAt } from './continuation.js'
import { verdictOn } from './verdicts.js'

/** Work is counted in events, so that every machine gives the same result. This much takes about five seconds. */
const WORK_OF_FIRST_TRIALS = 2_000_000
/** Keeping the outages of one service and adding them up takes as long as this many events. */
const WORK_OF_SERVICE = 200
/** This look adds a fiftieth to the chance of a wrong verdict: 0.1% for a target at 95%. */
const ERROR_SHARE = 1 / 50

const roundDownToTens = (count: number): number => 10 * Math.floor(count / 10)

/** The number of trials after which a run may end, from the events of its first trial. It is a multiple of ten. */
export function chooseFirstTrials(plan: Plan, events: number): number {
  const { scenario } = plan
  if (scenario.trials !== scenario.defaultTrials) return scenario.trials
  const work = workOfEvent(scenario) * events + WORK_OF_SERVICE * scenario.services.length
  if (needsSecondPass(plan)) return trialsForSample(plan, work)
  const affordable = Math.max(LEAST_SINGLE, roundDownToTens(WORK_OF_FIRST_TRIALS / work))
  // A small saving is not worth a number of trials that surprises the user.
  return affordable <= scenario.trials / 2 ? affordable : scenario.trials
}

/**
 * The trials of sampled traffic double while faults that are too rare for them may take this share of a budget: a little
 * while that is cheap, and much at a higher price.
 */
const FOR_SAMPLE = [
  { share: 1 / 50, work: 1_000_000, trials: 1000 },
  { share: 1 / 4, work: 4_000_000, trials: 4000 },
]

/**
 * Sampled requests are known only after the last trial, so the number is chosen beforehand. Trials without requests are
 * cheap, and a fault that they seldom have is bounded as if it failed every request.
 */
function trialsForSample(plan: Plan, work: number): number {
  const { trials, expectations, traffic } = plan.scenario
  const budget = traffic!.floor / traffic!.precision
  const missed = expectations.filter(isOfWorkload).map(target => boundUnseenFaults(plan, target).missed)
  const rareShare = (count: number): number =>
    Math.max(0, ...missed.map(all => total(all, one => (!one.cutOff && isRare(one, count) ? one.share : 0))))
  const affordable = (allowed: number): number => Math.max(LEAST_SINGLE, roundDownToTens(allowed / work))
  let count = Math.min(trials, affordable(FOR_SAMPLE[0].work / 4))
  for (const limit of FOR_SAMPLE) {
    const most = Math.min(limit.trials, affordable(limit.work))
    // More trials are of no use against a fault that stays rare.
    const tolerated = Math.max(limit.share * budget, 2 * rareShare(most))
    while (count < most && rareShare(count) > tolerated) count = Math.min(most, 2 * count)
  }
  return count
}

/** Whether every target is decided beyond doubt. A target on the worst case passes only because no trial broke it, so that is not plain. */
export function isPlain(study: StudyTrials): boolean {
  return study.plan.scenario.expectations.every(target => {
    const { verdict, observed } = verdictOn(study, {
      ...target,
      level: levelAt(target.level, ERROR_SHARE),
    }).result
    return (
      verdict === 'fail' ||
      (verdict === 'pass' && !isMaximum(target) && observed !== null && observed.low < observed.high)
    )
  })
}
