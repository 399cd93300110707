/**
 * A bound on what an unstated value can do is often far too high: retries may save the requests, or a repair may end
 * before the promotion. So a smaller study with the manual's starting values decides whether such a target passes.
 */
import { type ExpectationResult, isProven, type RunResult, type TargetLimit } from '../../results/index.js'
import type { Scenario } from '../../scenario/index.js'
import { trialCount } from './estimates/batch.js'
import type { StudyOptions } from './run/study-options.js'
import { type StudyTrials, total } from './run/study-trials.js'
import { hasTooManyEvents } from './run/too-large.js'
import type { JudgedWithGaps } from './verdicts/with-gaps.js'

/** A study with starting values begins with this share of the trials, because a target with room to spare needs no more. */
const SHARE_OF_TRIALS = 0.4
const LEAST_TRIALS = 3

export type SideStudyOptions = Pick<StudyOptions, 'seed' | 'workers' | 'stop' | 'trialsOnly' | 'onTurn'>

type RunStudy = (scenario: Scenario, options: StudyOptions, filled: readonly string[]) => Promise<RunResult>

/**
 * The verdicts of a study, with a pass for each target that holds with the starting values too. Those can bring out
 * further gaps, and so a further study.
 *
 * @param filled the gaps that have their starting values already. Another study would only repeat this one.
 */
export async function decideByStartingValues(
  study: StudyTrials,
  judged: readonly JudgedWithGaps[],
  run: RunStudy,
  options: SideStudyOptions,
  filled: readonly string[] = [],
): Promise<JudgedWithGaps[]> {
  const gaps = judged.flatMap(({ unstated = [] }) => unstated)
  const keys = gaps.map(({ id, of = [] }) => JSON.stringify([id, of]))
  if (keys.every(key => filled.includes(key)) || options.stop?.requested) return [...judged]
  const scenario = gaps.reduce((before, gap) => gap.withStartingValue!(before), withLimitOfEvents(study))
  const all = trialCount(study.trials)
  const asked = [...judged.keys()].filter(t => judged[t].unstated !== undefined)
  const verdictsAfter = async (trials: number): Promise<(ExpectationResult | undefined)[]> => {
    const traffic = scenario.traffic === undefined ? 'full' : 'sampled'
    const side = { ...options, trials, precision: 0, traffic } as const
    const result = await run(scenario, side, [...filled, ...keys]).catch(error => {
      if (hasTooManyEvents(error)) return null
      throw error
    })
    const found = result === null || result.trials.incomplete ? [] : result.expectations
    return judged.map(({ result: { text } }) => found.find(one => one.text === text))
  }
  const few = Math.min(all, Math.max(LEAST_TRIALS, Math.ceil(SHARE_OF_TRIALS * all)))
  const first = await verdictsAfter(few)
  const verdicts = few < all && asked.some(t => lacksOnlyTrials(first[t])) ? await verdictsAfter(all) : first
  return judged.map((one, t) => {
    if (one.unstated === undefined || verdicts[t]?.verdict !== 'pass') return one
    const { withdrawn: _, ...result } = one.result
    return { open: null, result: { ...result, verdict: 'pass', moreTrials: null, why: HOLDS } }
  })
}

/** A starting value can end the skipping of idle time. Beyond so many times the events of a trial, the target stays open. */
const MOST_GROWTH = 5
const FEW_EVENTS = 100_000

/** The trials of sampled traffic have no requests, so they say nothing about the events of its windows. */
function withLimitOfEvents({ plan: { scenario }, trials }: StudyTrials): Scenario {
  if (scenario.traffic !== undefined) return scenario
  const usual = total(trials, ({ events }) => events) / trialCount(trials)
  const eventsPerTrial = Math.min(scenario.limits.eventsPerTrial, Math.max(FEW_EVENTS, Math.ceil(MOST_GROWTH * usual)))
  return { ...scenario, limits: { ...scenario.limits, eventsPerTrial } }
}

const HOLDS = 'it also holds with the starting values of the keys that the file does not state'

function lacksOnlyTrials(result: ExpectationResult | undefined): boolean {
  if (result?.verdict !== 'unknown' || result.withdrawn !== undefined) return false
  return result.observed === null || isProven(result as TargetLimit, result.observed.value)
}
