/**
 * Adds the faults that a `warning` implies. If the share a of the failures is announced, the others have 1 − a times
 * the rate and the share of time (thinning). A false alarm once in the time E, with the mean lead L, has the rate 1 / E
 * and takes L / E of the time.
 */
import { exponential, mean } from '../../../base/distributions/index.js'
import { preventionOf, thinned } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { FaultProcess } from './fault-process.js'

/**
 * Trials that show announced failures say nothing about unannounced ones, so those are a fault of their own. So are the
 * false alarms of a member that is drained, which fail requests at most as a failure of the same length does.
 */
export function byWarning({ warnings, sources, scenario }: Plan): (timed: FaultProcess) => FaultProcess[] {
  const ofSources = new Map([...warnings].map(([s, warning]) => [sources[s], warning]))
  const drains = scenario.services.map(service => warnings.size > 0 && preventionOf(scenario, service) === 'drain')
  return timed => {
    const { source, cycle, kind, ended } = timed
    const warning = ofSources.get(source)
    if (warning === undefined) return [timed]
    const { share, lead, falseEvery } = warning
    const all = [timed]

    // Unannounced failures are the others thinned out: equally long, and rarer by the factor 1 − share.
    if (share > 0 && share < 1) {
      const unannounced = (of: FaultProcess['trials']): FaultProcess['trials'] => ({
        rate: (1 - share) * of.rate,
        share: (1 - share) * of.share,
      })
      all.push({
        source,
        cycle: { ...cycle, life: thinned(cycle.life, 1 - share) },
        kind: `${kind} unannounced ${share}`,
        trials: unannounced(timed.trials),
        longRun: unannounced(timed.longRun),
        ended: (1 - share) * ended,
        label: `${source.label} without a warning`,
      })
    }

    // A false alarm drains the member for the lead time of a warning.
    if (falseEvery !== undefined && source.services.some(s => drains[s])) {
      const trials = { rate: 1 / falseEvery, share: Math.min(1, mean(lead) / falseEvery) }
      all.push({
        source,
        cycle: { life: exponential(falseEvery), repair: [lead] },
        trials,
        longRun: trials,
        kind: `${kind} false alarms ${falseEvery} ${mean(lead)}`,
        ended: scenario.horizon / falseEvery,
        label: `false alarms of ${source.label}`,
      })
    }
    return all
  }
}
