import { sum } from '../../../base/numerics/index.js'
import type { Scenario } from '../../../scenario/index.js'

const WORK_OF_HEAVY_EVENT = 3

/**
 * An event of replicated data or of Kubernetes takes about three times as long as another. The latter takes longer
 * still with the pods on a node, because one event may move them all.
 */
export function workOfEvent({ kubernetes, services }: Scenario): number {
  if (kubernetes === undefined)
    return services.some(({ replication }) => replication !== undefined) ? WORK_OF_HEAVY_EVENT : 1
  const hosts = new Set(kubernetes.sets.flatMap(({ hosts }) => hosts))
  return WORK_OF_HEAVY_EVENT + sum(kubernetes.sets.map(({ replicas }) => replicas)) / Math.max(1, hosts.size)
}
