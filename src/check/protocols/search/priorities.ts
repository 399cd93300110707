import type { RandomChoices } from './random-choices.js'

/**
 * Probabilistic concurrency testing (Burckhardt et al. 2010). Threads get random priorities, and the highest one with
 * work runs. At `depth - 1` random steps the running thread drops below all first priorities. With n threads and k
 * steps, a run finds a bug that needs `depth` orderings with a probability of at least 1 / (n k^(depth - 1)).
 *
 * The passing of time is one more thread, which starts lowest. A thread that drops below it is delayed beyond time-outs.
 */
export class Priorities {
  readonly #queues: (() => void)[][]
  readonly #priorities: number[]
  /** The step at which the running thread gets the priority of this index. */
  readonly #changes: number[]
  #steps = 0

  constructor(random: RandomChoices, threads: number, steps: number, depth: number) {
    this.#queues = Array.from({ length: threads }, () => [])
    this.#priorities = [...random.shuffled(this.#queues.keys()).map(rank => depth + 1 + rank), depth]
    this.#changes = Array.from({ length: depth - 1 }, () => 1 + random.below(steps))
  }

  add(thread: number, act: () => void): void {
    this.#queues[thread].push(act)
  }

  /** Runs one step. `passTime` is null while time must not pass before other work. Returns false if no thread has work. */
  step(passTime: (() => void) | null): boolean {
    const queues = this.#queues
    const priorities = this.#priorities
    let best = passTime === null ? -1 : queues.length
    for (let thread = 0; thread < queues.length; thread++) {
      if (queues[thread].length > 0 && (best < 0 || priorities[thread] > priorities[best])) best = thread
    }
    if (best < 0) return false
    const act = best === queues.length ? passTime! : queues[best].shift()!
    act()
    const change = this.#changes.indexOf(++this.#steps)
    if (change >= 0) priorities[best] = change
    return true
  }
}
