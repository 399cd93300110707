import { mean } from '../../base/laws/index.js'
import { inPercent } from '../../base/units/index.js'
import type { Fault, FaultPart } from '../../scenario/index.js'
import type { Component } from '../model/index.js'
import type { LazyChanges, TunedScenario } from './design.js'
import { halved } from './instructions.js'
import { lazySetting } from './settings.js'

/**
 * Halves the time to detect a fault that has phases, and the share of requests that a fault fails.
 *
 * @param mostGain what halving its whole length would remove at most
 */
export function smallerIncidents(design: TunedScenario, { part, cycle }: Component, mostGain: number): LazyChanges[] {
  const { draft, scenario } = design
  if (part.kind !== 'fault' || draft === null || cycle === undefined) return []
  const fault = scenario.faults[part.index]
  const detect = fault.repair === undefined ? 0 : mean(fault.repair.detect) * cycle.factors.down
  const lazy = (kind: FaultPart, gain: number, what: string, instruction: string): LazyChanges =>
    lazySetting(
      design,
      { kind, what, instruction, names: [fault.id], edit: () => draft.withHalved(fault.id, kind) },
      gain,
    )
  const changes: LazyChanges[] = []
  if (detect > 0 && detect < cycle.meanRepair) {
    const gain = (mostGain * detect) / cycle.meanRepair
    changes.push(lazy('detect', gain, `${fault.id} detected in half the time`, `Detect ${fault.id} ${halved(detect)}`))
  }
  if (fault.effect.kind === 'errors')
    changes.push(lazy('share', mostGain, `${fault.id} fails half the share`, limiting(fault, fault.effect.share)))
  return changes
}

const limiting = ({ id }: Fault, share: number): string => `Limit ${id} to ${inPercent(share / 2)}% of requests`
