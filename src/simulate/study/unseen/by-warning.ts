import { exponential, mean } from '../../../base/distributions/index.js'
import { preventionOf, thinned } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { FaultProcess } from './fault-process.js'

/**
 * Announced failures that trials show say nothing of the others, so those are a fault of their own. So are the false
 * alarms of a member that is drained, which fail requests at most as a failure of the same length does.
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
    if (share > 0 && share < 1) {
      const rest = (of: FaultProcess['trials']): FaultProcess['trials'] => ({
        rate: (1 - share) * of.rate,
        share: (1 - share) * of.share,
      })
      all.push({
        ...{ source, cycle: { ...cycle, life: thinned(cycle.life, 1 - share) }, kind: `${kind} unannounced ${share}` },
        ...{ trials: rest(timed.trials), longRun: rest(timed.longRun), ended: (1 - share) * ended },
        label: `${source.label} without a warning`,
      })
    }
    if (falseEvery !== undefined && source.services.some(s => drains[s])) {
      const trials = { rate: 1 / falseEvery, share: Math.min(1, mean(lead) / falseEvery) }
      all.push({
        ...{ source, cycle: { life: exponential(falseEvery), repair: [lead] }, trials, longRun: trials },
        ...{ kind: `${kind} false alarms ${falseEvery} ${mean(lead)}`, ended: scenario.horizon / falseEvery },
        label: `false alarms of ${source.label}`,
      })
    }
    return all
  }
}
