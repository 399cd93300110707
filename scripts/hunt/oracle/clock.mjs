/** A timer fires at its time `at`, and is off while that is Infinity. There are so few that a search finds the next. */
export class Clock {
  now = 0
  #timers = []

  timer(fire) {
    const timer = { at: Infinity, fire }
    this.#timers.push(timer)
    return timer
  }

  step() {
    let next = this.#timers[0]
    for (const timer of this.#timers) if (timer.at < next.at) next = timer
    this.now = next.at
    next.at = Infinity
    next.fire()
  }
}
