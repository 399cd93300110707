import { failoverSteps } from '../../../algorithms/protocols/index.js'
import type { FailoverData, Lengths, ServiceResult, StepResult, WarningCounts } from '../../../results/index.js'
import { isDefault, ownersOf, productOf, unvalidatedFaults } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { ServiceOrBatch } from '../estimates/batch.js'
import { type Durations, failoversOf, isBinned, numberOf, pooled, quantilesOf, timeOf } from '../estimates/durations.js'
import { timeoutSensitivityOf } from './timeout-sensitivity.js'

type Fields = Pick<ServiceResult, 'preset' | 'failoverSteps' | 'failoverData' | 'warnings'>

/** The failovers of service `s` in detail. */
export function failoverFields(plan: Plan, s: number, summaries: readonly ServiceOrBatch[]): Fields {
  const preset = productOf(plan.scenario.services[s])
  const unvalidated = unvalidatedFaults(plan.scenario, plan.scenario.services[s])
  const spent = failoverSteps.map((_, step) => pooled(summaries.flatMap(one => timesIn(one, step))))
  const data = summaries.flatMap(t => t.failoverData ?? [])
  const tallies = summaries.flatMap(t => t.warnings ?? [])
  return {
    ...(preset !== null && {
      preset: { name: preset.name, product: preset.product, version: preset.version, ...unvalidated },
    }),
    ...(numberOf(spent[0]) > 0 && {
      failoverSteps: { whole: lengthsOf(pooled(summaries.map(failoversOf))), steps: stepsOf(plan, s, spent) },
    }),
    ...(data.length > 0 && { failoverData: data.reduce(sumOf) }),
    ...(tallies.length > 0 && { warnings: tallies.reduce(sumOfWarnings) }),
  }
}

function timesIn({ counted, failoverSteps: spent }: ServiceOrBatch, step: number): Durations[] {
  if (counted !== undefined) return counted.steps.slice(step, step + 1)
  return spent === undefined ? [] : [spent.filter((_, i) => i % failoverSteps.length === step)]
}

/** The times of batches are represented by so many equally likely ones. */
const SHARES = Array.from({ length: 1000 }, (_, i) => (i + 0.5) / 1000)

function stepsOf(plan: Plan, s: number, spent: readonly Durations[]): StepResult[] {
  const service = plan.scenario.services[s]
  const owners = ownersOf(service)
  return failoverSteps.flatMap((step, index): StepResult[] => {
    const times = spent[index]
    const lengths = lengthsOf(times)
    if (lengths.mean === 0) return []
    const owner = owners[step]
    if (owner === undefined || owner.value === 0 || owner.value === Infinity || lengths.mean <= (owner.beyond ?? 0))
      return [{ step, lengths, owner: null }]
    const { setting, value, isCount } = owner
    const sensitivity = timeoutSensitivityOf(plan, s, owner, isBinned(times) ? quantilesOf(times, SHARES) : times)
    return [
      {
        step,
        lengths,
        owner: {
          setting,
          value,
          unit: isCount ? 'count' : 'duration',
          isDefault: isDefault(plan.scenario, service, owner),
          ...sensitivity,
        },
      },
    ]
  })
}

function lengthsOf(times: Durations): Lengths {
  const [p5, p50, p95] = quantilesOf(times, [0.05, 0.5, 0.95])
  return { mean: timeOf(times) / numberOf(times), p5, p50, p95 }
}

const sumOfWarnings = (a: WarningCounts, b: WarningCounts): WarningCounts => ({
  announced: a.announced + b.announced,
  falseAlarms: a.falseAlarms + b.falseAlarms,
  handOvers: a.handOvers + b.handOvers,
  drains: a.drains + b.drains,
})

const sumOf = (a: FailoverData, b: FailoverData): FailoverData => ({
  staleWrites: a.staleWrites + b.staleWrites,
  fencedWrites: a.fencedWrites + b.fencedWrites,
  stalePromotions: a.stalePromotions + b.stalePromotions,
  lost: a.lost + b.lost,
})
