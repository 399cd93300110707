/** Scales the sample up to the trials. Each trial gets the share of each stratum that it has. */
import { sum } from '../../../base/numerics/index.js'
import { firstSummaries, type Plan, type PoolFigures } from '../../cluster/index.js'
import { type TrialSummary, WeightedTally, type WorkloadSummary } from '../../tallies/index.js'
import { type AnyStratum, simulatedStrata, weighDraws } from './errors.js'
import type { Strata } from './strata.js'
import { StateStratum } from './stratum.js'

/** The trials with the expected numbers of their requests. */
export function weighTrials(strata: Strata, trials: readonly TrialSummary[]): TrialSummary[] {
  const { plan, loads, clients } = strata
  const ofTrials = trials.map((): (readonly [readonly WorkloadSummary[], number])[] => [[firstSummaries(plan), 1]])
  for (const stratum of simulatedStrata(strata)) {
    const weights = weighDraws(strata, stratum)
    const whole = plan.scenario.workloads
      .map((_, w) =>
        stratum.draws
          .reduce((all, { counted }, i) => all.add(counted.parts[w], weights[i]), new WeightedTally())
          .summary(),
      )
      .map(summary => spreadCharges(plan, stratum, summary))
    for (const [t, size] of stratum.sizes) ofTrials[t].push([whole, size / stratum.size])
  }
  return trials.map((trial, t) => ({
    ...trial,
    services: t === 0 ? withStrains(strata, trial) : trial.services,
    workloads: plan.scenario.workloads.map((_, w) => {
      const all = ofTrials[t]
        .reduce((tally, [whole, share]) => tally.add(whole[w], share), new WeightedTally())
        .summary()
      // The requests of clients are known, also where strata have no simulation.
      const sent = loads[t].ofWorkloads[clients.indexOf(w)]
      return sent === undefined ? all : withRequests(all, sent)
    }),
  }))
}

/** By the error of the sample, more requests may seem to fail than were sent. All counts then shrink alike. */
function withRequests(summary: WorkloadSummary, requests: number): WorkloadSummary {
  if (summary.failed <= requests) return { ...summary, requests }
  return { ...new WeightedTally().add(summary, requests / summary.failed).summary(), requests, failed: requests }
}

/**
 * The draws met only a few of the causes of a stratum, and the trials tell how often each of them acts. So the failures
 * that are charged to a suspect go to all suspects of its kind in those proportions. In an outage the kind does not matter.
 */
function spreadCharges({ sampling }: Plan, stratum: AnyStratum, summary: WorkloadSummary): WorkloadSummary {
  const { bySuspect } = stratum
  const isOutage = stratum instanceof StateStratum && stratum.hasOutage
  const kindFor = (cause: number): string => (isOutage ? '' : sampling!.kinds[cause])
  const alike = Map.groupBy([...bySuspect], ([cause]) => kindFor(cause))
  const charges = summary.charges!.flatMap(({ cause, count }) => {
    const suspects = isOutage && !bySuspect.has(cause) ? undefined : alike.get(kindFor(cause))
    if (suspects === undefined) return [{ cause, count }]
    const whole = sum(suspects.map(([, size]) => size))
    return suspects.map(([one, size]) => ({ cause: one, count: (count * size) / whole }))
  })
  return { ...summary, charges }
}

/** Notes ask only whether any trial has these, so the first one gets the largest figures of all simulations. */
function withStrains(strata: Strata, { services }: TrialSummary): TrialSummary['services'] {
  const all = simulatedStrata(strata).flatMap(({ draws }) => draws.map(({ counted }) => counted.pools))
  return services.map((service, s) => {
    const most = (pick: (one: PoolFigures) => number | undefined): number | undefined =>
      all.reduce((largest, pools) => Math.max(largest, pick(pools[s]) ?? 0), 0) || undefined
    const probeWaits = {
      readiness: most(one => one.probeWaits?.readiness),
      liveness: most(one => one.probeWaits?.liveness),
    }
    return { ...service, panics: most(one => one.panics), overflows: most(one => one.overflows), probeWaits }
  })
}
