/** Counts in a batch what only a whole trial shows: lengths, months and years, and the worst of each kind. */
import { failoverSteps } from '../../../algorithms/protocols/index.js'
import { type MetricName, withMetric } from '../../../results/index.js'
import { allowedShare, errorSharesOf, objectivesOf, type SlaSubject } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import type {
  CountedInBatch,
  LedgerOrBatch,
  ServiceOrBatch,
  Summed,
  TrialCounter,
  TrialOrBatch,
  WindowsOrBatch,
} from '../estimates/batch.js'
import { addLength, noLengths } from '../estimates/binned-lengths.js'
import { initialTransientOf } from '../estimates/initial-transient.js'
import { LOSS_EDGES, worstLossOf } from '../estimates/losses.js'
import { monthsByDowntime, monthsByShare, shareOfEachMonth } from '../estimates/months.js'
import { objectiveOf } from '../estimates/objectives.js'
import { visitLengths } from '../estimates/outages.js'
import { brokenPeriods } from '../estimates/periods.js'
import { missedPeriods } from '../estimates/slas.js'
import { unplannedOf, unplannedPlanOf } from '../estimates/unplanned-plan.js'
import { unrepairedTrials } from '../estimates/unrepaired.js'
import { addUpTimes, lateCycles } from '../estimates/up-times.js'
import { addFields } from './adding.js'

type Writable<T> = { -readonly [K in keyof T]: T[K] }
type Count<T> = (batch: Writable<T>, one: T, trial: number) => void

/** Adds the next trial to a batch, or to a new one. */
export type AddTrial = (batch: TrialOrBatch | undefined, trial: TrialSummary) => TrialOrBatch

const adders = new WeakMap<Plan, AddTrial>()

export function adderOf(plan: Plan): AddTrial {
  if (!adders.has(plan)) adders.set(plan, newAdder(plan))
  return adders.get(plan)!
}

function newAdder(plan: Plan): AddTrial {
  const { services, workloads, pagers = [] } = plan.scenario
  const ofTrial = counting(pagers.map((_, p) => unrepairedTrials(plan, p)))
  const ofServices = services.map((_, s) => countingService(plan, s))
  const ofUnplanned = services.map((_, s) => plan.plannedCauses.size > 0 && countingService(unplannedPlanOf(plan), s))
  const ofWorkloads = workloads.map(({ id }) => countingWindows(plan, { subject: id, ofWorkload: true }))
  return (before, one) => {
    const { trial } = one
    const batch: Writable<TrialOrBatch> = addFields(before, one)
    ofTrial(batch, one, trial)
    addFingerprint((batch.fingerprints ??= [0, 0]), one.fingerprint)
    for (let s = 0; s < ofServices.length; s++) {
      const sum = batch.services[s]
      const service = one.services[s]
      const unplanned = ofUnplanned[s]
      ofServices[s](sum, service, trial)
      if (unplanned && service.unplanned) unplanned(sum.unplanned as ServiceOrBatch, unplannedOf(service), trial)
    }
    for (let w = 0; w < ofWorkloads.length; w++) {
      const sum: Writable<TrialOrBatch['workloads'][number]> = batch.workloads[w]
      const { failed, byWindow } = one.workloads[w]
      if (failed > (sum.worst?.failed ?? 0)) sum.worst = { trial, failed }
      if (byWindow !== undefined) ofWorkloads[w](sum.byWindow!, byWindow, trial)
    }
    return batch
  }
}

/** A fingerprint has 16 hexadecimal digits. */
function addFingerprint(sums: number[], fingerprint: string): void {
  for (let i = 0; i < 16; i++) {
    const code = fingerprint.charCodeAt(i)
    sums[i >> 3] = (sums[i >> 3] + (((code & 15) + 9 * (code >> 6)) << (28 - 4 * (i & 7)))) | 0
  }
}

function counting<T extends Summed>(all: readonly TrialCounter<T>[]): Count<T> {
  const counters = [...new Map(all.map(counter => [counter.key, counter])).values()]
  return (batch: Writable<Summed>, one) => {
    batch.trials = (batch.trials ?? 0) + 1
    batch.counts ??= Object.fromEntries(counters.map(({ key, size }) => [key, new Array<number>(size).fill(0)]))
    for (const counter of counters) counter.add(batch.counts[counter.key], one)
  }
}

const PERIODS = ['months', 'years'] as const

function countingWindows(plan: Plan, of: SlaSubject): Count<WindowsOrBatch> {
  const ways = [...(of.ofWorkload ? [undefined] : []), ...(errorSharesOf(plan.scenario, of) ?? [])]
  const ofWays = ways.flatMap(errorShare => {
    const allowed = allowedShare(plan.scenario, of, errorShare)
    const missed = allowed === null ? [] : PERIODS.map(period => missedPeriods(plan, period, [{ errorShare, allowed }]))
    return [monthsByShare(plan, allowed, errorShare), shareOfEachMonth(plan, errorShare), ...missed]
  })
  // The whole availability of a service is judged by its downtime.
  const objectives = objectivesOf(plan.scenario, of).filter(({ errorShare }) => ways.includes(errorShare))
  return counting([...ofWays, ...PERIODS.map(period => missedPeriods(plan, period, objectives))])
}

function countingService(plan: Plan, s: number): Count<ServiceOrBatch> {
  const objective = objectiveOf(plan.scenario, s)
  const transient = initialTransientOf(plan, s)
  const ofLedger = counting<LedgerOrBatch>([
    monthsByDowntime(plan, s, objective),
    ...(objective === null ? [] : PERIODS.map(period => brokenPeriods(plan, s, period, objective))),
    ...(transient?.kind === 'settles' ? [lateCycles(transient.from)] : []),
  ])
  const ofWindows = countingWindows(plan, { subject: plan.scenario.services[s].id })
  return (batch, one, trial) => {
    ofLedger(batch, one, trial)
    if (one.byWindow !== undefined) ofWindows(batch.byWindow!, one.byWindow, trial)
    const counted = (batch.counted ??= nothingCounted(plan))
    if (one.downAtStart) counted.downAtStart++
    if (one.records.length < one.outages) counted.incomplete++
    else if (transient?.kind === 'renewal') addUpTimes(counted, one)
    if (one.dual > (counted.worstDual?.dual ?? 0)) counted.worstDual = { trial, start: one.firstDual!, dual: one.dual }
    countLengths(counted, one)
    if (one.replication === undefined) return
    counted.replicated++
    counted.worstLoss = worstLossOf(one, trial, counted.worstLoss)
    for (const { window } of one.replication.losses) addLength(counted.losses, window)
  }
}

function countLengths(counted: CountedInBatch, one: ServiceOrBatch): void {
  visitLengths(one, (length, count, ended) => {
    for (let i = 0; i < count; i++) addLength(counted.outages, length, ended)
  })
  for (const length of one.failovers) addLength(counted.failovers, length)
  for (const length of one.failoversCutShort ?? [])
    addLength((counted.cutShort ??= noLengths(counted.failovers.edges)), length)
  for (const length of one.decisions) addLength(counted.decisions, length)
  one.failoverSteps?.forEach((length, i) => {
    addLength((counted.steps[i % failoverSteps.length] ??= noLengths([])), length)
  })
}

function nothingCounted({ scenario }: Plan): CountedInBatch {
  const lengthsFor = (metric: MetricName, edges: readonly number[] = []) => {
    const thresholds = withMetric(scenario.expectations, metric).map(({ threshold }) => threshold)
    return noLengths([...new Set([...edges, ...thresholds])].sort((a, b) => a - b))
  }
  return {
    downAtStart: 0,
    incomplete: 0,
    replicated: 0,
    outages: lengthsFor('outage-length'),
    failovers: lengthsFor('failover'),
    steps: [],
    decisions: lengthsFor('time-to-decide'),
    losses: lengthsFor('data-loss', LOSS_EDGES),
    up: noLengths([]),
    cycles: noLengths([]),
  }
}
