import { timerOf } from '../host/member.js'
import { ARM_KILL, KILL, RESET, RESTART } from '../host/runtime.js'
import { type Envelope, stepOf } from '../host/step.js'
import type { Swarm } from './swarm.js'
import type { TimedHost } from './timed-host.js'

// A list holds the values from which a run draws one, each with the same probability.

/** The probability that a crash ends only the process, and leaves its machine running. */
const KILL_CHANCES = [0, 0.3, 0.5, 1]
/** The probability that such a kill waits for a synchronous call, if the program has used its disk. */
const WITHIN_STEP_CHANCE = 0.4
/** The probability that a connection of a member is reset while a message is on its way to it. */
const RESET_CHANCES = [0, 0.02, 0.1, 0.3]
/** Each such reset multiplies that probability by this factor, so that the retries get through. */
const RESET_DECAY = 0.7

/** The faults that only a Node program has: a process is killed, and a connection is reset. */
export class ProcessFaults {
  readonly #line: TimedHost
  readonly #swarm: Swarm
  readonly #killChance: number
  #resetChance: number

  constructor(line: TimedHost, swarm: Swarm) {
    this.#line = line
    this.#swarm = swarm
    this.#killChance = line.random.pick(KILL_CHANCES)
    this.#resetChance = swarm.has('reset') ? line.random.pick(RESET_CHANCES) : 0
  }

  /** Decides whether a crash of `downtime` is only that of the process, and if so kills it. */
  killsInstead(m: number, downtime: number): boolean {
    const line = this.#line
    if (!line.random.chance(this.#killChance)) return false
    const isWithinStep = line.host.usesDisk && line.random.chance(WITHIN_STEP_CHANCE)
    if (isWithinStep && line.attempt(stepOf('timer', m, { text: ARM_KILL }))) return true
    if (!line.attempt(stepOf('timer', m, { text: KILL }))) return false
    this.#swarm.count('crash')
    const timer = timerOf(line.host.members[m], RESTART)
    // A step that breaks the contract may end before it has set the timer.
    if (timer === undefined) return true
    timer.drawn = downtime
    line.host.arm(m, timer)
    return true
  }

  reset(m: number): void {
    if (this.#line.attempt(stepOf('timer', m, { text: RESET }))) this.#swarm.count('reset')
  }

  /** Random times seldom hit the moment between the work of a server and the arrival of its answer. */
  sent({ from, to }: Envelope): void {
    if (from === to || !this.#line.random.chance(this.#resetChance)) return
    this.#resetChance *= RESET_DECAY
    this.#line.after(0, () => this.reset(to))
  }
}
