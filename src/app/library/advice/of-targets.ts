/** Advice for a target on requests, latency, months or minutes. */

import { histogramQuantile } from '../../../base/statistics/index.js'
import {
  type Advice,
  type AdvisedChange,
  type ExpectationResult,
  isAbout,
  isJudgedByRuns,
  type RunResult,
} from '../../../results/index.js'
import {
  calledBy,
  countServing,
  type Draft,
  isStated,
  offeredLoad,
  type Scenario,
  sendsAgain,
  stormOf,
} from '../../../scenario/index.js'
import { mergedHistogram, type StudyTrials, subjectOf } from '../../../simulate/study/index.js'
import {
  adviceByShares,
  adviceOnTarget,
  type Found,
  type Goal,
  NO_FILE,
  noAdvice,
  type Piece,
} from '../../../solve/advice/index.js'
import { blamesOfTarget } from './blames.js'
import { RoughComparison } from './comparison.js'
import type { Confirmations } from './confirming.js'
import { figuresIn, isMetBy, type Question, SimulatingJudge, type Tried } from './judge.js'

/** So many missed targets share the work. */
const MOST_TARGETS = 3
/** No further step is needed once this multiple of the estimate meets the target. */
const MARGIN = { share: 2, latency: 1.2 }

const STORM = 'retries can keep an overload going, so a change with them gets no tick'
const SLOW_WORK = 'the target may need shorter service times, which advice does not try'

/** Whether the estimate misses the target, whatever its verdict is. */
export const missesTarget = (target: ExpectationResult): boolean =>
  target.verdict !== 'pass' && target.observed !== null && !isMetBy(target, target.observed.value)

/** The result with advice under each such target. */
export async function withAdviceOnTargets(
  result: RunResult,
  scenario: Scenario,
  draft: Draft | null,
  run: Confirmations,
): Promise<RunResult> {
  const missed = [...result.expectations.keys()].filter(
    t => isJudgedByRuns(result.expectations[t]) && missesTarget(result.expectations[t]),
  )
  const chosen = missed.slice(0, MOST_TARGETS)
  const expectations = [...result.expectations]
  for (const t of chosen)
    expectations[t] = { ...expectations[t], advice: await adviceFor(t, scenario, draft, run, 1 / chosen.length) }
  return { ...result, expectations }
}

/** @param share of the work for the whole run */
async function adviceFor(
  t: number,
  scenario: Scenario,
  draft: Draft | null,
  run: Confirmations,
  share: number,
): Promise<Advice> {
  const { result } = run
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
  const unstated = lackingConcurrency(result, scenario, goal.s)
  if (unstated !== undefined) {
    const why = `first state the \`concurrency\` of ${unstated}, such as \`concurrency: 100\`; its default of 1 decides this figure`
    return { ...noAdvice(goal.target, why), target: allowed, metric }
  }
  const file = { draft, scenario }
  const measure = scenario.expectations[t]
  const comparison = await RoughComparison.start(scenario, measure, run, share)
  const rough = comparison?.unchanged.seen(measure)?.value
  function withoutFigures(): Advice {
    const untried = adviceByShares(file, goal, observed!.value)
    const { steps, truncated, why } = untried
    // Nothing is known of their figures, so each has that of the file as it is.
    const before = isLatency ? 1 : observed!.value
    const alternatives = untried.alternatives.map(one => ({ ...one, unavailability: before }))
    return { target: allowed, before, steps, alternatives, truncated, why, metric }
  }
  if (comparison === null || !rough) return withoutFigures()

  const mayStorm = (changed: Scenario): boolean => goal.workload !== undefined && addsStorm(changed, scenario, goal.s)
  const question: Question = {
    isAsked: other => other === t,
    roughFigures(variant, changed) {
      const seen = variant.seen(measure)
      if (seen === null) return null
      const isProven = variant.study.sample === undefined && isMetBy(asked, seen.high)
      const isEnough = isProven || isMetBy(asked, MARGIN[isLatency ? 'latency' : 'share'] * seen.value)
      return { ...figuresIn(seen), isEstimate: true, isEnough: isEnough && !mayStorm(changed) }
    },
    needsTrials: () => false,
    mayConfirm: tried => !mayStorm(tried.scenario) && isMetBy(asked, tried.unavailability),
    confirmedFigures({ expectations, verdict }) {
      const seen = expectations[t].observed
      const meets = verdict === 'pass'
      return seen && { ...figuresIn(seen), meets, ...(!meets && { isEstimate: true }) }
    },
  }
  const searched = await new SimulatingJudge(question, comparison, run, share).search(file, goal, () => rough)
  // Rough trials that have not seen the miss would promise that any change meets the target.
  const isBlind = isMetBy(asked, rough) && rough < observed!.value / 2
  const found = isBlind ? onlyTicked(searched) : searched
  const { steps, alternatives } = found
  const all = [...steps, ...alternatives].map(({ judged }) => judged)
  if (isBlind && all.length === 0) return withoutFigures()
  const advice = adviceOnTarget(goal, isBlind ? observed!.value : rough, found)
  const staysSlow = isLatency && !all.some(({ unavailability }) => isMetBy(asked, unavailability))
  const ofStorm = all.some(({ scenario }) => mayStorm(scenario)) ? STORM : ''
  const why = [advice.why || ofStorm, staysSlow ? SLOW_WORK : ''].filter(Boolean).join('; ')
  const whole = { ...advice, why, metric, trials: comparison.unchanged.trials }
  if (!isLatency) return whole
  const slowShare = ({ study }: Tried['variant']): number => shareSlowerThan(study, place, threshold)
  const inShares = (all: readonly AdvisedChange[], of: readonly Piece<Tried>[]): AdvisedChange[] =>
    all.map(({ unavailability: value, margin, high, ...change }, i) => ({
      ...change,
      unavailability: slowShare(of[i].judged.variant),
      latency: { value, margin: margin!, high: high! },
    }))
  return {
    ...whole,
    target: allowed,
    before: slowShare(comparison.unchanged),
    latency: { target: threshold, before: rough },
    steps: inShares(whole.steps, steps),
    alternatives: inShares(whole.alternatives, alternatives),
  }
}

/** More members would make up for a default that hardly any server has. This is the busiest service behind `s` with it. */
function lackingConcurrency({ notes }: RunResult, scenario: Scenario, s: number): string | undefined {
  if (!notes.some(({ code }) => code === 'R544')) return undefined
  const { services } = scenario
  const loadOf = (n: number): number => offeredLoad(scenario, n) / countServing(services[n])
  const [busiest] = calledBy(scenario, s)
    .filter(n => services[n].members.length > 0 && services[n].concurrency === 1)
    .filter(n => !isStated(scenario, services[n].id, 'concurrency'))
    .sort((a, b) => loadOf(b) - loadOf(a))
  return services[busiest]?.id
}

/** The changes that a whole run has confirmed. */
function onlyTicked(found: Found<Tried>): Found<Tried> {
  const others = found.alternatives.filter(({ judged }) => judged.meets)
  const steps = found.steps.at(-1)?.judged.meets ? found.steps : others.splice(0, 1)
  return { ...found, steps, alternatives: others }
}

/** Whether a change has more attempts than the file as it is, and they can keep an overload going. */
function addsStorm(after: Scenario, before: Scenario, s: number): boolean {
  const hasMore = after.workloads.some((one, w) => sendsAgain(one) && one.retries > (before.workloads[w]?.retries ?? 0))
  return hasMore && stormOf(after, s) !== undefined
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
