import { type Scenario, scenarioDigest } from '../../../scenario/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import type { TrialRunner } from './trials.js'

/** Finished trials of one seed, by the digest of their scenario. A study takes what is there and adds the rest. */
export interface TrialStore {
  /** @param scenario the one with this digest. An earlier version may have stored its trials under another. */
  get(digest: string, trial: number, scenario: Scenario): TrialSummary | undefined
  /** Whether it has a trial. A store needs this only if `get` takes a missing trial for a mistake. */
  has?(digest: string, trial: number, scenario: Scenario): boolean
  put(digest: string, trials: readonly TrialSummary[]): void
}

export function hasFirstTrial(store: TrialStore, scenario: Scenario): boolean {
  const digest = scenarioDigest(scenario)
  return store.has?.(digest, 1, scenario) ?? store.get(digest, 1, scenario) !== undefined
}

/** Returns a function that makes a runner use the store. */
export function storing(
  store: TrialStore | undefined,
  scenarios: readonly Scenario[],
): (runner: TrialRunner) => TrialRunner {
  if (store === undefined) return runner => runner
  const digests: string[] = []
  return runner => ({
    ...runner,
    async run(range) {
      const { variant, first, count } = range
      const digest = (digests[variant] ??= scenarioDigest(scenarios[variant]))
      const known = Array.from({ length: count }, (_, i) => store.get(digest, first + i, scenarios[variant]))
      const trials: TrialSummary[] = []
      // Only the gaps run. Another version may simulate a trial differently, and ranges must not affect the result.
      while (trials.length < count) {
        const at = trials.length
        const stored = known[at]
        if (stored !== undefined) {
          trials.push(stored)
          continue
        }
        const next = known.findIndex((trial, i) => i > at && trial !== undefined)
        const missing = (next < 0 ? count : next) - at
        const made = await runner.run({ ...range, first: first + at, count: missing })
        store.put(digest, made)
        for (const trial of made) trials.push(trial)
        // The study was interrupted.
        if (made.length < missing) break
      }
      return trials
    },
  })
}
