/**
 * A bound on what an unstated value can do is often far too high: retries may save the requests, or a repair may end
 * before the promotion. So a smaller study with the manual's starting values decides whether such a target passes.
 */
import { type ExpectationResult, isProven, type RunResult, type TargetLimit, traitsOf } from '../../results/index.js'
import { type Scenario, unsampled } from '../../scenario/index.js'
import { blameByFormula, blamePlaceholder, triedScenarios } from '../../solve/model/index.js'
import { trialCount } from './estimates/batch.js'
import type { StudyOptions } from './run/study-options.js'
import { type StudyTrials, total } from './run/study-trials.js'
import { hasTooManyEvents } from './run/too-large.js'
import type { Variation } from './run/variation.js'
import type { JudgedWithGaps } from './verdicts/with-gaps.js'

/** A study with starting values begins with this share of the trials, because a target with room to spare needs no more. */
const SHARE_OF_TRIALS = 0.4
const LEAST_TRIALS = 3

export type SideStudyOptions = Pick<StudyOptions, 'seed' | 'workers' | 'stop' | 'trialsOnly' | 'onTurn'>

type RunStudy = (scenario: Scenario, options: StudyOptions) => Promise<RunResult>

/** The verdict of each target in another scenario; none where its study did not finish. */
type Verdicts = readonly (ExpectationResult | undefined)[]

/**
 * The verdicts of a study, with a pass for each target that holds with the starting values too. Those can bring out
 * further gaps, and so a further study. Each states at least one more key, so the studies end.
 */
export async function decideByStartingValues(
  study: StudyTrials,
  judged: readonly JudgedWithGaps[],
  run: RunStudy,
  options: SideStudyOptions,
): Promise<JudgedWithGaps[]> {
  const gaps = judged.flatMap(({ unstated = [] }) => unstated)
  if (gaps.length === 0 || options.stop?.requested) return [...judged]
  const verdictsIn = async (tried: Scenario, trials: number): Promise<Verdicts> => {
    const [scenario, variation] = asInStudy(study, tried)
    const result = await run(scenario, { ...options, ...variation, trials, precision: 0 }).catch(error => {
      if (hasTooManyEvents(error)) return null
      throw error
    })
    const found = result === null || result.trials.incomplete ? [] : result.expectations
    return judged.map(({ result: { text } }) => found.find(one => one.text === text))
  }
  const all = trialCount(study.trials)
  const few = Math.min(all, Math.max(LEAST_TRIALS, Math.ceil(SHARE_OF_TRIALS * all)))
  const scenarios = triedScenarios(study.plan.scenario, gaps)
  let passing = scenarios === null ? [] : [...judged.keys()].filter(t => judged[t].unstated !== undefined)
  for (const tried of scenarios ?? []) {
    const first = passing.length === 0 ? [] : await verdictsIn(tried, few)
    const verdicts = few < all && passing.some(t => lacksOnlyTrials(first[t])) ? await verdictsIn(tried, all) : first
    passing = passing.filter(t => verdicts[t]?.verdict === 'pass')
  }
  const decided = judged.map((one, t) => (passing.includes(t) ? withPass(one) : one))
  // One search serves all targets, because it can take several studies.
  const t = decided.findIndex(({ isByPlaceholders }) => isByPlaceholders)
  if (t < 0 || options.stop?.requested) return decided
  const { scenario } = study.plan
  const why =
    blameByFormula(scenario, judged[t].result) ??
    (await blameByTrials(scenario, async one => (await verdictsIn(one, LEAST_TRIALS))[t]))
  return decided.with(t, { ...decided[t], result: { ...decided[t].result, why } })
}

function withPass({ result: { withdrawn: _, ...result } }: JudgedWithGaps): JudgedWithGaps {
  return { open: null, result: { ...result, verdict: 'pass', moreTrials: null, why: HOLDS } }
}

/** All these studies have the same seed, so few trials tell their figures apart. */
async function blameByTrials(
  scenario: Scenario,
  verdictIn: (tried: Scenario) => Promise<ExpectationResult | undefined>,
): Promise<string> {
  const search = blamePlaceholder(scenario)
  let step = search.next()
  while (!step.done) {
    const harms: number[] = []
    for (const tried of step.value) {
      const result = await verdictIn(tried)
      const figure = result?.formula ?? result?.observed?.value
      if (figure !== undefined) harms.push(traitsOf(result!.metric).higherIsBetter ? -figure : figure)
    }
    step = search.next(Math.max(-Number.MAX_VALUE, ...harms))
  }
  return step.value
}

/** A starting value can end the skipping of idle time. Beyond so many times the events of a trial, the target stays open. */
const MOST_GROWTH = 5
const FEW_EVENTS = 100_000

/** A scenario that was read from the file again, with the targets, the options and the effort of the study. */
function asInStudy({ plan: { scenario }, trials }: StudyTrials, tried: Scenario): [Scenario, Variation] {
  const { expectations, fidelity, withRequests } = scenario
  const isSampled = scenario.traffic !== undefined && unsampled(tried).length === 0
  const usual = total(trials, ({ events }) => events) / trialCount(trials)
  const most = Math.min(scenario.limits.eventsPerTrial, Math.max(FEW_EVENTS, Math.ceil(MOST_GROWTH * usual)))
  // The trials of sampled traffic have no requests, so they say nothing about the events of its windows.
  const limits = isSampled ? scenario.limits : { ...scenario.limits, eventsPerTrial: most }
  const timeOnly = withRequests !== undefined
  return [
    { ...tried, expectations, limits },
    { fidelity, timeOnly, traffic: isSampled ? 'sampled' : 'full' },
  ]
}

const HOLDS =
  'it also holds with the starting values of what the file does not state, and with any placeholders twice as bad'

function lacksOnlyTrials(result: ExpectationResult | undefined): boolean {
  if (result?.verdict !== 'unknown' || result.withdrawn !== undefined) return false
  return result.observed === null || isProven(result as TargetLimit, result.observed.value)
}
