import { sum } from '../../../base/numerics/index.js'
import { awaitsRepair, CHARGE_PHASES, printAvailability, SECOND } from '../../../base/units/index.js'
import {
  type Advice,
  demandsGood,
  type ExpectationResult,
  FALSE_SUSPICION,
  isAbout,
  limitsDowntime,
  type PhaseTimes,
  promisesAvailability,
  type RunResult,
  type ServiceResult,
  type WorkloadResult,
} from '../../index.js'
import { type Block, type ExpectationRow, factsBlock, type ReportFormat } from '../document/blocks.js'
import { COLUMNS } from '../document/page.js'
import { phasesText, TIME_SPENT } from '../format/durations.js'
import { factor } from '../format/expectation.js'
import { compareCommand, moduleWords } from '../format/heading.js'
import { counted, duration, durationValue, grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { countedPeriod, shareCounted } from '../format/service-hours.js'
import { shardsText } from '../format/shards.js'
import { adviceBlock, adviceRows, MOST_ROWS, shortensWaits } from './advice.js'
import { inMetricOf } from './advice-figure.js'
import { breakerLines } from './breaker-facts.js'
import { causeRanking } from './cause-rankings.js'
import { connectionFacts, hasConnections, isOnPods, UNEVEN_CONNECTIONS } from './connection-facts.js'
import { downtimeIn, dualFact, longestFact, periodOf } from './facts.js'
import { loweringText, ownerOfWait } from './failover-facts.js'
import { maintenanceFacts } from './maintenance.js'
import { withProviderRemark } from './provider-remark.js'
import { queueLines } from './queue-facts.js'
import { causeBlocks } from './request-causes.js'
import { countPeriodOf, requestBudgetText } from './request-counts.js'
import { isRetryStorm, retryLines } from './retry-facts.js'
import { riskRanking, riskTableOf } from './risks.js'
import { slaLines } from './sla-facts.js'
import { survivalFacts } from './survival.js'
import { imbalanceOf } from './traffic-facts.js'
import { warningLines } from './warning-facts.js'

/** What stands under a target: its figure in other words, its causes, and what would help. */
export type Explanation = Required<Pick<ExpectationRow, 'lines' | 'blocks'>>

export interface Explained {
  readonly result: RunResult
  /** Absent for a figure without a target. */
  readonly target?: ExpectationResult
  readonly format: ReportFormat
  readonly details: boolean
}

const MOST_CAUSES = 3
const FEW_OUTAGES = 5
/** Trials whose downtimes differ by a smaller factor need no range. */
const NOTABLE_RANGE = 1.1
/** A phase with a smaller share of the downtime is left to the details. */
const MINOR_PHASE = 0.05
/** Beside fewer outages, a reader would wonder how the causes are known. */
const FEW_TO_RANK = 30
/** Another balancer has little to gain unless the busiest member works this many times the mean. */
const UNEVEN = 1.1
/** Exponential times have a p99 of 6.6 times their median, so this ratio points to another cause. */
const SLOW_TAIL = 10

/** The advice that stands with a target itself. */
export function adviceUnder({ result, target, format, details }: Explained): Block | false {
  const advice = target?.advice
  if (advice === undefined) return false
  return adviceBlock(advice, format, details, target!.observed?.value, undefined, moduleWords(result.scenario))
}

const hasChanges = (advice: Advice | undefined): boolean => advice !== undefined && adviceRows(advice).length > 0

export function explainService(service: ServiceResult, context: Explained): Explanation {
  const { result, target, format, details } = context
  if (target?.metric === 'two-at-once' && service.dual > 0)
    return { lines: [], blocks: [factsBlock([dualFact(service, result.scenario)])] }
  if (target?.metric === 'imbalance' && hasConnections(service))
    return { lines: [], blocks: [connectionBlock(service, target.verdict === 'fail')] }
  const maintenance = maintenanceFacts(service, periodOf(result)).map(fact => factsBlock([fact]))
  const survival =
    target?.withdrawn === 'pass' && target.ranges === undefined ? [] : survivalFacts(service, result.services)
  const survives = survival.map(fact => factsBlock([fact]))
  if (service.downtime === 0) return { lines: [], blocks: [...survives, ...maintenance] }
  // Its figures for a year or a month would depend on the horizon.
  if (service.withoutRepair) {
    return {
      lines: result.expectations.length > 0 ? [] : ['without repair, ask for `reliability` or `first-outage`'],
      blocks: [{ kind: 'ranking', ...causeRanking(service, MOST_CAUSES) }],
    }
  }
  const { phases, downtime, advice } = service
  // Most systems wait for repairs and nothing else, which needs no line.
  const waits =
    phases.repair < 0.9 * downtime
      ? phasesText(phases, time => percent(time, downtime), details ? 0 : MINOR_PHASE * downtime)
      : ''
  // The waits of the trials say nothing of those in outages that they did not have.
  const queues = service.forcing === undefined ? queueLines(service, result) : []
  const isRepeated = target?.metric === 'downtime' && service.budget === null && !periodOf(result).isTrial
  const lines = [
    ...slaLines(service, target, result),
    ...(isRepeated ? [] : [downtimeLine(service, result, target)]),
    outagesLine(service, result),
    ...(details && service.formulaCauses !== undefined && service.outages.count < FEW_TO_RANK
      ? ['the trials had too few outages, so the causes below come from the formula']
      : []),
  ]
  const isBrief = format === 'text' && !details
  const risks = isBrief ? null : riskTableOf(service.id, service, service.unavailability.value, result)
  const joined = lines.join('; ')
  return {
    lines: [
      ...(joined.length <= COLUMNS - 6 ? [joined] : lines),
      ...rangeLines(service),
      ...warningLines(service, countedPeriod(service, periodOf(result))),
      ...(service.shardsDown?.value ? [shardsText(service.shardsDown.value, periodOf(result))] : []),
    ],
    blocks: [
      {
        kind: 'ranking',
        ...withProviderRemark(risks === null ? causeRanking(service, MOST_CAUSES) : riskRanking(risks), service),
      },
      // Under a missed target, one screen needs the room for what would help.
      ...(isBrief && target?.verdict !== 'pass' ? [] : survives),
      ...maintenance,
      waits !== '' && factsBlock([{ label: TIME_SPENT, value: waits }, ...queues]),
      adviceUnder(context),
      advice !== undefined &&
        target?.advice === undefined &&
        adviceBlock(
          advice,
          format,
          details,
          service.unavailability.value,
          inMetricOf(target, periodOf(result).year * shareCounted(service)),
          moduleWords(result.scenario),
        ),
      target?.verdict === 'fail' &&
        target.advice === undefined &&
        (!hasChanges(advice) || ignoresWaits(service, advice!)) &&
        remedyOf(service, target),
      factsBlock(longestFact(service, result)),
    ],
  }
}

function rangeLines({ inTrials }: ServiceResult): string[] {
  if (inTrials === undefined || inTrials.most < NOTABLE_RANGE * inTrials.least) return []
  return [`single trials were down for ${duration(inTrials.least)} to ${duration(inTrials.most)}`]
}

/** `24m down a month, 5.6 times the error budget of 4m 19s` */
function downtimeLine(service: ServiceResult, result: RunResult, target?: ExpectationResult): string {
  const { budget } = service
  const period = periodOf(result)
  const down = `down ${durationValue(downtimeIn(service, period))} ${period.text}`
  // The error budget stands only under a target on downtime.
  if (budget === null || budget.objective === 0 || (target !== undefined && !limitsDowntime(target))) return down
  const ratio = service.unavailability.value / budget.objective
  const share = ratio > 1 ? `${factor(ratio)} times` : `${percent(ratio, 1)} of`
  // Under another kind of target, a reader must be told which SLO the budget belongs to.
  const slo = target === undefined || promisesAvailability(target) ? '' : ` at ${printAvailability(budget.objective)}`
  return `${down}, ${share} the error budget of ${duration(budget.objective * countedPeriod(service, period).length)}${slo}`
}

/** `9 outages a year, median 18m; 44% of months miss the target` */
function outagesLine(service: ServiceResult, result: RunResult): string {
  const { outages, measured, months, forcing } = service
  const { isTrial, year } = countedPeriod(service, periodOf(result))
  const trial = service.hours?.inTrial ?? result.scenario.horizon
  const count = forcing === undefined ? outages.count : (forcing.outagesPerYear.value * measured) / year
  const rate = (count * (isTrial ? trial : year)) / measured
  const rounded = (x: number): number => (x >= 10 && forcing === undefined ? Math.round(x) : Number(x.toPrecision(2)))
  const years = Math.round(measured / year)
  const simulated =
    isTrial || years === 0 ? counted(Math.round(measured / trial), 'trial') : counted(years, 'simulated year')
  // Formulas or side runs can give a downtime although no outage was counted.
  if (count === 0) return `no outage in ${simulated}`
  // The causes and lengths of so few outages may be chance, so the reader needs their number.
  const often =
    forcing === undefined && count < FEW_OUTAGES && count < measured / year && !isTrial
      ? `only ${counted(count, 'outage')} in ${simulated}`
      : rate < 0.95
        ? `one outage every ${grouped(rounded(1 / rate))} ${isTrial ? 'trials' : 'years'}`
        : `${counted(rounded(rate), 'outage')} a ${isTrial ? 'trial' : 'year'}`
  if (forcing !== undefined) return `${often}, mean ${duration(forcing.meanOutage)}`
  // A reader who multiplies these two figures would get more downtime than there is.
  const arePartial =
    outages.lengths !== null && outages.lengths.p50 * count > service.downtime && hasPartialOutages(service)
  const median = outages.lengths === null ? '' : `, median ${duration(outages.lengths.p50)}`
  const length = arePartial ? `${median}; partial ones count by their share` : median
  if (!months?.broken) return often + length
  return `${often}${length}; ${percent(months.broken, months.total)} of months are over the budget`
}

const hasPartialOutages = ({ equalCauses = [] }: ServiceResult): boolean =>
  equalCauses.some(({ fault }) => (fault?.share ?? 1) < 1)

/** What shortens each phase of an outage. */
const REMEDIES: Readonly<Record<keyof PhaseTimes, string>> = {
  detect: 'Detect failures sooner: shorter timeouts, or faster alerts',
  decide: 'Decide sooner: a faster election, or a faster diagnosis',
  restore: 'Restore sooner: a faster boot or promotion',
  repair: 'Repair sooner, or add a member that does not fail with the others',
  crew: 'Get a person sooner: a larger crew, longer hours, or a faster response',
  spare: 'Keep more spares, or have them delivered sooner',
}

const FOR_PARTIAL = 'Repair sooner, or let the fault reach fewer requests'

function remedyForPhase({ shardsDown, replication }: ServiceResult, phase: keyof PhaseTimes): string {
  if (phase === 'repair' && shardsDown !== undefined)
    return 'Repair sooner, or keep more replicas; more nodes alone do not help'
  // A stall until the fall-back counts as a detection. Without a failover, all detections are such stalls.
  if (phase !== 'detect' || !replication?.mayFallBack) return REMEDIES[phase]
  return replication.rpo === null
    ? 'Fall back sooner from a silent replica (risks more writes)'
    : 'Detect failures sooner, or fall back sooner (risks more writes)'
}

const isMostlyWaiting = ({ phases: { crew = 0, spare = 0 }, downtime }: ServiceResult): boolean =>
  crew + spare > downtime / 2

/** Whether the advice on one screen says nothing of the crew or the spares that the service mostly waits for. */
const ignoresWaits = (service: ServiceResult, advice: Advice): boolean =>
  isMostlyWaiting(service) && !shortensWaits(adviceRows(advice, MOST_ROWS))

/** Without advice from formulas: the setting that owns a slow failover, or else the remedy for the longest phase. */
function remedyOf(service: ServiceResult, { metric, op }: ExpectationResult): Block | false {
  if (isAbout(metric, 'first-outage')) return false
  // A shorter timeout would bring more false failovers, and a provider's repairs are not the customer's to change.
  if (service.causes[0]?.id === FALSE_SUSPICION || service.kinds?.[0]?.kind === 'providers') return false
  // A target may also demand that a design is bad, and no remedy helps with that.
  if (!demandsGood({ metric, op })) return false
  // Formulas give causes, but no phases.
  if (service.formulaCauses !== undefined && service.outages.count === 0) return false
  // These count outages, so their lengths do not matter.
  if (['outages', 'mean-up', 'degraded', 'imbalance', 'time-to-decide'].includes(metric)) return false
  const phases = CHARGE_PHASES.filter(phase => metric !== 'failover' || (phase !== 'repair' && phase !== 'spare'))
  const waits = phases.filter(phase => !isMostlyWaiting(service) || phase === 'crew' || phase === 'spare')
  const [longest] = waits.toSorted((a, b) => (service.phases[b] ?? 0) - (service.phases[a] ?? 0))
  const isPartial =
    longest === 'repair' &&
    service.equalCauses?.some(({ ids, fault }) => fault?.share && ids.includes(service.causes[0].id))
  const found = awaitsRepair(longest) ? null : ownerOfWait(service)
  const usual = isPartial && !service.shardsDown ? FOR_PARTIAL : remedyForPhase(service, longest)
  const effect = found && loweringText(found.owner)
  const value = !effect
    ? usual
    : found.owner.isLeast
      ? `The setting ${found.text} cannot help: ${effect}`
      : `Lower the setting ${found.text}: ${effect}`
  // Under the line that says why formulas give no advice.
  return factsBlock([
    service.advice === undefined ? { kind: 'remedy', label: 'would help', value } : { label: '', value },
  ])
}

const connectionBlock = (service: ServiceResult, needsRemedy: boolean) =>
  factsBlock([...connectionFacts(service), ...(needsRemedy ? [UNEVEN_CONNECTIONS] : [])])

/** Requests also find no member while a service is down, or while its clients wait for news of a leader or a pod. */
function ejectsAll({ errors, failed, requests }: WorkloadResult, service: ServiceResult | undefined): boolean {
  if (service === undefined || service.failover !== null || isOnPods(service)) return false
  const withoutMember = errors.find(({ kind }) => kind === 'no-backend')?.count ?? 0
  const duringOutages = requests * service.unavailability.value
  return withoutMember - duringOutages > failed / 2
}

const ALL_EJECTED = {
  kind: 'remedy',
  label: 'would help',
  value:
    'The balancer had no member to choose, though the service was up. If errors or timeouts take members out, allow more of them, as with max-fails: 0 in nginx',
} as const

/** Whether attempts fail mostly at members that do less work than the others. A slow member does more. */
function failsAtDeadMember(service: ServiceResult | undefined): boolean {
  const members = service?.traffic?.members ?? []
  const meanUtilization = sum(members.map(({ utilization }) => utilization)) / members.length
  const idle = members.filter(({ utilization }) => utilization < meanUtilization)
  return sum(idle.map(({ failed }) => failed)) > sum(members.map(({ failed }) => failed)) / 2
}

const DEAD_MEMBER = {
  kind: 'remedy',
  label: 'would help',
  value:
    'Attempts fail at a member that does not serve. Send them to another one with `retries`, or take it out sooner with a faster `health-check`',
} as const

export function explainWorkload(workload: WorkloadResult, context: Explained): Explanation {
  const { result, target } = context
  // General hints stand only where no change has a figure.
  const needsHint = target?.verdict === 'fail' && !(hasChanges(target.advice) && target.advice!.steps.length > 0)
  const { requests, failed, errors, latency, inTrials } = workload
  const ofLatency = latency === null ? [] : [`latency p50 ${duration(latency.p50)}, p99 ${duration(latency.p99)}`]
  if (requests === 0 || (failed === 0 && target?.verdict === 'pass')) {
    // Retries and long timeouts turn failures into waits, which a bare tick would hide.
    const hasSlowTail = latency !== null && latency.p99 >= Math.max(SECOND, SLOW_TAIL * latency.p50)
    const isShown = hasSlowTail && !isAbout(target?.metric, 'latency')
    return { lines: [...breakerLines(workload, result), ...(isShown ? ofLatency : [])], blocks: [] }
  }
  const kinds = errors.filter(({ count }) => count > 0).sort((a, b) => b.count - a.count)
  const how = kinds.slice(0, 2).map(({ kind, count }) => `${kind} ${percent(count, failed)}`)
  const period = countPeriodOf(result)
  // A sample is only as precise as the target needs, so its count can be far off where little fails.
  const about = result.sampled !== undefined && failed > 0 ? 'about ' : ''
  const lost = `${about}${period.mean(failed)} of ${period.counted(requests, 'request')} failed in ${period.text}${failed > 0 ? `: ${how.join(', ')}` : ''}`
  const budget = failed > 0 ? requestBudgetText(workload, target, result) : ''
  const service = result.services.find(({ id }) => id === workload.service)
  const ofSla = slaLines(workload, target, result)
  const isUneven = (imbalanceOf(service) ?? 1) >= UNEVEN
  // A dead member makes the load uneven too, but no policy helps a balancer that has no member to choose. A closed
  // port is a matter of detection, and a primary gets all requests under any policy.
  const hasDeadMember =
    isUneven &&
    !service?.failover &&
    ['timeout', 'connect-timeout', 'refused'].includes(kinds[0]?.kind) &&
    !isAbout(target?.metric, 'latency') &&
    failsAtDeadMember(service)
  const mayGainByPolicy =
    !hasDeadMember &&
    !service?.failover &&
    (isAbout(target?.metric, 'latency') || !['no-backend', 'refused'].includes(kinds[0]?.kind))
  const balancers = ['--balancers', 'round-robin,least-connections,power-of-two']
  const only = result.services.length > 1 ? ['--service', workload.service] : []
  const command = compareCommand(result.scenario, [...balancers, ...only])
  return {
    lines: [
      ...ofSla,
      lost,
      ...(inTrials ? [`single trials lost ${grouped(inTrials.least)} to ${grouped(inTrials.most)}`] : []),
      ...(budget === '' ? [] : [budget]),
      ...retryLines(workload, result),
      ...breakerLines(workload, result),
      ...(ofSla.length > 0 ? [] : ofLatency),
    ],
    blocks: [
      ...causeBlocks(workload, result, target, MOST_CAUSES),
      adviceUnder(context),
      needsHint &&
        isRetryStorm(workload, result) &&
        factsBlock([
          { kind: 'remedy', label: 'would help', value: 'Retries add to the overload; limit them: retry-budget: 10%' },
        ]),
      target?.verdict === 'fail' && ejectsAll(workload, service) && factsBlock([ALL_EJECTED]),
      needsHint && hasDeadMember && !hasConnections(service) && !isOnPods(service) && factsBlock([DEAD_MEMBER]),
      isUneven && hasConnections(service) && connectionBlock(service!, target?.verdict === 'fail'),
      // Pods that come for a peak work more than the mean under any policy.
      needsHint &&
        isUneven &&
        mayGainByPolicy &&
        !hasConnections(service) &&
        !isOnPods(service) &&
        factsBlock([
          {
            kind: 'remedy',
            label: 'would help',
            value: 'The load is uneven, so another balancing policy may help:',
            command,
          },
        ]),
    ],
  }
}
