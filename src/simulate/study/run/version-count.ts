import { byText } from '../../../base/numerics/index.js'
import { type Note, type SimulatedBy, version } from '../../../results/index.js'
import type { TrialSummary } from '../../tallies/index.js'

interface Noted {
  readonly notes: readonly Note[]
  readonly simulatedBy?: readonly SimulatedBy[]
}

/** Counts the trials of a result by the version that simulated them. */
export class VersionCount {
  readonly #others = new Map<string, number>()
  #own = 0

  add(trials: readonly TrialSummary[]): this {
    for (const { simulatedBy } of trials) {
      if (simulatedBy === undefined) this.#own++
      else this.#others.set(simulatedBy, (this.#others.get(simulatedBy) ?? 0) + 1)
    }
    return this
  }

  /** Adds the counts and a warning to a result, unless this version simulated all its trials. */
  stated<R extends Noted>(result: R): R {
    if (this.#others.size === 0) return result
    // Trials arrive in any order.
    const others = [...this.#others].sort(([a], [b]) => byText(a, b))
    const counts = this.#own === 0 ? others : [...others, [version, this.#own] as const]
    const simulatedBy = counts.map(([by, trials]) => ({ version: by, trials }))
    const shares = counts.map(([by, trials]) => `nines ${by} simulated ${counts.length === 1 ? 'the trials' : trials}`)
    const who = counts.length === 1 ? shares[0] : `of the trials, ${shares.join(' and ')}`
    const message = `${who}; a new run or trace with nines ${version} may differ`
    return { ...result, simulatedBy, notes: [{ code: 'R419', severity: 'warning', message }, ...result.notes] }
  }
}
