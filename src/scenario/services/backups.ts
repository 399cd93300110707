import { type Law, mean, quantile } from '../../base/laws/index.js'
import type { Scenario } from '../scenario.js'
import type { DataLoad } from './replication.js'
import { placesErased } from './storage.js'

/** A copy of a service's data that no fault reaches. */
export interface Backup {
  /** It has the state at each multiple of this time, also before time 0. */
  readonly every: number
  /** The time of one attempt to restore. */
  readonly restore: Law
  /** The share of copies that turn out to be useless after a whole attempt. The one before is tried next. */
  readonly fails: number
  /** The writes that a restore loses. */
  readonly load: readonly DataLoad[]
}

/** The number of attempts is geometric. */
export const meanRestoreOf = ({ restore, fails }: Backup): number => mean(restore) / (1 - fails)

/** The number of copies that is enough for a share `p` of all restores; infinite for all of them if a copy can fail. */
export function copiesTried({ fails }: Backup, p: number): number {
  if (fails > 0 && p >= 1) return Infinity
  let copies = 1
  for (let failed = fails; failed > 1 - p; failed *= fails) copies++
  return copies
}

/** The times for which damage to the data of service `s` goes unnoticed, one for each fault with `noticed`. */
export const delaysOfNotice = (scenario: Scenario, s: number): Law[] =>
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
  return backup.every * copiesTried(backup, each) + Math.max(0, ...delays.map(law => quantile(law, each)))
}

/** An upper bound on the mean time whose writes a restore of service `s` loses. */
export function mostMeanRpoOf(scenario: Scenario, s: number): number {
  const { every, fails } = scenario.services[s].backup!
  return every / (1 - fails) + Math.max(0, ...delaysOfNotice(scenario, s).map(mean))
}
