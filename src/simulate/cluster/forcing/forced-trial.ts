/**
 * Importance sampling by forcing. A trial runs without a bias, and supplies ages and roles. While all is up, side runs
 * branch off from it, each with a first fault. They count what happens until all is repaired, and the trial itself
 * counts only the time between such periods. So nothing is counted twice.
 */
import { cdf, type Distribution, hazard, mean, quantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import type { Stream } from '../../../base/random/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import { withoutLosses } from '../services/sharded-service.js'
import { forkWorld, startWorld } from '../trial.js'
import type { SourceIndex } from '../world/indices.js'
import { Guide } from './guide.js'
import { Path } from './path.js'
import { type ForcingPlan, forcingPlanOf } from './plan.js'
import { nextFailureOf, pick, SideRun } from './side-run.js'
import { emptyTally, type SideTally, Tallying } from './tally.js'
import { type ForcedEvent, scenarioFor } from './top-event.js'

/** The sums of its tallies are estimates for one horizon. Those of different trials are independent. */
export interface ForcedTrial {
  /** That of the trial itself, then one for each side run. */
  readonly tallies: readonly SideTally[]
  /** Roughly in proportion to the time that it took, in events. */
  readonly work: number
}

/** The side runs of a trial that has few faults. */
const FEWEST_STARTS = 8
const MOST_STARTS = 64
/** A part is young at this part of the horizon. */
const EARLIEST = 1e-7
/** The work of a copy for each node or source, in events. */
const PART = 2

export class Forcing {
  readonly #forcing: ForcingPlan
  readonly #guide: Guide
  readonly #shares: readonly number[]
  /** The starts in a trial at even times, and the chance that a fault of the trial is one. */
  readonly #even: number
  readonly #ofFaults: number
  /**
   * New parts are all of one age, so they fail together where their hazard has a peak. As many starts again follow the
   * distributions of their first lives. Each has its chance of ending within the horizon.
   */
  readonly #firstLives: readonly { readonly life: Distribution; readonly chance: number }[]

  /** @param scenario one for which `obstacleToForcing` is null */
  constructor(scenario: Scenario, topEvent: ForcedEvent) {
    const forcing = (this.#forcing = forcingPlanOf(scenarioFor(scenario, topEvent), topEvent))
    this.#guide = new Guide(forcing)
    this.#shares = this.#guide.firstShares()
    const { horizon, start } = forcing.plan.scenario
    const lives = forcing.classes.map(({ sources }) => forcing.plan.sources[sources[0]].lifetime!)
    const faults = forcing.plan.sources.reduce(
      (all, { lifetime }) => all + (lifetime ? horizon / mean(lifetime) : 0),
      0,
    )
    this.#even = Math.min(MOST_STARTS, Math.max(FEWEST_STARTS, Math.ceil(faults)))
    // The hazard of a young part can be far above the forced rate.
    const failsEarly = lives.some(life => hazard(life, EARLIEST * horizon) > 2 * hazard(life, horizon))
    this.#firstLives = [...new Set(start === 'new' ? lives : [])]
      .map(life => ({ life, chance: life.kind === 'exponential' ? 0 : cdf(life, horizon) }))
      .filter(({ chance }) => chance > 0)
    this.#ofFaults = failsEarly ? Math.min(1, this.#even / (4 * faults)) : 0
  }

  /** The result depends only on the arguments. */
  run(seed: string, trial: number): ForcedTrial {
    try {
      return this.#run(seed, trial)
    } catch (error) {
      if (!(error instanceof KernelLimitError)) throw error
      return { tallies: [{ ...emptyTally(), isComplete: false }], work: 0 }
    }
  }

  #run(seed: string, trial: number): ForcedTrial {
    const forcing = this.#forcing
    const { plan, end } = forcing
    const ownSeed = `${seed}/forcing`
    const world = startWorld(plan, ownSeed, trial)
    world.tools.nextVisit = plan.from
    world.run(plan.from)
    const path = new Path(world, forcing)
    const stream = world.streams.of('forcing', 'starts')
    const tallying = new Tallying(world, forcing)
    const tallies = [tallying.tally]
    const size = PART * (plan.sources.length + plan.scenario.nodes.length) + 40
    let work = (plan.runIn ? 4 : 2) * size
    const branch = (c: number, source?: SourceIndex): void => {
      const { sources } = forcing.classes[c]
      const hazards = sources.map(s => path.hazardOf(s))
      const all = hazards.reduce((total, one) => total + one, 0)
      if (!(all > 0)) return
      const copy = forkWorld(world, ownSeed, String(tallies.length))
      for (const [s, placed] of world.tools.placements.entries()) {
        if (placed?.losses.every(count => count === 0))
          copy.tools.placements[s] = withoutLosses(placed, plan.scenario.services[s].sharding!)
      }
      const weight = all / (this.#shares[c] * this.#startRate(world.now - plan.from) + this.#ofFaults * all)
      const side = new Path(copy, forcing, path.lives)
      tallies.push(new SideRun(side, this.#guide, weight).run(source ?? sources[pick(hazards, stream)]))
      work += size + side.work + copy.sim.dispatched - world.sim.dispatched
    }
    const starts = this.#startsOf(stream)
    while (world.now < end && !tallying.isOver) {
      const natural = this.#ofFaults > 0 && !path.isBusy ? nextFailureOf(path) : null
      const until = Math.min(starts.at(-1) ?? end, natural?.at ?? end)
      const stretch = tallying.begin()
      const isOwn = !path.isBusy
      path.advance(until)
      tallying.end(stretch, isOwn ? 1 : 0, 0)
      if (world.now < until) continue
      if (until === starts.at(-1)) {
        starts.pop()
        if (!path.isBusy) branch(pick(this.#shares, stream))
      } else if (until === natural?.at && !path.isBusy && world.state.sources[natural.source].stage === 'ageing') {
        if (stream.unit() < this.#ofFaults) branch(forcing.classOf[natural.source], natural.source)
        path.strike(natural.source)
      }
    }
    return { tallies, work: work + path.work + world.sim.dispatched }
  }

  /** Starts in a microsecond, at a time from the start of measuring. */
  #startRate(time: number): number {
    const { horizon } = this.#forcing.plan.scenario
    const age = Math.max(1, time)
    const densities = this.#firstLives.map(({ life, chance }) => {
      const ended = cdf(life, age)
      return ended > 0 ? (hazard(life, age) * (1 - ended)) / (2 * Math.sqrt(ended * chance)) : 0
    })
    return this.#even * (1 / horizon + sum(densities) / Math.max(1, densities.length))
  }

  /** One in each of equal parts of the horizon, the last first. */
  #startsOf(stream: Stream): number[] {
    const { from, scenario } = this.#forcing.plan
    const spread = (count: number): number[] => Array.from({ length: count }, (_, i) => (i + stream.unit()) / count)
    const lives = this.#firstLives
    const even = spread(this.#even).map(part => part * scenario.horizon)
    const first = spread(lives.length === 0 ? 0 : this.#even).map(part => {
      const { life, chance } = lives[Math.floor(part * lives.length)]
      // The square favours early failures, whose repairs overlap with those of others.
      const root = (part * lives.length) % 1
      return Math.min(scenario.horizon - 1, quantile(life, root * root * chance))
    })
    return [...even, ...first].map(time => from + Math.floor(time)).sort((a, b) => b - a)
  }
}
