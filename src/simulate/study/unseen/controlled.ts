/**
 * Formulas do not know what controllers do: Kubernetes, supervisors, replacements, pagers. So until trials have seen a
 * kind of fault often enough, each such fault counts as an outage. That is a heuristic: the outage lasts as long as the
 * fault, a boot, a restart and a failover.
 */
import { mean } from '../../../base/laws/index.js'
import { longRepair } from '../../../base/laws/renewal/index.js'
import { groupBy } from '../../../base/numerics/index.js'
import { breaches } from '../../../scenario/assumptions/index.js'
import type { ClusterNode } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { failoverBound } from './failover-bound.js'
import type { FaultProcess } from './fault-process.js'
import { type MissedCause, missedOf, remembered } from './missed.js'

const controlledNodes = remembered<ReadonlySet<number>>()

const restartOf = ({ boot, process }: ClusterNode): number =>
  mean(boot) + (process === undefined ? 0 : mean(process.start) + (process.supervisor?.delay ?? 0))

/** @param labelOf names so many equal faults */
export function ofControlledNodes(
  plan: Plan,
  faults: readonly FaultProcess[],
  places: readonly number[],
  labelOf: (fault: FaultProcess, count: number) => string,
): MissedCause[] {
  const { scenario } = plan
  const nodes = controlledNodes(plan, '', () => new Set(breaches(scenario, 'rare-outages').flatMap(one => one.nodes)))
  if (nodes.size === 0) return []
  const reaching = faults.filter(
    ({ source, trials }) =>
      trials.rate > 0 && source.nodes.some(n => nodes.has(n)) && source.services.some(s => places.includes(s)),
  )
  const recovery = places.reduce((most, s) => {
    const restart = scenario.services[s].members.reduce((all, n) => Math.max(all, restartOf(scenario.nodes[n])), 0)
    return Math.max(most, restart + failoverBound(plan, s))
  }, 0)
  return [...groupBy(reaching, ({ kind }) => kind).values()].flatMap(equal => {
    const [fault] = equal
    const rate = equal.length * fault.trials.rate
    const trials = { rate, share: Math.min(1, equal.length * fault.trials.share + rate * recovery) }
    return missedOf({
      ...{ label: labelOf(fault, equal.length), trials, longRun: trials, begun: rate * scenario.horizon, ended: 0 },
      ...{ events: 1, longest: longRepair(fault.cycle) + recovery, exact: false, parts: [], assumed: 0 },
    })
  })
}
