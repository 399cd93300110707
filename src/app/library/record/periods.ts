/** Simulates periods that are as long as a record, and counts their outages as people would. */
import { messageOf, type Problem } from '../../../base/diagnostics/index.js'
import { bucketsOf } from '../../../base/statistics/index.js'
import { SECOND } from '../../../base/units/index.js'
import type { RunResult } from '../../../results/index.js'
import { realEnd, type Scenario, withoutNeedlessRequests } from '../../../scenario/index.js'
import { type Original, RangeDraws, withHorizon, workOfReading } from '../../../scenario/variants/index.js'
import { compile, type Plan, runTrial } from '../../../simulate/cluster/index.js'
import { BatchRunner, turn, variationIn, vary } from '../../../simulate/study/index.js'
import type { TrialSummary } from '../../../simulate/tallies/index.js'
import { workOfTrials } from '../advice/budget.js'
import type { RangedFile } from '../ranges/ranged-file.js'
import { workOfRun } from '../ranges/ranged-run.js'
import { unlessRunaway, withFewEvents } from '../ranges/runaway.js'

/** The scenario has no form with the length of the record. */
export class UnfitPeriodError extends Error {
  override readonly name = 'UnfitPeriodError'
}

export interface PeriodsAsked {
  readonly service: string
  readonly length: number
  /** Shorter outages are left out. */
  readonly shortest: number
  readonly unplanned: boolean
  /** Whether to use the middle of the file's ranges, and not values from all over them. */
  readonly atMiddle: boolean
  readonly workers: number
  readonly stop: { readonly requested: boolean }
}

export type PeriodFigure = 'outages' | 'downtime'

/** Each figure in every period, and its sum for each cause. */
export type Periods = Record<PeriodFigure, { readonly values: number[]; readonly causes: Map<string, number> }>

/** A record is outside the range of n periods on one side with a chance of 1 / (n + 1), so 1.25% needs 79 of them. */
export const PERIODS_PER_TAIL = 80
const MOST_TAILS = 25
/** The periods get this many events, about two seconds, or else the work of the run. */
const WORK = 1_000_000
/** The numbers of scenarios that are drawn from ranges. Fewer would not reach the tails. */
const DRAWS = { fewest: PERIODS_PER_TAIL, most: 400 }

/**
 * Null if it was stopped.
 *
 * @throws UnfitPeriodError
 */
export async function simulatePeriods(
  result: RunResult,
  file: RangedFile,
  asked: PeriodsAsked,
): Promise<Periods | null> {
  const { seed, options } = result.scenario
  const { fidelity } = variationIn(options)
  const prepared = (one: Scenario): Scenario => withoutNeedlessRequests(vary(one, { fidelity }).scenario, [])
  const problems: Problem[] = []
  // The length of a record is the time within the hours of its service.
  const horizon = realEnd(file.scenario.services.find(({ id }) => id === asked.service)!, 0, asked.length)
  const period = withHorizon(file.original, horizon, problems)
  if (period === null) throw new UnfitPeriodError(messageOf(problems.find(({ severity }) => severity === 'error')!))
  const middle = prepared(period.scenario)
  const s = middle.services.findIndex(({ id }) => id === asked.service)
  const periods: Periods = { outages: { values: [], causes: new Map() }, downtime: { values: [], causes: new Map() } }
  const add = ({ causes }: Plan, { services }: TrialSummary): void =>
    addPeriod(periods, services[s], asked, cause => causes[cause].label)
  const batches = new BatchRunner([middle], { seed, workers: asked.workers, stop: asked.stop })
  try {
    const events = batches.eventsPerTrial(0)
    const work = Math.max(WORK, workOfRun(result, file.scenario))
    const tails = Math.floor(work / workOfTrials(middle)(events) / PERIODS_PER_TAIL)
    const count = PERIODS_PER_TAIL * Math.max(1, Math.min(MOST_TAILS, tails)) - 1
    // The truth may be anywhere in the ranges of a file, so its periods come from all over them.
    const drawn =
      middle.uncertain === undefined || asked.atMiddle
        ? []
        : drawnFrom({ ...file.original, tree: period.tree }, seed, count)
    const plans = drawn.map(one => compile(withFewEvents(prepared(one), events)))
    let done = 0
    while (done < count && plans.length > 0 && !asked.stop.requested) {
      const place = done % plans.length
      const trial = unlessRunaway(() => runTrial(plans[place], seed, done + 1))
      if (trial === null) plans.splice(place, 1)
      else add(plans[place], trial)
      done = periods.outages.values.length
      await turn()
    }
    const addAll = (_: number, trials: readonly TrialSummary[]): void => {
      for (const trial of trials) add(batches.plans.of(0).plan, trial)
    }
    if (done < count) await batches.extend(new Map([[0, done]]), count, addAll, () => asked.stop.requested)
    return periods.outages.values.length < count ? null : periods
  } finally {
    await batches.close()
  }
}

function drawnFrom(original: Original, seed: string, periods: number): Scenario[] {
  const affordable = Math.max(DRAWS.fewest, Math.floor(WORK / 4 / workOfReading(original)))
  const draws = new RangeDraws(original, seed, Math.min(DRAWS.most, affordable, periods))
  return Array.from({ length: draws.count }, (_, draw) => draws.scenarioAt(draw) ?? []).flat()
}

/** An incident lasts from its start to its end, however many requests fail. All sums are whole, so their order is free. */
function addPeriod(
  { outages, downtime }: Periods,
  service: TrialSummary['services'][number],
  { shortest, unplanned }: PeriodsAsked,
  labelOf: (cause: number) => string,
): void {
  const { records, dropped } = (unplanned && service.unplanned) || service
  let count = 0
  let total = 0
  for (const { length, charges } of records) {
    if (length < shortest) continue
    count++
    total += length
    const label = labelOf(charges.reduce((most, one) => (one.downtime > most.downtime ? one : most)).cause)
    outages.causes.set(label, (outages.causes.get(label) ?? 0) + 1)
    downtime.causes.set(label, (downtime.causes.get(label) ?? 0) + Math.round(length / SECOND))
  }
  // Beyond `outages-kept`, a trial has only a histogram of its shorter outages.
  for (const { value, count: inBucket } of bucketsOf(dropped)) {
    if (value < shortest) continue
    count += inBucket
    total += Math.round(value) * inBucket
  }
  outages.values.push(count)
  downtime.values.push(total)
}
