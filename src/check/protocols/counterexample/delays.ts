import { formatDuration } from '../../../base/units/index.js'
import type { Host } from '../host/host.js'
import { latest } from '../host/member.js'
import { isRuntimeTimer, type StreamPart } from '../host/runtime.js'
import type { Envelope } from '../host/step.js'

// What the steps of a Node program do not show by themselves: bytes that TCP sends again, and processes that stand still.

const overlap = (a: StreamPart, b: StreamPart | null): boolean =>
  b !== null && a.stream === b.stream && a.from < b.to && b.from < a.to

/** The segments of a run that carry some of the same bytes, in the order of their sending. */
function withSameBytes({ runtime, envelopes }: Host, { message, from, to }: Envelope): Envelope[] {
  const part = runtime?.partOfStream(message) ?? null
  if (part === null) return []
  // The number of a connection is unique only within the member that opened it.
  return envelopes.filter(
    other => other.from === from && other.to === to && overlap(part, runtime!.partOfStream(other.message)),
  )
}

/** Whether the bytes of a segment that is lost arrive in another one. */
export const arrivesLater = (run: Host, envelope: Envelope): boolean =>
  withSameBytes(run, envelope).some(({ deliveries }) => deliveries > 0)

/** When the bytes of a segment that is about to arrive were first sent. For another message, when it was sent. */
export function firstSentAt(host: Host, envelope: Envelope): number {
  const all = withSameBytes(host, envelope)
  // A segment that repeats bytes which have arrived is new only by its others.
  const lost = all.slice(all.findLastIndex(({ deliveries }) => deliveries > 0) + 1)
  return Math.min(envelope.at, lost.at(0)?.at ?? Infinity)
}

/** A time in which a process did not run, as its late timers show. */
export interface Standstill {
  readonly length: number
  /** The names of the program's own timers that are late. */
  readonly timers: readonly string[]
}

/** Null unless a timer of the program is overdue at `at`. Node fires a timer late only if the process does not run. */
export function standstillAt({ subject, members }: Host, m: number, lastRan: number, at: number): Standstill | null {
  const member = members[m]
  const idleFrom = (timer: (typeof member.timers)[number]): number => Math.max(lastRan, latest(member, timer))
  const late = member.timers.filter(
    timer =>
      timer.since >= 0 &&
      !isRuntimeTimer(subject.protocol, timer.name) &&
      at - latest(member, timer) > subject.timeout / 2,
  )
  const length = at - Math.min(...late.map(idleFrom))
  return length > 0 ? { length, timers: late.map(({ name }) => name) } : null
}

/** `stood still for at least 7.7s, so that its timer is late` */
export function standstillText(verb: string, { length, timers }: Standstill): string {
  const names = timers.map(name => `\`${name}\``).join(' and ')
  const late = timers.length === 1 ? `its timer ${names} is` : `its timers ${names} are`
  return `${verb} for at least ${formatDuration(length)}, so ${late} late`
}
