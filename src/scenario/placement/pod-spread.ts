import { log } from '../../base/numerics/index.js'

/** A node that a pod fits on. */
export interface CandidateNode {
  readonly node: number
  /** Index of its zone, or -1. */
  readonly zone: number
}

/** Numbers of pods by node or by zone. */
export type PodCounts = { [place: number]: number | undefined }

/**
 * The node that the scheduler gives a pod by its default spread constraints; undefined without candidates. Pods of the
 * same set count against their node and their zone, each with the weight ln(2 + the number of such places). Ties go to
 * the emptier node, and then to the first.
 */
export function spreadPod(
  candidates: readonly CandidateNode[],
  pods: { readonly onNode: PodCounts; readonly inZone: PodCounts; readonly ofAllSets: PodCounts },
): number | undefined {
  const nodeWeight = log(2 + candidates.length)
  const zoneWeight = log(2 + new Set(candidates.map(({ zone }) => zone)).size)
  let best: { node: number; score: number; load: number } | undefined
  for (const { node, zone } of candidates) {
    const score = nodeWeight * (pods.onNode[node] ?? 0) + zoneWeight * (pods.inZone[zone] ?? 0)
    const load = pods.ofAllSets[node] ?? 0
    if (best === undefined || (score - best.score || load - best.load) < 0) best = { node, score, load }
  }
  return best?.node
}
