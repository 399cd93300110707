import { guarded } from '../host/guard.js'
import { isTimerStep, RESTART } from '../host/runtime.js'
import type { Step } from '../host/step.js'
import type { Subject } from '../subject.js'
import { type Played, playLoosely, SOON, shapeOf } from './loose-play.js'
import type { RunTimeline } from './player.js'
import { FAULT_GROUPS, withoutFaults } from './without-faults.js'

/** Steps that all attempts together may take. A count keeps the result the same on every machine. */
const EFFORT = 1_500_000
/** A step of a core with ticks, and one of a Node program, takes about as long as so many steps of a state machine. */
const TICK_STEP = 8
const NODE_STEP = 25
/** Evaluating a module takes about as long as so many steps of its program. */
const STEPS_PER_MODULE = 2
/** Setting up an attempt takes as long as so many steps. */
const ATTEMPT = 20
/** Pairs of steps are removed from timelines up to this length. */
const SHORT = 60
const SHORT_OF_PROGRAM = 24
const MOST_GAPS = 4

/** Delta debugging (Zeller and Hildebrandt 2002): keeps every change after which the same property still breaks. */
export class Shrinker {
  subject: Subject
  best: Played
  /** Whether the effort ran out before every single step had been tried. */
  isExhausted = false
  /** Late timers stand for pauses, also after the steps of the pauses themselves have been removed. */
  readonly #mayBeLate: boolean
  readonly #property: string
  /** Whether the property breaks only in the liveness phase after the timeline. */
  readonly #settles: boolean
  #effort = EFFORT

  constructor(subject: Subject, timeline: RunTimeline, property: string) {
    this.subject = subject
    this.#property = property
    this.#mayBeLate = subject.faults.has('pause')
    this.#settles = playLoosely(subject, timeline, false).violation === null
    // A timeline that was not found by a timed search may need more than that allows.
    const strict = playLoosely(subject, { ...timeline, keepsOwnMessages: true }, this.#settles)
    this.best = strict.violation?.property === property ? strict : playLoosely(subject, timeline, this.#settles)
  }

  get #steps(): readonly Step[] {
    return this.best.timeline.steps
  }

  /** Yields between attempts, so that its caller can notice an interrupt. */
  *shorten(): Generator<() => void> {
    const { budget } = this.subject
    const late = (): boolean => this.#try({ lateTimers: this.best.timeline.lateTimers || this.#mayBeLate }, 0)
    yield* this.#removeFaults()
    // Where safety depends on clocks, a timeline is easier to believe if its timers are punctual.
    if (budget.drift === null) yield late
    yield () => this.#try({ steps: [] })
    yield* this.#remove()
    if (this.best.timeline.lateTimers) return
    // Punctual timers hold each other in place. So the timeline is shortened with late ones, and then made punctual again.
    const punctual = this.best
    const mayGain = this.#mayBeLate || this.#effort <= 0
    this.#effort = EFFORT
    yield late
    if (mayGain) yield* this.#remove()
    yield () => this.#try({ steps: hurried(this.#steps) }, 0)
    const loose = this.best
    this.best = punctual
    yield () => this.#try({ ...loose.timeline, lateTimers: false })
    if (this.#steps.length > Math.max(SHORT / 2, 1.5 * loose.timeline.steps.length)) this.best = loose
  }

  /** Continues with fewer members, if the timeline does not need the others. `kept` are the old numbers. */
  tryMembers(subject: Subject, kept: readonly number[]): boolean {
    const renamed = (m: number): number => kept.indexOf(m)
    const envelopes = new Map(
      this.best.host.envelopes.map(one => [one, { ...one, from: renamed(one.from), to: renamed(one.to) }]),
    )
    const steps = this.#steps
      .filter(
        ({ member, peer, members }) =>
          kept.includes(member) &&
          (peer < 0 || kept.includes(peer)) &&
          (members.length === 0 || members.some(m => kept.includes(m))),
      )
      .map(step => ({
        ...step,
        member: renamed(step.member),
        peer: renamed(step.peer),
        members: step.members.map(renamed).filter(m => m >= 0),
        envelope: step.envelope && envelopes.get(step.envelope)!,
      }))
    this.#effort = EFFORT / 4
    const faults = this.best.host.runtime === undefined ? subject.faults : this.subject.faults
    return this.#try({ steps, drift: kept.map(m => this.best.timeline.drift[m]) }, 0, { ...subject, faults })
  }

  /** Makes times, values and clocks as plain as possible. */
  *tidy(): Generator<() => void> {
    const change = (of: (step: Step, i: number) => Partial<Step>) => () =>
      this.#try({ steps: this.#steps.map((step, i) => ({ ...step, ...of(step, i) })) }, 0)
    this.#effort = EFFORT / 4
    yield change(({ kind, session }) => ({ session: kind === 'write' ? 0 : session }))
    yield* this.#exactClocks()
    const before = this.best
    yield change(() => ({ at: SOON }))
    if (this.best === before) {
      const { tick } = this.subject
      yield change(({ at }) => ({ at: Math.ceil(at / tick) * tick }))
      for (let from = 0; from < this.#steps.length && this.#effort > 0; from++) {
        const gap = this.#steps[from].at - (this.#steps[from - 1]?.at ?? 0)
        const last = this.best
        if (gap > tick) yield change(({ at }, i) => ({ at: i === from ? SOON : i > from ? at - gap + tick : at }))
        if (this.best === last) yield change(({ at }, i) => ({ at: i === from ? SOON : at }))
      }
    }
    yield* this.#narrowGaps()
    yield* this.#exactClocks()
    yield* this.#plainDraws()
    yield* this.#removeFaults()
    yield* this.#remove()
    yield change(({ draws }) => ({ draws: draws.map(Math.round) }))
    const values = [...new Set(this.#steps.filter(({ kind }) => kind === 'write').map(({ value }) => value))]
    const sessions = [...new Set([0, ...this.#steps.map(({ session }) => session)])]
    yield change(({ kind, value, session, operation }) => ({
      operation: operation && {
        ...operation,
        expected: operation.expected && (values.indexOf(operation.expected) + 1 || values.length + 1),
      },
      value: kind === 'write' ? values.indexOf(value) + 1 : value,
      session: sessions.indexOf(session),
    }))
    yield () => this.#try({ lateTimers: false }, 0)
  }

  /** Bisects each long time without steps, so that the reader sees the timeout that it must outlast. */
  *#narrowGaps(): Generator<() => void> {
    const { module, longestWait } = this.subject
    const gapBefore = (i: number): number => (this.#steps[i]?.at ?? 0) - (this.#steps[i - 1]?.at ?? 0)
    const long = [...this.#steps.keys()].filter(i => module !== null && gapBefore(i) > 2 * longestWait)
    for (const i of long.sort((a, b) => gapBefore(b) - gapBefore(a)).slice(0, MOST_GAPS)) {
      // The timeout may be a second or an hour, so the middle is the geometric mean. Two digits are enough.
      for (let tooShort = longestWait / 2; ;) {
        const gap = gapBefore(i)
        const middle = Number(Math.sqrt(tooShort * gap).toPrecision(2))
        if (!(middle > tooShort && middle < gap)) break
        const steps = this.#steps.map((step, other) =>
          other < i ? step : { ...step, at: step.at - gap + Math.round(middle) },
        )
        yield () => this.#try({ steps }, 0)
        if (gapBefore(i) > middle) tooShort = middle
      }
    }
  }

  /** No later attempt can bring back a kind that is gone, as removing a message would bring back a loss. */
  *#removeFaults(): Generator<() => void> {
    for (const kinds of this.best.host.runtime === undefined ? [] : FAULT_GROUPS) {
      if (!kinds.some(kind => this.subject.faults.has(kind))) continue
      const { subject, timeline } = withoutFaults(this.subject, this.best.timeline, kinds)
      yield () => this.#try(timeline, 0, subject)
    }
  }

  /** Without its draws, a step of a Node program splits no message and holds back no call. */
  *#plainDraws(): Generator<() => void> {
    for (let i = 0; i < this.#steps.length && this.#effort > 0 && this.best.host.runtime !== undefined; i++) {
      if (this.#steps[i].draws.length > 0)
        yield () => this.#try({ steps: this.#steps.with(i, { ...this.#steps[i], draws: [] }) }, 0)
    }
  }

  *#exactClocks(): Generator<() => void> {
    for (const [m, ppm] of this.best.timeline.drift.entries()) {
      const drift = this.best.timeline.drift.with(m, 0)
      if (ppm !== 0) yield () => this.#try({ drift }, 0) || this.#try({ drift, steps: hurried(this.#steps) }, 0)
    }
  }

  *#remove(): Generator<() => void> {
    for (let length = Infinity; this.#steps.length < length && this.#effort > 0;) {
      length = this.#steps.length
      yield* this.#removeClasses()
      for (let size = Math.max(1, length >> 1); size >= 1; size >>= 1) yield* this.#removeChunks(size)
      this.isExhausted = this.#effort <= 0
      const short = this.best.host.runtime === undefined ? SHORT : SHORT_OF_PROGRAM
      if (this.#steps.length < length || length > short) continue
      for (let a = 0; a < this.#steps.length && this.#effort > 0; a++) {
        yield () => this.#steps.some((_, b) => b > a && this.#effort > 0 && this.#without((_, i) => i === a || i === b))
      }
      // A detour, such as a whole term, rarely has the length of a chunk.
      for (let a = 0; a < this.#steps.length && this.#effort > 0; a++) {
        yield () =>
          this.#steps.some((_, b) => b > a + 1 && this.#effort > 0 && this.#without((_, i) => i >= a && i <= b))
      }
    }
  }

  /** Removes all steps of one member, one kind, one client's session, or one type of message or timer. */
  *#removeClasses(): Generator<() => void> {
    const type = ({ kind, text, session, envelope }: Step): string =>
      envelope === null ? `${kind} ${text} ${session}` : shapeOf(this.best.host, envelope)
    const classes: readonly ((step: Step) => string | number)[] = [
      step => step.member,
      step => step.kind,
      type,
      step => `${step.member} ${type(step)}`,
    ]
    for (const classOf of classes) {
      for (const name of new Set(guarded(() => this.#steps.map(classOf))))
        if (this.#effort > 0) yield () => this.#without(step => classOf(step) === name)
    }
  }

  /** From the end, because later steps depend on earlier ones. */
  *#removeChunks(size: number): Generator<() => void> {
    for (let end = this.#steps.length; end > 0 && this.#effort > 0; end = Math.min(end - size, this.#steps.length)) {
      const start = Math.max(0, end - size)
      yield () => {
        if (this.#without((_, i) => i >= start && i < end) || this.best.timeline.lateTimers) return
        // Punctual timers would fill the gap again, so its time is removed too.
        const steps = this.#steps
        const gap = (steps[end] ?? steps[end - 1]).at - steps[start].at
        const later = steps.slice(end).map(step => ({ ...step, at: step.at - gap }))
        if (!this.#try({ steps: [...steps.slice(0, start), ...later] }))
          this.#try({ steps: [...steps.slice(0, start), ...hurried(later)] })
      }
    }
  }

  #without(isRemoved: (step: Step, i: number) => boolean): boolean {
    return this.#try({ steps: this.#steps.filter((step, i) => !isRemoved(step, i)) })
  }

  #try(change: Partial<RunTimeline>, saves = 1, subject = this.subject): boolean {
    const play = (): Played => playLoosely(subject, { ...this.best.timeline, ...change }, this.#settles)
    const played = subject.module === null ? play() : guarded(play)
    this.#effort -= costOf(played)
    if (played.violation?.property !== this.#property || played.timeline.steps.length > this.#steps.length - saves)
      return false
    this.best = played
    this.subject = subject
    return true
  }
}

function costOf({ timeline, host }: Played): number {
  const { subject, members, runtime, steps } = host
  // A group that is stuck takes many steps after the timeline. Where they are cheap, they must not use up the effort.
  if (!subject.protocol.opaque) return (3 * timeline.steps.length + steps.length) / 4 + ATTEMPT
  const modules = Math.max(...members.map(({ state }) => (state === null ? 0 : (runtime?.moduleCount(state) ?? 0))))
  const starts = members.length + steps.filter(step => step.kind === 'restart' || isTimerStep(step, RESTART)).length
  return (
    (runtime === undefined ? TICK_STEP : NODE_STEP) * (steps.length + STEPS_PER_MODULE * modules * starts + ATTEMPT)
  )
}

const hurried = (steps: readonly Step[]): Step[] => steps.map(step => ({ ...step, at: SOON }))
