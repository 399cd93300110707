/**
 * The formulas behind the bound on rare outages treat every standby as hot. With k members waiting at the speed s, the
 * next failure comes at 1 + k s times the rate of one member, not 1 + k. So trials see fewer outages, by the product of
 * (1 + k s) / (1 + k): half as many for a cold pair, and three quarters as many for a pair with s = 0.5.
 *
 * A cold member is also promoted while it is new. With wear that makes outages rarer still, and with early failures
 * more likely. The factors for that are a heuristic: the chance that a new member fails during a repair, over that of a
 * member of a random age.
 */
import { cdf, mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import type { Plan } from '../../cluster/index.js'
import { type MissedCause, outageKindsOf } from './missed.js'

/** The least factor on a count, which keeps the number of trials that would show it finite. */
const LEAST_COUNT_FACTOR = 1e-6

/** The causes with the lowest count and the highest share that dormancy can give them. */
export function withDormancy(plan: Plan, causes: MissedCause[]): MissedCause[] {
  const { dormancy, scenario, sources, nodeSources } = plan
  if (dormancy === undefined) return causes
  const kinds = outageKindsOf(plan)
  const standbys = scenario.services.flatMap(({ dormancy: speed, of, members }, s) => {
    const own = dormancy.nodes[s].flatMap(n => nodeSources[n].map(source => sources[source]))
    const slowed = own.filter(({ aging, lifetime }) => aging === 'while-up' && lifetime !== null)
    if (speed === undefined || slowed.length === 0) return []
    const repair = slowed.reduce(
      (most, source) => Math.max(most, sum(source.repair.map(({ law: distribution }) => mean(distribution)))),
      1,
    )
    // How much likelier a new member is to fail during a repair than one of a random age.
    const lives = new Set(slowed.map(({ lifetime }) => lifetime!))
    const ratios = [...lives].map(
      life => cdf(life, repair) / cdf({ kind: 'exponential', mean: mean(life) }, repair) || 1,
    )
    const wearFactor = Math.min(1, ...ratios)
    const earlyFailureFactor = Math.max(1, ...ratios)
    let countFactor = 1
    let shareFactor = 1
    for (let waitingMembers = 1; waitingMembers < (of ?? members).length; waitingMembers++) {
      countFactor *= (Math.max(wearFactor, speed) * (1 + waitingMembers * speed)) / (1 + waitingMembers)
      shareFactor *= earlyFailureFactor
    }
    return { parts: new Set(slowed.map(({ id }) => kinds.partKind(id))), countFactor, shareFactor }
  })
  return causes.map(cause => {
    const own = standbys.filter(({ parts }) => cause.parts.some(part => parts.has(part)))
    if (own.length === 0) return cause
    const product = (of: 'countFactor' | 'shareFactor'): number => own.reduce((all, one) => all * one[of], 1)
    const countFactor = Math.max(LEAST_COUNT_FACTOR, product('countFactor'))
    const shareFactor = product('shareFactor')
    const { perTrial, rate, share } = cause
    return {
      ...cause,
      perTrial: perTrial * countFactor,
      rate: rate * shareFactor,
      share: Math.min(1, share * shareFactor),
      exact: false,
    }
  })
}
