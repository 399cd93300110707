import { SeedTree } from '../../../base/random/index.js'
import type { Schedule, ScheduleStep } from '../../../scenario/index.js'
import { earliest, latest, type Timer, timerOf } from '../host/member.js'
import { obstacle } from '../host/obstacle.js'
import { receiving, type Step, stepOf } from '../host/step.js'
import { RandomChoices } from '../search/random-choices.js'
import { settle } from '../search/settle.js'
import type { Subject } from '../subject.js'
import { mayArrive, type Played } from './loose-play.js'
import { Matcher, type Shapes } from './matcher.js'
import { Player } from './player.js'

const seeds = new SeedTree('variation')

/** A sync can cause a further write. Only so many are synced at once. */
const MOST_SYNCS = 8

// A variation draws one value from each list.

/** Writes that are synced right after a start, and for each sync of the schedule. */
const SYNCS_AT_START = [0, 0, 1, 1, MOST_SYNCS]
const SYNCS_FOR_ONE = [1, 1, 1, 2, MOST_SYNCS]
/** The probability that a member syncs all its writes after any step. */
const EAGER_SYNC_CHANCES = [0, 0, 0, 0.2, 1]
/** The probability that timers are late, where pauses are allowed. */
const LATE_CHANCE = 0.4
/** The probability that messages of new kinds may arrive to bring about a missing one, as after an added round trip. */
const NEW_ROUND_CHANCE = 0.3

/** Everything that decides a variation. */
export interface Plan {
  /** From this step of the schedule on, random numbers come from the stream of this number. */
  readonly streams: readonly (readonly [step: number, number: number])[]
  readonly shapes: Shapes
  /** Factors by which the protocol's times seem to have changed. Without any, times stay as they are. */
  readonly stretches: readonly number[]
}

export interface Varied extends Played {
  /** Higher where more steps of the schedule happened, and their messages were more alike. */
  readonly fit: number
  /** The index of the first step that did not happen; the number of steps if all did. */
  readonly firstMissed: number
  /** For each timer: its length, divided by the time that the schedule gave it. */
  readonly stretches: readonly number[]
  /** The events that exercise properties. */
  readonly events: number
}

/**
 * Plays the events of a schedule in their order, on a protocol whose times, texts or disk writes have changed. What the
 * schedule does not decide is drawn. Every step is one that can happen, so a failure is real.
 */
export class Variation {
  readonly #schedule: Schedule
  readonly #plan: Plan
  readonly #random: RandomChoices
  readonly #player: Player
  readonly #matcher: Matcher
  readonly #stretch: number
  readonly #scalesDraws: boolean
  readonly #syncs: { readonly atStart: number; readonly forOne: number; readonly eagerly: number }
  readonly #addsRounds: boolean
  readonly #stretches: number[] = []
  /** The timers that went off by themselves, by member and name. They can stand for a later step. */
  readonly #early = new Map<string, Step>()
  readonly #renamed = new Map<string, string>()
  /** How much later than planned the steps happen, because timers made them wait. */
  #shift = 0

  constructor(subject: Subject, schedule: Schedule, plan: Plan) {
    const random = new RandomChoices(seeds.stream(String(plan.streams[0][1])))
    const guesses = [1, random.between(1, 1.6), random.between(0.3, 3), random.pick([0, 1])]
    this.#stretch = plan.stretches.length === 0 ? 1 : random.pick(random.chance(0.5) ? plan.stretches : guesses)
    this.#scalesDraws = random.chance(0.5)
    this.#syncs = {
      atStart: random.pick(SYNCS_AT_START),
      forOne: random.pick(SYNCS_FOR_ONE),
      eagerly: random.pick(EAGER_SYNC_CHANCES),
    }
    this.#addsRounds = random.chance(NEW_ROUND_CHANCE)
    const most = Math.floor((subject.budget.drift ?? 1) * 1_000_000)
    this.#schedule = {
      ...schedule,
      lateTimers: subject.faults.has('pause') && (schedule.lateTimers || random.chance(LATE_CHANCE)),
      drift: schedule.drift.map(ppm => Math.max(-most, Math.min(most, ppm)) || 0),
      draws: this.#scaled(schedule.draws),
    }
    this.#plan = plan
    this.#random = random
    this.#player = new Player(subject, this.#schedule)
    this.#matcher = new Matcher(this.#player, plan.shapes, random)
  }

  play(): Varied {
    const schedule = this.#schedule
    const { host, monitor } = this.#player
    const forks = new Map(this.#plan.streams.slice(1))
    let fit = 0
    let firstMissed = schedule.steps.length
    for (const m of host.late.size > 0 ? [] : host.members.keys()) this.#sync(m, this.#syncs.atStart, 0)
    for (const [i, given] of schedule.steps.entries()) {
      if (monitor.violation !== null) break
      if (forks.has(i)) this.#random.stream = seeds.stream(String(forks.get(i)))
      const gained = this.#follow(given)
      fit += gained
      if (gained === 0) firstMissed = Math.min(firstMissed, i)
      const { atStart, forOne, eagerly } = this.#syncs
      const more = given.kind === 'sync' ? forOne - 1 : given.kind === 'restart' ? atStart : 0
      this.#sync(given.member, this.#random.chance(eagerly) ? MOST_SYNCS : more, given.at)
    }
    const told = settle(host, monitor, schedule.loses)
    const timeline = { ...schedule, draws: host.draws, steps: host.steps.slice(0, told) }
    const { violation, events } = monitor
    return { timeline, violation, events, skipped: [], host, fit, firstMissed, stretches: this.#stretches }
  }

  /** Does what stands for a step of the schedule. Returns how well that fits: 0 for nothing, else about 1. */
  #follow(given: ScheduleStep): number {
    const planned = Math.round(this.#stretch * given.at) + this.#shift
    if (given.kind === 'timer' && !this.#player.host.isInjected(given)) return Number(this.#fire(given, planned))
    if (!this.#wait(planned)) return 0
    if (given.kind === 'receive') return this.#receive(given)
    const step = stepOf(given.kind, given.member, given)
    if (step.kind === 'clock-step') step.value = Math.round(step.value * (this.#stretch || 1)) || step.value
    return Number(this.#attempt(step, given.at, given.draws))
  }

  #fire(given: ScheduleStep, planned: number): boolean {
    const { host } = this.#player
    const { recordedAt } = this.#matcher
    const member = host.members[given.member]
    const key = `${given.member} ${this.#renamed.get(given.text!) ?? given.text}`
    const early = this.#early.get(key)
    if (this.#early.delete(key) && this.#random.chance(0.7)) {
      recordedAt[early!.index] = given.at
      return true
    }
    const timer = this.#timerFor(given)
    if (timer === undefined) return false
    const due = earliest(member, timer)
    const armed = host.steps.findLast(({ at, member: m }) => at === timer.since && m === given.member)
    const length = given.at - (armed === undefined ? 0 : (recordedAt[armed.index] ?? given.at))
    if (length > 0) this.#stretches.push((due - timer.since) / length)
    const last = this.#schedule.lateTimers ? Infinity : latest(member, timer)
    const at = Math.max(host.now, due, Math.min(planned, last))
    this.#shift += at - planned
    return this.#wait(at) && this.#attempt(stepOf('timer', given.member, { text: timer.name }), given.at, given.draws)
  }

  /** The timer of a step, if it is set. One that the member has never set may have another name now. */
  #timerFor({ member: m, text = '', at }: ScheduleStep): Timer | undefined {
    const member = this.#player.host.members[m]
    const named = (): Timer | undefined => timerOf(member, this.#renamed.get(text) ?? text)
    const isSet = (timer: Timer | undefined): boolean => timer !== undefined && timer.since >= 0
    this.#sync(m, MOST_SYNCS, at, () => isSet(named()))
    if (named() !== undefined) return isSet(named()) ? named() : undefined
    const unknown = member.timers.filter(
      timer => isSet(timer) && !this.#schedule.steps.some(step => step.kind === 'timer' && step.text === timer.name),
    )
    if (unknown.length > 0) this.#renamed.set(text, this.#random.pick(unknown).name)
    return named()
  }

  #receive(given: ScheduleStep): number {
    const player = this.#player
    const matcher = this.#matcher
    const { peer = 0, sent = given.at } = given
    let match = matcher.find(given)
    const isFound = (): boolean => matcher.isLikely((match = matcher.find(given)))
    if (!matcher.isLikely(match) && (match === null || this.#random.chance(0.5))) {
      this.#sync(peer, MOST_SYNCS, sent, isFound)
      for (let round = 0; round < 2 && !isFound() && this.#addsRounds; round++) this.#exchange(peer, sent)
    }
    if (match === null || !mayArrive(player, match.envelope, player.host.now)) return 0
    matcher.remember(given, match)
    return this.#attempt(receiving(match.envelope), given.at, given.draws) ? 1 + match.weight / 100 : 0
  }

  /** Lets the latest messages of new kinds arrive: first those of member `m`, then the answers to them. */
  #exchange(m: number, recordedAt: number): void {
    const player = this.#player
    for (const other of player.host.members.keys()) {
      for (const [from, to] of [
        [m, other],
        [other, m],
      ]) {
        const envelope = this.#matcher.unknownOn(from, to).at(-1) ?? null
        if (mayArrive(player, envelope, player.host.now) && this.#attempt(receiving(envelope!), recordedAt))
          this.#sync(to, MOST_SYNCS, recordedAt)
      }
    }
  }

  /** Lets time pass, with what cannot wait. Returns false if too much happens before that time. */
  #wait(until: number): boolean {
    const { host } = this.#player
    const before = host.steps.length
    const isReached = this.#player.catchUp(until, 8 * this.#schedule.steps.length + 200)
    for (const step of host.steps.slice(before))
      if (step.kind === 'timer') this.#early.set(`${step.member} ${step.text}`, step)
    if (isReached) host.now = Math.max(host.now, until)
    return isReached
  }

  #sync(m: number, most: number, recordedAt: number, isEnough = (): boolean => false): void {
    for (let n = 0; n < most && !isEnough() && this.#attempt(stepOf('sync', m), recordedAt); n++);
  }

  #attempt(step: Step, recordedAt: number, draws: readonly number[] = []): boolean {
    const { host, monitor } = this.#player
    if (monitor.violation !== null || obstacle(host, step, host.now) !== null) return false
    this.#matcher.recordedAt[host.steps.length] = recordedAt
    this.#player.perform(step, host.now, this.#scaled(draws))
    return true
  }

  /** A draw may be a time, or anything else. */
  #scaled(draws: readonly number[]): readonly number[] {
    return this.#scalesDraws ? draws.map(value => value * this.#stretch) : draws
  }
}
