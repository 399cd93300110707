/** The size of a cluster that can run the workloads. Manifests do not state it. */
import { byText } from '../../../base/numerics/index.js'
import type { ImportedUnit } from '../system.js'
import { USUAL_ZONES } from './scheduling.js'

const USUAL_NODES = 3

/** Well below the limit of 110, so that the pods of a lost node find room. */
const PODS_PER_NODE = 50

/** 0 if zones do not matter. */
export function zoneCountOf(workloads: readonly ImportedUnit[]): number {
  const pinned = pinsIn(workloads, 'pinnedZone').length
  return Math.max(pinned === 0 ? 0 : USUAL_ZONES, pinned, ...workloads.map(({ zones = 0 }) => zones))
}

/** The different hosts or zones that workloads are bound to, in an order that does not depend on that of the files. */
export const pinsIn = (workloads: readonly ImportedUnit[], pin: 'pinnedTo' | 'pinnedZone'): string[] =>
  [...new Set(workloads.flatMap(unit => unit[pin] ?? []))].sort(byText)

/** Each zone has the same number. */
export function nodeCountOf(workloads: readonly ImportedUnit[]): number {
  const pods = workloads.reduce((sum, { replicas, isDaemon }) => sum + (isDaemon ? 0 : replicas), 0)
  const least = Math.max(
    USUAL_NODES,
    pinsIn(workloads, 'pinnedTo').length,
    Math.ceil(pods / PODS_PER_NODE),
    ...workloads.map(({ machines }) => machines),
  )
  const zones = zoneCountOf(workloads) || 1
  return zones * Math.ceil(least / zones)
}
