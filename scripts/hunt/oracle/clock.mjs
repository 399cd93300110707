/** A timer fires at its time `at`, and is off while that is Infinity. There are so few that a search finds the next. */
export class Clock {
  now = 0
  #timers = []

  timer(fire) {
    const timer = { at: Infinity, fire }
    this.#timers.push(timer)
    return timer
  }

  /** Goes on to the next timer, but not beyond `end`. */
  step(end) {
    let next = this.#timers[0]
    for (const timer of this.#timers) if (timer.at < next.at) next = timer
    this.now = Math.min(next.at, end)
    if (next.at > end) return
    next.at = Infinity
    next.fire()
  }
}
