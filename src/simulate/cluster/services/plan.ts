import { traitsFor } from '../../../algorithms/protocols/index.js'
import {
  cutsOfNeededLinks,
  dependenciesFirst,
  followsPrimary,
  hasPartialDependency,
  isProtocol,
  needsDisks,
  periodBoundaries,
  type Service,
  serviceStruck,
  servicesUsed,
  silenceUntilSuspicion,
  uncalledDependencies,
  withItsReads,
} from '../../../scenario/index.js'
import { ascending } from '../../tallies/index.js'
import type { ServiceIndex, SourceIndex } from '../world/indices.js'
import { invert } from '../world/invert.js'
import type { Plan } from '../world/plan.js'
import { type DormancyPlan, dormancyOf } from './dormancy.js'
import { listeningOf } from './listening.js'

declare module '../world/plan.js' {
  interface Plan extends Services {}
}

interface Services {
  /** The services in an order in which dependencies come first. */
  readonly serviceOrder: readonly ServiceIndex[]
  /** For each service, its index in that order. */
  readonly placeInOrder: readonly number[]
  /** For each service, the hard dependencies that its requests need without calling them. */
  readonly uncalled: readonly Service['dependsOn'][]
  readonly dependents: readonly (readonly ServiceIndex[])[]
  /** For each service, the faults with `errors` on it. Empty if the scenario has no partial outages. */
  readonly errorSources: readonly (readonly SourceIndex[])[]
  /** For each service, whether it or one that it uses has a dependency with a share. Absent if none has. */
  readonly meetsShares?: readonly boolean[]
  /** For each service, how long after a disturbance a leaderless time is still charged to it. */
  readonly settle: readonly number[]
  /** The boundaries of complete calendar months and years since measuring began. */
  readonly months: readonly number[]
  readonly years: readonly number[]
  /** The boundaries of months and years together, ascending. Downtime is counted for each interval between them. */
  readonly windows: readonly number[]
  /** For each service, the stalls of disks and the cuts of links that it needs. Absent if no service has any. */
  readonly hindrances?: readonly (readonly SourceIndex[])[]
  /** Absent in a scenario without `dormancy`. */
  readonly dormancy?: DormancyPlan
  /** For each service, its reads if they depend on who its primary is, or -1. Absent if no reads do. */
  readonly readsOfPrimary?: readonly ServiceIndex[]
  /** Marks a plan whose trials have only unplanned outages. */
  readonly withoutMaintenance?: true
}

export function servicesOf({ scenario, sources }: Plan): Services {
  const { services } = scenario
  const months = periodBoundaries(scenario, 'month')
  const years = periodBoundaries(scenario, 'year')
  const struck = sources.map(({ effect }) =>
    serviceStruck(effect) < 0 ? [] : withItsReads(scenario, serviceStruck(effect)),
  )
  const following = [...services.keys()].filter(s => followsPrimary(scenario, s))
  const serviceOrder = dependenciesFirst(services)
  const meetsShares = services.map(hasPartialDependency)
  const hindrances = hindrancesIn({ scenario, sources })
  const hasShares = meetsShares.includes(true)
  if (hasShares)
    for (const s of serviceOrder) meetsShares[s] ||= servicesUsed(services[s]).some(used => meetsShares[used])
  return {
    errorSources: hasShares || struck.some(some => some.length > 0) ? invert(struck, services.length) : [],
    ...(hasShares && { meetsShares }),
    ...(hindrances.some(some => some.length > 0) && { hindrances }),
    serviceOrder,
    placeInOrder: invert(
      serviceOrder.map(s => [s]),
      services.length,
    ).flat(),
    uncalled: services.map(service => uncalledDependencies(scenario, service)),
    dependents: invert(services.map(servicesUsed), services.length),
    settle: services.map(settleTime),
    months,
    years,
    windows: ascending([...months, ...years]),
    ...(following.length > 0 && {
      readsOfPrimary: services.map((_, s) => following.find(reads => services[reads].readsOf === s) ?? -1),
    }),
    ...(services.some(({ dormancy }) => dormancy !== undefined) && { dormancy: dormancyOf(scenario) }),
  }
}

function hindrancesIn({ scenario, sources }: Pick<Plan, 'scenario' | 'sources'>): SourceIndex[][] {
  const stalled = sources.map(({ effect, services }) => (effect.kind === 'disk-stall' ? services : []))
  const stalls = invert(stalled, scenario.services.length)
  return scenario.services.map((service, s) => [
    ...(needsDisks(service) ? stalls[s] : []),
    ...[...cutsOfNeededLinks(scenario, s, 'hard'), ...cutsOfNeededLinks(scenario, s, 'soft')].map(fault =>
      sources.findIndex(({ effect }) => effect === fault.effect),
    ),
  ])
}

/**
 * Returns ten times the longest silence that a member tolerates. A leaderless time that begins within this span after a
 * fault began, ended or changed is charged to that fault. An example is a healed partition whose isolated member
 * returns with a higher term.
 */
function settleTime(service: Service): number {
  const { redundancy } = service
  if (!isProtocol(redundancy)) return 0
  if ('monitor' in redundancy) return Math.ceil(10 * silenceUntilSuspicion(redundancy.monitor))
  // A process with its own timers is assumed to tolerate up to twice its minimum silence.
  const longest = traitsFor(redundancy)?.patience?.(redundancy.config) ?? 2 * (listeningOf(service)?.least ?? 0)
  return Math.ceil(10 * longest)
}
