import { SeedTree } from '../../../base/random/index.js'
import type { Schedule, ScheduleStep } from '../../../scenario/index.js'
import { earliest, timerOf } from '../host/member.js'
import { obstacle } from '../host/obstacle.js'
import { type Envelope, type Step, stepOf } from '../host/step.js'
import { RandomChoices } from '../search/random-choices.js'
import { settle } from '../search/settle.js'
import type { Subject } from '../subject.js'
import { type Played, shapeOf } from './loose-play.js'
import { Player } from './player.js'

const seeds = new SeedTree('variation')

/** A step can cause a further write when its sync arrives. Only so many are synced at once. */
const MOST_SYNCS = 8

/**
 * Plays the events of a schedule in their order, on a protocol whose times, texts or disk writes have changed. What the
 * schedule no longer decides is drawn from the stream `number`. Every step is one that can happen, so a failure is real.
 */
export function vary(subject: Subject, schedule: Schedule, number: number): Played {
  const random = new RandomChoices(seeds.stream(String(number)))
  const lateTimers = schedule.lateTimers || (subject.faults.has('pause') && random.chance(0.3))
  const stretch = random.pick([0, 1, 1, random.between(0.3, 3)])
  const [syncsAll, syncsAtStart] = [random.pick([0, 0, 0.3, 1]), random.pick([0, 0.5, 1])]
  const player = new Player(subject, { ...schedule, lateTimers })
  const { host, monitor } = player
  const matcher = new Matcher(player, random)
  const attempt = (step: Step, draws: readonly number[] = []): boolean => {
    if (monitor.violation !== null || obstacle(host, step, host.now) !== null) return false
    player.perform(step, host.now, draws)
    return true
  }
  const syncAll = (m: number, isDone = (): boolean => false): void => {
    for (let n = 0; n < MOST_SYNCS && !isDone() && attempt(stepOf('sync', m)); n++);
  }
  for (const m of host.members.keys()) if (random.chance(syncsAtStart)) syncAll(m)
  for (const [i, given] of schedule.steps.entries()) {
    const step = stepOf(given.kind, given.member, given)
    const member = host.members[step.member]
    if (step.kind === 'timer' && timerOf(member, step.text) === undefined) {
      const set = member.timers.filter(({ since }) => since >= 0)
      if (set.length > 0) step.text = random.pick(set).name
    }
    const timer = step.kind === 'timer' ? timerOf(member, step.text) : undefined
    const due = timer === undefined || timer.since < 0 ? 0 : earliest(member, timer)
    const gap = Math.ceil(stretch * (given.at - (schedule.steps[i - 1]?.at ?? 0)))
    const at = Math.max(due, host.now + (timer !== undefined && !lateTimers ? 0 : gap))
    if (!player.catchUp(at, 4 * schedule.steps.length + 100) || monitor.violation !== null) break
    host.now = Math.max(host.now, at)
    if (step.kind === 'receive') {
      syncAll(step.peer, () => matcher.candidates(given).length > 0)
      step.envelope = matcher.choose(given)
      if (step.envelope === null) continue
    }
    attempt(step, given.draws)
    if (random.chance(step.kind === 'sync' ? syncsAll : step.kind === 'restart' ? syncsAtStart : 0))
      syncAll(step.member)
  }
  const told = settle(host, monitor, schedule.loses)
  const story = { ...schedule, lateTimers, draws: host.draws, steps: host.steps.slice(0, told) }
  return { story, violation: monitor.violation, skipped: [], host }
}

const numbersIn = (text: string): string => String(text.match(/\d+/g))

/** Finds the messages that the steps of a schedule mean. */
class Matcher {
  readonly #player: Player
  readonly #random: RandomChoices
  /** The chance of another message than the most likely one. */
  readonly #mismatchChance: number
  /** The message that each step got, so that a repeated step gets it again. */
  readonly #chosen = new Map<string, Envelope>()
  /** Descriptions without numbers: those of the schedule, with those of today's protocol. */
  readonly #shapes = new Map<string, string>()

  constructor(player: Player, random: RandomChoices) {
    this.#player = player
    this.#random = random
    this.#mismatchChance = random.pick([0, 0.05, 0.2])
  }

  /** The messages on the link that have not arrived, and can be of the kind that the step names. */
  candidates({ peer = 0, member, text = '' }: ScheduleStep): Envelope[] {
    const { host } = this.#player
    const old = text.replace(/-?\d+/g, '')
    const waiting = this.#player.sentOn(peer, member).filter(({ deliveries }) => deliveries === 0)
    const shape = this.#shapes.get(old) ?? old
    const like = waiting.filter(one => shapeOf(host, one) === shape)
    if (like.length > 0) return like
    const taken = new Set(this.#shapes.values())
    return waiting.filter(one => !taken.has(shapeOf(host, one)))
  }

  choose(given: ScheduleStep): Envelope | null {
    const { host } = this.#player
    const { peer = 0, member, text = '', nth = 1 } = given
    const key = `${peer} ${member} ${nth} ${text}`
    if (this.#chosen.has(key)) return this.#chosen.get(key)!
    const random = this.#random
    const sent = this.#player.sentOn(peer, member)
    const fitting = this.candidates(given)
    const waiting = fitting.length > 0 ? fitting : sent.filter(({ deliveries }) => deliveries === 0)
    if (waiting.length === 0) return null
    const exact = sent.filter(one => host.describe(one) === text)[nth - 1]
    const numbered = waiting.filter(one => numbersIn(host.describe(one)) === numbersIn(text))
    const likely = numbered.length > 0 ? numbered : waiting
    const guess = random.chance(0.6) ? likely.at(-1)! : random.pick(likely)
    const chosen = random.chance(this.#mismatchChance) ? random.pick(waiting) : (exact ?? guess)
    this.#chosen.set(key, chosen)
    if (fitting.length > 0) this.#shapes.set(text.replace(/-?\d+/g, ''), shapeOf(host, chosen))
    return chosen
  }
}
