/** The trials of a run, repeated for changed files with the same random streams, within a counted budget. */
import { sum } from '../../../base/numerics/index.js'
import { breaches, type Scenario, timeOnly } from '../../../scenario/index.js'
import { compile, type Plan, runTrial } from '../../../simulate/cluster/index.js'
import { KernelLimitError } from '../../../simulate/kernel/index.js'
import { type Disasters, findDisasters, type StudyTrials } from '../../../simulate/study/index.js'
import type { TrialSummary } from '../../../simulate/tallies/index.js'
import { type Budget, workOfTrials } from './budget.js'
import type { CountedTrial, Replays } from './replays.js'

type ServiceSummary = TrialSummary['services'][number]

/** A mean with its standard error. */
export interface Mean {
  readonly value: number
  readonly error: number
}

/** What all designs of a search have in common. */
export interface Pairing {
  /** The design that ran. */
  readonly scenario: Scenario
  readonly seed: string
  readonly budget: Budget
  readonly replays: Replays
}

/** What trials measure of one service: its share of time down, that without maintenance, or its lost writes. */
export interface Measured {
  readonly s: number
  readonly figure: 'downtime' | 'unplanned' | 'lost-writes'
}

/** The first trials of one design. */
export class Trials {
  /** By trial: what is measured, with the mean share of the disasters in place of their own, and whether it had any. */
  readonly values: number[] = []
  readonly hadAny: boolean[] = []
  /** Null for lost writes. */
  readonly disasters: Disasters | null
  /** By trial: the downtime, lost writes and split brain of every service with a target. */
  readonly all: (readonly Kept[])[] = []
  readonly lost: (readonly number[])[] = []
  /** The work of a trial. */
  cost = 0
  /** So many of the first trials of the design that ran are replayed from the run, and cost almost nothing. */
  readonly free: number
  readonly #run: (trial: number) => CountedTrial
  readonly #budget: Budget
  readonly #measured: Measured
  readonly #plan: Plan
  readonly #summaries: TrialSummary[] = []
  readonly #aftermaths: number[] = []

  /** @param measured of a service with a target */
  constructor(scenario: Scenario, pairing: Pairing, measured: Measured) {
    const { seed, budget, replays } = pairing
    const limits = { ...scenario.limits, eventsPerTrial: mostEvents(budget) }
    // With another warm-up, no subsystem would be the same as in the run.
    const warmup = Math.max(scenario.warmup, pairing.scenario.warmup)
    const plain: Scenario = { ...scenario, expectations: [], compared: [], fidelity: 'leap', limits, warmup }
    const needsRequests = breaches(plain, 'time-only').length > 0
    const plan = compile(needsRequests ? plain : timeOnly({ ...plain, traffic: undefined }))
    const isUnchanged = scenario === pairing.scenario
    const replayed = replays.trialsOf(plan, isUnchanged)
    this.#run = replayed ?? simulatedWhole(plan, seed)
    this.free = replayed !== null && isUnchanged ? replays.free : 0
    this.#budget = budget
    this.#measured = measured
    this.#plan = plan
    this.disasters = measured.figure === 'lost-writes' ? null : findDisasters(plan, measured.s)
  }

  /** The trials so far, as a run would judge them. */
  get study(): StudyTrials {
    return { plan: this.#plan, trials: [...this.#summaries] }
  }

  /** The failovers of a service with a target or with manual failovers, as a mean of the trials. */
  failoversPerTrial(s: number): number {
    return meanOf(this.#summaries.map(({ services }) => services[s].failovers.length))
  }

  #add(trial: TrialSummary): void {
    const { s, figure } = this.#measured
    const service = trial.services[s]
    const counted = (figure === 'unplanned' && service.unplanned) || service
    const { disasters } = this
    this.#summaries.push(trial)
    this.#aftermaths.push((disasters?.aftermathIn(counted) ?? 0) / counted.measured)
    this.hadAny.push((disasters === null ? lostIn(service) : counted.downtime) > 0)
    this.values.push(
      disasters === null
        ? lostIn(service)
        : (counted.downtime - disasters.downtimeIn(counted)) / counted.measured + disasters.unavailability,
    )
  }

  /** Runs trials until it has `count`. False if one of them is too long for the budget. */
  extend(count: number): boolean {
    try {
      while (this.values.length < count) {
        const { summary: trial, work, cost } = this.#run(this.values.length + 1)
        this.#budget.used += work
        this.#add(trial)
        this.cost += (cost - this.cost) / this.values.length
        if (this.all.length === MOST_KEPT) continue
        this.all.push(trial.services.map(keptOf))
        this.lost.push(trial.services.map(lostIn))
      }
      return true
    } catch (error) {
      if (!(error instanceof KernelLimitError)) throw error
      this.#budget.used += mostEvents(this.#budget)
      return false
    }
  }

  get mean(): Mean {
    return meanWithError(this.values)
  }

  /** The part of the mean that follows the disasters, and that their formula does not have. */
  get aftermath(): Mean {
    return meanWithError(this.#aftermaths)
  }

  /**
   * The mean with the trials of the unchanged design as a control variate: where those were above their better known
   * mean `known`, these probably were too. The slope is that of the regression, which minimises the variance.
   */
  meanBeside(unchanged: Trials, known: Mean): Mean {
    const { values } = this
    const controls = unchanged.values.slice(0, values.length)
    const slope = Math.min(1, Math.max(0, covarianceOf(values, controls) / covarianceOf(controls, controls) || 0))
    const residuals = values.map((value, t) => value - slope * controls[t])
    const variance = covarianceOf(residuals, residuals) / values.length + slope * slope * known.error * known.error
    return { value: Math.max(0, meanOf(residuals) + slope * known.value), error: Math.sqrt(variance) }
  }
}

const mostEvents = ({ whole }: Budget): number => Math.ceil(whole / 4)

function simulatedWhole(plan: Plan, seed: string): (trial: number) => CountedTrial {
  const workOf = workOfTrials(plan.scenario)
  return trial => {
    const summary = runTrial(plan, seed, trial)
    const work = workOf(summary.events)
    return { summary, work, cost: work }
  }
}

/** So many trials keep the figures of all services. */
const MOST_KEPT = 400

/** What the targets on a service need of a trial. */
export type Kept = Pick<ServiceSummary, 'downtime' | 'dual' | 'outages' | 'failovers' | 'failoversCutShort'> & {
  readonly longest: number
}

const keptOf = ({ downtime, dual, outages, failovers, failoversCutShort, longest }: ServiceSummary): Kept => ({
  downtime,
  dual,
  outages,
  failovers,
  failoversCutShort,
  longest: longest?.length ?? 0,
})

export const lostIn = ({ replication, durability }: ServiceSummary): number =>
  (replication?.lost ?? 0) + (durability?.restores?.writes ?? 0)

const meanOf = (values: readonly number[]): number => sum(values) / values.length

const meanWithError = (values: readonly number[]): Mean => ({
  value: meanOf(values),
  error: Math.sqrt(covarianceOf(values, values) / values.length),
})

function covarianceOf(xs: readonly number[], ys: readonly number[]): number {
  const x = meanOf(xs)
  const y = meanOf(ys)
  return sum(xs.map((value, t) => (value - x) * (ys[t] - y))) / (xs.length - 1)
}

/** A choice among changes needs a figure with this relative standard error, from so many trials that have any. */
const TO_CHOOSE = { error: 0.08, seen: 8 }
/** The figures that are printed. */
const TO_PRINT = 0.02
/** Once the trials of the run are replayed, further ones cost far more and add little. They end at this share of the budget. */
const BEYOND_RUN = 0.5
/** The designs that a search should be able to try with half of the budget, and the fewest with which it is worth it. Replays are for large systems, which have more remedies. */
const DESIGNS = { usual: 12, replayed: 32, fewest: 3 }

/** The trials of this cost that each of so many designs can have from half of the budget. */
const affordable = ({ cost }: Trials, { whole }: Budget, designs: number): number =>
  Math.floor(whole / 2 / designs / cost)

/** Whether the first `count` trials have seen enough to compare designs by. */
function areTelling({ hadAny }: Trials, count = hadAny.length): boolean {
  const seen = hadAny.slice(0, count).filter(Boolean).length
  return seen >= Math.min(TO_CHOOSE.seen, count) && seen >= 3
}

/** Runs as many trials of the unchanged design as a change will get at most. False if the budget allows too few to tell. */
export function sizeForChoice(unchanged: Trials, budget: Budget): boolean {
  if (!unchanged.extend(1)) return false
  // Every trial of a large system has hundreds of outages, so a few are enough.
  const isPrecise = (): boolean => {
    const { value, error } = unchanged.mean
    // The share of the disasters is known, and says nothing about the changes of the rest.
    return error < TO_CHOOSE.error * Math.max(value - (unchanged.disasters?.unavailability ?? 0), value / 3)
  }
  for (;;) {
    const { length } = unchanged.values
    const isTelling = areTelling(unchanged)
    const most = Math.max(unchanged.free, affordable(unchanged, budget, isTelling ? DESIGNS.usual : DESIGNS.fewest))
    if ((length >= TO_CHOOSE.seen && isTelling && isPrecise()) || length >= most) return isTelling
    if (!unchanged.extend(Math.min(most, length < 3 ? 3 : 2 * length))) return false
  }
}

/** Runs the trials by which a change is chosen. After replays, a change of a costly subsystem gets fewer than the others. */
export function extendForChoice(changed: Trials, unchanged: Trials, budget: Budget): boolean {
  const { length } = unchanged.values
  if (unchanged.free === 0) return changed.extend(length)
  if (!changed.extend(1)) return false
  let count = Math.min(length, affordable(changed, budget, DESIGNS.replayed))
  while (count < length && !areTelling(unchanged, count)) count++
  return changed.extend(count)
}

/**
 * Spends what is left on the chosen changes, until their figures are precise. The unchanged design gets at least as many trials.
 * Where replays make some changes much cheaper than others, those go on after the costly ones have stopped.
 *
 * @param unseen what one outage adds to the value of a trial. A mean is uncertain by that of a few, even if it is 0.
 */
export function refine(
  unchanged: Trials,
  changed: readonly Trials[],
  known: () => Mean,
  budget: Budget,
  unseen = 0,
): void {
  let open = [...changed].sort((a, b) => a.cost - b.cost)
  for (;;) {
    const { value, error } = known()
    const rough = open.filter(trials => {
      const mean = trials.meanBeside(unchanged, known())
      return Math.max(mean.error, (2 * unseen) / trials.values.length) > TO_PRINT * Math.max(mean.value, value / 3)
    })
    if (rough.length === 0 && error <= TO_PRINT * value) return
    const length = Math.min(
      ...[...rough, ...(rough.length === 0 ? [unchanged] : [])].map(({ values }) => values.length),
    )
    const free = Math.max(0, unchanged.free - length)
    const costs = sum([...(free > 0 ? [] : [unchanged]), ...rough].map(({ cost }) => cost))
    const allowed = unchanged.free > 0 && free === 0 ? BEYOND_RUN * budget.whole : budget.whole
    const more = Math.min(length, free || Infinity, Math.floor(Math.max(0, allowed - budget.used) / (costs || 1)))
    if (more >= Math.min(length / 8, free || Infinity)) {
      if (![unchanged, ...rough].every(trials => trials.extend(length + more))) return
    } else if (free > 0 && rough.length > 1) {
      open = rough.slice(0, -1)
    } else {
      return
    }
  }
}
