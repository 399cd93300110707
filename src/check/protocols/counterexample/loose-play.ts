import { segmentIn } from '../../../results/stored-text/index.js'
import type { Host } from '../host/host.js'
import { earliest, timerOf } from '../host/member.js'
import { obstacle } from '../host/obstacle.js'
import { isTimerStep, RESTART, START } from '../host/runtime.js'
import { type Envelope, type Step, stepOf, type Violation } from '../host/step.js'
import { typeOf } from '../search/network.js'
import { settle } from '../search/settle.js'
import { losesMessages, type Subject } from '../subject.js'
import { Player, PROMPT, type RunTimeline } from './player.js'

export interface Played {
  /** The steps as they were executed. */
  readonly timeline: RunTimeline
  readonly violation: Violation | null
  /** The given steps that could not happen. */
  readonly skipped: readonly Step[]
  readonly host: Host
}

/** The time of a step that follows the one before it as soon as possible. */
export const SOON = -1

/** How far back on a link a replacement for a message is looked for. */
const LOOK_BACK = 24

/**
 * Plays a timeline that was changed. Steps that cannot happen are skipped, and a timer waits until it is due. Terms and
 * indices change when steps are removed, so a message is identified by its description without numbers.
 */
export function playLoosely(subject: Subject, timeline: RunTimeline, settles: boolean): Played {
  const player = new Player(subject, timeline)
  const { host, monitor } = player
  const { tick } = subject
  /** The index of each given step in this run, by its index in the run that it comes from. */
  const indices = new Map([[-1, -1]])
  const replacements = new Map<Envelope, Envelope>()
  const skipped: Step[] = []
  for (const [i, given] of timeline.steps.entries()) {
    const step = stepOf(given.kind, given.member, given)
    const member = host.members[step.member]
    const timer = step.kind === 'timer' ? timerOf(member, step.text) : undefined
    const due = timer === undefined || timer.since < 0 ? 0 : earliest(member, timer)
    // A process can start at any time, so it starts at a round one.
    const isPunctual =
      timer !== undefined && !timeline.lateTimers && !(host.runtime && isTimerStep(step, START, RESTART))
    const soon = isPunctual ? due : Math.ceil(Math.max(host.now + 1, due) / tick) * tick
    const at = host.late.size > 0 ? 0 : Math.max(host.now, due, given.at === SOON ? soon : given.at)
    const hasCaughtUp = player.catchUp(at, 2 * timeline.steps.length + 100)
    // Punctual timers can fill a long gap with too many steps. A run that ends there has not shown that it passes.
    if (!hasCaughtUp) for (const rest of timeline.steps.slice(i)) skipped.push(rest)
    if (!hasCaughtUp || monitor.violation !== null) break
    if (given.envelope !== null) {
      step.envelope =
        replacements.get(given.envelope) ?? replacementOf(player, given.envelope, indices.get(given.envelope.origin))
    }
    const isLost = given.envelope !== null && !mayArrive(player, step.envelope, at)
    if (
      isLost ||
      (timeline.keepsOwnMessages && isOutOfTurn(player, step.envelope)) ||
      obstacle(host, step, at) !== null
    ) {
      skipped.push(given)
      continue
    }
    if (given.envelope !== null) replacements.set(given.envelope, step.envelope!)
    indices.set(given.index, host.steps.length)
    player.perform(step, at, given.draws)
  }
  const told = settles ? settle(host, monitor, timeline.loses) : host.steps.length
  return {
    timeline: { ...timeline, draws: host.draws, steps: host.steps.slice(0, told) },
    violation: monitor.violation,
    skipped,
    host,
  }
}

export const withoutNumbers = (text: string): string => text.replace(/-?\d+/g, '')

/** The bytes of adapted code hold random ids, which change too. */
const withoutIds = (text: string): string => text.replace(/[\w-]*\d[\w-]*/g, '')

export const shapeOf = (host: Host, envelope: Envelope): string =>
  (envelope.shape ??= (host.subject.protocol.opaque ? withoutIds : withoutNumbers)(host.describe(envelope)))

export const isSegment = (host: Host, envelope: Envelope | null): boolean =>
  host.runtime !== undefined && envelope !== null && segmentIn(host.describe(envelope)) !== null

/** The like message from the same step, or else the latest like message that has not arrived. */
function replacementOf(player: Player, old: Envelope, origin = Infinity): Envelope | null {
  const { host } = player
  const sent = player.sentOn(old.from, old.to)
  const shape = shapeOf(host, old)
  let best: Envelope | null = null
  let highest = 0
  for (let i = sent.length - 1; i >= 0; i--) {
    const one = sent[i]
    const isRecent = i >= sent.length - LOOK_BACK
    if (one.origin < origin && (highest > 2 || !isRecent)) break
    if (one.deliveries > 0 || (one.origin !== origin && !isRecent) || shapeOf(host, one) !== shape) continue
    const score = one.origin === origin ? (one.ordinal === old.ordinal ? 4 : 3) : one.text === old.text ? 2 : 1
    if (score > highest) {
      best = one
      highest = score
    }
  }
  if (best !== null) return best
  // A description changes with more than its numbers: a list has other entries, or a long text is cut at another place.
  if (host.subject.module !== null && !host.subject.protocol.opaque) {
    const waiting = sent
      .slice(-LOOK_BACK)
      .filter(one => one.deliveries === 0 && typeOf(one.message) === typeOf(old.message))
    return waiting.find(one => one.origin === origin) ?? waiting.at(-1) ?? null
  }
  if (!isSegment(host, old)) return null
  // The bytes of a connection may be split at another place now.
  return (
    sent.find(envelope => envelope.origin === origin && envelope.deliveries === 0 && isSegment(host, envelope)) ?? null
  )
}

/** Whether it is a message of a member to itself that has arrived already, or that a later one has overtaken. */
function isOutOfTurn(player: Player, envelope: Envelope | null): boolean {
  if (envelope === null || envelope.from !== envelope.to) return false
  const sent = player.sentOn(envelope.from, envelope.to)
  return sent.slice(sent.lastIndexOf(envelope)).some(({ deliveries }) => deliveries > 0)
}

/** A changed timeline must not need a fault that the search was not allowed to inject. */
export function mayArrive(player: Player, envelope: Envelope | null, at: number): boolean {
  if (envelope === null) return false
  const { subject, members } = player.host
  const { faults, tick } = subject
  const { started, resumed } = members[envelope.to]
  if (envelope.deliveries > 0 && !faults.has('duplicate')) return false
  if (!faults.has('delay') && at > Math.max(resumed, envelope.at) + PROMPT * tick) return false
  if (faults.has('reorder')) return true
  const sent = player.sentOn(envelope.from, envelope.to)
  const place = sent.lastIndexOf(envelope)
  if (sent.slice(place + 1).some(later => later.deliveries > 0)) return false
  return (
    losesMessages(subject) ||
    place === 0 ||
    sent[place - 1].deliveries > 0 ||
    (started > 0 && sent[place - 1].at <= started)
  )
}
