import { lowerBound } from '../../../base/numerics/index.js'
import type { Scenario, Workload } from '../../../scenario/index.js'
import type { PhasePath } from './phases.js'

/** The mean rate of each workload of clients, per second. */
export type Rates = readonly number[]

/** An interval of time with a constant load. */
interface LoadBand {
  readonly rates: Rates
  /** End of the interval, from the start of measuring. */
  readonly until: number
}

/** Relative width of the steps that replace a slope. */
const width = 0.05
const mostSteps = 64

interface Steps {
  readonly at: readonly number[]
  readonly rates: readonly number[]
  /** Period of the load; 0 if the last rate continues. */
  readonly period: number
}

/**
 * The load of all clients by time. Constant rates stay as they are. Slopes are replaced by steps with the same mean, at
 * most 5 % apart.
 */
export class LoadProfile {
  readonly #steps: readonly Steps[]
  /** Indices of the workloads in the scenario. */
  readonly workloads: readonly number[]

  /**
   * @param shortestPeriod a load that repeats within this time is replaced by its mean
   * @param paths by workload. Random phases without one are replaced by their mean too.
   */
  constructor({ workloads }: Scenario, shortestPeriod = 0, paths: readonly (PhasePath | null)[] = []) {
    this.workloads = [...workloads.keys()].filter(w => workloads[w].caller === undefined)
    this.#steps = this.workloads.map(w =>
      paths[w] ? { ...paths[w], period: 0 } : stepsOf(workloads[w], shortestPeriod),
    )
  }

  /** The highest rate of each workload. */
  get peaks(): Rates {
    return this.#steps.map(({ rates }) => rates.reduce((most, rate) => Math.max(most, rate), 0))
  }

  /** The band at a time from the start of measuring. */
  at(time: number): LoadBand {
    let until = Number.POSITIVE_INFINITY
    const rates = this.#steps.map(({ at, rates: all, period }) => {
      const turn = period > 0 ? Math.floor(time / period) * period : 0
      const inside = time - turn
      const later = lowerBound(at, inside)
      let i = Math.max(0, later - 1)
      while (i < at.length - 1 && inside >= at[i + 1]) i++
      const ends = i < at.length - 1 ? turn + at[i + 1] : period > 0 ? turn + period : Number.POSITIVE_INFINITY
      until = Math.min(until, Math.max(ends, time + 1))
      return all[i]
    })
    return { rates, until }
  }

  /** The first time after `time` at which a rate differs, or one beyond `end`. */
  nextChange(time: number, end: number): number {
    const { rates, until } = this.at(time)
    let next = until
    while (next <= end && this.at(next).rates.every((rate, i) => rate === rates[i])) next = this.at(next).until
    return Math.min(next, end + 1)
  }

  /** Visits the bands of an interval. Successive bands with the same rates are visited separately. */
  walk(from: number, to: number, visit: (rates: Rates, from: number, to: number) => void): void {
    for (let at = from; at < to;) {
      const { rates, until } = this.at(at)
      const end = Math.min(to, until)
      visit(rates, at, end)
      at = end
    }
  }
}

function stepsOf({ rate, arrivals }: Workload, shortestPeriod: number): Steps {
  if (arrivals?.kind !== 'profile' || (arrivals.period > 0 && arrivals.period <= shortestPeriod))
    return { at: [0], rates: [rate], period: 0 }
  const at: number[] = []
  const rates: number[] = []
  const { pieces, period } = arrivals
  for (const [p, piece] of pieces.entries()) {
    const end = p < pieces.length - 1 ? pieces[p + 1].at : period
    const flat = piece.rate === piece.end || end <= piece.at
    const many = flat ? 1 : stepsIn(piece.rate, piece.end)
    for (let i = 0; i < many; i++) {
      at.push(piece.at + (flat ? 0 : ((end - piece.at) * i) / many))
      rates.push(flat ? piece.rate : piece.rate + ((piece.end - piece.rate) * (i + 0.5)) / many)
    }
  }
  return { at, rates, period }
}

function stepsIn(from: number, to: number): number {
  return Math.min(mostSteps, Math.max(1, Math.ceil(Math.abs(to - from) / (width * Math.max(from, to)))))
}
