import type { ServiceResult } from '../../../results/index.js'
import type { ServiceOrBatch } from '../estimates/batch.js'

/** What the balancer and the autoscaler of a service did in all trials. */
export function reactionsOf(
  summaries: readonly ServiceOrBatch[],
): Pick<ServiceResult, 'ejections' | 'panics' | 'scaling'> {
  const ejections = summaries.flatMap(one => one.ejections ?? [])
  const panics = summaries.flatMap(one => one.panics ?? [])
  const scalings = summaries.flatMap(one => one.scaling ?? [])
  return {
    ...(ejections.length > 0 && { ejections: ejections.reduce((a, b) => a + b) }),
    ...(panics.length > 0 && { panics: panics.reduce((a, b) => a + b) }),
    ...(scalings.length > 0 && {
      scaling: scalings.reduce((a, b) => ({
        up: a.up + b.up,
        down: a.down + b.down,
        fewest: Math.min(a.fewest, b.fewest),
        most: Math.max(a.most, b.most),
      })),
    }),
  }
}
