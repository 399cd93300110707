import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  demandsGood,
  type FaultSpan,
  type TrafficOverTime,
  type TrafficSeries,
  withMetric,
} from '../../../results/index.js'
import { type Scenario, samplesWithoutLoss, unsampled } from '../../../scenario/index.js'
import { compile, expectRequests, LoadProfile, openRequests, type Plan, startWorld } from '../../cluster/index.js'
import { vary } from '../run/variation.js'
import { FaultSpans, type TrialSpan } from './fault-spans.js'
import { type Counts, countIntervals, intervalFor } from './intervals.js'

/** More series do not fit side by side, and their lines cannot be told apart. */
export const MOST_SERIES = 8

/** The events that the replays for one page should take, which are a few seconds. */
const EVENTS = 4_000_000
/** Events are estimated in advance. A replay is stopped at this multiple of its share. */
const OVERRUN = 2
/** An episode is planned with this many events for a request. */
const EVENTS_OF_REQUEST = 8

/** A scenario as it was simulated, and the workloads of it that are drawn. */
export interface TrafficSubject {
  readonly scenario: Scenario
  readonly workloads: readonly { readonly name: string; readonly id: string }[]
}

export interface TrafficRequest extends Pick<TrafficOverTime, 'trial' | 'worstFor' | 'omitted'> {
  readonly seed: string
  /** Mean number of events in a trial, summed over the subjects. */
  readonly events: number
  /** The limit of events, for tests. */
  readonly affordable?: number
}

interface TracedSpan extends TrialSpan, Pick<TrafficRequest, 'seed' | 'trial'> {
  readonly interval: number
  /** The limit for each subject. */
  readonly events: number
}

/** Records the same part of the same trial for all subjects. The cost is bounded, whatever the length of the trial. */
export function recordTraffic(subjects: readonly TrafficSubject[], request: TrafficRequest): TrafficOverTime {
  const { seed, trial, worstFor, omitted, affordable = EVENTS } = request
  const scenarios = subjects.map(({ scenario }) => scenario)
  const horizon = Math.min(...scenarios.map(one => one.horizon))
  const events = Math.ceil((OVERRUN * affordable) / subjects.length)
  const isSampled = scenarios.some(({ traffic }) => traffic !== undefined)
  const isLong = request.events > affordable
  const isEpisode =
    (isSampled || (isLong && scenarios.every(samplesWithoutLoss))) &&
    scenarios.every(one => unsampled({ ...one, expectations: [] }).length === 0)
  const rates = subjects.flatMap(subject => indicesOf(subject).map(w => subject.scenario.workloads[w].rate / SECOND))
  const { warmup } = scenarios[0]
  const reach = isLong ? Math.floor(((warmup + horizon) * affordable) / request.events) - warmup : horizon
  const span = isEpisode
    ? worstSpan(subjects, request, events, Math.min(horizon, affordable / EVENTS_OF_REQUEST / sum(rates)))
    : { from: 0, to: Math.max(0, reach) }
  const interval = intervalFor(span.to - span.from, Math.max(...rates) * (span.to - span.from))
  const from = span.from - (span.from % interval)
  const to = span.to >= horizon ? horizon : span.to - (span.to % interval)
  const traced = { seed, trial, from, to, interval, events }
  const series = subjects
    .flatMap(subject => (isEpisode ? episodeSeries(subject, traced) : trialSeries(subject, traced)))
    .filter(({ requests }) => sum(requests) > 0)
  const reached = Math.min(to, from + interval * Math.max(0, ...series.map(({ requests }) => requests.length)))
  const isWhole = scenarios.every(one => one.horizon === reached)
  const extent = isEpisode ? 'episode' : isWhole ? 'trial' : 'start'
  return { trial, worstFor, extent, from, to: reached, interval, series, omitted }
}

const indicesOf = ({ scenario, workloads }: TrafficSubject): number[] =>
  workloads.map(({ id }) => scenario.workloads.findIndex(workload => workload.id === id))

const servicesOf = (subject: TrafficSubject): number[] =>
  indicesOf(subject).map(w => subject.scenario.workloads[w].service)

function trialSeries(subject: TrafficSubject, traced: TracedSpan): TrafficSeries[] {
  const plan = compile(subject.scenario)
  const services = servicesOf(subject)
  const faults = new FaultSpans(plan, services, traced)
  const world = startWorld(plan, traced.seed, traced.trial, faults.trace)
  const all = countIntervals(world, indicesOf(subject), { ...traced, start: plan.from, end: plan.from + traced.to })
  const end = Math.min(traced.to, traced.interval * (all[0]?.requests.length ?? 0))
  return all.map((counted, i) => seriesOf(subject, i, counted, faults.of(services[i], end)))
}

/** A part of at most `longest` that shows the worst disturbance begin, and end if it is short enough. */
function worstSpan(
  subjects: readonly TrafficSubject[],
  request: TrafficRequest,
  events: number,
  longest: number,
): TrialSpan {
  const isWorst = ({ name }: { readonly name: string }): boolean => name === request.worstFor
  const subject = subjects.find(({ workloads }) => workloads.some(isWorst)) ?? subjects[0]
  const { worst, end } = findWorstChange(subject, { ...request, events })
  const length = Math.floor(Math.min(longest, end, Math.max(60 * SECOND, 2 * (worst.to - worst.from))))
  const from = Math.max(0, Math.min(worst.from - Math.floor(length / 4), end - length))
  return { from, to: from + length }
}

type Search = Pick<TracedSpan, 'seed' | 'trial' | 'events'>

/** The worst disturbance of a workload, and the time that the search for it reached. */
interface Disturbance {
  readonly worst: TrialSpan
  readonly end: number
}

const sampledPlan = ({ scenario }: TrafficSubject): Plan =>
  compile(vary({ ...scenario, expectations: [] }, { traffic: 'sampled' }).scenario)

/**
 * The change that raises the harm most, until half of that is gone. Among equal changes it is the one whose harm meets
 * the most requests. Requests change no node, so a trial without them has the same changes.
 */
function findWorstChange(subject: TrafficSubject, { seed, trial, events }: Search): Disturbance {
  const plan = sampledPlan(subject)
  const world = startWorld(plan, seed, trial)
  world.run(plan.to, Math.min(events, plan.scenario.limits.eventsPerTrial))
  const end = Math.max(0, world.now - plan.from)
  const { marks, conditions } = world.state.sampling!.survey
  const load = new LoadProfile(plan.scenario)
  const stages = marks.map(([from, , condition], i) => {
    const { harm } = conditions[condition]
    const requests = ((marks[i + 1]?.[0] ?? end) - from) * sum(load.at(from).rates)
    return { from, harm, requests, rise: harm - (i > 0 ? conditions[marks[i - 1][2]].harm : 0) }
  })
  const worst = stages.reduce(
    (most, one) => ((one.rise - most.rise || one.harm - most.harm || one.requests - most.requests) > 0 ? one : most),
    { from: 0, harm: 0, requests: 0, rise: -1 },
  )
  const relief = stages.find(({ from, harm }) => from > worst.from && harm <= worst.harm - worst.rise / 2)
  return { worst: { from: worst.from, to: relief?.from ?? end }, end }
}

/** Repeats the trial without requests up to the lead-in of the part that is shown. From then on, every request arrives. */
function episodeSeries(subject: TrafficSubject, traced: TracedSpan): TrafficSeries[] {
  const plan = sampledPlan(subject)
  const services = servicesOf(subject)
  const faults = new FaultSpans(plan, services, traced)
  const world = startWorld(plan, traced.seed, traced.trial, faults.trace)
  const start = plan.from + traced.from
  const opensAt = Math.max(0, start - plan.sampling!.full.leadIn)
  expectRequests(world, opensAt)
  // The way there may take as many events as the search did.
  if (world.run(opensAt, Math.min(traced.events, plan.scenario.limits.eventsPerTrial)) === 'events') return []
  openRequests(world, 'chart')
  const counting = { ...traced, start, end: plan.from + traced.to, events: world.sim.dispatched + traced.events }
  const all = countIntervals(world, indicesOf(subject), counting)
  return all.map((counted, i) => seriesOf(subject, i, counted, faults.of(services[i], traced.to)))
}

function seriesOf(subject: TrafficSubject, i: number, counted: Counts, faults: readonly FaultSpan[]): TrafficSeries {
  const { services, workloads, expectations } = subject.scenario
  const { id, service, timeout, deadline = timeout } = workloads[indicesOf(subject)[i]]
  const targets = withMetric(expectations, 'latency', id)
    .filter(demandsGood)
    .map(({ quantile, threshold }) => ({ quantile, limit: threshold }))
  const isOnPods = services[service].pods !== undefined
  return { name: subject.workloads[i].name, ...counted, isOnPods, timeout: deadline, targets, faults }
}
