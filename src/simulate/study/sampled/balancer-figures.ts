/**
 * The attempts at members and the reactions of health checks, from a sample. A run that has chosen to sample reports them,
 * so that its result has the fields that it would have with all requests. They have no confidence intervals.
 */
import { sum } from '../../../base/numerics/index.js'
import type { Histogram } from '../../../base/statistics/index.js'
import {
  type BalancerTally,
  type HealthTally,
  openBalancer,
  openHealth,
  type TrialSummary,
  WeightedHistogram,
} from '../../tallies/index.js'
import { simulatedStrata, weighDraws } from './errors.js'
import type { Strata } from './strata.js'

type Weighted<T> = readonly (readonly [T, number])[]

const count = <T>(all: Weighted<T>, pick: (one: T) => number | undefined): number =>
  Math.round(sum(all.map(([one, weight]) => weight * (pick(one) ?? 0))))

function histogram<T>(all: Weighted<T>, pick: (one: T) => Histogram): Histogram {
  const weighted = new WeightedHistogram()
  for (const [one, weight] of all) weighted.add(pick(one), weight)
  return weighted.whole()
}

/** Results only add these figures up, so the first trial gets those of the requests of all. */
export function withBalancerFigures(strata: Strata, trials: readonly TrialSummary[]): TrialSummary[] {
  const draws = simulatedStrata(strata).flatMap(stratum =>
    weighDraws(strata, stratum).map((weight, i) => [stratum.draws[i].counted.pools, weight] as const),
  )
  return trials.map((trial, t) => ({
    ...trial,
    services: trial.services.map((service, s) => {
      const { absent, detection } = trial.survey!.pools![s]
      const own = t > 0 ? [] : draws.map(([pools, weight]) => [pools[s], weight] as const)
      const failures = t > 0 ? 0 : sum(trials.map(({ survey }) => failuresIn(survey!.pools![s].detection)))
      const attempts =
        absent &&
        addAttempts(
          own.map(([pool, weight]) => [pool.attempts!, weight]),
          absent,
        )
      const health =
        detection &&
        addHealth(
          own.map(([pool, weight]) => [pool.health!, weight]),
          failures,
        )
      return { ...service, ...(attempts && { attempts }), ...(health && { health: { ...health, detection } }) }
    }),
  }))
}

const failuresIn = (detection: HealthTally['detection'] | null): number =>
  detection === null ? 0 : detection.detection.count + detection.undetected

function addAttempts(all: Weighted<BalancerTally>, absent: readonly number[]): BalancerTally {
  return {
    ...openBalancer(0),
    refused: count(all, one => one.refused),
    repeated: count(all, one => one.repeated),
    waits: histogram(all, one => one.waits),
    members: absent.map((time, m) => ({
      sent: count(all, one => one.members[m].sent),
      failed: count(all, one => one.members[m].failed),
      busy: count(all, one => one.members[m].busy),
      latency: histogram(all, one => one.members[m].latency),
      absent: time,
      ...(all.some(([one]) => one.members[m].hits !== undefined) && {
        hits: count(all, one => one.members[m].hits),
        misses: count(all, one => one.members[m].misses),
        moved: count(all, one => one.members[m].moved),
      }),
    })),
  }
}

function addHealth(all: Weighted<HealthTally>, failures: number): HealthTally {
  const lastRequest = histogram(all, one => one.lastRequest)
  return {
    ...openHealth(),
    lastRequest,
    sent: count(all, one => one.sent),
    spared: Math.max(0, failures - lastRequest.count),
  }
}
