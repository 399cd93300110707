/** The downtime of incidents that count only with a share of their length. */
import type { Incident, TimeSpan } from '../../../base/incidents/index.js'
import { sum } from '../../../base/numerics/index.js'
import { coverOf, unionOf } from './spans.js'

export interface IncidentSpan extends TimeSpan {
  readonly incident: Incident
}

export const weighted = ({ from, to, incident: { share = 1 } }: IncidentSpan): number => Math.round(share * (to - from))

export const atLeast = (share: number, incidents: readonly IncidentSpan[]): IncidentSpan[] =>
  incidents.filter(({ incident }) => (incident.share ?? 1) >= share)

/**
 * Each moment counts with the largest share among its incidents. That is the sum, over the shares in ascending order, of
 * the step from the share before times the `lengths` of the incidents that have at least this share.
 */
export function bySharesOf(incidents: readonly IncidentSpan[], lengths: (share: number) => number[]): number[] {
  const shares = [...new Set([1, ...incidents.map(({ incident }) => incident.share ?? 1)])].sort((a, b) => a - b)
  const steps = shares.map((share, i) => lengths(share).map(length => (share - (shares[i - 1] ?? 0)) * length))
  return steps[0].map((_, i) => Math.round(sum(steps.map(step => step[i]))))
}

/** The downtime in each of some windows, which are in order and do not overlap. */
export const downtimeIn = (incidents: readonly IncidentSpan[], windows: readonly TimeSpan[]): number[] =>
  bySharesOf(incidents, share => coverOf(unionOf(atLeast(share, incidents)), windows))

export const downtimeOf = (incidents: readonly IncidentSpan[]): number =>
  downtimeIn(incidents, [{ from: -Infinity, to: Infinity }])[0]
