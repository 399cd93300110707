/** The durability of a service as results have it. */
import { sum } from '../../../base/numerics/index.js'
import { type ErasureCause, NO_UPPER_BOUND, type SolvedDurability } from '../../../results/index.js'
import { dataLayoutOf, storedDataOf } from '../../../scenario/index.js'
import type { BoundedEstimate } from '../bounded-estimate.js'
import { namedFault, ofDomains, ofNodes } from '../causing-fault.js'
import type { Model } from '../model.js'
import { type LossOfService, lossOf } from './durability.js'

/** The chance of a loss in a year, or why there is no formula. */
export function lossBounds(model: Model, s: number): BoundedEstimate | string {
  const found = lossOf(model, s)
  if (typeof found === 'string') return found
  return { observed: found.value, low: found.low, high: found.high, because: found.because }
}

/** Undefined for a service without `storage`, and without a formula. */
export function solvedDurability(model: Model, s: number): SolvedDurability | undefined {
  const data = storedDataOf(model.scenario.services[s])
  const found = data && lossOf(model, s)
  if (data === null || found === null || typeof found === 'string') return undefined
  const { low, value, high, shardsLost, rate, because, erasures } = found
  const isSteady =
    rate > 0 && erasures.every(({ onset, rough }) => !rough && 'life' in onset && onset.life.kind === 'exponential')
  return {
    ...dataLayoutOf(model.scenario, data),
    loss: { value, low, high },
    because,
    shardsLost,
    ...(isSteady && { meanTimeToLoss: Math.min(NO_UPPER_BOUND, 1 / rate) }),
    causes: causesOf(model, found),
  }
}

function causesOf({ scenario, layout }: Model, { causes, erasures }: LossOfService): ErasureCause[] {
  const whole = sum([...causes.values()])
  return [...Map.groupBy(erasures, ({ family }) => family)]
    .flatMap(([family, alike]): ErasureCause[] => {
      const share = (causes.get(family) ?? 0) / whole
      if (!(share > 0)) return []
      const { kind, index } = alike[0].part
      if (kind === 'fault')
        return [{ share, fault: namedFault(scenario, layout.nodesOfDomain, scenario.faults[index]) }]
      const parts = (kind === 'node' ? ofNodes : ofDomains)(
        scenario,
        alike.map(({ part }) => part.index),
      )
      return [{ share, fault: { effect: 'erase', name: alike[0].failure!, ...parts } }]
    })
    .sort((a, b) => b.share - a.share)
}
