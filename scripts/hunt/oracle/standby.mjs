import { hoursOf, shareOf } from './values.mjs'

const isWarned = member => member.isWarned === true || member.isFalselyWarned === true

/**
 * One of the members serves. After its failure the states are `detecting`, perhaps `waiting` for a person, and
 * `promoting`; the state is `empty` while no member is up. Members are nodes, or services if `isNested`.
 */
export class Standby {
  state = 'serving'
  /** Whether the active member failed before its promotion had ended. */
  #wasPromoting = false
  #job = null

  constructor({ clock, random, crewOf }, written, members, isNested) {
    Object.assign(this, { clock, random, members, isNested, active: members[0], crew: crewOf(written.crew) })
    this.heartbeat = hoursOf(written.heartbeat ?? '1s')
    this.timeout = hoursOf(written.detector.timeout)
    this.promotion = hoursOf(written.promotion)
    this.handOver = hoursOf(written['hand-over'] ?? written.promotion)
    this.manual = hoursOf(written.manual)
    this.manualShare = shareOf(written.fails, written.manual === undefined ? 0 : 1)
    this.dormancy = shareOf(written.dormancy, 1)
    this.timer = clock.timer(() => this.#advance())
  }

  get #heir() {
    return this.members.find(member => member.isUp)
  }

  #promote(member, wait) {
    this.active = member
    this.state = 'promoting'
    this.timer.at = this.clock.now + wait
  }

  #dismiss() {
    this.crew.release(this.#job)
    this.timer.at = Infinity
  }

  /** The active member is back before another took over. A service goes on at once, and a node is promoted again. */
  #resume() {
    if (!this.isNested || this.#wasPromoting) return this.#promote(this.active, this.promotion)
    this.state = 'serving'
    this.timer.at = Infinity
  }

  #advance() {
    if (this.state === 'promoting') {
      this.state = 'serving'
      this.#wasPromoting = false
    } else if (this.state === 'waiting') {
      this.#dismiss()
      this.#promote(this.#heir, this.promotion)
    } else if (this.#heir === undefined) this.state = 'empty'
    else if (this.random() >= this.manualShare) this.#promote(this.#heir, this.promotion)
    else {
      this.state = 'waiting'
      this.#job = { since: this.clock.now, work: () => this.manual, timer: this.timer }
      this.crew.ask(this.#job)
    }
  }

  settle() {
    const { state, active } = this
    if (state === 'serving' || state === 'promoting') {
      if (!active.isUp) this.#suspect()
      else if (state === 'serving' && isWarned(active)) this.#handOver()
    } else if (state === 'detecting') {
      if (active.isUp) this.#resume()
    } else if (state === 'waiting') {
      if (!active.isUp && this.#heir !== undefined) return
      this.#dismiss()
      if (active.isUp) this.#resume()
      else this.state = 'empty'
    } else if (this.isNested && active.isUp) this.#resume()
    // A node that has just started must first miss the heartbeats of the others.
    else if (this.#heir !== undefined) this.#promote(this.#heir, this.promotion + (this.isNested ? 0 : this.timeout))
  }

  /** The timeout counts from the last heartbeat, which was sent at a uniform time before the failure. */
  #suspect() {
    this.#wasPromoting = this.state === 'promoting'
    this.state = 'detecting'
    this.timer.at = this.clock.now + this.timeout - this.random() * this.heartbeat
  }

  #handOver() {
    const heir = this.members.find(member => member.isUp && !isWarned(member))
    if (heir !== undefined) this.#promote(heir, this.handOver)
  }
}
