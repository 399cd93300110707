/**
 * The formulas behind the bound on rare outages treat every standby as hot. With k members waiting at the speed s, the
 * next failure comes at 1 + k s times the rate of one member, not 1 + k. So trials see fewer outages, by the product of
 * (1 + k s) / (1 + k): half as many for a cold pair.
 *
 * A cold member is also promoted while it is new. With wear that makes outages rarer still, and with early failures more
 * likely. The factors for that are a heuristic: the chance that a new member fails during a repair, over that of a member
 * of a random age.
 */
import { cdf, mean } from '../../../base/laws/index.js'
import { sum } from '../../../base/numerics/index.js'
import type { Plan } from '../../cluster/index.js'
import { type MissedCause, outageKindsOf } from './missed.js'

/** The least factor on a count, which keeps the number of trials that would show it finite. */
const FEWEST = 1e-6

/** The causes with the lowest count and the highest share that dormancy can give them. */
export function withDormancy(plan: Plan, causes: MissedCause[]): MissedCause[] {
  const { dormancy, scenario, sources, nodeSources } = plan
  if (dormancy === undefined) return causes
  const kinds = outageKindsOf(plan)
  const standbys = scenario.services.flatMap(({ dormancy: speed, of, members }, s) => {
    const own = dormancy.nodes[s].flatMap(n => nodeSources[n].map(source => sources[source]))
    const slowed = own.filter(({ aging, lifetime }) => aging === 'while-up' && lifetime !== null)
    if (speed === undefined || slowed.length === 0) return []
    const repair = slowed.reduce((most, source) => Math.max(most, sum(source.repair.map(({ law }) => mean(law)))), 1)
    // How much likelier a new member is to fail during a repair than one of a random age.
    const lives = new Set(slowed.map(({ lifetime }) => lifetime!))
    const ratios = [...lives].map(
      life => cdf(life, repair) / cdf({ kind: 'exponential', mean: mean(life) }, repair) || 1,
    )
    const [young, early] = [Math.min(1, ...ratios), Math.max(1, ...ratios)]
    let [fewer, more] = [1, 1]
    for (let waiting = 1; waiting < (of ?? members).length; waiting++) {
      fewer *= (Math.max(young, speed) * (1 + waiting * speed)) / (1 + waiting)
      more *= early
    }
    return { parts: new Set(slowed.map(({ id }) => kinds.partKind(id))), fewer, more }
  })
  return causes.map(cause => {
    const own = standbys.filter(({ parts }) => cause.parts.some(part => parts.has(part)))
    if (own.length === 0) return cause
    const product = (of: 'fewer' | 'more'): number => own.reduce((all, one) => all * one[of], 1)
    const [fewer, more] = [Math.max(FEWEST, product('fewer')), product('more')]
    const { perTrial, rate, share } = cause
    return { ...cause, perTrial: perTrial * fewer, rate: rate * more, share: Math.min(1, share * more), exact: false }
  })
}
