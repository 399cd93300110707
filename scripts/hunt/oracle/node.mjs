import { distributionOf, exponential, hoursOf, shareOf } from './values.mjs'

/** A machine. It ages only while it is up, and more slowly while it is a dormant standby. */
export class Node {
  isUp = true
  downSince = -Infinity
  /** The number of faults and failed domains that keep it down. */
  holds = 0
  /** Whether its coming failure has been announced. */
  isWarned = false
  isFalselyWarned = false
  /** How fast it is to age from now on. Services lower this for a dormant standby. */
  nextSpeed = 0
  #speed = 0
  #agedUntil = 0
  #life = 0
  #willWarn = false
  #repair = null
  #shock = null

  constructor({ clock, random, crewOf }, group, stock) {
    Object.assign(this, { clock, random, stock, crew: crewOf(group.crew), mtbf: hoursOf(group.mtbf) })
    this.work = distributionOf(group.mttr, 'exponential', random)
    this.bootTime = group.boot === undefined ? null : distributionOf(group.boot, 'constant', random)
    this.warnedShare = shareOf(group.warning?.share, 0)
    this.lead = hoursOf(group.warning?.lead)
    this.failure = clock.timer(() => this.#fail())
    this.warning = clock.timer(() => (this.isWarned = true))
    this.booted = clock.timer(() => {})
    this.repaired = clock.timer(() => {
      this.crew.release(this.#repair)
      this.#repair = null
      this.#renew()
      this.powerOn()
    })
    this.recovered = clock.timer(() => {
      this.#shock.crew.release(this.#shock)
      this.#shock = null
      this.powerOn()
    })
    if (group.warning?.['false-every']) this.#warnFalsely(hoursOf(group.warning['false-every']))
    this.#renew()
  }

  #renew() {
    this.#life = exponential(this.mtbf, this.random)
    this.#willWarn = this.random() < this.warnedShare
    this.isWarned = false
  }

  #fail() {
    const job = { since: this.clock.now, work: this.work, timer: this.repaired }
    this.#repair = job
    if (this.stock) this.stock.take(() => this.crew.ask(job))
    else this.crew.ask(job)
  }

  #warnFalsely(every) {
    const { clock, random } = this
    const end = clock.timer(() => (this.isFalselyWarned = false))
    const alarm = clock.timer(() => {
      alarm.at = clock.now + exponential(every, random)
      if (!this.isUp) return
      this.isFalselyWarned = true
      end.at = clock.now + this.lead
    })
    alarm.at = exponential(every, random)
  }

  /** A shock spares a broken node. A second shock starts the recovery again, unless a crew has it in hand. */
  shock(crew, work, isByCrew) {
    if (this.#repair !== null || (this.#shock !== null && isByCrew)) return
    this.#shock = { since: this.clock.now, work, timer: this.recovered, crew }
    crew.ask(this.#shock)
  }

  get #isOff() {
    return this.#repair !== null || this.#shock !== null || this.holds > 0
  }

  powerOn() {
    if (!this.#isOff && this.bootTime !== null) this.booted.at = this.clock.now + this.bootTime()
  }

  settle() {
    const isUp = !this.#isOff && this.booted.at === Infinity
    if (this.isUp && !isUp) this.downSince = this.clock.now
    this.isUp = isUp
    this.nextSpeed = Number(isUp)
  }

  age() {
    if (this.nextSpeed === this.#speed) return
    const { now } = this.clock
    this.#life -= (now - this.#agedUntil) * this.#speed
    this.#agedUntil = now
    this.#speed = this.nextSpeed
    const left = this.#speed === 0 ? Infinity : this.#life / this.#speed
    this.failure.at = now + left
    this.warning.at = this.#willWarn && !this.isWarned ? now + Math.max(0, left - this.lead) : Infinity
  }
}
