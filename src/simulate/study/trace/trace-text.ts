import type { TraceLine } from '../../../results/index.js'
import type { Plan } from '../../cluster/index.js'
import type { TraceRecord } from '../../kernel/index.js'

type LineBuilder = (fields: TraceRecord['fields'], plan: Plan) => Pick<TraceLine, 'kind' | 'text'> | null

/** Texts for the steps of a repair. */
const steps: { readonly [step: string]: string } = {
  diagnose: 'is noticed and being diagnosed',
  repair: 'is under repair',
  restore: 'is repaired, service being restored',
}

function says(text: string): LineBuilder {
  return () => ({ kind: 'protocol', text })
}

/** Texts for records of the trace. Records that only repeat others have none. */
const lineBuilders: { readonly [what: string]: LineBuilder } = {
  fault: () => ({ kind: 'fault', text: 'strikes' }),
  'repair-step': ({ step }) => ({ kind: 'repair', text: steps[String(step)] ?? String(step) }),
  repaired: () => ({ kind: 'repair', text: 'is over' }),
  stopped: () => ({ kind: 'fault', text: 'stops' }),
  started: () => ({ kind: 'repair', text: 'runs again' }),
  operation: ({ said }) => ({ kind: 'note', text: String(said) }),
  managed: ({ said }) => ({ kind: 'note', text: String(said) }),
  suspect: ({ of }) => ({ kind: 'suspect', text: `suspects ${of}` }),
  trust: ({ of }) => ({ kind: 'trust', text: `trusts ${of} again` }),
  down: () => ({ kind: 'down', text: 'not available' }),
  up: () => ({ kind: 'up', text: 'available' }),
  // A candidate also records its election, which says more.
  role: ({ value }) => (plain(value) === 'candidate' ? null : { kind: 'protocol', text: `becomes ${plain(value)}` }),
  'election-started': ({ value }) => ({ kind: 'protocol', text: `starts an election for term ${plain(value)}` }),
  serving: ({ value }) => ({ kind: 'protocol', text: `serves in term ${plain(value)}` }),
  sdown: ({ value }) =>
    value === 'true'
      ? { kind: 'suspect', text: 'suspects the master' }
      : { kind: 'trust', text: 'trusts the master again' },
  odown: ({ value }) => (value === 'true' ? { kind: 'protocol', text: 'has a quorum of suspicions' } : null),
  pfail: () => ({ kind: 'suspect', text: 'suspects the master' }),
  'master-failed': says('has a quorum of suspicions'),
  'leads-failover': says('is elected to perform the failover'),
  'failover-ended': ({ value }) => ({ kind: 'protocol', text: `ends the failover: ${plain(value)}` }),
  'switch-master': says('names the new master to clients'),
  tilt: says('was paused, and only watches for 30s'),
  'store-leader': says('leads the store'),
  'lock-expired': says('lets the lock expire'),
  'lock-token': ({ value }) => ({ kind: 'protocol', text: `holds the lock with token ${plain(value)}` }),
  'stale-write': says('accepts a stale write'),
  'fenced-write': says('rejects a stale write'),
  propose: ({ value }) => ({ kind: 'protocol', text: `proposes ${plain(value)}` }),
  decided: ({ value }) => ({ kind: 'protocol', text: `learns the decision ${plain(value)}` }),
}

/** Converts a record to a line of a timeline, or to none. */
export function linesOfRecord(plan: Plan, record: TraceRecord): TraceLine[] {
  const told = Object.hasOwn(lineBuilders, record.what) ? lineBuilders[record.what](record.fields, plan) : null
  return told === null ? [] : [{ at: record.time, subject: record.source, ...told }]
}

/** Values of notes are JSON text, which is shown without quotes. */
function plain(value: TraceRecord['fields'][string]): string {
  const text = String(value)
  return text
    .replace(/^"(.*)"$/, '$1')
    .replace(/[{}"]/g, '')
    .replaceAll(',', ', ')
    .replaceAll(':', ' ')
}
