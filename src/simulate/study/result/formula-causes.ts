import type { ServiceResult } from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { causesOf, Model } from '../../../solve/model/index.js'

/** With 30 outages of equal length, a share of a half still has a standard error of 9 points. */
const FEW_OUTAGES = 30

/** For a service whose exact formula decides a target: its causes, unless trials or side runs can rank them. */
export function formulaCausesOf(scenario: Scenario, service: ServiceResult): Pick<ServiceResult, 'formulaCauses'> {
  if (service.forcing !== undefined || service.outages.count >= FEW_OUTAGES) return {}
  // Its report may show the causes without maintenance, which this model lacks.
  if (service.unplanned !== undefined) return {}
  const model = new Model(scenario)
  const s = scenario.services.findIndex(({ id }) => id === service.id)
  const formulaCauses = causesOf(model, s, model.ask(model.structure.serviceDown(s)))
  return formulaCauses.length === 0 ? {} : { formulaCauses }
}
