import { type ErasureCause, type ServiceResult, withMetric } from '../../../results/index.js'
import { dataLayoutOf, storedDataOf } from '../../../scenario/index.js'
import { namedFault } from '../../../solve/model/outage-kinds/index.js'
import { chargeOfKey } from '../../tallies/index.js'
import { forcedFirst, forcedFirstOf, totalOf } from '../forced/index.js'
import { durabilityTallies, lossOfData } from '../metrics/durability.js'
import { restoresField } from '../metrics/restores.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { durabilityByFormula } from '../unseen/index.js'
import { failureOfParts, isOfPart, kindOf } from './equal-causes.js'

export function durabilityField(study: StudyTrials, s: number, level: number): Pick<ServiceResult, 'durability'> {
  const { plan } = study
  const { services, expectations } = plan.scenario
  const data = storedDataOf(services[s])
  if (data === null) return {}
  const tallies = durabilityTallies(study, s)
  const seen = tallies.flatMap(({ losses }) => losses)
  const losses = total(seen, one => one.count)
  const forced = forcedFirstOf(study, { metric: 'durability', subject: services[s].id, quantile: 0 })
  const charges = forced?.sample.flatMap(part => part.charges)
  const all = charges?.map(([key, count]) => ({ cause: chargeOfKey(key).cause, count })) ?? seen
  const whole = total(all, one => one.count)
  const erasers = plan.dataStores.find(({ service }) => service === s)?.erasers ?? []
  const alike = Map.groupBy(whole === 0 ? [] : erasers, cause =>
    isOfPart(plan.sources[cause]) ? kindOf(plan, plan.sources[cause]) : cause,
  )
  const causes = [...alike.values()].flatMap((equal): ErasureCause[] => {
    const own = new Set(equal)
    const sources = equal.map(cause => plan.sources[cause])
    const count = total(all, one => (own.has(one.cause) ? one.count : 0))
    const fault = isOfPart(sources[0])
      ? failureOfParts(plan, sources)
      : namedFault(plan.scenario, plan.nodesOfDomain, sources[0])
    return count === 0 ? [] : [{ fault, share: Math.min(1, count / whole) }]
  })
  const isAsked = withMetric(expectations, 'durability', services[s].id).length > 0
  const solved = isAsked ? durabilityByFormula(plan, s) : null
  return {
    durability: {
      ...dataLayoutOf(plan.scenario, data),
      loss: forced ? forcedFirst(study, forced, level) : lossOfData(study, s, level),
      ...(forced && { sideRuns: totalOf(forced.sample, 'sideRuns') }),
      years: total(tallies, one => one.lost + one.intact + one.censored),
      yearsWithLoss: total(tallies, one => one.lost),
      censored: total(tallies, one => one.censored),
      losses,
      shardsPerLoss: losses && Math.min(1, total(tallies, one => one.shardsLost) / losses),
      causes: causes.sort((a, b) => b.share - a.share),
      ...(solved !== null && { solved }),
      ...restoresField(study, s, level),
    },
  }
}
