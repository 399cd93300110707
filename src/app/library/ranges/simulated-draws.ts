/** Simulates draws from the ranges of a file, within a budget of work. */
import { sum } from '../../../base/numerics/index.js'
import type { NoisyDraw } from '../../../base/statistics/index.js'
import type { MetricBounds, RunResult } from '../../../results/index.js'
import { type Expectation, type Scenario, withoutNeedlessRequests } from '../../../scenario/index.js'
import { RangeDraws, workOfReading } from '../../../scenario/variants/index.js'
import { compile, type Plan, runTrial } from '../../../simulate/cluster/index.js'
import {
  boundUnseenFaults,
  type Disasters,
  findDisasters,
  isRare,
  subjectOf,
  turn,
  variationIn,
  vary,
} from '../../../simulate/study/index.js'
import type { TrialSummary } from '../../../simulate/tallies/index.js'
import { presetDoubt, RANGES_PER_ANSWER } from '../../../solve/model/index.js'
import { workOfTrials } from '../advice/budget.js'
import type { RangedFile } from './ranged-file.js'
import { unlessRunaway, withFewEvents } from './runaway.js'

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
  /** The mean of its trials, with the share of the disasters by formula in place of those that the trials had. */
  readonly steady: number
  /** The most that causes may add to that which the trials of all draws together have seldom. */
  readonly mayLack: number
  /** By how much the limits of its presets may move the figure. */
  readonly factors: MetricBounds
}

export interface SimulatedDraws {
  readonly draws: RangeDraws
  /** The numbers of the draws that were simulated. */
  readonly used: readonly number[]
  /** For each of those, a figure for each target. */
  readonly figures: readonly (readonly DrawnFigure[])[]
  /** The number of draws whose values did not fit each other, or had too many events. */
  readonly undecided: number
  readonly trials: number
  /** The work of all this, in events. */
  readonly work: number
}

/** With more draws the trials of each would say too little. These give a share to ±7%. */
const MOST_DRAWS = 200
/** Reading a draw, compiling it and finding its rare outages takes so many times the work of reading alone. */
const WORK_PER_READING = 6

/** Null if it was stopped. */
export async function simulateDraws(
  result: RunResult,
  { scenario, original }: RangedFile,
  targets: readonly Expectation[],
  { work, stop }: Effort,
): Promise<SimulatedDraws | null> {
  const { seed, options } = result.scenario
  const { fidelity } = variationIn(options)
  const planOf = (drawn: Scenario): Plan =>
    compile(withoutNeedlessRequests(vary(drawn, { fidelity }).scenario, targets))
  const middle = planOf(scenario)
  const workOfDraw = WORK_PER_READING * workOfReading(original)
  // The events of the run may be those of requests, which the draws leave out.
  const isLikeRun = scenario.workloads.length === 0
  const events = isLikeRun ? result.events / result.trials.done : runTrial(middle, seed, 1).events
  const workOf = workOfTrials(middle.scenario)
  const cost = workOf(events)
  let left = RANGES_PER_ANSWER * work - workOfDraw - (isLikeRun ? 0 : cost)
  const count = Math.max(1, Math.min(MOST_DRAWS, Math.floor(left / (workOfDraw + 2 * cost))))
  const half = Math.max(1, Math.floor((left / count - workOfDraw) / (2 * cost)))
  const draws = new RangeDraws(original, seed, count)
  const used: number[] = []
  const figures: DrawnFigure[][] = []
  let draw = 0
  // Some draws have more events than the middle. The draws are in a random order, so the first ones are a sample too.
  for (; draw < count && (draw === 0 || left >= workOfDraw + 2 * half * cost); draw++) {
    await turn()
    if (stop.requested) return null
    left -= workOfDraw
    const drawn = draws.scenarioAt(draw)
    if (drawn === null) continue
    const plan = planOf(withFewEvents(drawn, events))
    const disasters = targets.map(target => {
      const { kind, place } = subjectOf(plan.scenario, target)
      return kind === 'service' ? findDisasters(plan, place) : null
    })
    const summaries: TrialSummary[] = []
    const sums = unlessRunaway(() => {
      const halves = targets.map((): [number, number] => [0, 0])
      for (let i = 0; i < 2 * half; i++) {
        const trial = runTrial(plan, seed, 2 * half * used.length + i + 1)
        left -= workOf(trial.events)
        summaries.push(trial)
        for (const [t, target] of targets.entries()) halves[t][i % 2] += shareDown(trial, plan, target) / half
      }
      return halves
    })
    if (sums === null) {
      left -= workOf(plan.scenario.limits.eventsPerTrial)
      continue
    }
    used.push(draw)
    figures.push(
      targets.map((target, t) => {
        const doubts = doubtsOf(plan, target, 2 * half * count)
        const byFormula = disasters[t]?.unavailability ?? 0
        const seen = sum(summaries.map(summary => shareDown(summary, plan, target, disasters[t]))) / summaries.length
        const mayLack = Math.max(0, doubts.unseen - byFormula)
        return { halves: sums[t], ...doubts, steady: seen + byFormula, mayLack }
      }),
    )
  }
  const trials = 2 * half * used.length
  return { draws, used, figures, undecided: draw - used.length, trials, work: RANGES_PER_ANSWER * work - left }
}

/** @param without disasters whose downtime is left out */
function shareDown(summary: TrialSummary, { scenario }: Plan, target: Expectation, without?: Disasters | null): number {
  const { kind, place } = subjectOf(scenario, target)
  if (kind !== 'service') {
    const { downtime, measured } = (kind === 'node' ? summary.nodes : summary.domains)[place]
    return downtime / measured
  }
  const service = summary.services[place]
  const ledger = (target.unplanned && service.unplanned) || service
  const { measured, excluded } = ledger
  const downtime = ledger.downtime - (without?.downtimeIn(ledger) ?? 0)
  // An availability is a share of the time outside maintenance, and a downtime is that of a whole year.
  const counted = target.metric === 'downtime' ? measured : measured - (excluded?.downtime ?? 0)
  return counted === 0 ? 0 : downtime / counted
}

/** The limits of a preset scale a figure, so a small one shows their factors. */
const SMALL_SHARE = 1e-9

function doubtsOf(
  plan: Plan,
  target: Expectation,
  trials: number,
): Omit<DrawnFigure, keyof NoisyDraw | 'steady' | 'mayLack'> {
  const measure = { ...target, metric: 'availability' }
  const { missed } = boundUnseenFaults(plan, measure)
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
