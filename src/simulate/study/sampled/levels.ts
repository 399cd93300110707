import { lowerBound, sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { LONGEST_CYCLE, type Scenario } from '../../../scenario/index.js'
import { LoadProfile, type PhasePath, type Rates } from '../../cluster/index.js'

/** The upper ends of the levels, as shares of the peak. They are narrow near it, where a few percent can overload. */
const FINE = [0, 0.1, 0.25, 0.4, 0.5, 0.6, 0.7, 0.78, 0.85, 0.9, 0.95]
/** Changes have fewer levels, because there are many kinds of them. */
const COARSE = [0.4, 0.7, 0.9]

/** The load of all clients through a trial. Times are from the start of measuring. */
export class LoadLevels {
  readonly profile: LoadProfile
  /** The requests of each workload of clients in a trial, and the highest rate of all together in a microsecond. */
  readonly ofWorkloads: number[]
  readonly peak: number
  readonly #peaks: Rates
  readonly #hasPhases: readonly boolean[]
  /** The intervals of constant load: the end of each, its rates, and the requests up to its end. */
  readonly #ends: number[] = []
  readonly #rates: Rates[] = []
  readonly #requests: number[] = []
  /** The same for the intervals of one level. */
  readonly #levelEnds: number[] = []
  readonly #levels: string[] = []

  constructor(scenario: Scenario, paths: readonly (PhasePath | null)[]) {
    this.profile = new LoadProfile(scenario, LONGEST_CYCLE, paths)
    this.#hasPhases = this.profile.workloads.map(w => paths[w] !== null)
    this.#peaks = this.profile.peaks
    this.peak = sum(this.#peaks) / SECOND
    this.ofWorkloads = this.#peaks.map(() => 0)
    this.profile.walk(0, scenario.horizon, (rates, _, end) => {
      const to = Math.round(end)
      const length = to - (this.#ends.at(-1) ?? 0)
      if (length === 0) return
      for (const [i, rate] of rates.entries()) this.ofWorkloads[i] += (rate * length) / SECOND
      this.#ends.push(to)
      this.#rates.push(rates)
      this.#requests.push(sum(this.ofWorkloads))
      const level = this.levelAt(rates)
      if (level !== this.#levels.at(-1)) this.#levels.push(level)
      this.#levelEnds[this.#levels.length - 1] = to
    })
  }

  /** Each slow phase is a level of its own. */
  levelAt(rates: Rates, ends = FINE): string {
    return rates
      .map((rate, i) => (this.#hasPhases[i] ? `${rate}/s` : lowerBound(ends, rate / (this.#peaks[i] || 1))))
      .join()
  }

  fineLevelAt(time: number): string {
    return this.levelAt(this.ratesAt(time))
  }

  coarseLevelAt(time: number): string {
    return this.levelAt(this.ratesAt(time), COARSE)
  }

  ratesAt(time: number): Rates {
    return this.#rates[this.#bandAt(time)]
  }

  /** The requests of all clients in a microsecond. */
  rateAt(time: number): number {
    return sum(this.ratesAt(time)) / SECOND
  }

  requestsBetween(from: number, to: number): number {
    const band = this.#bandAt(from)
    // A difference of two large sums would lose the digits of a short time.
    if (to <= this.#ends[band]) return this.rateAt(from) * (to - from)
    const until = (time: number, i: number): number => this.#requests[i] - this.rateAt(time) * (this.#ends[i] - time)
    return until(to, this.#bandAt(to)) - until(from, band)
  }

  /** Visits the parts of an interval that have one level each. */
  walk(from: number, to: number, visit: (level: string, from: number, to: number) => void): void {
    for (let i = lowerBound(this.#levelEnds, from + 1), at = from; at < to; i++) {
      const end = Math.min(to, this.#levelEnds[i])
      visit(this.#levels[i], at, end)
      at = end
    }
  }

  #bandAt(time: number): number {
    return Math.min(this.#ends.length - 1, lowerBound(this.#ends, time + 1))
  }
}
