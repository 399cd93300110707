import type { Status, Write } from '../../../algorithms/protocols/index.js'
import { formatDuration } from '../../../base/units/index.js'
import { segmentIn } from '../../../results/stored-text/index.js'
import type { Host } from '../host/host.js'
import { operationText } from '../host/operation.js'
import type { Envelope, Step } from '../host/step.js'
import type { Unsynced } from '../host/storage.js'
import type { Subject } from '../subject.js'
import { firstSentAt } from './delays.js'

/** A message for a row. Its text in a saved schedule stays that of `describe`. */
export function messageText(host: Host, envelope: Envelope): string {
  try {
    const text = host.subject.traits.inWords?.(envelope.message)
    if (typeof text === 'string' && text !== '') return cutVisibly(text)
  } catch {
    // An error in the wording must not cost the counterexample.
  }
  const described = host.describe(envelope)
  const json = host.subject.protocol.describe === undefined ? JSON.stringify(envelope.message) : undefined
  // Without `describe`, a schedule has only the beginning of the JSON, and its end may be what matters.
  return json?.startsWith(described) ? cutVisibly(json) : described
}

const LONGEST_TEXT = 200

const cutVisibly = (text: string): string => (text.length > LONGEST_TEXT ? `${text.slice(0, LONGEST_TEXT - 1)}…` : text)

/** What happens in a step, to follow the name of its member. */
export function eventText(host: Host, step: Step): string {
  const { kind, peer, text, value, session, members, envelope } = step
  const client = step.operation?.client ? ` by client ${step.operation.client}` : ''
  const { names } = host.subject
  const texts: Readonly<Record<Step['kind'], () => string>> = {
    receive: () => `receives \`${messageText(host, envelope!)}\` from ${names[peer]}`,
    timer: () => host.runtime?.timerEvent(text) ?? `handles timer \`${text}\``,
    sync: () => 'syncs a write to its disk',
    crash: () => 'crashes',
    restart: () => 'restarts',
    pause: () => 'pauses',
    resume: () => 'resumes',
    write: () => `is asked${client} to ${operationText(step)}${session > 0 ? ` in session ${session}` : ''}`,
    read: () => `is asked${client} to ${operationText(step)}`,
    'open-session': () => `is asked to open session ${session}`,
    snapshot: () => 'is ordered to take a snapshot',
    transfer: () => `is ordered to hand over to ${names[peer]}`,
    members: () => `is ordered to make ${members.map(m => names[m]).join(', ')} the voters`,
    suspect: () => `suspects ${names[peer]}`,
    'clock-step': () =>
      `has its wall clock set ${value < 0 ? 'back' : 'forward'} by ${formatDuration(Math.abs(value))}`,
  }
  return texts[kind]()
}

/** The parts of a status that differ from the one before. `last` is the status before a crash, or else `before`. */
export function statusChanges({ traits }: Subject, before: Status | null, now: Status, last = before): string[] {
  const counter = (name: string, field: 'term' | 'lastIndex'): string | false =>
    now[field] < (last?.[field] ?? 0)
      ? `${name} ${now[field]} (was ${last![field]})`
      : now[field] !== (before?.[field] ?? 0) && `${name} ${now[field]}`
  return [
    now.role !== before?.role && now.role,
    counter(traits.round, 'term'),
    counter('log', 'lastIndex'),
    now.commitIndex !== (before?.commitIndex ?? 0) && `commit ${now.commitIndex}`,
    now.serving !== (before?.serving ?? false) && (now.serving ? 'serves' : 'stops serving'),
  ].filter(change => change !== false)
}

const MOST_KEYS = 3

/** What some writes to a disk are about, such as "`vote` and its log". */
export function writesText({ traits, config }: Subject, unsynced: readonly Unsynced[]): string {
  const nameOf = (write: Write): string =>
    write.kind === 'put'
      ? (write.label ?? traits.storedInWords?.(config, write.key, write.value) ?? `\`${write.key}\``)
      : 'its log'
  const names = [...new Set(unsynced.flatMap(({ writes }) => writes.map(nameOf)))].filter(name => name !== '')
  const listed = names.length > MOST_KEYS ? [...names.slice(0, MOST_KEYS - 1), 'more'] : names
  return inWords(listed) || 'an empty write'
}

/** A write with a label is a call of a program, such as a `rename`. Its end need not make anything durable. */
export const syncText = (subject: Subject, unsynced: Unsynced): string =>
  `${unsynced.writes.some(write => 'label' in write) ? 'completes' : 'syncs'} ${writesText(subject, [unsynced])}`

const inWords = (items: readonly string[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`

/** Without `describe`, a message is its JSON, whose first value says more than its first key. */
const FIRST_KEY = /^\{"\w+":(?=")/

/** Messages that do not arrive, by the first word of their descriptions. */
export function lossTexts(host: Host, all: readonly Envelope[], fate = 'lost'): string[] {
  // A program cannot notice the loss of a segment without data.
  const lost = all.filter(
    one => !['accept', 'ack', 'open', 'probe', 'end'].includes(segmentIn(host.describe(one)) ?? ''),
  )
  const wordOf = (envelope: Envelope): string => {
    const text = host.describe(envelope)
    return segmentIn(text) ?? /\p{L}[\p{L}_-]{0,29}/u.exec(text.replace(FIRST_KEY, ''))?.[0] ?? 'message'
  }
  const receivers = [...new Set(lost.map(({ to }) => to))]
  const wordsTo = (m: number): string[] => [...new Set(lost.filter(({ to }) => to === m).map(wordOf))]
  return [...Map.groupBy(receivers, m => String(wordsTo(m))).values()].map(alike => {
    const words = wordsTo(alike[0]).map(word => `\`${word}\``)
    const names = alike.map(m => host.subject.names[m])
    return `${inWords(words)} to ${inWords(names)} ${words.length > 1 ? 'are' : 'is'} ${fate}`
  })
}

/** What is unusual about the arrival of a message, to follow its event. */
export function arrivalText(host: Host, envelope: Envelope, at: number): string {
  const { subject, members, steps } = host
  const sent = envelope.deliveries > 0 ? envelope.at : firstSentAt(host, envelope)
  const age = at - sent
  // Only an answer can be meant for an earlier life of its receiver.
  const isAnswer = ['receive', 'sync'].includes(steps[envelope.origin]?.kind)
  const restarted = [envelope.from, ...(isAnswer ? [envelope.to] : [])].find(m => members[m].started > envelope.at)
  const when =
    restarted !== undefined
      ? `, sent before ${subject.names[restarted]} restarted`
      : age > subject.timeout / 2 || sent < envelope.at
        ? `, sent ${formatDuration(age)} before`
        : ''
  return (envelope.deliveries > 0 ? ' again' : '') + when
}

export const slowWriteText = ({ runtime }: Host, waited: number): string =>
  `, ${runtime ? 'begun' : 'written'} ${formatDuration(waited)} before`
