/** Adds advice to the result of a run. This folder needs no module of Node, so the studio uses it too. */
import { isAbout, limitsDowntime, limitsLosses, type RunResult } from '../../../results/index.js'
import type { Draft, Scenario } from '../../../scenario/index.js'

/** The result with advice for the services that miss a target on their downtime, losses or durability. An interrupted run gets none. */
export async function withAdvice(
  result: RunResult,
  { scenario, draft }: { readonly scenario: Scenario; readonly draft: Draft | null },
): Promise<RunResult> {
  const missed = result.trials.incomplete ? [] : result.expectations.filter(({ verdict }) => verdict !== 'pass')
  const fragile = missed.flatMap(e => (isAbout(e.metric, 'durability') && e.verdict === 'fail' ? [e.subject] : []))
  const isAdvised = missed.some(target => limitsDowntime(target) || limitsLosses(target))
  if (fragile.length === 0 && !isAdvised) return result
  // A run that passes does not load the search.
  const { advisedRun, withDurabilityAdvice } = await import('../../../solve/advice/index.js')
  const advised = isAdvised ? advisedRun(result, scenario, draft) : result
  const services = advised.services.map((service, s) => {
    const { id, durability } = service
    if (durability?.solved === undefined || !fragile.includes(id)) return service
    return {
      ...service,
      durability: { ...durability, solved: withDurabilityAdvice(durability.solved, scenario, s, draft) },
    }
  })
  return { ...advised, services }
}
