/** Adds advice to the result of a run. This folder needs no module of Node, so the studio uses it too. */
import { isAbout, isJudgedByRuns, limitsDowntime, limitsLosses, type RunResult } from '../../../results/index.js'
import type { Draft, Scenario } from '../../../scenario/index.js'
import { Confirmations, type Execution } from './confirming.js'

/** The result with advice for the targets that it misses. An interrupted run gets none. */
export async function withAdvice(
  result: RunResult,
  { scenario, draft }: { readonly scenario: Scenario; readonly draft: Draft | null },
  { onSearch, ...execution }: Execution & { readonly onSearch?: () => void } = {},
): Promise<RunResult> {
  const missed = result.trials.incomplete ? [] : result.expectations.filter(({ verdict }) => verdict !== 'pass')
  const isFragile = missed.some(({ metric, verdict }) => isAbout(metric, 'durability') && verdict === 'fail')
  const isOfServices = isFragile || missed.some(target => limitsDowntime(target) || limitsLosses(target))
  if (!isOfServices && !missed.some(isJudgedByRuns)) return result
  onSearch?.()
  // A run that passes does not load the search.
  const run = new Confirmations(result, execution)
  const advised = isOfServices ? await (await import('./advise-run.js')).advisedRun(run, scenario, draft) : result
  if (!missed.some(isJudgedByRuns)) return advised
  return (await import('./of-targets.js')).withAdviceOnTargets(advised, scenario, draft, run)
}
