/**
 * A copy of a world, from one fault until all is repaired. Its lifetimes end as they would have. Forced faults come on
 * top of these, at rates that the guide chooses. With a hazard h and a forced rate r, the likelihood ratio is
 * h / (h + r) for each fault, and grows at the rate r between faults.
 */
import type { Distribution } from '../../../base/distributions/index.js'
import { exp, log } from '../../../base/numerics/index.js'
import { type Stream, sample } from '../../../base/random/index.js'
import type { Bias, RepairTime } from '../world/bias.js'
import type { SourceIndex } from '../world/indices.js'
import { failbackBy } from './failovers.js'
import type { Guide } from './guide.js'
import type { Path } from './path.js'
import { aroundDraw, pendingIn } from './pending.js'
import { type SideTally, Tallying } from './tally.js'

/** A side run is given up after so many stops. */
const MOST_STOPS = 100_000
/** At least this share of failovers that can fail do so. */
const FAILING = 0.25

/** A side run whose weight and prospects have both fallen below this part of their peak plays Russian roulette. */
const SPENT = 0.02
const LEAST_SURVIVAL = 0.1
/** A failback counts as at most this many times the downtime of further faults, so that those are still forced. */
const FOR_FAILBACK = 4

/** The next forced fault, and the rates by class from which it was drawn. */
interface Clock {
  readonly rates: readonly number[]
  readonly at: number
}

const total = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0)

/** The place among values of a uniform draw that is weighted by them. */
export function pick(values: readonly number[], stream: Stream): number {
  let left = stream.unit() * total(values)
  const found = values.findIndex(value => (left -= value) < 0)
  return found < 0 ? values.findLastIndex(value => value > 0) : found
}

export class SideRun implements Bias {
  readonly #path: Path
  readonly #guide: Guide
  #weight: number
  /** The largest weight so far, and the largest product of weight and likely downtime. */
  #heaviest = 0
  #peak = 0
  /** The downtime that may follow the last repair, and the most that further faults have promised. */
  #failback = 0
  #mostPromised = 0

  constructor(path: Path, guide: Guide, weight: number) {
    this.#path = path
    this.#guide = guide
    this.#weight = weight
    path.world.bias = this
  }

  time(distribution: Distribution, stream: Stream, s: SourceIndex, of: RepairTime): number {
    const { world, forcing, active } = this.#path
    if (distribution.kind === 'constant' || !(forcing.classOf[s] >= 0)) return sample(distribution, stream)
    const [pending, prolonged] = aroundDraw(world, forcing, active, { s, of })
    const [time, ratio] = this.#guide.draw(distribution, stream, pending, prolonged, this.#failback)
    this.#reweigh(ratio)
    return time
  }

  happens(chance: number, stream: Stream): boolean {
    const biased = Math.max(chance, FAILING)
    const happens = stream.unit() < biased
    this.#reweigh(happens ? chance / biased : (1 - chance) / (1 - biased))
    return happens
  }

  run(first: SourceIndex): SideTally {
    const path = this.#path
    const { world, forcing } = path
    const { to } = world.plan
    const stream = world.streams.of('forcing')
    const tallying = new Tallying(world, forcing)
    let clock: Clock | null = null
    this.#failback = failbackBy(forcing.classes[forcing.classOf[first]].failovers)
    path.strike(first)
    for (let stops = 0; path.isBusy && world.now < to && this.#weight > 0 && stops < MOST_STOPS; stops++) {
      clock ??= this.#clockNow(stream)
      if (this.#weight === 0) break
      const rates = this.#ratesOfAgeing(clock.rates)
      const rate = total(rates)
      const natural = rate > 0 ? nextFailureOf(path) : null
      const until = Math.min(to, clock.at, natural?.at ?? to)
      const stretch = tallying.begin()
      const weight = this.#weight
      const hasChanged = path.advance(until)
      tallying.end(stretch, weight, rate)
      this.#weight *= exp(rate * (world.now - stretch.from))
      const isDue = world.now === until && until < to && !hasChanged
      if (isDue && until === natural?.at) this.#strike(forcing.classOf[natural.source], rates, stream, natural.source)
      else if (isDue && stream.unit() * total(clock.rates) < rate) this.#strike(pick(rates, stream), rates, stream)
      if (isDue || hasChanged) clock = null
    }
    const isAtHorizon = world.now === forcing.end && to === forcing.end
    tallying.tally.isComplete = !path.isBusy || this.#weight === 0 || isAtHorizon
    return tallying.tally
  }

  #reweigh(ratio: number): void {
    this.#weight *= ratio
    this.#path.interrupt()
  }

  /** Begins a fault of a class. A forced one strikes a source in proportion to its hazard. */
  #strike(c: number, rates: readonly number[], stream: Stream, natural?: SourceIndex): void {
    const path = this.#path
    if (natural !== undefined && path.world.state.sources[natural].stage !== 'ageing') return
    const { sources } = path.forcing.classes[c]
    const hazards = sources.map(s => path.hazardOf(s))
    if (rates[c] > 0) this.#weight *= total(hazards) / (total(hazards) + rates[c])
    if (this.#weight > 0) path.strike(natural ?? sources[pick(hazards, stream)])
  }

  #clockNow(stream: Stream): Clock {
    const { world, forcing, active, isStriking } = this.#path
    if (isStriking) return { rates: [], at: Number.POSITIVE_INFINITY }
    const { rates: wanted, downtime } = this.#guide.adviceOn(pendingIn(world, forcing, active))
    this.#playRoulette(downtime + this.#failback, stream)
    // Nearly all failbacks follow runs without a further fault, so enough of those must be left.
    this.#mostPromised = Math.max(this.#mostPromised, downtime)
    const kept = Math.min(this.#failback, FOR_FAILBACK * this.#mostPromised)
    const rates = kept === 0 ? wanted : wanted.map(rate => (rate * downtime) / (downtime + kept))
    return { rates, at: world.now + Math.ceil(-log(stream.openUnit()) / total(rates)) }
  }

  /** After an outage, the guide would go on forcing faults that hardly count. */
  #playRoulette(downtime: number, stream: Stream): void {
    const prospect = this.#weight * downtime
    this.#peak = Math.max(this.#peak, prospect)
    const survival = Math.max(LEAST_SURVIVAL, prospect / (SPENT * this.#peak), this.#weight / (SPENT * this.#heaviest))
    this.#heaviest = Math.max(this.#heaviest, this.#weight)
    if (survival < 1) this.#weight = stream.unit() < survival ? this.#weight / survival : 0
  }

  /** Only a source that ages can fail. Cold members fail one after the other, so each takes the rate of the next. */
  #ratesOfAgeing(wanted: readonly number[]): number[] {
    const { world, forcing } = this.#path
    const { sources } = world.state
    const rates = wanted.map((rate, c) =>
      rate > 0 && forcing.classes[c].sources.some(s => sources[s].stage === 'ageing') ? rate : 0,
    )
    const left = world.plan.dormancy === undefined ? 0 : total(rates)
    return left === 0 ? rates : rates.map(rate => rate * Math.min(4, total(wanted) / left))
  }
}

/** The source whose lifetime ends next, and the microsecond before that. Its hazard can still be read then. */
export function nextFailureOf({ world, forcing }: Path): { readonly source: SourceIndex; readonly at: number } | null {
  let source = -1
  let due = Number.POSITIVE_INFINITY
  for (const s of forcing.forced) {
    const state = world.state.sources[s]
    if (state.stage === 'ageing' && state.due < due) {
      source = s
      due = state.due
    }
  }
  return source < 0 ? null : { source, at: Math.max(world.now, Math.round(due) - 1) }
}
