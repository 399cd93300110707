/** Simulates draws from the ranges of a file, within a budget of work. */
import { sum } from '../../../base/numerics/index.js'
import type { NoisyDraw } from '../../../base/statistics/index.js'
import type { MetricBounds, RunResult } from '../../../results/index.js'
import { type Expectation, type Scenario, withoutNeedlessRequests } from '../../../scenario/index.js'
import { RangeDraws, workOfReading } from '../../../scenario/variants/index.js'
import { compile, type Plan, runTrial } from '../../../simulate/cluster/index.js'
import { isRare, subjectOf, turn, unseenFaultsOf, variationIn, vary } from '../../../simulate/study/index.js'
import type { TrialSummary } from '../../../simulate/tallies/index.js'
import { presetDoubt, RANGES_PER_ANSWER } from '../../../solve/model/index.js'
import { workOfTrials } from '../advice/budget.js'
import { type CountedTrial, Replays } from '../advice/replays.js'
import type { RangedFile } from './index.js'

export interface Effort {
  /** The work of the run, in events. */
  readonly work: number
  readonly stop: { readonly requested: boolean }
}

/** What one draw shows about one target. All figures are shares of time down. */
export interface DrawnFigure extends NoisyDraw {
  /** The most that the kinds of outages which follow from its rates add up to. */
  readonly known: number
  /** The part of those that has an exact formula. */
  readonly byFormula: number
  /** The part of those that is too rare or too long for the trials. */
  readonly unseen: number
  /** By how much the limits of its presets may move the figure. */
  readonly factors: MetricBounds
}

export interface SimulatedDraws {
  readonly draws: RangeDraws
  /** The numbers of the draws that were simulated. */
  readonly used: readonly number[]
  /** For each of those, a figure for each target. */
  readonly figures: readonly (readonly DrawnFigure[])[]
  /** The number of draws whose values did not fit each other. */
  readonly unreadable: number
  readonly trials: number
}

/** With more draws the trials of each would say too little. These give a share to ±7%. */
const MOST_DRAWS = 200
/** Reading a draw, compiling it and finding its rare outages takes so many times the work of reading alone. */
const WORK_PER_READING = 4
/** Replayed draws share trials. With fewer groups of trials than this, their error would not be known. */
const FEWEST_CLUSTERS = 20

/** Null if it was stopped. */
export async function simulateDraws(
  result: RunResult,
  { scenario, original }: RangedFile,
  targets: readonly Expectation[],
  { work, stop }: Effort,
): Promise<SimulatedDraws | null> {
  const { seed, options } = result.scenario
  const { fidelity } = variationIn(options)
  const planOf = (drawn: Scenario): Plan => compile(withoutNeedlessRequests(vary(drawn, { fidelity }).scenario, targets))
  const middle = planOf(scenario)
  const workOfDraw = WORK_PER_READING * workOfReading(original)
  const other = new RangeDraws(original, seed, 1).scenarioAt(0)
  const source = trialSourceOf(result, middle, other && planOf(other), targets)
  let left = RANGES_PER_ANSWER * work - workOfDraw - source.used
  const count = Math.max(1, Math.min(MOST_DRAWS, Math.floor(left / (workOfDraw + 2 * source.cost))))
  const half = Math.max(1, Math.floor((left / count - workOfDraw) / (2 * source.cost)))
  const clusters = Math.min(count, Math.max(FEWEST_CLUSTERS, Math.floor(source.shared / (2 * half))))
  const draws = new RangeDraws(original, seed, count)
  const used: number[] = []
  const figures: DrawnFigure[][] = []
  let draw = 0
  // Some draws have more events than the middle. The draws are in a random order, so the first ones are a sample too.
  for (; draw < count && (draw === 0 || left > 0); draw++) {
    await turn()
    if (stop.requested) return null
    left -= workOfDraw
    const drawn = draws.scenarioAt(draw)
    if (drawn === null) continue
    const plan = planOf(drawn)
    const cluster = used.length % clusters
    const trialOf = source.trialsOf(plan)
    const sums = targets.map((): [number, number] => [0, 0])
    for (let i = 0; i < 2 * half; i++) {
      const { summary, work: ofTrial } = trialOf(2 * half * cluster + i + 1)
      left -= ofTrial
      for (const [t, target] of targets.entries()) sums[t][i % 2] += shareDown(summary, plan, target) / half
    }
    used.push(draw)
    figures.push(targets.map((target, t) => ({ halves: sums[t], cluster, ...doubtsOf(plan, target, 2 * half * clusters) })))
  }
  return { draws, used, figures, unreadable: draw - used.length, trials: 2 * half * used.length }
}

interface TrialSource {
  trialsOf(plan: Plan): (trial: number) => Pick<CountedTrial, 'summary' | 'work'>
  /** The work of one trial of a draw. */
  readonly cost: number
  /** The draws take their unchanged subsystems from so many trials of the run; infinite if each has trials of its own. */
  readonly shared: number
  /** The work that it took to find that out. */
  readonly used: number
}

/** Replays the subsystems that no range touches, if that saves at least half of the work of a trial. */
function trialSourceOf(
  result: RunResult,
  middle: Plan,
  drawn: Plan | null,
  targets: readonly Expectation[],
): TrialSource {
  const { scenario } = middle
  const workOf = workOfTrials(scenario)
  const whole: TrialSource['trialsOf'] = plan => trial => {
    const summary = runTrial(plan, result.scenario.seed, trial)
    return { summary, work: workOf(summary.events) }
  }
  const replays = new Replays(result, scenario)
  // A replay has only the figures of services.
  const isOfServices = targets.every(target => subjectOf(scenario, target).kind === 'service')
  const isDivisible = drawn !== null && isOfServices && replays.trialsOf(middle, true) !== null
  const replayed = isDivisible ? replays.trialsOf(drawn, false)?.(1) : undefined
  // The events of the run may be those of requests, which the draws leave out.
  const hasRequests = result.workloads.length > scenario.workloads.length || result.scenario.options.length > 0
  const cost = hasRequests ? whole(middle)(1).work : workOf(result.events / result.trials.done)
  const used = (replayed?.work ?? 0) + (hasRequests ? cost : 0)
  if (replayed === undefined || replayed.cost > cost / 2) return { trialsOf: whole, cost, shared: Infinity, used }
  const trialsOf: TrialSource['trialsOf'] = plan => replays.trialsOf(plan, false) ?? whole(plan)
  return { trialsOf, cost: replayed.cost, shared: replays.free, used }
}

function shareDown(summary: TrialSummary, { scenario }: Plan, target: Expectation): number {
  const { kind, place } = subjectOf(scenario, target)
  if (kind !== 'service') {
    const { downtime, measured } = (kind === 'node' ? summary.nodes : summary.domains)[place]
    return downtime / measured
  }
  const service = summary.services[place]
  const { downtime, measured, excluded } = (target.unplanned && service.unplanned) || service
  // An availability is a share of the time outside maintenance, and a downtime is that of a whole year.
  const counted = target.metric === 'downtime' ? measured : measured - (excluded?.downtime ?? 0)
  return counted === 0 ? 0 : downtime / counted
}

/** The limits of a preset scale a figure, so a small one shows their factors. */
const SMALL_SHARE = 1e-9

function doubtsOf(plan: Plan, target: Expectation, trials: number): Omit<DrawnFigure, keyof NoisyDraw> {
  const measure = { ...target, metric: 'availability' }
  const { missed } = unseenFaultsOf(plan, measure)
  const shareOf = (causes: typeof missed): number => sum(causes.map(({ share }) => share))
  const small = { low: SMALL_SHARE, high: SMALL_SHARE }
  const { low, high } = presetDoubt(plan.scenario, measure, small) ?? small
  return {
    known: shareOf(missed),
    byFormula: shareOf(missed.filter(({ exact }) => exact)),
    unseen: shareOf(missed.filter(cause => cause.cutOff || isRare(cause, trials))),
    factors: { low: low / SMALL_SHARE, high: high / SMALL_SHARE },
  }
}
