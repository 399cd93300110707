/** What a run says about the data of a service with `replication`. */

import { type Calendar, yearLength } from '../../../base/units/index.js'
import {
  type Estimate,
  type ExpectationResult,
  isAbout,
  type MetricName,
  type ReplicationResult,
  type RunResult,
  type ServiceResult,
  type WorstLoss,
  withMetric,
} from '../../index.js'
import { type ExpectationRow, type Fact, factsBlock, type HeadlineLine, type Ranking } from '../document/blocks.js'
import { amountOf, amountText, type CountPeriod, countIn, countPeriodOf, rpoText } from '../format/data-loss.js'
import { quantileText } from '../format/durations.js'
import { counted, duration, grouped, shareInterval } from '../format/numbers.js'
import { shareText } from '../format/percent-text.js'
import { shareCounted } from '../format/service-hours.js'
import { momentCommand, trialCommand } from '../format/trace-command.js'
import { causeRanking } from './cause-rankings.js'
import { lossAdviceBlock } from './loss-advice.js'

export type Replicated = ServiceResult & { readonly replication: ReplicationResult }

export const isReplicated = (service: ServiceResult): service is Replicated => service.replication !== undefined

export const losesWrites = ({ replication }: ServiceResult): boolean =>
  replication !== undefined && (replication.lost > 0 || replication.worst !== null)

/** The service whose data a target is about. */
export const holderOf = ({ metric, subject }: ExpectationResult, { services }: RunResult): ServiceResult | undefined =>
  (isAbout(metric, 'stale-reads')
    ? services.find(({ replication }) => replication?.reads.some(({ workload }) => workload === subject))
    : undefined) ?? services.find(({ id }) => id === subject)

export const countPeriodIn = ({ scenario }: RunResult): CountPeriod =>
  countPeriodOf(scenario.horizon, yearLength(scenario.calendar as Calendar))

/** The failovers that lost something. */
export const lossyOf = ({ rpo, bins }: ReplicationResult): number => (rpo === null ? 0 : rpo.count - bins[0].failovers)

/** `loses 1,210 writes a year; RPO p50 1s, p99 4h` */
export function lossText({ replication }: Replicated, result: RunResult): string {
  const { lostWrites, rpo } = replication
  const { text, years } = countPeriodIn(result)
  const lost =
    lostWrites === null || lostWrites.value === 0
      ? `loses writes in ${grouped(lossyOf(replication))} of ${counted(rpo?.count ?? 0, 'failover')}`
      : `loses ${amountOf(lostWrites.value * years, 'write')} ${text}${losesToConflicts(replication) ? ' to conflicts' : ''}`
  return rpo === null || rpo.max === 0 || replication.conflicts !== undefined ? lost : `${lost}; ${rpoText(rpo)}`
}

/** Whether conflicts explain nearly all lost writes. One line then has both. */
const losesToConflicts = ({ conflicts, lostWrites }: ReplicationResult): boolean =>
  lostWrites !== null && lostWrites.value > 0 && Math.abs((conflicts?.value ?? 0) / lostWrites.value - 1) < 0.01

function noLossText({ guarantee, rpo, lostWrites }: ReplicationResult): string {
  if (guarantee !== undefined) return 'cannot lose an acknowledged write'
  const seen = rpo === null ? 'in these trials' : `in ${counted(rpo.count, 'failover')}`
  return `no write was lost ${seen}${lostWrites?.high === 0 ? '' : ', but its settings allow a loss'}`
}

/** A smaller share of stale reads is left to the details. */
const FEW_STALE = 1e-5

/** For one screen. */
const MOST_LINES = 4

/** The lines beside the verdict that do not warn: services that lose nothing, stale reads and conflicts. */
export function dataLines(result: RunResult): HeadlineLine[] {
  const all = result.services.filter(isReplicated)
  const room = MOST_LINES - all.filter(losesWrites).length
  const isJudged = (service: ServiceResult, metric: MetricName): boolean =>
    withMetric(result.expectations, metric).some(target => holderOf(target, result) === service)
  const lines = all.flatMap(service => {
    const { conflicts, reads } = service.replication
    const stale = reads.reduce((sum, one) => sum + one.stale, 0) / reads.reduce((sum, one) => sum + one.answered, 0)
    const { text, years } = countPeriodIn(result)
    const parts = [
      !losesWrites(service) && !isJudged(service, 'lost-writes') && noLossText(service.replication),
      conflicts?.value &&
        !losesToConflicts(service.replication) &&
        !isJudged(service, 'conflicts') &&
        `${amountOf(conflicts.value * years, 'conflict')} ${text}`,
      stale >= FEW_STALE && !isJudged(service, 'stale-reads') && `${shareText(stale)} of reads are stale`,
    ].filter(Boolean)
    return parts.length === 0 ? [] : [`${service.id}: ${parts.join('; ')}`]
  })
  return lines.map((text, i) => ({ text, detail: i >= room }))
}

/** The causes of a service's losses. Without a rate of writes they are weighed by the time that they lose. */
export function lossRanking({ replication, equalCauses }: Replicated, most: number): Ranking {
  const isTimed = replication.lost === 0
  const causes = replication.causes.map(({ id, label, writes, window }) => ({
    id,
    label,
    downtime: isTimed ? window : writes,
    outages: Math.round(writes),
  }))
  const groups = equalCauses?.map(group => ({ ...group, singlePoint: false }))
  const { rows, ...ranking } = causeRanking({ causes, equalCauses: groups }, most)
  const titles = ['lost to', 'share', ...(isTimed ? [] : ['writes'])]
  return { ...ranking, titles, rows: rows.map(row => row.slice(0, titles.length)) }
}

/** `1,190 of 1,200 failovers lose writes, 100 on average` */
export function failoversText(replication: ReplicationResult): string {
  const { rpo, lost } = replication
  const lossy = lossyOf(replication)
  // Without a primary there are no failovers, and conflicts lose writes all the time.
  if (rpo === null || lossy === 0 || replication.conflicts !== undefined) return ''
  const some = lossy < rpo.count ? `${grouped(lossy)} of ${counted(rpo.count, 'failover')}` : counted(lossy, 'failover')
  return `${some} lost writes${lost > 0 ? `, ${amountText(lost / lossy)}${lossy > 1 ? ' on average' : ''}` : ''}`
}

/** The time in which writes had fewer copies than their clients believed. */
function fallBackFacts(service: Replicated, result: RunResult): Fact[] {
  const { fallBacks, fallenBack, asynchronous } = service.replication
  if (fallBacks === 0 && fallenBack === 0) return []
  const { text, years } = countPeriodIn(result)
  const periods = service.measured / shareCounted(service) / (years * yearLength(result.scenario.calendar as Calendar))
  const alone = asynchronous === fallenBack ? 'asynchronous' : 'with fewer copies'
  const part = asynchronous > 0 && asynchronous < fallenBack ? `, ${duration(asynchronous / periods)} asynchronous` : ''
  const times = amountText(fallBacks / periods) === '1' ? 'once' : amountOf(fallBacks / periods, 'time')
  return [{ label: 'fell back', value: `${times} ${text}: ${duration(fallenBack / periods)} ${alone}${part}` }]
}

function commandOf({ scenario }: RunResult, service: string, { trial, at, outage }: WorstLoss): string {
  return outage === null
    ? momentCommand(scenario, { trial, start: at }, service)
    : trialCommand(scenario, trial, service, ['--outage', String(outage)])
}

export function worstLossFacts({ id, replication: { worst } }: Replicated, result: RunResult): Fact[] {
  if (worst === null) return []
  const { trial, at, window, writes } = worst
  const size =
    writes > 0 ? `${amountOf(writes, 'write')} (the last ${duration(window)})` : `the writes of ${duration(window)}`
  return [
    {
      label: 'worst loss',
      value: `${size} in trial ${trial}, after ${duration(at)}`,
      command: commandOf(result, id, worst),
    },
  ]
}

const staleText = (share: Estimate): string =>
  share.value > 0 ? shareInterval(share) : share.high > 0 ? `none seen; at most ${shareText(share.high)}` : 'none'

/** All figures of a service's data. */
export function replicationFacts(service: ServiceResult, result: RunResult): Fact[] {
  if (!isReplicated(service)) return []
  const { replication } = service
  const { lostWrites, guarantee, rpo, conflicts, reads, meanWait } = replication
  const period = countPeriodIn(result)
  const failovers = failoversText(replication)
  const lost = guarantee !== undefined ? `none: ${guarantee}` : lostWrites && countIn(lostWrites, period)
  return [
    {
      label: 'lost writes',
      value: lost ?? (failovers || noLossText(replication)),
      ...(lost && failovers && { aside: failovers }),
    },
    ...(rpo === null || rpo.max === 0 ? [] : [{ label: 'RPO', value: quantileText(rpo) }]),
    ...worstLossFacts(service, result),
    ...(conflicts === undefined ? [] : [{ label: 'conflicts', value: countIn(conflicts, period) }]),
    ...reads.map(({ workload, share }, i) => ({
      label: i === 0 ? 'stale reads' : '',
      value: `${workload}: ${staleText(share)}`,
    })),
    ...(meanWait
      ? [{ label: 'replica wait', value: `${duration(meanWait)} for a write on average, stalls included` }]
      : []),
    ...fallBackFacts(service, result),
  ]
}

const MOST_CAUSES = 3

/** What stands under a target on data. */
export function explainData(
  service: Replicated,
  result: RunResult,
  target: ExpectationResult,
): Required<Pick<ExpectationRow, 'lines' | 'blocks'>> {
  const { replication } = service
  const isMissed = target.verdict === 'fail' && target.op.startsWith('<')
  if (isAbout(target.metric, 'stale-reads'))
    return { lines: [], blocks: isMissed ? [remedy(remedyForStale(replication))] : [] }
  const fellBack = fallBackFacts(service, result)
  if (!losesWrites(service)) {
    const lines = replication.guarantee === undefined ? [] : [replication.guarantee]
    return { lines, blocks: fellBack.length === 0 ? [] : [factsBlock(fellBack)] }
  }
  return {
    lines: [failoversText(replication)].filter(Boolean),
    blocks: [
      { kind: 'ranking', ...lossRanking(service, MOST_CAUSES) },
      factsBlock(fellBack),
      isMissed && (service.lossAdvice ? lossAdviceBlock(service.lossAdvice) : remedy(remedyFor(service))),
      factsBlock(worstLossFacts(service, result)),
    ],
  }
}

const remedy = (value: string) => factsBlock([{ kind: 'remedy', label: 'would help', value }])

/** Quorums that overlap return the last write, unless an older one has a later timestamp or its copies are erased. */
function remedyForStale({ conflicts, quorumsOverlap, clocksDiffer }: ReplicationResult): string {
  if (conflicts === undefined) return 'Read from a primary that loses no writes'
  if (quorumsOverlap) {
    return clocksDiffer
      ? 'Synchronize the clocks, or let a primary order the writes'
      : 'Raise acks: erased members forget writes'
  }
  return `Make acks + read-from exceed the number of copies${clocksDiffer ? ', and synchronize the clocks' : ''}`
}

/** Presets have keys of their own. */
const FOR_PRESETS: { readonly [name: string]: string | undefined } = {
  kafka: 'Keep two copies: acks: all, min.insync.replicas: 2, no unclean election',
  mysql: 'Wait for a replica (semi-synchronous replication), with stale: refuse',
  patroni: 'Wait for a standby: synchronous_mode: true',
  'redis-sentinel': 'Limit the loss with min-replicas-to-write and min-replicas-max-lag',
}

function remedyFor({ replication: { conflicts, asynchronous }, preset }: Replicated): string {
  const own = FOR_PRESETS[preset?.name ?? '']
  if (own !== undefined) return own
  if (conflicts !== undefined) return 'Send the writes of a key to one member, such as a primary'
  if (asynchronous > 0) return 'Refuse writes with one copy: min-acks: 2, or no fall-back'
  return 'Wait for a majority of the copies: acks: majority'
}
