/** A comparison by time leaves the requests out. Targets on them then get a run of their own, if that is short. */
import { sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import type { ExpectationResult } from '../../results/index.js'
import type { Scenario } from '../../scenario/index.js'
import { runStudy, type SideStudyOptions } from '../study/index.js'
import type { ComparisonDesign } from './design.js'

/** In all such runs together. */
export const MOST_REQUESTS = 2_000_000
const LEAST_TRIALS = 3

export const countRequests = ({ workloads, warmup, horizon }: Scenario): number =>
  (sum(workloads.map(({ rate }) => rate)) * (warmup + horizon)) / SECOND

/** @param verdicts by variant and target */
export async function withUnmeasuredTargets(
  { runs, input, question }: ComparisonDesign,
  verdicts: readonly (readonly ExpectationResult[])[],
  options: SideStudyOptions,
): Promise<(readonly ExpectationResult[])[]> {
  const lacking = runs.filter(({ targets }) => targets.some(({ isMeasured }) => !isMeasured))
  const affordable = Math.floor(MOST_REQUESTS / sum(lacking.map(({ scenario }) => countRequests(scenario))))
  const all = [...verdicts]
  if (input.request.timeOnly || question === 'curve' || affordable < LEAST_TRIALS) return all
  for (const run of lacking) {
    if (options.stop?.requested) break
    const trials = Math.min(affordable, input.request.trials ?? run.scenario.trials)
    const result = await runStudy(run.scenario, { ...options, trials, precision: 0, traffic: 'full' })
    const v = runs.indexOf(run)
    all[v] = all[v].map((own, t) => (run.targets[t].isMeasured ? own : result.expectations[t]))
  }
  return all
}
