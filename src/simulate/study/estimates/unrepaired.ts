import type { Plan } from '../../cluster/index.js'
import type { TrialCounter, TrialOrBatch } from './batch.js'

/** Equal nodes and domains share a label. */
export function familyOf({ scenario, sources, causes }: Plan, cause: number): string {
  const { label } = causes[cause]
  const owner = scenario.nodes[sources[cause]?.node]?.group ?? scenario.domains[sources[cause]?.domain]?.kind
  return owner === undefined ? label : `${owner}: ${sources[cause].failure}`
}

/** Counts for each label the trials in which a repair waited in vain for a page of pager `p`. */
export function unrepairedTrials(plan: Plan, p: number): TrialCounter<TrialOrBatch> & { readonly labels: string[] } {
  const labels = [...new Set(plan.causes.map((_, cause) => familyOf(plan, cause)))]
  const add = (counts: number[], { detectors }: TrialOrBatch): void => {
    const { unrepaired } = detectors[plan.scenario.detectors.length + p].paging!
    for (const label of new Set(unrepaired.map(cause => familyOf(plan, cause)))) counts[labels.indexOf(label)]++
  }
  return { labels, key: `unrepaired ${p}`, size: labels.length, add }
}
