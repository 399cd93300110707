import type { TrialSummary } from '../measures/index.js'
import { type Scenario, scenarioDigest } from '../scenario/index.js'
import type { TrialRunner } from './trials.js'

/** Finished trials of one seed, by the digest of their scenario. A study takes what is there and adds the rest. */
export interface TrialStore {
  get(digest: string, trial: number): TrialSummary | undefined
  put(digest: string, trials: readonly TrialSummary[]): void
}

/** Returns a function that makes a runner use the store. */
export function storing(
  store: TrialStore | undefined,
  scenarios: readonly Scenario[],
): (runner: TrialRunner) => TrialRunner {
  if (store === undefined) return runner => runner
  const digests: string[] = []
  return runner => ({
    sample: runner.sample,
    async run(range) {
      const { variant, first, count } = range
      digests[variant] ??= scenarioDigest(scenarios[variant])
      const known: TrialSummary[] = []
      while (known.length < count) {
        const trial = store.get(digests[variant], first + known.length)
        if (trial === undefined) break
        known.push(trial)
      }
      if (known.length === count) return known
      const rest = await runner.run({
        ...range,
        first: first + known.length,
        count: count - known.length,
        packed: false,
      })
      store.put(digests[variant], rest)
      return [...known, ...rest]
    },
  })
}
