import { type Distribution, quantile } from '../../../base/distributions/index.js'
import { Host } from '../host/host.js'
import { latest } from '../host/member.js'
import { lateMembers } from '../host/runtime.js'
import type { Scheduler } from '../host/scheduler.js'
import { type Envelope, receiving, type Step, stepOf } from '../host/step.js'
import { Monitor } from '../properties/monitor.js'
import { losesMessages, type Subject } from '../subject.js'

/** What a run needs at its start. `Schedule` describes the fields. */
export interface Setting {
  readonly drift: readonly number[]
  readonly draws: readonly number[]
  readonly lateTimers: boolean
  readonly loses: boolean
  /** True if a member's messages to itself arrive once and in time, as in the search. Stored timelines may lack some. */
  readonly keepsOwnMessages?: boolean
  /** The first ones say which members start late. */
  readonly steps?: Parameters<typeof lateMembers>[0]
}

export interface RunTimeline extends Setting {
  readonly steps: readonly Step[]
}

/** Without a delay, a message or a sync takes at most so many ticks. */
export const PROMPT = 4

/** Executes given steps. Between them it executes what cannot wait, unless a fault may delay it. */
export class Player {
  readonly host: Host
  readonly monitor: Monitor
  /** By link: the messages that were sent. */
  readonly #links: Envelope[][]
  readonly #lateTimers: boolean
  /** Messages and syncs that must happen soon, each with the time at which it began. */
  #prompt: Step[] = []
  #draws: readonly number[]
  #drawn = 0

  constructor(subject: Subject, setting: Setting, watcher: Pick<Scheduler, 'observed' | 'stepped' | 'noted'> = {}) {
    const { faults, names } = subject
    const lateMessages = faults.has('delay') || losesMessages(subject)
    const lateSyncs = faults.has('slow-disk') || faults.has('disk-stall')
    this.#links = Array.from({ length: names.length * names.length }, () => [])
    this.#lateTimers = setting.lateTimers
    this.#draws = setting.draws
    this.monitor = new Monitor(subject)
    const scheduler: Scheduler = {
      draw: distribution => this.#draw(distribution),
      sent: envelope => {
        this.sentOn(envelope.from, envelope.to).push(envelope)
        const isKept = !lateMessages || (setting.keepsOwnMessages === true && envelope.from === envelope.to)
        if (isKept) this.#prompt.push({ ...receiving(envelope), at: envelope.at })
      },
      persisted: m => {
        if (!lateSyncs) this.#prompt.push(stepOf('sync', m, { at: this.host.now }))
      },
      ...watcher,
    }
    this.host = new Host(subject, setting.drift, scheduler, this.monitor)
    this.host.start(lateMembers(setting.steps ?? []))
  }

  sentOn(from: number, to: number): Envelope[] {
    return this.#links[from * this.host.members.length + to]
  }

  /** Executes what must happen before `at`. Returns false if that takes more than `most` steps in all. */
  catchUp(at: number, most: number): boolean {
    for (let step = this.#overdue(at); step !== null && this.monitor.violation === null; step = this.#overdue(at)) {
      if (this.host.steps.length >= most) return false
      this.perform(step, step.at, [])
    }
    return true
  }

  perform(step: Step, at: number, draws: readonly number[]): void {
    const { host } = this
    const { kind, member, envelope } = step
    const done = this.#prompt.findIndex(one => one.kind === kind && one.member === member && one.envelope === envelope)
    if (done >= 0) this.#prompt.splice(done, 1)
    if (kind === 'restart') this.#prompt = this.#prompt.filter(one => one.member !== member)
    host.now = Math.max(host.now, at)
    this.#draws = draws
    this.#drawn = 0
    host.perform(step)
  }

  #overdue(before: number): Step | null {
    const { members, subject } = this.host
    let first: Step | null = null
    let due = before
    for (const step of this.#prompt) {
      const { status, paused, resumed } = members[step.member]
      const at = Math.max(resumed, step.at) + PROMPT * subject.tick
      if (status !== null && !paused && at < due) first = { ...step, at: (due = at) }
    }
    for (let m = 0; m < members.length && !this.#lateTimers; m++) {
      const member = members[m]
      for (const timer of member.timers) {
        const at = timer.since < 0 || member.paused ? Infinity : Math.max(member.resumed, latest(member, timer))
        if (at < due) first = stepOf('timer', m, { at: (due = at), text: timer.name })
      }
    }
    return first
  }

  /** A recorded number is used only if the distribution can give it. */
  #draw(distribution: Distribution): number {
    const value = this.#draws[this.#drawn++]
    return value >= quantile(distribution, 0) && value <= quantile(distribution, 1)
      ? value
      : quantile(distribution, 0.5)
  }
}
