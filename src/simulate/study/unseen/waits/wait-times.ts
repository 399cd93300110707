/**
 * How long a repair can be held up, as a distribution that errs on the long side.
 *
 * In a queue that serves in order, the open jobs are those that came within the sojourn time of the oldest (the
 * distributional form of Little's law; Haji and Newell 1971). So the hold-up is what a job waits, and then the time for
 * which it blocks the jobs behind it.
 */

import {
  cdf,
  type Distribution,
  equilibriumSurvival,
  type Masses,
  mean,
  PER_OCTAVE,
  survival,
  TimeGrid,
} from '../../../../base/distributions/index.js'
import { failuresBy } from '../../../../base/distributions/renewal/index.js'
import { gammaP, sum, tailsOf } from '../../../../base/numerics/index.js'
import { type Hours, longestClosed, meanWait, openShare, WEEK } from '../../../../base/units/index.js'
import { type Crew, meanWorkOf, type RepairLoad, type Scenario, type SpareStock } from '../../../../scenario/index.js'
import { chanceOf, poisson, victimsLeft } from '../../../../solve/model/outage-kinds/index.js'

/** From a microsecond to thousands of years. */
export const WAITS = new TimeGrid(1, 58 * PER_OCTAVE)

const exactly = (time: number): Masses => WAITS.of(at => (at < time ? 1 : 0))
const plus = (a: Masses, b: Masses): Masses => WAITS.plus(a, b)

/** The hold-up of the repairs of one load. */
export interface HoldUp {
  readonly load: RepairLoad
  readonly masses: Masses
  /** True for a crew of one, whose job blocks the others for all of its length. */
  readonly includesWork: boolean
  /** A long hold-up builds up and fades over so many times its length. It is large in a crew without slack. */
  readonly persistence: number
}

export function holdUpsOf(scenario: Scenario, loads: readonly RepairLoad[]): HoldUp[] {
  const { crews = [], spares = [] } = scenario
  const rates = new Map(loads.map(load => [load, failureRateOf(scenario, load)]))
  const rateOf = (load: RepairLoad): number => rates.get(load)!

  // Each crew and each stock is one queue, with the failures of all that share it.
  const queues = crews.map((crew, c) =>
    queueOf(
      crew,
      loads.filter(load => load.crew === c),
      rateOf,
    ),
  )
  const stocks = spares.map((stock, i) =>
    waitForSpare(
      stock,
      loads.filter(load => load.spares === i),
      rateOf,
    ),
  )

  // The waits of one repair follow each other, so their distributions are convolved.
  return loads.map(load => {
    const queue = load.crew === undefined ? null : queues[load.crew]
    const parts = [
      ...(load.spares === undefined ? [] : [stocks[load.spares]]),
      ...(load.crew === undefined ? [] : [waitForOpening(crews[load.crew].hours, load)]),
      ...(queue === null ? [lateResponseOf(load)] : [queue.wait, blockingOf(crews[load.crew!], load)]),
    ]
    const includesWork = queue !== null && crews[load.crew!].count === 1
    return { load, masses: parts.reduce(plus), includesWork, persistence: queue?.persistence ?? 1 }
  })
}

/**
 * The formulas know only the mean of a response. This is the time by which one exceeds it. A response that outlasts
 * several lives of its part counts once for each, because a hold-up is weighted as a share of time.
 */
function lateResponseOf({ work: [response], life }: RepairLoad): Masses {
  const usual = mean(response)
  if (usual === 0 || usual === Infinity) return WAITS.zero
  return WAITS.of(time => {
    const late = survival(response, usual + time)
    if (late === 0) return 0
    // For the excess X over the mean, E[X; X > t] = t × P(X > t) + E[max(0, X − t)].
    const timeInLateResponses = late * time + usual * equilibriumSurvival(response, usual + time)
    return late + timeInLateResponses / mean(life)
  })
}

/** The rate of failures of all parts of a load, in the trials or in the long run, whichever is higher. */
function failureRateOf(scenario: Scenario, load: RepairLoad): number {
  const repair = load.mostJobs > 1 ? [] : [load.detect, ...load.work]
  return load.ids.length * chanceOf(scenario, { life: load.life, repair }, 'long run').rate
}

/** Whether its failures come at any time of the week alike. */
const ignoresCalendar = ({ fault }: RepairLoad): boolean =>
  fault === undefined || (fault.when.kind === 'law' && fault.when.hours === undefined)

/** The mean time that the repairs of a load wait for the hours of their crew, at least. */
export const leastWaitOf = ({ crews = [] }: Scenario, load: RepairLoad): number => {
  const hours = crews[load.crew ?? -1]?.hours
  return hours !== undefined && ignoresCalendar(load) ? meanWait(hours) : 0
}

/** A failure waits longer than t if it comes in a closed period, and more than t before its end. */
function waitForOpening(hours: Hours | undefined, load: RepairLoad): Masses {
  if (hours === undefined) return WAITS.zero
  if (!ignoresCalendar(load)) return exactly(longestClosed(hours))
  const { windows } = hours
  const closed = windows.map(([, to], i) => (windows[i + 1]?.[0] ?? WEEK + windows[0][0]) - to)
  return WAITS.of(time => sum(closed.map(length => Math.max(0, length - time))) / WEEK)
}

/**
 * The factor from the work of a job to the time by which it delays the queue. Closed hours stretch all work by the inverse
 * of the open share, but each job is taken to meet at most one closed period. The people share the work.
 */
function paceOf({ hours, count }: Crew, load: RepairLoad): number {
  return (hours === undefined ? 1 : Math.min(1 / openShare(hours), 1 + longestClosed(hours) / meanWorkOf(load))) / count
}

const scaled = (distribution: Distribution, factor: number): Masses =>
  WAITS.of(time => survival(distribution, time / factor))

const ONE_IN_A_MILLION = 1e-6

/** A number of victims that at most one in a million shocks with any victim exceed; 1 for other faults. */
function manyVictimsOf({ fault, mostJobs }: RepairLoad): number {
  if (fault?.hits === undefined) return 1
  const tails = tailsOf(victimsLeft(fault.hits, mostJobs))
  return Math.max(
    1,
    tails.findLastIndex(tail => tail > ONE_IN_A_MILLION * tails[1]),
  )
}

/** The work of the other victims of a shock. */
const batchOf = (crew: Crew, load: RepairLoad): number => {
  const others = manyVictimsOf(load) - 1
  return others === 0 ? 0 : others * meanWorkOf(load) * paceOf(crew, load)
}

function blockingOf(crew: Crew, load: RepairLoad): Masses {
  const steps = load.work
    .filter(distribution => mean(distribution) > 0)
    .map(distribution => scaled(distribution, paceOf(crew, load)))
  return steps.reduce(plus, exactly(batchOf(crew, load)))
}

/** What is left of the work of one failure at a random moment within it. */
function residualOf(crew: Crew, load: RepairLoad): Masses {
  const pace = paceOf(crew, load)
  const steps = load.work.filter(distribution => mean(distribution) > 0)

  // The moment falls into each step in proportion to its mean. The rest of that step has its equilibrium distribution, and all later steps follow.
  const rests = steps.map((distribution, i) => {
    const rest =
      mean(distribution) < Infinity
        ? WAITS.of(time => equilibriumSurvival(distribution, time / pace))
        : exactly(Infinity)
    return [
      Math.min(Number.MAX_SAFE_INTEGER, mean(distribution)),
      steps
        .slice(i + 1)
        .map(later => scaled(later, pace))
        .reduce(plus, rest),
    ] as const
  })

  // The rest of a batch is uniform over its length.
  const batch = batchOf(crew, load)
  return plus(
    WAITS.oneOf(rests),
    WAITS.of(time => (time < batch ? 1 - time / batch : 0)),
  )
}

/** Odds beyond these are 0 or 1 as a chance in a double. Squaring them further would overflow. */
const LEAST_ODDS = 1e-20
const MOST_ODDS = 1e20

/**
 * The wait for a free person, after Pollaczek and Khinchine: a geometric number of residual jobs, cut off where they
 * exceed the work that can be open.
 * Null if everything that can fail has a person of its own.
 */
function queueOf(
  crew: Crew,
  all: readonly RepairLoad[],
  rateOf: (load: RepairLoad) => number,
): { readonly wait: Masses; readonly persistence: number } | null {
  const loads = all.filter(load => meanWorkOf(load) > 0)
  const mostOpenJobs = sum(all.map(({ ids, mostJobs }) => ids.length * mostJobs))
  if (mostOpenJobs <= crew.count) return null
  const shares = loads.map(load => {
    const work = Math.min(Number.MAX_SAFE_INTEGER, meanWorkOf(load)) * paceOf(crew, load)
    return Math.min(load.ids.length * load.mostJobs, rateOf(load) * load.jobs * work)
  })
  const utilisation = sum(shares)
  if (utilisation === 0) return { wait: WAITS.zero, persistence: 1 }
  const residuals = loads.map(one => residualOf(crew, one))
  // Single failures seldom occupy all of several people, as Erlang's C says. A shock does so at once. For c people
  // and a Poisson count N of mean c ρ, C = x / (P(N < c) + x) with x = P(N = c) / (1 − ρ). Its denominator is at least 1,
  // so C ≤ P(N ≥ c) / (1 − ρ).
  const allBusy = utilisation < 1 ? Math.min(1, gammaP(crew.count, utilisation * crew.count) / (1 - utilisation)) : 1
  const blocking = shares.map((share, i) => (loads[i].mostJobs > 1 ? share : (share * allBusy) / utilisation))
  const first = WAITS.oneOf([
    [Math.max(0, 1 - sum(blocking)), WAITS.zero],
    ...blocking.map((share, i) => [share, residuals[i]] as const),
  ])
  let further = WAITS.zero
  // With the utilisation ρ, the binary digits of the geometric number are independent, and the digit worth `count` has
  // the odds ρ^count. A residual is at least half a job on average, so twice the other open jobs is enough.
  let jobs = WAITS.oneOf(shares.map((share, i) => [share, residuals[i]]))
  let odds = utilisation
  for (let count = 1; count < 2 * (mostOpenJobs - 1) && odds > LEAST_ODDS; count *= 2) {
    further = plus(
      further,
      WAITS.oneOf([
        [1, WAITS.zero],
        [odds, jobs],
      ]),
    )
    jobs = plus(jobs, jobs)
    odds = Math.min(MOST_ODDS, odds * odds)
  }
  const busy = first.map((mass, i) => (i === 0 ? 0 : mass))
  const wait = plus(busy, further)
  wait[0] += first[0]
  // A backlog shrinks at the rate 1 − ρ, so it lasts 1 / (1 − ρ) times its work. Near ρ = 1 the open jobs cap that.
  return { wait, persistence: 1 / Math.max(1 / mostOpenJobs, Math.abs(1 - utilisation)) }
}

/**
 * A repair still waits if more of the orders up to its own are open than there are spares, less the later orders that
 * have overtaken them. The numbers of both are Poisson. Only half of the later orders count, because parts that wait
 * order nothing. That share and the cap on their mean are heuristics, and fewer later orders only lengthen the wait.
 */
function waitForSpare(
  { count, restock }: SpareStock,
  loads: readonly RepairLoad[],
  rateOf: (load: RepairLoad) => number,
): Masses {
  const delivery = mean(restock)
  if (delivery === Infinity) return exactly(Infinity)
  if (delivery === 0) return WAITS.zero
  const usual = sum(loads.map(rateOf))
  const parts = Math.max(...loads.map(({ ids }) => ids.length))
  // A part with early failures may use up the stock by itself. `early` is the excess of a new part's rate during one
  // delivery over its usual rate, and each of the `count` spares is new when it is fitted.
  const early = loads.map(
    ({ life }) => Math.max(cdf(life, delivery), failuresBy({ life, repair: [] }, delivery)) / delivery - 1 / mean(life),
  )
  const rate = usual + count * Math.max(0, ...early)
  return WAITS.of(time => {
    // Of the earlier orders, rate × `late` are on average still open after `time`. `own` is that chance for its own.
    const late = delivery * equilibriumSurvival(restock, time)
    const own = survival(restock, time)
    if (own === 0 && late === 0) return 0
    // Later orders have been delivered for the time ∫ P(restock ≤ u) du = time − delivery + late.
    const overtaking = (usual * (1 - 1 / parts) * Math.max(0, time - delivery + late)) / 2
    // The regularised gamma function is the tail of a Poisson count.
    const atLeast = (orders: number): number => (orders <= 0 ? 1 : late === 0 ? 0 : gammaP(orders, rate * late))
    return sum(
      poisson(Math.min(overtaking, 2 * parts)).map(
        (chance, n) => chance && chance * (own * atLeast(count + n) + (1 - own) * atLeast(count + n + 1)),
      ),
    )
  })
}
