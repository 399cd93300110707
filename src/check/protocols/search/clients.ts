import type { Reply } from '../../../algorithms/protocols/index.js'
import type { Asked } from '../host/operation.js'
import { type Observation, stepOf } from '../host/step.js'
import { decidesOnce } from '../subject.js'
import { OperationSource } from './operations.js'
import type { Swarm } from './swarm.js'
import type { TimedHost } from './timed-host.js'

/** The share of requests that a protocol still gets if it seems to ignore them. It may take them in some rare state. */
const KEPT_REQUESTS = 0.1

/** The clients and the operator of one run. They prefer members that believe to lead, because some are mistaken. */
export class Clients {
  readonly #line: TimedHost
  readonly #swarm: Swarm
  readonly #deeds: (() => void)[] = []
  readonly #gap: number
  /** Mean time of a message. */
  readonly #latency: number
  readonly #reads: boolean
  readonly #readsAfterWrites: boolean
  /** Chance that a new leader is asked at once. */
  readonly #eager: number
  /** Members that one order adds or removes. Changes of a single member follow rules of their own. */
  readonly #mostChanged: number
  readonly #writes = new Set<number>()
  /** Null for the one register of a protocol without a workload. */
  readonly #source: OperationSource | null
  #values = 0

  constructor(line: TimedHost, swarm: Swarm, latency: number) {
    const { random, host } = line
    const { timeout, behaviour, opensSession, traits, properties, workload } = host.subject
    this.#source = workload && new OperationSource(workload, random)
    this.#line = line
    this.#swarm = swarm
    this.#latency = latency
    this.#gap = (timeout * random.pick([0.1, 0.25, 0.5, 1.5])) / (decidesOnce(host.subject) ? 10 : 1)
    this.#reads =
      (behaviour.answersReads || (behaviour.isStore && workload === null && properties.has('linearizable'))) &&
      // Where nothing is applied, only reads can show a bug.
      random.chance(swarm.aims && !behaviour.applies.includes(true) ? 1 : 0.6)
    const competes = swarm.aims && !traits.hasLeader
    // Without a leader, a read at every member would repair what a write has left undone.
    this.#readsAfterWrites = !competes || random.chance(0.25)
    this.#eager = random.pick([0, 0.5, 1])
    this.#mostChanged = random.pick([1, 4])
    const deeds = this.#deeds
    const write = (): void => this.#write(this.#target())
    deeds.push(write, write)
    if (random.chance(0.4)) deeds.push(() => this.#burst(this.#target()))
    if (this.#reads) deeds.push(() => this.#read(this.#target()))
    if (competes && this.#reads) deeds.push(() => this.#read(this.#target()))
    if (competes && random.chance(0.7)) deeds.push(...new Array(3).fill(() => this.#compete()))
    if (opensSession !== null && random.chance(0.35)) deeds.push(...[0, 1, 2].map(() => this.#sessionClient()))
    if (traits.orders.snapshot !== undefined && random.chance(0.2))
      deeds.push(() => line.offer(stepOf('snapshot', this.#target())))
    if (swarm.has('membership') && random.chance(0.5)) deeds.push(() => this.reconfigure(this.#target()))
  }

  /** The members that believe to lead. */
  leaders(): number[] {
    const found: number[] = []
    const { members } = this.#line.host
    for (let m = 0; m < members.length; m++) {
      const { status } = members[m]
      if (status?.leader === m || status?.serving) found.push(m)
    }
    return found
  }

  /** A member has just begun to lead or to serve, or has resumed. */
  sendEagerRequests(m: number): void {
    const { random } = this.#line
    if (this.#reads && random.chance(this.#eager)) this.#read(m)
    if (this.#swarm.has('membership') && random.chance(this.#eager)) this.reconfigure(m)
    if (random.chance(this.#eager)) this.#write(m)
  }

  /** One more request, at a moment that a race has chosen. */
  request(m: number, readChance = 0.5): void {
    if (this.#reads && this.#line.random.chance(readChance)) this.#read(m)
    else this.#write(m)
  }

  /** A stale read shows best right after a write, at another member that still believes to lead. */
  observed(observation: Observation): void {
    this.#source?.observed(observation)
    if (!this.#reads || !this.#readsAfterWrites || observation.kind === 'applied') return
    if (observation.kind === 'asked') {
      if (observation.what === 'write') this.#writes.add(observation.id)
    } else if (this.#writes.delete(observation.id) && (observation.reply as Reply | null)?.kind === 'done') {
      for (const m of this.leaders()) if (m !== observation.member) this.#line.after(0, () => this.#read(m))
    }
  }

  reconfigure(m: number): void {
    const { random, host } = this.#line
    const { traits, budget } = host.subject
    if (traits.orders.change === undefined) return
    const voters = new Set(host.votersAt(m))
    for (const other of random.shuffled(host.members.keys()).slice(0, 1 + random.below(this.#mostChanged))) {
      if (!voters.delete(other)) voters.add(other)
    }
    // Without disks, a smaller group would not survive the crashes that the budget allows.
    if (voters.size < (budget.keeps === 'nothing' ? 2 * budget.down + 1 : 1)) return
    if (this.#line.attempt(stepOf('members', m, { members: [...voters].sort((a, b) => a - b) })))
      this.#swarm.count('membership')
  }

  /** Begins the requests and orders that come at random times. */
  start(): void {
    const line = this.#line
    line.after(1 + line.random.exponential(this.#gap), () => {
      line.random.pick(this.#deeds)()
      this.start()
    })
  }

  #target(): number {
    const { random, host } = this.#line
    const leaders = this.leaders()
    return leaders.length === 0 || random.chance(0.2) ? random.below(host.members.length) : random.pick(leaders)
  }

  /** A Node program gets only the requests for which it has a function. */
  #isTaken(kind: 'write' | 'read', m: number): boolean {
    const { runtime, members } = this.#line.host
    return runtime === undefined || (members[m].state !== null && runtime.takes(members[m].state, kind))
  }

  #write(m: number): void {
    const { host, random } = this.#line
    if (host.subject.behaviour.ignoresRequests && !random.chance(KEPT_REQUESTS)) this.#swarm.sparedRequests += 1
    else if (this.#isTaken('write', m)) this.#line.offer(stepOf('write', m, this.#newWrite()))
  }

  #newWrite(): Asked {
    const value = ++this.#values
    return { value, operation: this.#source?.write(value) ?? null }
  }

  /** Requests that overlap, at several members. */
  #compete(): void {
    const line = this.#line
    const { random, host } = line
    const spread = this.#latency * random.pick([0.5, 2, 4])
    for (let count = 2 + random.below(3); count > 0; count--)
      line.after(random.exponential(spread), () => this.request(random.below(host.members.length)))
  }

  #burst(m: number): void {
    for (let count = 2 + this.#line.random.below(4); count > 0; count--) this.#write(m)
  }

  #read(m: number): void {
    if (this.#isTaken('read', m)) this.#line.offer(stepOf('read', m, { operation: this.#source?.read() }))
  }

  /** A client that opens a session and repeats its writes, sometimes also one whose answer it seems to have missed. */
  #sessionClient(): () => void {
    const line = this.#line
    const { sessions } = line.host
    let session = 0
    return () => {
      const known = sessions.get(session)
      if (known === undefined || known.client === null) {
        if (line.attempt(stepOf('open-session', this.#target(), { session: sessions.size + 1 })))
          session = sessions.size
        return
      }
      const repeats = !known.answered || (known.value > 0 && line.random.chance(0.3))
      const m = this.#target()
      const { value, operation } = (repeats && line.host.values.get(known.value)) || this.#newWrite()
      line.attempt(stepOf('write', m, { value, operation: operation && { ...operation, client: 0 }, session }))
    }
  }
}
