import {
  type OutageRef,
  type OutageStory,
  operand,
  shellCommand,
  type TraceLine,
  type WorstOutage,
} from '../../../results/index.js'
import { changeInLine } from '../../../results/stored-text/index.js'
import {
  followsPrimary,
  hoursField,
  leadService,
  realEnd,
  realTimeAt,
  type Scenario,
  servicesUsed,
  writtenIndex,
} from '../../../scenario/index.js'
import {
  compileWithMessages,
  failingShare,
  hasFault,
  type Plan,
  restoreWorld,
  runTrial,
  serviceOfRecord,
  startWorld,
  withoutMessages,
} from '../../cluster/index.js'
import { Trace, type TraceRecord } from '../../kernel/index.js'
import type { OutageRecord } from '../../tallies/index.js'
import { causesOfOutage, phasesOfOutage } from '../result/outage.js'
import { summaryOf } from '../result/scenario-summary.js'
import { vary } from '../run/variation.js'
import { nearest, runWithCheckpoints, type TrialCheckpoint } from './checkpoints.js'
import { Culprits, runAndLook } from './culprits.js'
import { linesOfRecord } from './trace-text.js'
import type { TrialOptions } from './trace-trial.js'

export interface TraceOptions extends TrialOptions {
  /** The longest outage, or a number in order of start, from 1. */
  readonly outage: 'worst' | number
  /** The service to trace; by default the main service. */
  readonly service?: string
  /** The file as given on the command line. */
  readonly file: string
}

const mostLines = 400

/**
 * Traces one outage. The trial runs once for its snapshots. Then the nearest one before the outage and its faults is
 * restored, and runs on with the trace enabled. If the run left out the messages of a standby, the trace starts again with
 * them. Null if the trial has no such outage.
 *
 * @throws Error if the scenario has no such service
 */
export function traceOutage(written: Scenario, options: TraceOptions): OutageStory | null {
  const { scenario, options: words } = vary(written, options)
  const plan = compileWithMessages(scenario)
  const seed = options.seed ?? scenario.seed
  const s = serviceIn(scenario, options.service)
  const ofRun = withoutMessages(plan)
  const { summary, checkpoints } =
    ofRun === plan
      ? runWithCheckpoints(plan, seed, options.trial)
      : { summary: runTrial(ofRun, seed, options.trial), checkpoints: [] }
  const { outages, records } = summary.services[s]
  const found = find(records, options.outage)
  if (found === null) return null
  const { record, place } = found
  const start = realTimeAt(scenario.services[s], record.start)
  const began = plan.from + start
  const from = began - lead(plan, s)
  const traced: TraceRecord[] = []
  const trace = new Trace('story', r => traced.push(r))
  const again =
    checkpoints.length === 0
      ? startWorld(plan, seed, options.trial, trace)
      : restoreWorld(plan, seed, earlyEnough(checkpoints, from).snapshot, trace)
  const culprits = new Culprits(s)
  const look = (): boolean => {
    culprits.note(again)
    return true
  }
  again.run(began)
  look()
  runAndLook(again, plan.from + realEnd(scenario.services[s], start, record.length), () => traced.length, look)
  // A run counts the mean latency of a standby's messages, so with drawn ones the outage may end a little later.
  const isOver = (): boolean => failingShare(again, s) === 0
  if (ofRun !== plan && !isOver()) again.run(plan.to, undefined, isOver)
  const lines = traced.filter(concerning(plan, s)).flatMap(r => linesOfRecord(plan, r))
  const shown = withoutRepeats(withoutPast(lines, from, began))
  const kept = trim(shown, began)
  return {
    format: 'nines.trace/1',
    scenario: summaryOf(scenario, { seed, file: options.file, options: words }),
    trial: options.trial,
    service: scenario.services[s].id,
    outage: place,
    outages,
    ...hoursField(scenario, s),
    start,
    length: record.length,
    censored: record.censored,
    phases: phasesOfOutage(record),
    causes: causesOfOutage(plan, record),
    culprits: culprits.list(again),
    lines: kept.map(line => ({ ...line, at: line.at - plan.from })),
    omitted: shown.length - kept.length,
    reproduce: shellCommand([...command(options, seed, scenario.services[s].id), ...words]),
  }
}

/** The timeline of the longest outage in a trial, as a field of a result. It is left out if it does not recur. */
export function worstOutageIn(
  scenario: Scenario,
  { seed, service, trial, start, length }: { readonly seed: string; readonly service: string } & OutageRef,
): { readonly worstOutage?: WorstOutage } {
  const timeline = traceOutage(scenario, { seed, service, trial, outage: 'worst', file: '' })
  // Another version may have simulated the stored trial, to other events.
  if (timeline?.start !== start || timeline.length !== length) return {}
  const { lines, omitted } = timeline
  return { worstOutage: { service, trial, start, length, lines, omitted } }
}

function find(
  records: readonly OutageRecord[],
  which: 'worst' | number,
): { record: OutageRecord; place: number } | null {
  if (records.length === 0) return null
  if (which !== 'worst')
    return which <= records.length && which >= 1 ? { record: records[which - 1], place: which } : null
  let worst = 0
  for (const [i, record] of records.entries()) if (record.length > records[worst].length) worst = i
  return { record: records[worst], place: worst + 1 }
}

/** How long before the outage its timeline begins: long enough to show a protocol before the disturbance. */
function lead(plan: Plan, s: number): number {
  return Math.max(plan.settle[s], 1_000_000)
}

/**
 * The last checkpoint before everything that the timeline shows: the events from `from` on, and the beginning of every
 * fault that is active then. It must be strictly earlier, because some events at the checkpoint's own time have already
 * run.
 */
function earlyEnough(checkpoints: readonly TrialCheckpoint[], from: number): TrialCheckpoint {
  const { sources } = nearest(checkpoints, from - 1).snapshot.state
  const oldest = sources.filter(hasFault).reduce((time, { since }) => Math.min(time, since), from)
  return nearest(checkpoints, oldest - 1)
}

/**
 * Of the events before the outage, keeps only those of faults that were active when it began: the fault itself, the
 * nodes that it stopped, and its repair so far.
 */
function withoutPast(lines: readonly TraceLine[], from: number, began: number): TraceLine[] {
  const open = new Map<string, number>()
  for (const [i, line] of lines.entries()) {
    if (line.at > began) break
    if (changeInLine(line.text) === 'begins') open.set(line.subject, i)
    else if (changeInLine(line.text) === 'ends') open.delete(line.subject)
  }
  const struck = new Set([...open.values()].map(i => lines[i].at))
  const matters = (line: TraceLine, i: number): boolean =>
    i >= (open.get(line.subject) ?? Number.POSITIVE_INFINITY) ||
    (changeInLine(line.text) === 'stops' && struck.has(line.at))
  return lines.filter((line, i) => line.at >= from || matters(line, i))
}

/** Joins repeated lines of the same subject without others in between, and counts them. */
function withoutRepeats(lines: readonly TraceLine[]): TraceLine[] {
  const runs: { line: TraceLine; times: number }[] = []
  for (const line of lines) {
    const last = runs.at(-1)
    if (last?.line.subject === line.subject && last.line.text === line.text) last.times++
    else runs.push({ line, times: 1 })
  }
  return runs.map(({ line, times }) => (times === 1 ? line : { ...line, text: `${line.text} (${times} times)` }))
}

/** A service and those that it depends on, at any depth. Reads may depend on who the primary is. */
export function involvedIn({ services }: Scenario, s: number): ReadonlySet<number> {
  const involved = new Set(followsPrimary({ services }, s) ? [s, writtenIndex({ services }, s)] : [s])
  for (const one of involved) for (const used of servicesUsed(services[one])) involved.add(used)
  return involved
}

/** Tests whether a record concerns a service. Events of other services, and of nodes that it does not need, do not. */
export function concerning(plan: Plan, s: number): (record: TraceRecord) => boolean {
  const { services, nodes } = plan.scenario
  const involved = involvedIn(plan.scenario, s)
  const sources = new Map(plan.sources.toReversed().map(one => [one.label, one]))
  const places = new Map(nodes.map(({ id }, n) => [id, n]))
  const servicePlaces = new Map(services.map(({ id }, place) => [id, place]))
  const hosts = new Set(
    [...involved].flatMap(one => plan.scenario.kubernetes?.sets[services[one].pods?.set ?? -1]?.hosts ?? []),
  )
  return record => {
    const source = sources.get(record.source)
    if (source !== undefined) return source.services.some(service => involved.has(service))
    // The processes of several services may run on a node.
    const service = servicePlaces.get(serviceOfRecord(record) ?? record.source)
    if (service !== undefined) return involved.has(service)
    const node = places.get(record.source) ?? -1
    return node < 0 || hosts.has(node) || plan.servicesOfNode[node].some(one => involved.has(one))
  }
}

/** Keeps the lines nearest to the outage's beginning if there are too many. */
function trim(lines: readonly TraceLine[], began: number): TraceLine[] {
  if (lines.length <= mostLines) return [...lines]
  const before = lines.filter(line => line.at < began).slice(-mostLines / 4)
  return [...before, ...lines.filter(line => line.at >= began).slice(0, mostLines - before.length)]
}

function command({ file, trial, outage }: TraceOptions, seed: string, service: string): string[] {
  const words = ['nines', 'trace', operand(file), '--trial', String(trial)]
  return [...words, '--outage', String(outage), '--service', service, '--seed', seed]
}

/** The index of a service; without an id, that of the main service. */
export function serviceIn(scenario: Scenario, id: string | undefined): number {
  const s = id === undefined ? leadService(scenario) : scenario.services.findIndex(service => service.id === id)
  if (scenario.services[s] === undefined) throw new Error(`no service ${id ?? ''}`)
  return s
}
