import { readFaultEvent, readLabel, withDurations } from '../../stored-text/index.js'
import { duration } from '../format/numbers.js'
import { verbs } from '../run/causes.js'

/** Stored traces keep their wording, such as `db-1: crash strikes`. These functions turn it into sentences. */

const RECOVERIES: ReadonlyMap<string, (part: string) => string> = new Map([
  ['crash', (part: string) => `${part} is repaired`],
  ['erase', part => `${part} is rebuilt`],
  ['power', part => `power returns to ${part}`],
  ['network', part => `the network returns to ${part}`],
  ['pause', part => `${part} resumes`],
])

/** A cause as what happens: `db-1 crashes`, `zone a fails`, `db-1 fails (bad-disk)`. Other causes keep their label. */
export function causeText(label: string): string {
  const found = readLabel(label)
  if (found === null) return label
  const effect = found.mode.replace(' ', '-')
  return `${found.part} ${Object.hasOwn(verbs, effect) ? verbs[effect][0] : `fails (${found.mode})`}`
}

/** An event of a trace, with its subject, as a sentence. */
export function eventText(kind: string, stored: string): string {
  const { label, begins, times = '' } = readFaultEvent(stored) ?? {}
  if (label === undefined || (kind !== 'fault' && kind !== 'repair')) return withDecimals(stored)
  const found = readLabel(label)
  if (found === null) return `fault ${label} ${begins ? 'begins' : 'ends'}${times}`
  if (begins) return causeText(label) + times
  return (RECOVERIES.get(found.mode)?.(found.part) ?? `${found.part} recovers (${found.mode})`) + times
}

/** `3.08s` for `3s 76ms`, which reads as 3.76 s. */
export const withDecimals = (text: string): string => withDurations(text, duration)
