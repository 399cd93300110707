import { segmentIn, withoutEnd } from '../../../results/stored-text/index.js'
import type { Schedule, ScheduleStep } from '../../../scenario/index.js'
import { CheckError } from '../check-error.js'
import { obstacle } from '../host/obstacle.js'
import { isRuntimeTimer } from '../host/runtime.js'
import { type Envelope, stepOf } from '../host/step.js'
import { settle } from '../search/settle.js'
import { faultKinds, type Subject } from '../subject.js'
import type { Played } from './loose-play.js'
import { Player } from './player.js'

export interface Replayed extends Played {
  /** Indices of the steps that could not happen. */
  readonly missed: readonly number[]
  /** Why the run ended before the schedule did; null if it did not. */
  readonly misfit: CheckError | null
  /** The events that exercise properties. */
  readonly events: number
  /** The conditions of `sometimes` that came true. */
  readonly reached: readonly string[]
}

/** Timers may add so many steps to those of a schedule. */
const MOST_ADDED = 100_000

const REMEDY = 'correct the step, or add `optional: true` to it; --refit does that for all such steps'

/**
 * Plays the steps of a file exactly, and then the liveness phase. With `refits`, every step is optional. A counterexample
 * ends where it does not fit, because a search takes over.
 *
 * @throws CheckError where another schedule does not fit
 */
export function replay(subject: Subject, schedule: Schedule, refits: boolean): Replayed {
  // The file alone says which messages and syncs happen.
  const player = new Player({ ...subject, faults: new Set(faultKinds) }, schedule)
  const { host, monitor } = player
  const missed: number[] = []
  const misfit = beyondBudget(subject, schedule) ?? performSteps(player, schedule, refits, missed)
  if (misfit !== null && schedule.breaks === '') throw misfit
  const told = misfit === null ? settle(host, monitor, schedule.loses) : host.steps.length
  return {
    timeline: { ...schedule, steps: host.steps.slice(0, told) },
    violation: monitor.violation,
    skipped: [],
    missed,
    misfit,
    events: monitor.events,
    reached: monitor.conditions.reached,
    host,
  }
}

function beyondBudget({ budget, protocol }: Subject, { drift, lateTimers, steps }: Schedule): CheckError | null {
  const drifts = protocol.budget !== undefined && drift.some(ppm => Math.abs(ppm) > (budget.drift ?? 1) * 1_000_000)
  if (!drifts && !(lateTimers && budget.pauses === false)) return null
  return new CheckError(
    `${drifts ? '`drift-ppm`' : '`timers: late`'} of the schedule is beyond the budget of the protocol`,
    'remove it, or search for a new schedule',
    steps[0]?.span,
  )
}

/** Adds the optional steps that cannot happen to `missed`. Returns why the schedule does not fit; null if it does. */
function performSteps(player: Player, { steps }: Schedule, refits: boolean, missed: number[]): CheckError | null {
  const { host, monitor } = player
  const { names } = host.subject
  const sent = new Messages()
  for (const [i, given] of steps.entries()) {
    if (!player.catchUp(given.at, steps.length + MOST_ADDED)) {
      throw new CheckError(
        `more than 100,000 timers go off before step ${i + 1}`,
        'use an earlier time, or `timers: late`',
        given.span,
      )
    }
    if (monitor.violation !== null) return null
    const step = stepOf(given.kind, given.member, given)
    let why = obstacle(host, step, given.at)
    if (why === null && step.kind === 'receive') {
      const find = (text: string): Envelope | undefined =>
        sent.like(host, step.peer, step.member, text)[(given.nth ?? 1) - 1]
      step.envelope = find(step.text) ?? (host.runtime && find(withoutEnd(step.text))) ?? null
      const last = player.sentOn(step.peer, step.member).at(-1)
      const instead =
        last === undefined ? 'which has sent it nothing' : `whose last message to it is \`${host.describe(last)}\``
      if (step.envelope === null) why = `cannot receive \`${step.text}\` from ${names[step.peer]}, ${instead}`
    }
    if (why === null) player.perform(step, given.at, given.draws ?? [])
    else if (refits || given.optional || isOfTransport(host, given)) missed.push(i)
    else
      return new CheckError(`step ${i + 1} does not fit the protocol: ${names[step.member]} ${why}`, REMEDY, given.span)
  }
  if (missed.length === 0 || missed.length < steps.length) return null
  return new CheckError('no step of the schedule fits the protocol', 'search for a new schedule', steps[0].span)
}

/**
 * Whether a step of a Node program is only about how its connections are kept. Schedules of earlier versions close
 * them after each response, and probe idle ones. Such steps, and the `end` after some bytes, need not happen.
 */
function isOfTransport({ runtime, subject }: Played['host'], { kind, text = '' }: ScheduleStep): boolean {
  if (runtime === undefined) return false
  return kind === 'timer'
    ? isRuntimeTimer(subject.protocol, text)
    : ['ack', 'end', 'probe', 'reset'].includes(segmentIn(text) ?? '')
}

/** The steps of a run as a file has them. */
export function recorded({ timeline, host }: Played): ScheduleStep[] {
  const sent = new Messages()
  return timeline.steps.map(({ envelope, ...step }) => {
    if (envelope === null) return step
    const text = host.describe(envelope)
    const nth = sent.like(host, envelope.from, envelope.to, text).indexOf(envelope) + 1
    return { ...step, text, nth, sent: envelope.at }
  })
}

/** The messages of a run by link and description. */
class Messages {
  readonly #lists = new Map<string, Envelope[]>()
  #known = 0

  like(host: Played['host'], from: number, to: number, text: string): readonly Envelope[] {
    for (; this.#known < host.envelopes.length; this.#known++) {
      const envelope = host.envelopes[this.#known]
      const key = `${envelope.from} ${envelope.to} ${host.describe(envelope)}`
      if (!this.#lists.has(key)) this.#lists.set(key, [])
      this.#lists.get(key)!.push(envelope)
    }
    return this.#lists.get(`${from} ${to} ${text}`) ?? []
  }
}
