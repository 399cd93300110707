import type { Distribution } from '../../../base/distributions/index.js'
import { sample } from '../../../base/random/index.js'
import type { Host } from '../host/host.js'
import { dueAfter, type Timer } from '../host/member.js'
import { obstacle } from '../host/obstacle.js'
import { isTimerStep, RESTART, START } from '../host/runtime.js'
import type { Scheduler } from '../host/scheduler.js'
import { type Envelope, receiving, type Step, stepOf } from '../host/step.js'
import { ActionQueue } from './action-queue.js'
import type { RandomChoices } from './random-choices.js'

const MILLISECOND = 1000
/** The first processes of a Node program start within this time. Their timer leaves room to move some by a millisecond. */
export const START_WINDOW = 60 * MILLISECOND

const startsProcess = (step: Step): boolean => step.kind === 'restart' || isTimerStep(step, START, RESTART)

/** Runs a host in virtual time: timers, failure detectors, and links and disks that keep their order. */
export class TimedHost {
  readonly host: Host
  readonly random: RandomChoices
  readonly actions = new ActionQueue()
  /** The time that `pauseAll` has let pass. */
  skipped = 0
  /**
   * Decides what happens to a message at the end of its way; null if it arrives. It is not a function, because V8 puts a
   * function that is assigned to a field among its old objects. That kept each ended run alive until a full collection.
   */
  network: { arrive(envelope: Envelope): void } | null = null
  /** By member: what waits for the end of its pause. */
  readonly #waiting: { readonly act: () => void; readonly isTimer: boolean }[][]
  /** By member: its crashes, and the end of its last sync. */
  readonly #lives: number[]
  readonly #synced: number[]
  /** By member: the time before which not even a sync that has begun completes. */
  readonly #frozen: number[]
  /** By link: the last arrival that is planned, and the last one that happened. */
  readonly #arrives: number[]
  readonly #heard: number[]
  /** The time at which a process of a Node program last started. */
  #lastStart: number

  constructor(host: Host, random: RandomChoices) {
    const { members } = host
    this.host = host
    this.random = random
    this.#waiting = members.map(() => [])
    this.#lives = members.map(() => 0)
    this.#synced = members.map(() => 0)
    this.#frozen = members.map(() => 0)
    this.#arrives = new Array(members.length * members.length).fill(0)
    this.#heard = this.#arrives.map(() => host.now)
    this.#lastStart = (host.runtime && host.steps.findLast(startsProcess))?.at ?? -Infinity
    if (host.subject.silence > 0) this.#watch()
  }

  /** The scheduler of a world without faults. */
  fair(): Scheduler {
    return {
      draw: distribution => this.draw(distribution),
      sent: envelope => this.deliverInOrder(envelope, this.moment()),
      timerSet: (m, timer) => this.setTimer(m, timer),
      persisted: m => this.sync(m, this.moment()),
    }
  }

  /** The time that a message or a sync takes without faults. */
  moment(): number {
    return this.host.subject.tick * this.random.between(0.5, 1.5)
  }

  draw(distribution: Distribution): number {
    return sample(distribution, this.random.stream)
  }

  link(from: number, to: number): number {
    return from * this.host.members.length + to
  }

  after(delay: number, act: () => void): void {
    this.actions.add(this.host.now + Math.ceil(delay), act)
  }

  /** Runs the next action. Returns false if there is none up to `until`. */
  advance(until: number): boolean {
    if (this.actions.next > until) return false
    const { at, act } = this.actions.take()
    this.host.now = Math.max(this.host.now, at)
    act()
    return true
  }

  /** Executes a step if that is possible now. After a resume, `first` comes before all that has waited. */
  attempt(step: Step, first?: () => void): boolean {
    const { host } = this
    const { kind, member } = step
    if (host.judge.violation !== null || obstacle(host, step, host.now) !== null) return false
    if (host.runtime !== undefined && startsProcess(step)) {
      if (host.now < this.#lastStart + MILLISECOND) return this.#postpone(step)
      this.#lastStart = host.now
    }
    host.perform(step)
    if (kind === 'receive') {
      this.#heard[this.link(step.peer, member)] = host.now
    } else if (kind === 'crash') {
      this.#lives[member] += 1
      this.#synced[member] = this.#frozen[member] = 0
      this.#waiting[member] = []
    } else if (kind === 'resume') {
      first?.()
      // As in the simulator, a process handles what it has received before it looks at its timers.
      const waiting = this.#waiting[member].splice(0)
      for (const timers of [false, true]) for (const { act, isTimer } of waiting) if (isTimer === timers) act()
    }
    return true
  }

  /**
   * Pauses every member that runs, and lets time pass. The actions stay as they are, so those that are overdue follow the
   * resume. Returns the members that the caller must resume; null if some member cannot pause, or none runs.
   */
  pauseAll(length: number): number[] | null {
    const { host } = this
    const running = [...host.members.keys()].filter(m => host.members[m].status !== null && !host.members[m].paused)
    const pauses = running.map(m => stepOf('pause', m))
    if (pauses.length === 0 || pauses.some(step => obstacle(host, step, host.now) !== null)) return null
    if (!pauses.every(step => this.attempt(step))) return null
    host.now += length
    this.skipped += length
    return running
  }

  /** No two processes start in the same millisecond. Programs that rank members by their start rely on that. */
  #postpone(start: Step): false {
    this.actions.add(this.#lastStart + MILLISECOND, () => this.attempt(start))
    return false
  }

  /** Executes a step now, or when the pause of its member ends. */
  offer(step: Step): void {
    if (this.host.members[step.member].paused)
      this.#waiting[step.member].push({ act: () => this.attempt(step), isTimer: false })
    else this.attempt(step)
  }

  /** Returns whether the message overtakes an earlier one. */
  deliver(envelope: Envelope, delay: number): boolean {
    const link = this.link(envelope.from, envelope.to)
    const at = this.host.now + Math.ceil(delay)
    this.actions.add(at, () => (this.network ? this.network.arrive(envelope) : this.offer(receiving(envelope))))
    this.#arrives[link] = Math.max(this.#arrives[link], at)
    return at < this.#arrives[link]
  }

  deliverInOrder(envelope: Envelope, delay: number): void {
    this.deliver(envelope, Math.max(delay, this.#arrives[this.link(envelope.from, envelope.to)] - this.host.now))
  }

  sync(m: number, delay: number): void {
    this.#synced[m] = Math.max(this.#synced[m], this.host.now + Math.ceil(delay))
    this.actions.add(this.#synced[m], this.syncing(m))
  }

  /** The action that completes one write of a member, unless the member crashes before. */
  syncing(m: number): () => void {
    const life = this.#lives[m]
    const act = (): void => {
      if (this.#lives[m] !== life) return
      if (this.host.now < this.#frozen[m]) this.actions.add(this.#frozen[m], act)
      else this.offer(stepOf('sync', m))
    }
    return act
  }

  /** No write of a member completes within this time. */
  freezeDisk(m: number, length: number): void {
    this.#frozen[m] = Math.max(this.#frozen[m], this.host.now + Math.ceil(length))
  }

  /** No later write of a member completes within this time. */
  stall(m: number, length: number): void {
    this.#synced[m] = Math.max(this.#synced[m], this.host.now + Math.ceil(length))
  }

  setTimer(m: number, timer: Timer): void {
    const member = this.host.members[m]
    const { version } = timer
    const isFirstStart = this.host.runtime !== undefined && timer.name === START
    if (timer.drawn < 0) timer.drawn = isFirstStart ? this.random.between(0, START_WINDOW) : this.draw(timer.law)
    const act = (): void => {
      if (timer.version !== version || timer.since < 0) return
      if (member.paused) this.#waiting[m].push({ act, isTimer: true })
      else this.attempt(stepOf('timer', m, { text: timer.name }))
    }
    this.actions.add(dueAfter(member, timer, timer.drawn), act)
  }

  #watch(): void {
    const { members, subject, now } = this.host
    for (const [m, { started }] of members.entries()) {
      for (const peer of members.keys()) {
        if (now - Math.max(started, this.#heard[this.link(peer, m)]) > subject.silence)
          this.attempt(stepOf('suspect', m, { peer }))
      }
    }
    this.after(subject.silence / 8, () => this.#watch())
  }
}
