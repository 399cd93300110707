import type { Lengths } from '../../../base/statistics/index.js'
import type { LossBin, LossCause, ServiceResult, StaleReads, WorstLoss } from '../../../results/index.js'
import { clocksDiffer, quorumsOverlap } from '../../../scenario/consistency/index.js'
import { hasPrimary, replicationOf, writeRateOf } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { ReplicationTally } from '../../tallies/index.js'
import { asLengths, lossWindowsOf, pooled, tableOf } from '../estimates/durations.js'
import { LOSS_EDGES, worstLossOf } from '../estimates/losses.js'
import { readsIn, talliesOf } from '../metrics/data.js'
import { measured } from '../metrics/metric-values.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { whyNoLoss } from '../unseen/index.js'

/** What happened to the data of service `s`. Its intervals allow for losses that are too rare for the trials. */
export function replicationFields(study: StudyTrials, s: number, level: number): Pick<ServiceResult, 'replication'> {
  const service = study.plan.scenario.services[s]
  const tallies = service.replication === undefined || study.plan.withoutMaintenance ? null : talliesOf(study, s)
  if (tallies === null) return {}
  const estimateOf = (metric: string) => measured(study, { metric, subject: service.id, quantile: 0, level })
  const { acks, fallBack } = replicationOf(service)
  const hasRate = writeRateOf(replicationOf(service)) > 0
  const windows = pooled(summariesOf(study.trials, s).map(lossWindowsOf))
  const acknowledged = total(tallies, t => t.acknowledged)
  const lost = total(tallies, t => t.lost)
  const worst = worstOf(study, s)
  const guarantee = lost === 0 && worst === null ? whyNoLoss(study.plan, s) : null
  return {
    replication: {
      ...(tallies[0].counted && { counted: true }),
      acknowledged,
      lost,
      lostWrites: hasRate ? estimateOf('lost-writes') : null,
      ...(guarantee !== null && { guarantee }),
      rpo: tableOf(windows),
      bins: binsOf(asLengths(windows)),
      causes: causesOf(study.plan, tallies),
      worst,
      ...(hasRate && !hasPrimary(service) && { conflicts: estimateOf('conflicts')! }),
      reads: readsOf(study, s, tallies, level),
      meanWait: acknowledged > 0 ? total(tallies, t => t.waited) / acknowledged : null,
      ...(quorumsOverlap(replicationOf(service)) && { quorumsOverlap: true }),
      ...(!hasPrimary(service) && clocksDiffer(study.plan.scenario, service.members) && { clocksDiffer: true }),
      ...(acks > 1 && fallBack !== undefined && { mayFallBack: true }),
      fallBacks: total(tallies, t => t.fallBacks),
      fallenBack: total(tallies, t => t.fallenBack),
      asynchronous: total(tallies, t => t.asynchronous),
    },
  }
}

/** The zeros, then the bins from the first to the last that has a loss. */
function binsOf(windows: readonly Lengths[]): LossBin[] {
  if (windows.length === 0) return []
  const longest = windows.reduce((most, { length }) => Math.max(most, length), 0)
  const edges = [...LOSS_EDGES, ...(longest > LOSS_EDGES.at(-1)! ? [longest] : [])]
  const counts = edges.map(() => 0)
  for (const { length, count } of windows) counts[edges.findIndex(edge => length <= edge)] += count
  const first = counts.findIndex((count, i) => i > 0 && count > 0)
  const last = counts.findLastIndex(count => count > 0)
  // The empty bin before the first shows its lower end.
  return edges.map((to, i) => ({ to, failovers: counts[i] })).filter((_, i) => i === 0 || (i >= first - 1 && i <= last))
}

function causesOf({ causes }: Plan, tallies: readonly ReplicationTally[]): LossCause[] {
  const sums = new Map<number, { writes: number; window: number }>()
  const sumOf = (cause: number) => sums.get(cause) ?? sums.set(cause, { writes: 0, window: 0 }).get(cause)!
  for (const { lostBy, losses } of tallies) {
    for (const { cause, writes } of lostBy) sumOf(cause).writes += writes
    for (const { cause, window } of losses) sumOf(cause).window += window
  }
  return [...sums]
    .filter(([, { writes, window }]) => writes + window > 0)
    .sort(([a, x], [b, y]) => y.writes - x.writes || y.window - x.window || a - b)
    .map(([cause, sum]) => ({ id: causes[cause].id, label: causes[cause].label, ...sum }))
}

function worstOf({ trials }: StudyTrials, s: number): WorstLoss | null {
  let worst: WorstLoss | undefined
  for (const { trial, services } of trials) worst = worstLossOf(services[s], trial, worst)
  return worst ?? null
}

function readsOf(study: StudyTrials, s: number, tallies: readonly ReplicationTally[], level: number): StaleReads[] {
  return replicationOf(study.plan.scenario.services[s]).load.flatMap(({ workload }, load) => {
    const reads = tallies.map(tally => readsIn(tally, [load]))
    const answered = total(reads, one => one.answered)
    if (workload === undefined || answered === 0) return []
    const share = measured(study, { metric: 'stale-reads', subject: workload, quantile: 0, level })!
    return [{ workload, answered, stale: total(reads, one => one.stale), share }]
  })
}
