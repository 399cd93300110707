import { type Histogram, histogramTable, type QuantileTable } from '../../../base/statistics/index.js'
import type { HealthResult } from '../../../results/index.js'
import type { HealthTally } from '../../tallies/index.js'
import * as estimates from '../estimates/index.js'
import { summariesOf } from '../run/packed-trials.js'
import type { StudyTrials } from '../run/study-trials.js'

/** The reactions of the balancer's health checks to failures; undefined for a service without health checks. */
export function healthOf({ plan, trials }: StudyTrials, s: number): HealthResult | undefined {
  const check = plan.scenario.services[s].balancer?.check
  if (check === undefined) return undefined
  const tallies = summariesOf(trials, s).flatMap(t => t.health ?? [])
  if (tallies.length === 0) return undefined
  const total = (pick: (tally: HealthTally) => number): number => tallies.reduce((sum, tally) => sum + pick(tally), 0)
  return {
    check: check.name,
    takenOut: merged(tallies.map(({ detection }) => detection.detection)),
    unnoticed: total(({ detection }) => detection.undetected),
    open: total(({ detection }) => detection.open),
    lastRequest: merged(tallies.map(({ lastRequest }) => lastRequest)),
    spared: total(({ spared }) => spared),
    sent: total(({ sent }) => sent),
    falseSuspicions: total(({ detection }) => detection.falseSuspicions),
    falseSuspicionTime: total(({ detection }) => detection.falseSuspicionTime),
  }
}

const merged = (histograms: readonly Histogram[]): QuantileTable | null =>
  histogramTable(estimates.mergedHistogram(histograms))
