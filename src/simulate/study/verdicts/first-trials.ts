/** Where the default number of trials would take long, a run first makes fewer, and ends there if its verdict is plain. */
import { sum } from '../../../base/numerics/index.js'
import { isMaximum } from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { LEAST_SINGLE } from '../batches/trial-batches.js'
import { needsSecondPass } from '../run/second-pass.js'
import type { StudyTrials } from '../run/study-trials.js'
import { levelAt } from './continuation.js'
import { verdictOn } from './verdicts.js'

/** Work is counted in events, so that every machine gives the same result. This much takes about five seconds. */
const WORK_OF_FIRST_TRIALS = 2_000_000
/** Keeping the outages of one service and adding them up takes as long as this many events. */
const WORK_OF_SERVICE = 200
/** These looks together add a fiftieth to the chance of a wrong verdict: 0.1% for a target at 95%. */
const ERROR_SHARE = 1 / 50

const WORK_OF_HEAVY_EVENT = 3

/**
 * An event of replicated data or of Kubernetes takes about three times as long as another. The latter takes longer
 * still with the pods on a node, because one event may move them all.
 */
export function workOfEvent({ kubernetes, services }: Scenario): number {
  if (kubernetes === undefined)
    return services.some(({ replication }) => replication !== undefined) ? WORK_OF_HEAVY_EVENT : 1
  const hosts = new Set(kubernetes.sets.flatMap(({ hosts }) => hosts))
  return WORK_OF_HEAVY_EVENT + sum(kubernetes.sets.map(({ replicas }) => replicas)) / Math.max(1, hosts.size)
}

const roundDownToTens = (count: number): number => 10 * Math.floor(count / 10)

/** The number of trials after which a run may end, from the events of its first trial. It is a multiple of ten. */
export function firstTrialsOf(plan: Plan, events: number): number {
  const { scenario } = plan
  // Sampled requests are known only after the last trial.
  if (scenario.trials !== scenario.defaultTrials || needsSecondPass(plan)) return scenario.trials
  const work = workOfEvent(scenario) * events + WORK_OF_SERVICE * scenario.services.length
  const affordable = Math.max(LEAST_SINGLE, roundDownToTens(WORK_OF_FIRST_TRIALS / work))
  // A small saving is not worth a number of trials that surprises the user.
  return affordable <= scenario.trials / 2 ? affordable : scenario.trials
}

/**
 * Sampled requests are dear in every trial, and a fault must be expected ten times before its bound gives way. So such a
 * run also looks at these multiples of its first trials.
 */
const LOOKS_WITH_WINDOWS = [1, 1.5, 2, 3]

/** The numbers of trials at which a run ends if its verdicts are plain. */
export function earlyLooksOf(plan: Plan, first: number, usual: number): number[] {
  const factors = plan.sampling === null ? [1] : LOOKS_WITH_WINDOWS
  return factors.map(factor => roundDownToTens(factor * first)).filter(count => first < usual && count < usual)
}

/** Whether every target is decided beyond doubt. A target on the worst case passes only because no trial broke it, so that is not plain. */
export function isPlain(study: StudyTrials, looks: number): boolean {
  return study.plan.scenario.expectations.every(target => {
    const { verdict, observed } = verdictOn(study, {
      ...target,
      level: levelAt(target.level, ERROR_SHARE / looks),
    }).result
    return (
      verdict === 'fail' ||
      (verdict === 'pass' && !isMaximum(target) && observed !== null && observed.low < observed.high)
    )
  })
}
