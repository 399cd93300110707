import { sum } from '../../../base/numerics/index.js'
import type { RunResult } from '../../../results/index.js'
import { fewerReady } from '../../tallies/index.js'
import type { StudyTrials } from '../run/study-trials.js'

/** The rollouts and drains that began. Trials that an earlier version has stored lack them. */
export function operationResults({ plan, trials }: StudyTrials): Pick<RunResult, 'operations'> {
  const { orders = [], sets = [] } = plan.scenario.kubernetes ?? {}
  const operations = orders.flatMap(({ id, order: { kind } }, o) => {
    const tallies = trials.flatMap(trial => trial.orders?.[o] ?? [])
    const begun = sum(tallies.map(tally => tally.begun))
    const [first, ...others] = tallies.flatMap(tally => tally.fewest ?? [])
    if (begun === 0 || (kind !== 'rollout' && kind !== 'drain-nodes')) return []
    const ended = sum(tallies.map(tally => tally.ended))
    const longest = tallies.reduce((most, tally) => Math.max(most, tally.longest), 0)
    const fewest = first && others.reduce(fewerReady, first)
    return {
      id,
      kind,
      begun,
      ended,
      ...(ended > 0 && { length: { mean: sum(tallies.map(({ time }) => time)) / ended, longest } }),
      ...(fewest && { fewestReady: { of: sets[fewest.set].id, ready: fewest.ready, replicas: fewest.replicas } }),
      ...(fewest && sets[fewest.set].readiness === null && !sets[fewest.set].startup && { isUnprobed: true as const }),
    }
  })
  return operations.length === 0 ? {} : { operations }
}
