/** Bounds on the time whose writes a restore loses, its RPO. */
import { type Distribution, mean, quantile } from '../../base/distributions/index.js'
import type { Scenario } from '../scenario.js'
import { copiesTried } from './backups.js'
import { placesErased } from './storage.js'

/** The times for which damage to the data of service `s` goes unnoticed, one for each fault with `noticed`. */
export const delaysOfNotice = (scenario: Scenario, s: number): Distribution[] =>
  scenario.faults.flatMap(({ noticed, effect }) =>
    noticed && placesErased(scenario, s, effect, 'nodes' in effect ? effect.nodes : []).length > 0 ? [noticed] : [],
  )

/**
 * A time that a share `p` of the restores of service `s` do not lose more than: the intervals of the copies that are
 * tried, and the time until the damage is noticed. Where both are random, each may exceed its part in half of the rest.
 */
export function longestRpoOf(scenario: Scenario, s: number, p: number): number {
  const backup = scenario.services[s].backup!
  const delays = delaysOfNotice(scenario, s)
  const each = backup.fails > 0 && delays.some(({ kind }) => kind !== 'constant') ? (1 + p) / 2 : p
  return (
    backup.every * copiesTried(backup, each) + Math.max(0, ...delays.map(distribution => quantile(distribution, each)))
  )
}

/** An upper bound on the mean time whose writes a restore of service `s` loses. */
export function mostMeanRpoOf(scenario: Scenario, s: number): number {
  const { every, fails } = scenario.services[s].backup!
  return every / (1 - fails) + Math.max(0, ...delaysOfNotice(scenario, s).map(mean))
}
