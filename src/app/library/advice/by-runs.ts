/** Advice for a target on requests, latency, months or minutes. A change is judged by a short run of the changed file. */
import { histogramQuantile } from '../../../base/statistics/index.js'
import {
  type Advice,
  type AdvisedChange,
  type ExpectationResult,
  isAbout,
  isJudgedByRuns,
  isProven,
  type RunResult,
  type TargetLimit,
} from '../../../results/index.js'
import { type Draft, type ReadDraft, type Scenario, sendsAgain, stormOf } from '../../../scenario/index.js'
import { mergedHistogram, type StudyTrials, subjectOf } from '../../../simulate/study/index.js'
import {
  adviceByShares,
  adviceOnTarget,
  awaitChangesToTarget,
  type Goal,
  type Judge,
  type Judged,
  NO_FILE,
  noAdvice,
  type Piece,
} from '../../../solve/advice/index.js'
import { blamesOfTarget } from './blames.js'
import { type ShortRun, ShortRuns } from './short-runs.js'

/** So many missed targets share the work. */
const MOST_TARGETS = 3
/** No further step is needed once this multiple of the estimate meets the target. */
const MARGIN = { share: 2, latency: 1.2 }
/** Another figure is worse if it changes by this factor. */
const WORSE = 1.05

const STORM = 'retries can keep an overload going, so a change with them gets no tick'

interface Tried extends Judged {
  readonly run: ShortRun
  readonly mayStorm: boolean
}

const isMetBy = (target: ExpectationResult, value: number): boolean => isProven(target as TargetLimit, value)

/** Whether the estimate misses the target, whatever its verdict is. */
export const missesTarget = (target: ExpectationResult): boolean =>
  target.verdict !== 'pass' && target.observed !== null && !isMetBy(target, target.observed.value)

/** The result with advice under each such target. */
export async function withAdviceByRuns(result: RunResult, scenario: Scenario, draft: Draft | null): Promise<RunResult> {
  const missed = [...result.expectations.keys()].filter(
    t => isJudgedByRuns(result.expectations[t]) && missesTarget(result.expectations[t]),
  )
  const chosen = missed.slice(0, MOST_TARGETS)
  const runs = new ShortRuns(result)
  const expectations = [...result.expectations]
  for (const [i, t] of chosen.entries()) {
    runs.allot(1 / (chosen.length - i))
    expectations[t] = { ...expectations[t], advice: await adviceFor(result, t, scenario, draft, runs) }
  }
  return { ...result, expectations }
}

async function adviceFor(
  result: RunResult,
  t: number,
  scenario: Scenario,
  draft: Draft | null,
  runs: ShortRuns,
): Promise<Advice> {
  const asked = result.expectations[t]
  const { metric, threshold, observed } = asked
  const { kind, place } = subjectOf(scenario, scenario.expectations[t])
  const isLatency = isAbout(metric, 'latency')
  const goal: Goal = {
    s: kind === 'workload' ? scenario.workloads[place].service : place,
    ...(kind === 'workload' && { workload: place }),
    target: { allowed: threshold, isMetBy: value => isMetBy(asked, value) },
    causes: blamesOfTarget(result, scenario, t),
  }
  const allowed = isLatency ? 1 - scenario.expectations[t].quantile : threshold
  if (draft === null) return { ...noAdvice(goal.target, NO_FILE), target: allowed, metric }
  const file = { draft, scenario }
  const unchanged = await runs.unchanged(file)
  if (!unchanged?.verdicts[t].observed?.value) {
    const untried = adviceByShares(file, goal, observed!.value)
    const { steps, truncated, why } = untried
    // Nothing is known of their figures, so each has that of the file as it is.
    const before = isLatency ? 1 : observed!.value
    const alternatives = untried.alternatives.map(one => ({ ...one, unavailability: before }))
    return { target: allowed, before, steps, alternatives, truncated, why, metric }
  }

  const figuresFor = (read: ReadDraft, run: ShortRun): Tried | null => {
    const { verdict, observed } = run.verdicts[t]
    if (observed === null) return null
    const { value, low, high } = observed
    const mayStorm = goal.workload !== undefined && addsStorm(read.scenario, scenario, goal.s)
    const meets = verdict === 'pass' && !mayStorm && !opensTarget(run, unchanged)
    const isEnough = meets || isMetBy(asked, MARGIN[isLatency ? 'latency' : 'share'] * value)
    const figures = { unavailability: value, margin: value - low, high, meets, isEnough }
    return { ...read, ...figures, ...(!meets && { isEstimate: true }), run, mayStorm, failoversPerYear: () => 0 }
  }
  const judge: Judge<Tried, Promise<Tried | null>> = {
    get spent(): number {
      return runs.spent
    },
    countRead: read => runs.countRead(read),
    async judge(read, from) {
      const run = await runs.changed(read, from)
      return run && figuresFor(read, run)
    },
    harms: (after, before) => after.run.verdicts.some((one, i) => i !== t && isHarmed(one, before.run.verdicts[i])),
  }
  const start = { ...figuresFor(file, unchanged)!, isEnough: false }
  const found = await awaitChangesToTarget(start, goal, judge)
  // Only the last step needs a run to confirm it.
  const steps = found.steps.map((step, i, all) =>
    i < all.length - 1 ? { ...step, judged: { ...step.judged, isEstimate: undefined } } : step,
  )
  const last = steps.at(-1)
  // What is left of the work may turn a good estimate into a tick.
  if (last !== undefined && !last.judged.meets && !last.judged.mayStorm && isMetBy(asked, last.judged.unavailability)) {
    const longer = await runs.longer(last.judged, last.judged.run)
    steps[steps.length - 1] = { ...last, judged: (longer && figuresFor(last.judged, longer)) ?? last.judged }
  }
  const pieces = [...steps, ...found.alternatives]
  const advice = adviceOnTarget(goal, start.unavailability, { ...found, steps })
  const why = advice.why || (pieces.some(({ judged }) => judged.mayStorm) ? STORM : '')
  const whole = {
    ...advice,
    why,
    metric,
    trials: Math.min(...[start, ...pieces.map(one => one.judged)].map(one => one.run.trials)),
  }
  if (!isLatency) return whole
  const slowShare = ({ run }: Tried): number => shareSlowerThan(run.study, place, threshold)
  const inShares = (all: readonly AdvisedChange[], of: readonly Piece<Tried>[]): AdvisedChange[] =>
    all.map(({ unavailability: value, margin, high, ...change }, i) => ({
      ...change,
      unavailability: slowShare(of[i].judged),
      latency: { value, margin: margin!, high: high! },
    }))
  return {
    ...whole,
    target: allowed,
    before: slowShare(start),
    latency: { target: threshold, before: start.unavailability },
    steps: inShares(whole.steps, steps),
    alternatives: inShares(whole.alternatives, found.alternatives),
  }
}

/** Whether a change has more attempts than the file as it is, and they can keep an overload going. */
function addsStorm(after: Scenario, before: Scenario, s: number): boolean {
  const hasMore = after.workloads.some((one, w) => sendsAgain(one) && one.retries > (before.workloads[w]?.retries ?? 0))
  return hasMore && stormOf(after, s) !== undefined
}

/** Whether a target that passed does not pass any more. */
const opensTarget = (after: ShortRun, before: ShortRun): boolean =>
  after.verdicts.some(({ verdict }, i) => verdict !== 'pass' && before.verdicts[i].verdict === 'pass')

/** Whether the estimate for a target misses it, and has moved away from it. */
function isHarmed(after: ExpectationResult, before: ExpectationResult): boolean {
  if (!missesTarget(after)) return false
  const now = after.observed!.value
  const then = before.observed?.value ?? 0
  return !missesTarget(before) || (now > after.threshold ? now > WORSE * then : now < then / WORSE)
}

/** The share of the answered requests of workload `w` that took longer than a limit. */
function shareSlowerThan({ trials }: StudyTrials, w: number, limit: number): number {
  const histogram = mergedHistogram(trials.map(({ workloads }) => workloads[w].latency))
  if (histogram.max <= limit) return 0
  let low = 0
  let high = 1
  for (let step = 0; step < 40; step++) {
    const middle = (low + high) / 2
    if (histogramQuantile(histogram, middle) <= limit) low = middle
    else high = middle
  }
  return 1 - low
}
