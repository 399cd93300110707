import { distributionOf, exponential, hoursOf, shareOf, weeklyHoursOf } from './values.mjs'

/** A fault that crashes nodes or fails a share of a service's requests. A zone is a fault that crashes its nodes. */
export class Fault {
  #job = null

  constructor({ clock, random, crewOf }, written, nodes) {
    Object.assign(this, { clock, random, written, nodes, crew: crewOf(written.crew) })
    this.work = distributionOf(written.for, 'constant', random)
    this.hours = weeklyHoursOf(written.hours)
    this.period = hoursOf(written.every ?? written.mtbf)
    this.probability = shareOf(written.probability, 1)
    this.failedShare = shareOf(written.errors?.share, 0)
    this.start = clock.timer(() => this.#begin())
    this.end = clock.timer(() => this.#finish())
    if (written.at === undefined) this.#schedule()
    else this.start.at = hoursOf(written.at)
  }

  get isOn() {
    return this.#job !== null
  }

  #schedule() {
    let time = this.clock.now
    // With `hours`, the fault keeps its mean rate, so it is denser within them.
    if (this.written.at !== undefined) time += this.period
    else
      do time += exponential(this.period * this.hours.share, this.random)
      while (this.hours.next(time) > time)
    this.start.at = time
  }

  #begin() {
    const { at, hits } = this.written
    const happens = this.random() < this.probability
    // Otherwise the time to the next fault counts from the end of this one.
    if (at !== undefined || hits !== undefined || !happens) this.#schedule()
    if (!happens || this.isOn) return
    if (hits !== undefined) return this.#strike(hits)
    for (const node of this.nodes) node.holds++
    this.#job = { since: this.clock.now, work: this.work, timer: this.end }
    this.crew.ask(this.#job)
  }

  /** `hits` is a number of nodes, or the chance of each. Every node recovers by itself. */
  #strike(hits) {
    let wanted = hits
    for (const [i, node] of this.nodes.entries()) {
      const chance = typeof hits === 'number' ? wanted / (this.nodes.length - i) : shareOf(hits)
      if (this.random() >= chance) continue
      if (typeof hits === 'number') wanted--
      node.shock(this.crew, this.work, this.written.crew !== undefined)
    }
  }

  #finish() {
    this.crew.release(this.#job)
    this.#job = null
    for (const node of this.nodes) {
      node.holds--
      node.powerOn()
    }
    if (this.written.at === undefined) this.#schedule()
  }
}
