/** The downtime that one fault causes by a failover. The fault tree knows none, and it may outweigh all that it knows. */
import { mean } from '../../../base/distributions/index.js'
import {
  dependenciesOf,
  hasPrimary,
  isProtocol,
  meanLearning,
  needsAll,
  silenceUntilSuspicion,
  standbyOf,
} from '../../../scenario/index.js'
import type { Source } from '../faults/source.js'
import type { ServiceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import { type ForcedEvent, servicesBehind, takesNodes } from './top-event.js'

export interface Failover {
  /** The chance that the fault strikes the member that serves. */
  readonly chance: number
  /** The service is down until the fault ends or is detected, and after a detection for the promotion. */
  readonly detection: number
  readonly promotion: number
  /** Whether the member may take over again when it returns. */
  readonly mayFailBack: boolean
}

/** The rough downtime of a fault of this length. */
export const downtimeBy = (failovers: readonly Failover[], length: number): number =>
  failovers.reduce(
    (all, { chance, detection, promotion }) => all + chance * (length > detection ? detection + promotion : length),
    0,
  )

/** The rough downtime that may follow the repair of a fault. */
export const failbackBy = (failovers: readonly Failover[]): number =>
  downtimeBy(
    failovers.filter(({ mayFailBack }) => mayFailBack),
    Number.POSITIVE_INFINITY,
  )

/** The failovers that a fault alone can start in services without which the top event is down. */
export function failoversBy(plan: Plan, topEvent: ForcedEvent, source: Source): Failover[] {
  const { services } = plan.scenario
  if (topEvent.of === 'losses' || !takesNodes(topEvent, source)) return []
  const isFatal = (s: ServiceIndex): boolean => {
    const { redundancy, members } = services[s]
    const struck = source.nodes.filter(n => members.includes(n)).length
    return struck > 0 && !isProtocol(redundancy) && members.length - struck < redundancy.needs
  }
  return inSeries(plan, topEvent.service).flatMap(s => {
    const { standby, of = [], members, redundancy, manual } = services[s]
    const isStruck =
      standby === undefined
        ? isProtocol(redundancy) && source.services.includes(s)
        : of.some(member => inSeries(plan, member).some(isFatal))
    if (!isStruck) return []
    const manualTime = manual === undefined ? 0 : manual.fails * mean(manual.time)
    const { promotion, failback = false } = standbyOf(services[s]) ?? { promotion: undefined, failback: true }
    return {
      mayFailBack: failback,
      chance: 1 / (of.length || members.length),
      detection: standby === undefined ? plan.settle[s] / 10 : silenceUntilSuspicion(standby.monitor),
      promotion: Math.min(
        plan.to,
        manualTime + (promotion === undefined ? 0 : mean(promotion)) + meanLearning(standbyOf(services[s])),
      ),
    }
  })
}

/** A service whose failovers matter to a top event only together with other faults. The guide does not know such outages. */
export function hiddenFailoverOf(plan: Plan, { service, of }: ForcedEvent): string | undefined {
  const needed = inSeries(plan, service)
  const others = of === 'losses' ? [] : servicesBehind(plan, service).filter(s => !needed.includes(s))
  return others.map(s => plan.scenario.services[s]).find(hasPrimary)?.id
}

function inSeries({ scenario: { services } }: Plan, s: ServiceIndex): ServiceIndex[] {
  const found = new Set([s])
  for (const one of found) {
    const service = services[one]
    for (const next of [...(needsAll(service) ? service.of! : []), ...dependenciesOf(service, 'hard')]) found.add(next)
  }
  return [...found]
}
