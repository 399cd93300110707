/** The causes that stand under a target on requests. */
import {
  demandsGood,
  type ExpectationResult,
  INFINITE_LATENCY,
  type RunResult,
  type WorkloadResult,
} from '../../index.js'
import { type Block, factsBlock } from '../document/blocks.js'
import { percent } from '../format/percent-text.js'
import { causeRanking, requestCauseRanking } from './cause-rankings.js'

/** If the ends of the interval of a sample's failures differ by this factor, a cause may have any share of them. */
const WIDE = 3
const ROUGH_SHARES = 'these shares are rough: the sample is only as large as the verdict needs'

/** @param most the number of rows */
export function causeBlocks(
  workload: WorkloadResult,
  result: RunResult,
  target: ExpectationResult | undefined,
  most: number,
): Block[] {
  const service = result.services.find(({ id }) => id === workload.service)
  const own = requestCauseRanking(workload, most)
  // Without a balancer a request fails when its service is down.
  const ranking = own.rows.length === 0 && workload.failed > 0 && service ? causeRanking(service, most) : own
  const { low, high } = workload.unavailability
  const sampled = result.sampled?.workloads.find(({ id }) => id === workload.id)
  const isRough = sampled !== undefined && (sampled.hasRoughErrors || (own.rows.length > 1 && high > WIDE * low))
  const remarks = [...(ranking.remarks ?? []), ...(isRough ? [ROUGH_SHARES] : [])]
  const block = { kind: 'ranking', ...ranking, ...(remarks.length > 0 && { remarks }) } as const
  if (!isMissedByAnswers(target)) return [block]
  // The ranking is of the failed requests, which are too few to have missed this target.
  return [
    factsBlock([{ label: 'caused by', value: `slow answers${busiestText(result)}` }]),
    { ...block, titles: ['failed by', ...ranking.titles.slice(1)] },
  ]
}

const isMissedByAnswers = (target: ExpectationResult | undefined): boolean =>
  target?.metric === 'latency' &&
  demandsGood(target) &&
  target.verdict === 'fail' &&
  (target.observed?.value ?? 0) < INFINITE_LATENCY

/** `; the busiest service is search, at 75%`, which tells queues from long service times. */
function busiestText({ services }: RunResult): string {
  const [busiest] = services
    .flatMap(({ id, traffic }) => (traffic?.members ?? []).map(({ utilization }) => ({ id, utilization })))
    .sort((a, b) => b.utilization - a.utilization)
  return busiest === undefined ? '' : `; the busiest service is ${busiest.id}, at ${percent(busiest.utilization, 1)}`
}
