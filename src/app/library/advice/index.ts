/** Adds advice to the result of a run. This folder needs no module of Node, so the studio uses it too. */
import { isAbout, limitsDowntime, limitsLosses, type RunResult } from '../../../results/index.js'
import type { Draft, Scenario } from '../../../scenario/index.js'

/** The result with advice for the services that miss a target on their downtime, losses or durability. An interrupted run gets none. */
export async function withAdvice(
  result: RunResult,
  { scenario, draft }: { readonly scenario: Scenario; readonly draft: Draft | null },
  onSearch?: () => void,
): Promise<RunResult> {
  const missed = result.trials.incomplete ? [] : result.expectations.filter(({ verdict }) => verdict !== 'pass')
  const isFragile = missed.some(({ metric, verdict }) => isAbout(metric, 'durability') && verdict === 'fail')
  if (!isFragile && !missed.some(target => limitsDowntime(target) || limitsLosses(target))) return result
  onSearch?.()
  // A run that passes does not load the search.
  const { advisedRun } = await import('./advise-run.js')
  return advisedRun(result, scenario, draft)
}
