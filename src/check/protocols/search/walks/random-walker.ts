import type { Member } from '../../host/member.js'
import type { Envelope } from '../../host/step.js'
import type { Moves } from './moves.js'
import type { Walker } from './walker.js'

// A list holds the values from which a walk draws one, each with the same probability.

/** The moves that a walk tries for each member. About half of them are possible. */
const TRIES = 700
/** The weights of the moves. */
const WEIGHTS = {
  deliver: [50],
  sync: [30],
  lose: [3, 6],
  repeat: [3, 6],
  timer: [5, 8, 12],
  request: [4, 8],
  isolate: [0, 1, 1],
  restart: [1, 3, 4],
}
type Move = keyof typeof WEIGHTS
/** The probability that a walk delays syncs, and that it then completes one for which no output waits. */
const SLOW_DISK_CHANCE = 0.8
const UNHELD_SYNC_CHANCES = [0.02, 0.02, 0.02, 1]
/** The probability that no member is isolated next. */
const HEAL_CHANCE = 0.2
const READ_CHANCE = 0.3

const isIdle = ({ storage, timers }: Member): boolean =>
  storage.unsynced.length === 0 && timers.every(({ since }) => since < 0)

/**
 * Schedules a random walk, in which any message, sync, timer, request or restart can come next. It keeps no account of
 * where it has been, so it takes several times as many steps a second as a timed run.
 */
export class RandomWalker implements Walker {
  readonly delaysSyncs: boolean
  readonly #moves: Moves
  readonly #inFlight: Envelope[] = []
  readonly #unheldSyncChance: number
  /** The member whose messages are lost; -1 for none. */
  #isolated = -1

  constructor(moves: Moves) {
    const { host, random } = moves
    this.#moves = moves
    this.delaysSyncs = host.subject.faults.has('disk-stall') && random.chance(SLOW_DISK_CHANCE)
    this.#unheldSyncChance = random.pick(UNHELD_SYNC_CHANCES)
  }

  sent(envelope: Envelope): void {
    this.#inFlight.push(envelope)
  }

  walk(): void {
    const moves = this.#moves
    const { host, random } = moves
    const { members, judge } = host
    const weighted = this.#drawWeights()
    for (let left = members.length * TRIES; left > 0 && judge.violation === null; left--) {
      if (moves.takePromptStep()) continue
      if (this.#inFlight.length === 0 && members.every(isIdle) && host.subject.behaviour.ignoresRequests) return
      // Steps differ in their time, because a module may order them by its clock.
      host.now += 1
      this.#try(random.pick(weighted))
    }
  }

  /** The moves that the selected faults allow, each as often as its weight. */
  #drawWeights(): Move[] {
    const { host, random } = this.#moves
    const { faults, behaviour } = host.subject
    const barred: Partial<Record<Move, boolean>> = {
      sync: !this.delaysSyncs,
      repeat: !faults.has('duplicate'),
      request: behaviour.ignoresRequests,
      restart: !faults.has('crash'),
    }
    const weighted: Move[] = []
    for (const move of Object.keys(WEIGHTS) as Move[])
      for (let count = barred[move] ? 0 : random.pick(WEIGHTS[move]); count > 0; count--) weighted.push(move)
    return weighted
  }

  #try(move: Move): void {
    const moves = this.#moves
    const { host, random } = moves
    if (move === 'deliver' || move === 'lose') return this.#takeMessage(move === 'deliver')
    if (move === 'repeat') return this.#repeatMessage()
    const m = random.below(host.members.length)
    if (move === 'sync') this.#sync(m)
    else if (move === 'timer') moves.fireTimer(m)
    else if (move === 'request') moves.clients.request(m, READ_CHANCE)
    else if (move === 'restart') moves.restart(m)
    else this.#isolated = random.chance(HEAL_CHANCE) ? -1 : m
  }

  /** Without `loss`, a message that is dropped here arrives when the faults have ended. */
  #takeMessage(arrives: boolean): void {
    const inFlight = this.#inFlight
    if (inFlight.length === 0) return
    const place = this.#moves.random.below(inFlight.length)
    const envelope = inFlight[place]
    inFlight[place] = inFlight[inFlight.length - 1]
    inFlight.pop()
    if (arrives && envelope.from !== this.#isolated && envelope.to !== this.#isolated) this.#moves.deliver(envelope)
  }

  #repeatMessage(): void {
    const { host, random } = this.#moves
    const among = this.#inFlight.length > 0 && random.chance(0.5) ? this.#inFlight : host.envelopes
    const envelope = among.length > 0 ? random.pick(among) : null
    if (envelope !== null && envelope.from !== envelope.to) this.#moves.deliver(envelope)
  }

  /** A write for which nothing waits may stay unsynced for long, so that a crash loses it after others have acted on it. */
  #sync(m: number): void {
    const { host, random } = this.#moves
    const { storage } = host.members[m]
    if (storage.unsynced.length > 0 && (storage.held !== null || random.chance(this.#unheldSyncChance)))
      this.#moves.sync(m)
  }
}
