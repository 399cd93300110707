import { traceTextsFor } from '../../../../algorithms/protocols/index.js'
import { moreThanHalf } from '../../../../algorithms/quorum/index.js'
import { SECOND } from '../../../../base/units/index.js'
import {
  type OutageRef,
  operand,
  type RunResult,
  type Stretch,
  shellCommand,
  type Timeline,
  type TimelineLoss,
  tracedService,
} from '../../../../results/index.js'
import { realTimeAt, roundOf, type Scenario } from '../../../../scenario/index.js'
import {
  compile,
  compileWithMessages,
  isKind,
  type Plan,
  startWorld,
  summarise,
  type World,
} from '../../../cluster/index.js'
import { Trace } from '../../../kernel/index.js'
import { variationIn, vary } from '../../run/variation.js'
import { concerning, serviceIn } from '../trace-outage.js'
import type { TrialOptions } from '../trace-trial.js'
import { eventsOf } from './events.js'
import { needsSurvey } from './lane-choice.js'
import { Lanes } from './lanes.js'
import { type Detail, Recorder, type Recording } from './recorder.js'
import { Survey } from './survey.js'

export interface TimelineOptions extends TrialOptions {
  /** The file as given on the command line. */
  readonly file: string
  /** By default the main service. */
  readonly service?: string
  /** Microseconds from the start of measuring. */
  readonly from: number
  readonly to: number
  /** Whether the stretch is an outage. Messages are then recorded only around its two ends. */
  readonly outage?: boolean
}

/** Maximum numbers of records. Those of an outage keep a report small. */
const MOST = { stretch: 200_000, outage: 5_000, atEnd: 1_500, beside: 600 }

/** Records a stretch of a trial for pictures, with up to a month of faults and roles around it. */
export const recordTimeline = (written: Scenario, options: TimelineOptions): Timeline => record(written, options)

/** @param since an earlier time that the first view includes */
function record(written: Scenario, options: TimelineOptions, since?: number): Timeline {
  const { scenario, options: words } = vary(written, options)
  const { trial, seed = scenario.seed, outage = false } = options
  const plan = compileWithMessages(scenario)
  const s = serviceIn(scenario, options.service)
  const service = scenario.services[s]
  const [from, to] = [options.from, options.to].map(time => within(plan, plan.from + time))
  const first = Math.min(from, plan.from + (since ?? from))
  const margin = outage ? Math.max(Math.round((to - first) / 10), SECOND / 4) : 0
  const focus: Stretch = [within(plan, first - margin), within(plan, to + margin)]
  const details = outage ? aroundEnds(plan.settle[s], [from, to], focus) : [{ from, to, left: MOST.stretch }]
  const survey = new Survey(plan, s)
  const isSurveyed = needsSurvey(plan, s)
  if (isSurveyed) survey.run(plan, seed, trial, [from, to])
  const lanes = new Lanes(plan, s, survey)
  const recorder = new Recorder(plan, seed, trial, s, lanes, details)
  const recording = recorder.record(focus, outage ? MOST.outage : MOST.stretch)
  const losses = lossesIn(recording, lanes, plan)
  // The writes that an outage loses were acknowledged before it, so the first view reaches back to them.
  const lost = losses.find(({ at }) => from <= plan.from + at && plan.from + at <= to)
  if (outage && lost !== undefined && since === undefined) return record(written, options, lost.during[0])
  const shown = ([a, b]: Stretch): Stretch => [a - plan.from, Math.min(b, recording.holds[1]) - plan.from]
  const detailed = joined(details.map(({ from, to }) => shown([from, to])))
  const round = roundOf(service)
  const { voteRequest, routine } = traceTextsFor(service.redundancy)
  const { events, changes } = eventsOf(recording, {
    plan,
    lanes,
    round,
    detailed,
    routine,
    votes: service.redundancy.kind !== 'own',
  })
  const asksForVotes = voteRequest !== undefined && events.some(({ text }) => text.startsWith(voteRequest))
  const clients = lanes.all.length - 1
  const count = events.some(({ lane, peer }) => lane === clients || peer === clients) ? clients + 1 : clients
  const isWithin = (event: number): boolean =>
    events[event]?.at >= from - plan.from && events[event].at <= to - plan.from
  const blamed = new Set(changes.filter(change => change.blamed && isWithin(change.event)).map(({ lane }) => lane))
  const isPartial = changes.some(({ lane, run, event }) => lane === 0 && run === 'partly down' && isWithin(event))
  const command = ['nines', 'trace', operand(options.file), '--trial', `${trial}`, '--service', service.id]
  return {
    service: service.id,
    trial,
    round,
    votesNeeded: asksForVotes ? votesNeeded(recorder.world, s) : null,
    origin: from - plan.from,
    ...(outage && { outage: { length: to - from, censored: to === plan.to, ...(isPartial && { isPartial }) } }),
    holds: shown(recording.holds),
    detailed,
    focus: shown(focus),
    lanes: lanes.all
      .slice(0, count)
      .map((lane, i) => (isSurveyed || !blamed.has(i) ? lane : { ...lane, culprit: true })),
    hidden: lanes.hidden,
    events,
    changes: changes.filter(({ lane }) => lane < count),
    ...(losses.length > 0 && { losses }),
    command: shellCommand([...command, '--seed', seed, ...words]),
  }
}

const lossesIn = ({ entries }: Recording, lanes: Lanes, { from: start }: Plan): TimelineLoss[] =>
  entries.flatMap(({ record: one }) => {
    const at = one.time - start
    // Without a primary, each conflict loses one write.
    if (isKind(one, 'conflicts')) return { lane: 0, during: [at - one.fields.window, at], at, writes: one.fields.keys }
    if (!isKind(one, 'writes-lost')) return []
    const { of, from, to, writes } = one.fields
    return { lane: Math.max(0, lanes.ofName(of)), during: [from - start, to - start], at, writes }
  })

const within = (plan: Plan, time: number): number => Math.max(0, Math.min(plan.to, time))

/** Each part has its own limit, so that busy clients before an outage cannot use up the records of its election. */
function aroundEnds(settle: number, [from, to]: Stretch, focus: Stretch): Detail[] {
  // About the longest timeout of the protocol.
  const wait = settle > 0 ? Math.ceil(settle / 10) : 5 * SECOND
  const middle = Math.max(from, to - SECOND / 10)
  const early = Math.min(middle, from + 10 * wait)
  return [
    { from: Math.max(focus[0], from - wait), to: from - 1, left: MOST.beside },
    { from, to: early - 1, left: MOST.atEnd },
    { from: Math.max(early, to - 2 * wait), to: middle - 1, left: MOST.atEnd },
    { from: middle, to, left: MOST.atEnd },
    { from: to + 1, to: Math.min(focus[1], to + wait), left: MOST.beside },
  ]
}

function joined(stretches: readonly Stretch[]): Stretch[] {
  const all: [number, number][] = []
  for (const [from, to] of stretches) {
    const last = all.at(-1)
    if (to < from) continue
    if (last?.[1] === from - 1) last[1] = to
    else all.push([from, to])
  }
  return all
}

/** Null if an order may change the members, or if the quorum is not a number of votes. */
function votesNeeded({ plan, state }: World, s: number): number | null {
  const { members } = plan.scenario.services[s]
  if (plan.scenario.operations?.some(({ service }) => service === s)) return null
  const quorum = state.services[s].elects ?? { kind: 'majority', of: members }
  return quorum.kind === 'majority' ? moreThanHalf(quorum.of.length) : quorum.kind === 'count' ? quorum.needed : null
}

/** Each timeline runs a trial again. These limits keep that short beside the study. */
const REPORT = { timelines: 4, events: 500_000 }

/** The longest outage of each service of a result, beginning with the one that `nines trace` shows. */
export function worstTimelines(scenario: Scenario, result: RunResult): Timeline[] {
  const variation = variationIn(result.scenario.options)
  const { seed, file } = result.scenario
  const lead = tracedService(result)
  const affordable = Math.floor((REPORT.events * result.trials.done) / Math.max(1, result.events))
  return result.services
    .flatMap(({ id: service, outages: { longest } }) => (longest === null ? [] : [{ service, ...longest }]))
    .sort((a, b) => Number(b.service === lead) - Number(a.service === lead))
    .slice(0, Math.max(1, Math.min(REPORT.timelines, affordable)))
    .map(({ service, trial, start: from, length }) =>
      recordTimeline(scenario, { ...variation, seed, file, service, trial, from, to: from + length, outage: true }),
    )
}

export interface TrialOutages {
  readonly downtime: number
  readonly outages: number
  readonly events: number
  readonly horizon: number
  /** The times of each fault that concerns the service, by its label. */
  readonly strikes: ReadonlyMap<string, readonly number[]>
  /** Those that the limit `outages-kept` keeps. */
  readonly records: readonly Omit<OutageRef, 'trial'>[]
}

/** @param most number of events after which the trial is cut short */
export function outagesOfTrial(
  written: Scenario,
  options: Omit<TimelineOptions, 'from' | 'to'>,
  most?: number,
): TrialOutages {
  const { scenario } = vary(written, options)
  const plan = compile(scenario)
  const s = serviceIn(scenario, options.service)
  const matters = concerning(plan, s)
  const strikes = new Map(plan.sources.map(({ label }): [string, number[]] => [label, []]))
  const trace = new Trace('story', record => {
    if (isKind(record, 'fault') && matters(record)) strikes.get(record.source)?.push(record.time - plan.from)
  })
  const world = startWorld(plan, options.seed ?? scenario.seed, options.trial, trace)
  if (world.run(plan.to, most) === 'events') {
    if (world.now <= plan.from) throw new RangeError('The warm-up alone takes too many events for a replay.')
    return outagesOfTrial({ ...written, horizon: world.now - plan.from }, options)
  }
  const { services, events } = summarise(world)
  const records = services[s].records.map(one => ({ ...one, start: realTimeAt(scenario.services[s], one.start) }))
  return { ...services[s], records, strikes, events, horizon: scenario.horizon }
}
