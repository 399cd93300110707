// A job has the time `since` which it waits, a function `work` that draws its length, and a `timer` for its end.
import { hoursOf, weeklyHoursOf } from './values.mjs'

/** People who begin jobs in their hours, the oldest first. A job that has begun goes on outside the hours. */
export class Crew {
  #waiting = []

  constructor(clock, { count = 1, hours, response }) {
    Object.assign(this, { clock, idle: count, hours: weeklyHoursOf(hours), response: hoursOf(response) })
    this.opening = clock.timer(() => {})
  }

  ask(job) {
    this.#waiting.splice(this.#waiting.findLastIndex(other => other.since <= job.since) + 1, 0, job)
  }

  /** The job is done, or is no longer needed. */
  release(job) {
    const place = this.#waiting.indexOf(job)
    if (place < 0) this.idle++
    else this.#waiting.splice(place, 1)
  }

  dispatch() {
    const { now } = this.clock
    while (this.idle > 0 && this.#waiting.length > 0) {
      const start = this.hours.next(now)
      if (start > now) {
        this.opening.at = start
        return
      }
      const job = this.#waiting.shift()
      this.idle--
      job.timer.at = now + this.response + job.work()
    }
  }
}

/** Stands for a crew where a job waits for nobody. */
export const withoutCrew = clock => ({
  ask(job) {
    job.timer.at = clock.now + job.work()
  },
  release() {},
})

/** Spare parts. Each failure orders one, which comes after a fixed time. */
export class Stock {
  #orders = []
  #waiting = []

  constructor(clock, { count, restock }) {
    Object.assign(this, { clock, count, restock: hoursOf(restock) })
    this.delivery = clock.timer(() => {
      this.#orders.shift()
      this.delivery.at = this.#orders[0] ?? Infinity
      if (this.#waiting.length > 0) this.#waiting.shift()()
      else this.count++
    })
  }

  take(whenThere) {
    this.#orders.push(this.clock.now + this.restock)
    this.delivery.at = this.#orders[0]
    if (this.count === 0) return void this.#waiting.push(whenThere)
    this.count--
    whenThere()
  }
}
