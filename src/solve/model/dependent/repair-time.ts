/** Upper bounds on the time from a failure to the end of its repair, with all waits, for any distributions. */
import {
  constant,
  type Distribution,
  equilibriumSurvival,
  type Masses,
  mean,
  survival,
  TimeGrid,
} from '../../../base/distributions/index.js'
import { gammaP, lowerBound, sum, tailsOf } from '../../../base/numerics/index.js'
import { closedTimes, type Hours, longestClosed, WEEK } from '../../../base/units/index.js'
import type { Group, Kind } from './group-data.js'
import { isExponential, keepOrder } from './insensitivity.js'
import { meanOf, type Time, workOf } from './steps.js'

/** Times in multiples of a unit: 0, and then four points for each doubling. */
const grid = new TimeGrid(1 / 2 ** 14, 171)
export const GRID: readonly number[] = grid.times

/** A crew that is busier has no bound here. */
const MOST_LOAD = 0.98

/**
 * A value between two points is divided among them so that the mean stays.
 *
 * @param excess the mean time beyond t
 */
const fromExcess = (excess: (t: number) => number): Masses =>
  grid.of((from, to) => (excess(from) - excess(to)) / (to - from))

const excessOf = (distribution: Distribution, t: number): number =>
  mean(distribution) && mean(distribution) * equilibriumSurvival(distribution, t)

export interface RepairTimeOptions {
  /** The microseconds of 1 on the grid. */
  readonly unit: number
  /** The most failures per microsecond of one part, by kind. */
  readonly rates: readonly number[]
  /** Whether failures fall into any part of the week with equal chances. */
  readonly isAnyTime: boolean
}

/**
 * For each kind and each point of the grid, at most the chance that a repair takes so long. Null if there is no bound.
 * The failures are Poisson streams that go on while their parts are down, and a crew is one person.
 */
export function repairTails(group: Group, { unit, rates, isAnyTime }: RepairTimeOptions): number[][] | null {
  const { kinds, sizes, crews, stocks } = group
  const timeOf = (times: readonly Time[]): Masses =>
    times.reduce(
      (all, [distribution, scale]) =>
        mean(distribution) === 0
          ? all
          : grid.plus(
              all,
              fromExcess(t => (excessOf(distribution, (t * unit) / scale) * scale) / unit),
            ),
      grid.zero,
    )
  const rateOf = (kind: Kind): number => rates[kinds.indexOf(kind)] * sizes[kind.of]

  const forSpares = stocks.map(({ count, restock }, i): Masses => {
    const own = kinds.filter(({ stock }) => stock === i)
    const spare = own.every(({ life }) => isExponential(life)) ? Math.max(0, count - Number(!keepOrder(own))) : 0
    // A job waits while its own order and the earlier ones that are still open outnumber the stock.
    return grid.of(from => {
      const open = survival(restock, from * unit)
      const earlier = sum(own.map(rateOf)) * excessOf(restock, from * unit)
      return open * (spare === 0 ? 1 : gammaP(spare, earlier)) + (1 - open) * gammaP(spare + 1, earlier)
    })
  })

  const forCrews = crews.map(({ count, hours }, c): Masses | null => {
    const own = kinds.filter(({ crew }) => crew === c)
    const closed: Time = [constant(hours === undefined ? 0 : longestClosed(hours)), 1]
    const opening = hours !== undefined && isAnyTime ? untilOpening(hours, unit) : timeOf([closed])
    if (count >= sum([...new Set(own.map(({ of }) => of))].map(of => sizes[of]))) return opening
    const load = sum(own.map(kind => rateOf(kind) * meanOf([...workOf(kind), closed])))
    if (!(load < MOST_LOAD)) return null
    const jobs = own.map(kind => [rateOf(kind), timeOf([...workOf(kind), closed])] as const)
    const ahead = load === 0 ? grid.zero : grid.plus(waitWhileBusy(grid.oneOf(jobs), load), timeOf([closed]))
    const wait = grid.oneOf([
      [1 - load, opening],
      [load, ahead],
    ])
    if (keepOrder(own) && own.every(({ stock }) => stock === null)) return wait
    // A later failure may be ready first, and keep the crew for one job.
    const longest = jobs.map(([, job]) => tailsOf(job))
    return grid.plus(
      wait,
      grid.of((_, to) => Math.max(...longest.map(tails => tails[lowerBound(GRID, to)]))),
    )
  })

  if (forCrews.includes(null)) return null
  return kinds.map(kind => {
    const own = timeOf([[kind.detect, kind.scale], ...workOf(kind), [kind.boot, 1]])
    const waits = [
      kind.stock === null ? grid.zero : forSpares[kind.stock],
      kind.crew === null ? grid.zero : forCrews[kind.crew]!,
    ]
    return tailsOf(waits.reduce((all, wait) => grid.plus(all, wait), own))
  })
}

function untilOpening(hours: Hours, unit: number): Masses {
  const lengths = closedTimes(hours)
  const left = (t: number): number[] => lengths.map(length => Math.max(0, length - t * unit))
  return fromExcess(t => sum(left(t).map(rest => rest * rest)) / (2 * WEEK * unit))
}

/** The chance of still more jobs ahead, below which they are left out. */
const LEAST_CHANCE = 1e-40

/** The wait of a job that finds a single server busy: a geometric number of residual jobs (Pollaczek–Khinchine). */
function waitWhileBusy(job: Masses, load: number): Masses {
  const tails = tailsOf(job)
  const areas = GRID.map((to, i) => (i === 0 ? 0 : tails[i] * (to - GRID[i - 1])))
  const whole = sum(areas)
  let residuals: Masses = Float64Array.from(areas, (area, i) => (area + (areas[i + 1] ?? 0)) / (2 * whole))
  let wait = residuals
  for (let chance = load; chance > LEAST_CHANCE; chance *= chance) {
    const further = grid.oneOf([
      [1, grid.zero],
      [chance, residuals],
    ])
    wait = grid.plus(wait, further)
    residuals = grid.plus(residuals, residuals)
  }
  return wait
}
