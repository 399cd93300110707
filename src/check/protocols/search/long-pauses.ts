/**
 * Much code has no timer for its long timeout. It keeps a timestamp, compares that with the clock, and polls. The other
 * faults take their lengths from timers, so they never outlast it. Time costs no steps while every member is paused, so
 * the search can let hours pass without knowing the timeout.
 */
import { formatDuration, MINUTE, SECOND } from '../../../base/units/index.js'
import { type Step, stepOf } from '../host/step.js'
import { AWAITED_CLOCK, PAUSED_LONG, READ_CLOCK } from '../properties/exercise.js'
import type { Subject } from '../subject.js'
import { LONGEST_FAULT } from './nemesis.js'
import type { Swarm } from './swarm.js'
import type { TimedHost } from './timed-host.js'

/** It outlasts an hour on a clock that is 20% slow. */
export const LONGEST_PAUSE = 80 * MINUTE
/** The shorter ones let one timeout expire, and not a longer one beside it. */
const LENGTHS = [90 * SECOND, 15 * MINUTE, LONGEST_PAUSE]
const MOST_IN_RUN = 3
/** The probability that a step which reads a clock is followed by a long pause. A run draws one of these. */
const CHANCES = [0.03, 0.15, 0.5]
/** One member resumes so many waits after the others, which can meanwhile take over what it held. */
const LAGS = [1.5, 3, 6]

/** A quarter of the runs, of those with odd numbers too: guided search continues earlier runs in the even ones. */
export const hasLongPauses = ({ module, faults }: Subject, run: number): boolean =>
  module !== null && faults.has('pause') && [1, 6].includes(run % 8)

/** It draws nothing until a clock is read, so the runs of other modules do not change. */
export class LongPauses {
  /** A bit of `PAUSED_LONG` for each length that was used. */
  events = 0
  readonly #line: TimedHost
  readonly #swarm: Swarm
  #chance: number | undefined
  #left = MOST_IN_RUN
  #isPlanned = false

  constructor(line: TimedHost, swarm: Swarm) {
    this.#line = line
    this.#swarm = swarm
  }

  stepped({ index }: Step): void {
    const { host, random } = this.#line
    if (host.lastTimestamp !== index || this.#left === 0 || this.#isPlanned) return
    if (!random.chance((this.#chance ??= random.pick(CHANCES)))) return
    this.#isPlanned = true
    // At once, it separates a test of the clock from what follows. Later, it strikes the work that the test allowed.
    this.#line.after(random.chance(0.5) ? 0 : random.exponential(host.subject.timeout / 2), () => this.#pause())
  }

  #pause(): void {
    const line = this.#line
    const { host, random } = line
    const which = random.below(LENGTHS.length)
    const paused = line.pauseAll(LENGTHS[which])
    if (paused !== null) {
      this.#left--
      this.#swarm.count('pause')
      this.events |= PAUSED_LONG << which
      const [last, ...others] = random.shuffled(paused)
      line.after(host.subject.timeout * random.pick(LAGS), () => line.attempt(stepOf('resume', last)))
      for (const m of others) line.attempt(stepOf('resume', m))
    }
    this.#isPlanned = false
  }
}

/** What a search without a finding has shown about timeouts that are timestamps; nothing if no clock was read. */
export function notesOnTimestamps(subject: Subject, events: number): string[] {
  if ((events & READ_CLOCK) === 0) return []
  const longest = LENGTHS.findLast((_, which) => events & (PAUSED_LONG << which))
  const usual = LONGEST_FAULT * subject.longestWait
  const lasted = `the module reads a clock, and faults lasted up to ${formatDuration(Math.max(longest ?? 0, usual))}`
  const remedy = subject.faults.has('pause') || subject.budget.pauses === false ? '' : ', or select the fault `pause`'
  return [
    `${lasted}; if a timestamp holds a longer timeout, state that in the trait \`waits\`${remedy}`,
    ...(events & AWAITED_CLOCK ? ['some runs recovered only after a timestamp had expired, which may take hours'] : []),
  ]
}
