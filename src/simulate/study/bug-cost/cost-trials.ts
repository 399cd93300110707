import { mean } from '../../../base/distributions/index.js'
import type { TrialDowntime } from '../../../base/statistics/index.js'
import { SECOND } from '../../../base/units/index.js'
import type { UnknownCost } from '../../../results/index.js'
import { hasLeader, type Scenario } from '../../../scenario/index.js'
import {
  compileWithMessages,
  type HostedService,
  hasFault,
  nextChange,
  type Plan,
  runToVisit,
  servingMembers,
  startWorld,
  summarise,
  visit,
  type World,
} from '../../cluster/index.js'
import { aroundTheClock } from '../../tallies/index.js'
import { type ObservedProtocol, observed } from './observed.js'
import { WriteBook } from './write-book.js'
import { writeTimes } from './write-times.js'

export interface CostTrial extends TrialDowntime {
  readonly kind: 'finished'
  readonly dual: number
  readonly checked: number
  readonly lost: number
  /** The source of each fault that began. */
  readonly struck: readonly number[]
  readonly served: boolean
  readonly unrecovered: boolean
}

export type Stopped = Extract<UnknownCost, { readonly trial: number }>

/** Work that is not an event, counted in events of about the same processor time. */
const cost = { node: 200, change: 50, write: 5 }

/** Runs trials of one protocol with a sample of writes, and counts their work. */
export class CostTrials {
  /** Work of the last trial, in events. */
  work = 0
  readonly #scenario: Scenario
  readonly #s: number
  readonly #of: Stopped['of']
  readonly #rate: number
  readonly #sync: number
  #plan: Plan | null = null
  #world: World | null = null
  #book = new WriteBook(() => false)
  #limit = 0

  /** @param rate writes a second; 0 for none */
  constructor(scenario: Scenario, s: number, protocol: ObservedProtocol, of: Stopped['of'], rate: number) {
    const hosted: HostedService = { ...scenario.services[s], substitute: observed(protocol, () => this.#book) }
    this.#scenario = { ...scenario, services: scenario.services.with(s, hosted) }
    this.#s = s
    this.#of = of
    this.#rate = rate
    this.#sync = Math.max(0, ...hosted.members.map(n => mean(scenario.nodes[n].disk.sync)).filter(Number.isFinite))
  }

  /** Compiling calls the protocol, so the first trial does it and catches its errors. */
  get plan(): Plan {
    this.#plan ??= compileWithMessages(this.#scenario)
    return this.#plan
  }

  /** The sources of faults that affect the service. */
  get sources(): readonly number[] {
    return this.plan.groups[this.plan.groupOfService[this.#s]].sources
  }

  get noLeap(): string {
    const { scenario, groups, groupOfService } = this.plan
    return scenario.fidelity === 'full' ? 'the scenario has `fidelity: full`' : groups[groupOfService[this.#s]].why
  }

  get ignoresWrites(): boolean {
    return this.#book.ignored
  }

  /** Runs a trial until its end, an error, or `limit` of work. */
  run(trial: number, limit: number): CostTrial | Stopped {
    const { seed, warmup, nodes, services } = this.#scenario
    const isLed = hasLeader(services[this.#s])
    const stop = () => ({ of: this.#of, trial, at: (this.#world?.now ?? 0) - warmup })
    this.work = cost.node * nodes.length
    this.#limit = limit
    this.#world = null
    this.#book = new WriteBook(member => !isLed || this.#world?.state.services[this.#s].leader === member)
    try {
      const world = startWorld(this.plan, seed, trial)
      this.#world = world
      const struck = this.#play(world)
      if (struck !== null) return this.#finished(world, struck)
      const { up, dualSince, dualUntil } = world.state.services[this.#s]
      const condition = dualSince >= 0 && dualUntil > world.now ? 'two-at-once' : up ? 'up' : 'down'
      return { kind: 'unfinished', ...stop(), condition, noLeap: this.noLeap }
    } catch (error) {
      return { kind: 'error', ...stop(), message: error instanceof Error ? error.message : String(error) }
    }
  }

  /** Goes from change to change. Returns the sources of the faults that began, or null at the limit. */
  #play(world: World): number[] | null {
    const { from, to } = world.plan
    const struck: number[] = []
    const began = world.state.sources.map(({ since }) => since)
    if (!this.#runTo(world, from)) return null
    for (;;) {
      for (const source of this.sources) {
        const { since } = world.state.sources[source]
        if (since !== began[source]) struck.push(source)
        began[source] = since
      }
      if (world.now >= to) return struck
      const change = Math.ceil(nextChange(world, this.#s))
      // The end of an order in progress is not known in advance.
      const next = Math.min(to, change > world.now ? change : world.now + SECOND)
      this.work += cost.change
      if (!this.#writeUntil(world, next) || !this.#runTo(world, next)) return null
    }
  }

  #writeUntil(world: World, next: number): boolean {
    if (this.#rate === 0) return true
    const stream = world.streams.of('sampled-writes')
    for (const { at, weight } of writeTimes(world.now, next, this.#rate, this.#sync, stream)) {
      if (!this.#runTo(world, at)) return false
      const members = servingMembers(world, this.#s)
      // The draw is made without a member too, so that both protocols get the same times.
      const member = members[Math.floor(stream.unit() * members.length)]
      if (member !== undefined) visit(world, this.#s, member, this.#book.request(weight))
      this.work += cost.write
    }
    return true
  }

  #runTo(world: World, time: number): boolean {
    const before = world.sim.dispatched
    const reached = runToVisit(world, time, Math.max(0, Math.floor(this.#limit - this.work)))
    this.work += world.sim.dispatched - before
    return reached
  }

  #finished(world: World, struck: readonly number[]): CostTrial {
    const { plan, state } = world
    const { up, everUp: served, disturbedAt } = state.services[this.#s]
    const repaired =
      this.sources.every(source => !hasFault(state.sources[source])) &&
      plan.scenario.services[this.#s].members.every(n => state.nodes[n].running)
    const unrecovered = !up && repaired && plan.to - disturbedAt > Math.max(plan.from, plan.settle[this.#s])
    const service = summarise(world).services[this.#s]
    const { measured, ...all } = aroundTheClock(service)
    // A group starts once in its life, and not once in each trial.
    const [first] = service.records
    const isStart = served && first?.start === 0 && first.charges.every(({ cause }) => cause >= plan.sources.length)
    const downtime = all.downtime - (isStart ? Math.min(all.downtime, first.length) : 0)
    const outages = Math.max(0, all.outages - Number(isStart))
    const { dual } = service
    return { kind: 'finished', downtime, measured, outages, dual, ...this.#book.tally(), struck, served, unrecovered }
  }
}
