import type { LaneChange, LaneState, Moment, Stretch, Timeline, TimelineEvent } from '../../../../results/index.js'
import { isKind, isNote, type Plan } from '../../../cluster/index.js'
import { MomentReader } from '../sequence-events.js'
import { linesOfRecord, textsOf } from '../trace-text.js'
import type { Lanes } from './lanes.js'
import type { Recording, TimelineEntry } from './recorder.js'

interface Setting {
  readonly plan: Plan
  readonly lanes: Lanes
  readonly round: string
  /** Whether the note `vote` names a candidate. */
  readonly votes: boolean
  readonly detailed: readonly Stretch[]
  readonly routine?: RegExp
}

/** Kinds of events that begin a step of a member. */
const INPUTS: ReadonlySet<Moment['kind']> = new Set(['receive', 'held', 'dropped', 'timer', 'synced'])

/** Turns a recording into events with their causes, and changes of state. */
export function eventsOf({ entries, first }: Recording, setting: Setting): Pick<Timeline, 'events' | 'changes'> {
  const { plan, lanes, round, detailed, routine } = setting
  // A service may have the name of a node, so only nodes and clients are named here.
  const named = lanes.all.map(({ name, kind }) => ({
    id: kind === 'service' || kind === 'domain' ? ' ' : name,
    kind: kind === 'clients' ? kind : ('member' as const),
    first: null,
  }))
  const reader = new MomentReader(named, round, 0)
  // All are read first, because an arrival fills in the fate of its message.
  const moments = entries.map(entry => momentOf(entry, reader, setting))
  for (const i of flickersIn(entries)) moments[i] = null
  const events: TimelineEvent[] = []
  const states = new Map(first)
  const changes: LaneChange[] = [...first].map(([lane, state]) => ({ event: -1, lane, ...state }))
  const places = new Map<TimelineEntry | null | undefined, number>()
  const sent = new Map<number | null, number>()
  const inputs = new Map<number, number>()
  const stretchAt = (time: number): number => detailed.findIndex(([from, to]) => from <= time && time <= to)
  const causeOf = (entry: TimelineEntry, moment: Moment, at: number): number | undefined => {
    if ('from' in moment) {
      const send = sent.get(moment.message)
      return send !== undefined && stretchAt(events[send].at) === stretchAt(at) ? send : undefined
    }
    if (INPUTS.has(moment.kind)) return places.get(entry.wrote)
    if (moment.kind === 'fault') return undefined
    const input = inputs.get(entry.lane)
    return input !== undefined && events[input].at === at ? input : places.get(entry.first)
  }
  for (const [i, entry] of entries.entries()) {
    const moment = moments[i]
    const next = entries[i + 1]
    const { lane, record } = entry
    const isIdle = moment?.kind === 'timer' && (next?.lane !== lane || next.record.time !== record.time)
    if (moment !== null && !isIdle) {
      const at = record.time - plan.from
      const cause = causeOf(entry, moment, at)
      places.set(entry, events.length)
      if (moment.kind === 'send') sent.set(moment.message, events.length)
      if (INPUTS.has(moment.kind)) inputs.set(lane, events.length)
      events.push({ at, lane, ...contentOf(entry, moment, setting), ...(cause !== undefined && { cause }) })
    }
    for (const [of, state] of entry.states ?? []) {
      const change = differenceOf(states.get(of)!, state)
      states.set(of, state)
      if (change !== null) {
        changes.push({
          event:
            events.at(-1)?.at === record.time - plan.from
              ? Math.max(events.length - 1, changes[changes.length - 1].event)
              : events.length,
          lane: of,
          ...change,
        })
      }
    }
  }
  return {
    events: routine === undefined ? events : withRoutine(events, routine),
    changes: changes.filter(({ event }) => event < events.length),
  }
}

/** Marks the routine messages and their timers. One that leads to any other event is not routine. */
function withRoutine(events: readonly TimelineEvent[], routine: RegExp): TimelineEvent[] {
  const matters = new Set<number | undefined>()
  for (let i = events.length - 1; i >= 0; i--) {
    const { kind, text, peer, cause } = events[i]
    const mayBeRoutine = kind === 'timer' || (peer !== undefined && kind !== 'vote' && routine.test(text))
    if (!mayBeRoutine) matters.add(i)
    if (matters.has(i)) matters.add(cause)
  }
  return events.map((event, i) => (matters.has(i) ? event : { ...event, routine: true }))
}

/** Changes of a service that are undone in the same microsecond. The study does not count them either. */
function flickersIn(entries: readonly TimelineEntry[]): number[] {
  const latest = new Map<number, number>()
  const hasPartial = new Set<number>()
  return entries.flatMap(({ record, lane }, i) => {
    // With three states, a second change need not undo the first.
    if (isKind(record, 'partial')) hasPartial.add(lane)
    if (!isKind(record, 'up', 'down') || hasPartial.has(lane)) return []
    const before = latest.get(lane)
    const isUndone = before !== undefined && entries[before].record.time === record.time
    if (isUndone) latest.delete(lane)
    else latest.set(lane, i)
    return isUndone ? [before, i] : []
  })
}

function momentOf({ record, lane }: TimelineEntry, reader: MomentReader, { plan, lanes }: Setting): Moment | null {
  const { source, time: at } = record
  const { round } = lanes.all[lane]
  if (round !== undefined && isKind(record, 'status'))
    return { kind: 'status', at, lane, text: textsOf(record).inLane!(record.fields, round).text }
  if (isKind(record, 'suspect', 'trust') && record.fields.service === undefined) {
    return {
      kind: record.what,
      at,
      lane,
      text: `is marked as ${record.what === 'trust' ? 'up' : 'down'} by the balancer`,
    }
  }
  if (isKind(record, 'managed') && lane === 0)
    return { kind: 'note', at, lane, text: `${source} ${record.fields.said}` }
  const moment = reader.one(record)
  const [line] = moment?.kind === 'note' && isNote(record) ? linesOfRecord(plan, record) : []
  if (line === undefined) return moment
  return { kind: line.kind === 'suspect' || line.kind === 'trust' ? line.kind : 'note', at, lane, text: line.text }
}

function contentOf(
  { record }: TimelineEntry,
  moment: Moment,
  { lanes, votes }: Setting,
): Omit<TimelineEvent, 'at' | 'lane'> {
  const { kind, text } = moment
  if (moment.kind === 'send') return { kind, text, peer: moment.to, fate: moment.fate }
  if ('from' in moment) return { kind, text, peer: moment.from, ...(moment.why !== null && { fate: moment.why }) }
  if (!votes || !isNote(record) || record.what !== 'vote') return { kind, text }
  const peer = lanes.ofMember(Number(record.fields.value))
  return { kind: 'vote', text: `votes for ${lanes.all[peer].name}`, peer }
}

function differenceOf(before: LaneState, after: LaneState): Partial<LaneState> | null {
  const changed = Object.entries(after).filter(([key, value]) => `${before[key as keyof LaneState]}` !== `${value}`)
  return changed.length === 0 ? null : Object.fromEntries(changed)
}
