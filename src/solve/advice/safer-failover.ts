import { printRatio } from '../../base/units/index.js'
import type { Model } from '../model/index.js'
import type { CandidateChange, LazyChanges, TunedScenario } from './design.js'

/** Fewer failovers that need a person: half as many, or none in place of all. */
export function saferFailover(design: TunedScenario, model: Model, s: number): LazyChanges[] {
  const found = model.failover(s)
  const manual = found !== null && 'estimate' in found ? found.estimate.manual : undefined
  if (manual === undefined || manual.unavailability === 0) return []
  const { id, manual: written } = design.scenario.services[s]
  const { fails } = manual
  const factor = fails === 1 ? 0 : fails / written!.fails / 2
  const change: CandidateChange = {
    kind: 'failover',
    names: [id],
    what: fails === 1 ? `${id}: automatic failover` : `${id}: half as many failovers fail`,
    instruction:
      fails === 1
        ? `Automate the failover of ${id}`
        : `Test the failover of ${id} until ${printRatio(fails / 2)} fail, not ${printRatio(fails)}`,
    design: { ...design, tuning: { ...design.tuning, fails: { ...design.tuning.fails, [id]: factor } } },
  }
  return [
    {
      kind: 'failover',
      key: `${s} fails ${fails}`,
      mostGain: manual.unavailability,
      reads: 0,
      changes: () => [change],
    },
  ]
}
