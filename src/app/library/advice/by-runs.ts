/** Advice for a target on requests, latency, months or minutes. Short runs rank the changes, and whole runs confirm the best. */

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
import { Confirmations, type Execution } from './confirming.js'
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
export async function withAdviceByRuns(
  result: RunResult,
  scenario: Scenario,
  draft: Draft | null,
  execution: Execution,
): Promise<RunResult> {
  const missed = [...result.expectations.keys()].filter(
    t => isJudgedByRuns(result.expectations[t]) && missesTarget(result.expectations[t]),
  )
  const chosen = missed.slice(0, MOST_TARGETS)
  const runs = new ShortRuns(result)
  const confirmations = new Confirmations(result, execution)
  const expectations = [...result.expectations]
  for (const [i, t] of chosen.entries()) {
    runs.allot(1 / (chosen.length - i))
    expectations[t] = { ...expectations[t], advice: await adviceFor(result, t, scenario, draft, runs, confirmations) }
  }
  return { ...result, expectations }
}

async function adviceFor(
  result: RunResult,
  t: number,
  scenario: Scenario,
  draft: Draft | null,
  runs: ShortRuns,
  confirmations: Confirmations,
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
    const isPassed = verdict === 'pass' && run.study.sample === undefined
    const mayStorm = goal.workload !== undefined && addsStorm(read.scenario, scenario, goal.s)
    const isEnough = !mayStorm && (isPassed || isMetBy(asked, MARGIN[isLatency ? 'latency' : 'share'] * value))
    const figures = {
      unavailability: value,
      margin: value - low,
      high,
      meets: false,
      isEstimate: true as const,
      isEnough,
    }
    return { ...read, ...figures, run, mayStorm, failoversPerYear: () => 0 }
  }
  const confirmed = async (piece: Piece<Tried>): Promise<Piece<Tried>> => {
    const { judged } = piece
    const whole = !judged.mayStorm && isMetBy(asked, judged.unavailability) ? await confirmations.of(judged) : null
    const seen = whole?.expectations[t].observed
    if (!seen) return piece
    const figures = { unavailability: seen.value, margin: seen.value - seen.low, high: seen.high }
    const meets = whole.verdict === 'pass'
    return { ...piece, judged: { ...judged, ...figures, meets, isEstimate: meets ? undefined : true } }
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
  const steps: Piece<Tried>[] = []
  // A rough estimate needs a margin to end the search, so a step before the last may be enough.
  for (const step of found.steps) if (!steps.at(-1)?.judged.meets) steps.push(await confirmed(step))
  const alternatives = [...found.alternatives]
  const bestFirst = alternatives.toSorted((a, b) => a.judged.unavailability - b.judged.unavailability)
  for (const piece of bestFirst) alternatives[alternatives.indexOf(piece)] = await confirmed(piece)
  alternatives.sort((a, b) => Number(b.judged.meets) - Number(a.judged.meets))
  const pieces = [...steps, ...alternatives]
  const advice = adviceOnTarget(goal, start.unavailability, { ...found, steps, alternatives })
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
    alternatives: inShares(whole.alternatives, alternatives),
  }
}

/** Whether a change has more attempts than the file as it is, and they can keep an overload going. */
function addsStorm(after: Scenario, before: Scenario, s: number): boolean {
  const hasMore = after.workloads.some((one, w) => sendsAgain(one) && one.retries > (before.workloads[w]?.retries ?? 0))
  return hasMore && stormOf(after, s) !== undefined
}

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
