import { type Distribution, mean } from '../../base/distributions/index.js'
import type { DataLoad } from './replication.js'

/** A copy of a service's data that no fault reaches. */
export interface Backup {
  /** It has the state at each multiple of this time, also before time 0. */
  readonly every: number
  /** The time of one attempt to restore. */
  readonly restore: Distribution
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
