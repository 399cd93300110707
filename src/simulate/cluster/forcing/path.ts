/** A world that is watched from outside: the ages of its fault sources, and whether anything is still to be repaired. */
import { hazard, survival, survivalQuantile } from '../../../base/distributions/index.js'
import { lifeLeft, speedOf } from '../faults/ageing.js'
import { failingShare } from '../services/partial-outages.js'
import { BOOT, DELIVERY, FAULTS_FIRST, STEP, STRIKE } from '../world/events.js'
import type { SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { bootsLeft } from './pending.js'
import type { ForcingPlan } from './plan.js'

export class Path {
  readonly world: World
  readonly forcing: ForcingPlan
  /** The sources that have a fault, or nodes that boot after one. */
  active: SourceIndex[] = []
  /** True from a fault until all is repaired and has settled. Such periods belong to side runs. */
  isBusy = false
  /** True from `strike` until its fault has begun. */
  isStriking = false
  /** What watching it has cost, in events. */
  work = 0
  /** The whole length of the current lifetime of each source. */
  readonly #lives: number[]
  /** When the current period settles, once all is repaired; otherwise -1. */
  #settlesAt = -1
  /** Whether the current `advance` has come to a fault, a step of a repair, a boot or a delivery. */
  #hasChanged = false
  #isInterrupted = false

  /** @param lives those of the path that `world` is a copy of; absent at the start of measuring */
  constructor(world: World, forcing: ForcingPlan, lives?: readonly number[]) {
    this.world = world
    this.forcing = forcing
    this.#lives = lives?.slice() ?? firstLives(world, forcing)
    world.observers.push(kind => this.#note(kind))
    if (lives !== undefined) return
    this.active = [...forcing.forced]
    this.isBusy = this.#hasWork()
  }

  get lives(): readonly number[] {
    return this.#lives
  }

  /** Ends the current `advance` after this event. */
  interrupt(): void {
    this.#isInterrupted = true
  }

  /**
   * Runs until `time`, or until something changes that concerns the top event. Returns whether a fault or a repair has
   * changed. No group skips its heartbeats beyond such a change, or beyond `time`.
   */
  advance(time: number): boolean {
    const { world } = this
    const until = this.#settlesAt > world.now ? Math.min(time, this.#settlesAt) : time
    const hasHeartbeats = world.plan.processes.length > 0 || world.plan.watches.length > 0
    const visit = hasHeartbeats ? Math.min(until, this.#nextChange()) : until
    world.tools.nextVisit = visit
    const service = world.state.services[this.forcing.topEvent.service]
    const { charges, partial } = service
    const speeds = world.state.ageingSpeeds?.slice()
    this.#hasChanged = this.#isInterrupted = false
    const hasChanged = (): boolean =>
      this.#hasChanged ||
      this.#isInterrupted ||
      service.charges !== charges ||
      service.partial !== partial ||
      speeds?.some((speed, n) => speed !== world.state.ageingSpeeds![n]) === true
    world.run(visit, undefined, hasChanged)
    this.work += 6 + 2 * this.active.length + Math.ceil(this.forcing.forced.length / 8) + this.forcing.classes.length
    this.#settle()
    return this.#hasChanged
  }

  /** The rate at which a source fails now. */
  hazardOf(s: SourceIndex): number {
    const { world } = this
    if (world.state.sources[s].stage !== 'ageing') return 0
    const age = Math.max(1, this.#lives[s] - lifeLeft(world, s))
    return speedOf(world, s) * hazard(world.plan.sources[s].lifetime!, age)
  }

  /** Ends the lifetime of a source that is ageing. Its fault begins in the next `advance`. */
  strike(s: SourceIndex): void {
    const { world } = this
    const state = world.state.sources[s]
    if (state.handle >= 0) world.sim.cancel(state.handle)
    state.due = world.now
    state.handle = world.scheduleWithin(world.now, STRIKE, s, FAULTS_FIRST)
    this.isBusy = this.isStriking = true
  }

  #note(kind: number): void {
    if (kind === BOOT || kind === DELIVERY) this.#hasChanged = true
    const { world } = this
    const s = world.currentSource
    if ((kind !== STRIKE && kind !== STEP) || this.forcing.classOf[s] < 0) return
    this.#hasChanged = this.isBusy = true
    this.isStriking = false
    this.#settlesAt = -1
    if (!this.active.includes(s)) this.active.push(s)
    if (world.state.sources[s].stage !== 'repairing') this.#lives[s] = lifeLeft(world, s)
  }

  #settle(): void {
    const { world, forcing } = this
    if (!this.isBusy || this.isStriking || this.#hasWork()) return
    if (this.#settlesAt < 0) this.#settlesAt = world.now + forcing.aftermath
    const isFailing = forcing.topEvent.of === 'outages' && failingShare(world, forcing.topEvent.service) > 0
    if (this.#settlesAt > world.now || isFailing) return
    this.isBusy = false
    this.#settlesAt = -1
  }

  #hasWork(): boolean {
    const { world } = this
    const { sources, workshop } = world.state
    this.active = this.active.filter(s => sources[s].stage === 'repairing' || bootsLeft(world, s) >= 0)
    return (
      this.active.length > 0 ||
      this.forcing.units.some(({ kind, index }) => kind === 'stock' && workshop!.stocks[index!].deliveries.length > 0)
    )
  }

  #nextChange(): number {
    const { world, forcing } = this
    const at: number[] = []
    const nodes = [...world.state.nodes.keys()]
    const all = { ...world.plan.groups[0], kind: 'watch', index: -1, nodes, sources: forcing.forced } as const
    world.hooks.findBoundaries?.(world, all, at)
    for (const { deliveries } of world.state.workshop?.stocks ?? []) at.push(...deliveries.slice(0, 1))
    return Math.ceil(at.reduce((first, time) => (time > world.now && time < first ? time : first), world.plan.to))
  }
}

/** A steady start draws only what remains of a lifetime. Given that rest, the whole one is any that is longer. */
function firstLives(world: World, { forced, plan }: ForcingPlan): number[] {
  const lives = plan.sources.map(() => 0)
  const stream = world.streams.of('forcing', 'ages')
  for (const s of forced) {
    const distribution = plan.sources[s].lifetime!
    const left = lifeLeft(world, s)
    const isNew = plan.scenario.start === 'new' || distribution.kind === 'exponential'
    const whole = isNew ? left : survivalQuantile(distribution, stream.openUnit() * survival(distribution, left))
    lives[s] = Number.isFinite(whole) ? Math.max(left, whole) : left
  }
  return lives
}
