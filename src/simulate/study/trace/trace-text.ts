import { traceTextsFor } from '../../../algorithms/protocols/index.js'
import { inPercent } from '../../../base/units/index.js'
import type { PolicyEvent, TraceLine } from '../../../results/index.js'
import { isNote, type Plan, type RecordFields, type RecordKind } from '../../cluster/index.js'
import type { TraceRecord } from '../../kernel/index.js'
import { conflictsText, hintsText, lossText, replicaText, writesText } from './data-text.js'

type Text<Kind> = { readonly kind: Kind; readonly text: string }

/** How a kind of record is shown. Where a text is absent, the record is left out. */
interface RecordText<Fields> {
  /** In the trace of an outage, after the name of the record's source. */
  line?(fields: Fields): Text<TraceLine['kind']>
  /** In a sequence diagram, across all lanes. */
  acrossLanes?(fields: Fields, source: string): Text<PolicyEvent>
  /** In a sequence diagram, in the lane of the source. `round` is the protocol's word for a term. */
  inLane?(fields: Fields, round: string): Text<PolicyEvent>
}

const REPAIR_STEPS: { readonly [step: string]: string | undefined } = {
  diagnose: 'is noticed and being diagnosed',
  repair: 'is under repair',
  lasts: 'is under repair',
  restore: 'is repaired, service being restored',
}

/** A record of a fault has the same text in both views. */
function ofFault<Fields>(kind: 'fault' | 'repair', text: (fields: Fields) => string): RecordText<Fields> {
  return {
    line: fields => ({ kind, text: text(fields) }),
    acrossLanes: (fields, source) => ({ kind, text: `${source} ${text(fields)}` }),
  }
}

function ofData<Fields>(text: (fields: Fields) => string): RecordText<Fields> {
  return {
    line: fields => ({ kind: 'note', text: text(fields) }),
    acrossLanes: (fields, service) => ({ kind: 'note', text: `${service} ${text(fields)}` }),
  }
}

export const percentOf = (share: number): string => `${inPercent(Number(share.toPrecision(4)))}%`

const failsShare = (share: number): string => `fails ${percentOf(share)} of its requests`

const alertText = (alert: string, state: RecordFields['alert']['state']): string =>
  state === 'page' ? `pages for ${alert}` : `has ${alert} ${state}`

const TEXTS: { readonly [K in RecordKind]: RecordText<RecordFields[K]> } = {
  fault: ofFault('fault', ({ victims }) => (victims === undefined ? 'strikes' : `strikes ${victims}`)),
  'repair-step': ofFault('repair', ({ step }) => REPAIR_STEPS[step] ?? String(step)),
  waits: ofFault('repair', ({ said }) => said),
  repaired: ofFault('repair', () => 'is over'),
  stopped: {
    line: () => ({ kind: 'fault', text: 'stops' }),
    inLane: () => ({ kind: 'stop', text: 'stops' }),
  },
  started: {
    line: () => ({ kind: 'repair', text: 'runs again' }),
    inLane: () => ({ kind: 'start', text: 'runs again' }),
  },
  down: {
    line: () => ({ kind: 'down', text: 'not available' }),
    acrossLanes: (_, service) => ({ kind: 'down', text: `${service} is not available` }),
  },
  up: {
    line: () => ({ kind: 'up', text: 'available' }),
    acrossLanes: (_, service) => ({ kind: 'up', text: `${service} is available` }),
  },
  partial: {
    line: ({ share }) => ({ kind: 'down', text: failsShare(share) }),
    acrossLanes: ({ share }, service) => ({ kind: 'down', text: `${service} ${failsShare(share)}` }),
  },
  suspect: {
    line: ({ of }) => ({ kind: 'suspect', text: `suspects ${of}` }),
    inLane: ({ of }) => ({ kind: 'suspect', text: `suspects ${of}` }),
  },
  trust: {
    line: ({ of }) => ({ kind: 'trust', text: `trusts ${of} again` }),
    inLane: ({ of }) => ({ kind: 'trust', text: `trusts ${of}` }),
  },
  alert: {
    line: ({ alert, state }) => ({ kind: state === 'resolved' ? 'trust' : 'suspect', text: alertText(alert, state) }),
    acrossLanes: ({ alert, state }, pager) => ({ kind: 'note', text: `${pager} ${alertText(alert, state)}` }),
  },
  operation: {
    line: ({ said }) => ({ kind: 'note', text: String(said) }),
    acrossLanes: ({ said }, operation) => ({ kind: 'note', text: `${operation}: ${said}` }),
  },
  managed: {
    line: ({ said }) => ({ kind: 'note', text: String(said) }),
    inLane: ({ said }) => ({ kind: 'note', text: said }),
  },
  replica: {
    line: fields => ({ kind: 'note', text: replicaText(fields) }),
    inLane: fields => ({ kind: 'note', text: replicaText(fields) }),
  },
  writes: ofData(writesText),
  'writes-lost': ofData(lossText),
  hints: {
    line: fields => ({ kind: 'note', text: hintsText(fields) }),
    inLane: fields => ({ kind: 'note', text: hintsText(fields) }),
  },
  conflicts: ofData(conflictsText),
  timer: { inLane: ({ name }) => ({ kind: 'timer', text: `${name} timer` }) },
  synced: { inLane: ({ writes }) => ({ kind: 'synced', text: `synced ${writes}` }) },
  status: {
    inLane: ({ role, term, serving }, round) => ({
      kind: 'status',
      text: `${role}, ${round} ${term}${serving ? ', serving' : ''}`,
    }),
  },
  follows: { inLane: ({ leader }) => ({ kind: 'status', text: `follows ${leader}` }) },
  commit: { inLane: ({ index }) => ({ kind: 'commit', text: `commit ${index}` }) },
  apply: { inLane: ({ index }) => ({ kind: 'apply', text: `apply ${index}` }) },
  restore: { inLane: ({ index }) => ({ kind: 'apply', text: `restore ${index}` }) },
  // A message is an arrow between two lanes, with the text that its protocol gives it.
  send: {},
  receive: {},
  held: {},
  dropped: {},
  // The messages of a leap are simulated again and shown in its place.
  leap: {},
}

/** Returns the texts for the kind of a record. They take the fields of that record. */
export const textsOf = ({ what }: TraceRecord): RecordText<TraceRecord['fields']> =>
  Object.hasOwn(TEXTS, what) ? TEXTS[what as RecordKind] : {}

/** Converts a record to a line in the trace of an outage, or to none. */
export function linesOfRecord(plan: Plan, record: TraceRecord): TraceLine[] {
  const text = isNote(record) ? textOfNote(plan, record) : (textsOf(record).line?.(record.fields) ?? null)
  return text === null ? [] : [{ at: record.time, subject: record.source, ...text }]
}

function textOfNote({ scenario }: Plan, { what, fields }: TraceRecord): Text<TraceLine['kind']> | null {
  const { notes } = traceTextsFor(scenario.services.find(({ id }) => id === fields.service)!.redundancy)
  return Object.hasOwn(notes, what) ? notes[what](noteValue(String(fields.value))) : null
}

/** The value of a note is JSON text, which is shown without quotes and braces. */
export const noteValue = (json: string): string =>
  String(json).replace(/[{}"]/g, '').replaceAll(',', ', ').replaceAll(':', ' ')
