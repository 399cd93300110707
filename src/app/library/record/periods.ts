/** Simulates periods that are as long as a record, and counts their outages as people would. */
import { hasErrors, messageOf, type Problem } from '../../../base/diagnostics/index.js'
import { bucketsOf } from '../../../base/statistics/index.js'
import type { RunResult } from '../../../results/index.js'
import { type Scenario, withoutNeedlessRequests } from '../../../scenario/index.js'
import { type Original, RangeDraws, withHorizon, workOfReading } from '../../../scenario/variants/index.js'
import { BatchRunner, variationIn, vary } from '../../../simulate/study/index.js'
import type { TrialSummary } from '../../../simulate/tallies/index.js'
import { workOfTrials } from '../advice/budget.js'
import type { RangedFile } from '../ranges/index.js'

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
export async function simulatePeriods(result: RunResult, file: RangedFile, asked: PeriodsAsked): Promise<Periods | null> {
  const { seed, options } = result.scenario
  const { fidelity } = variationIn(options)
  const scenarios = scenariosOf(file, asked.length, seed).map(one => {
    const { scenario } = vary(one, { fidelity })
    return withoutNeedlessRequests(scenario, [])
  })
  const batches = new BatchRunner(scenarios, { seed, workers: asked.workers })
  try {
    const workOf = workOfTrials(scenarios[0])
    const work = Math.max(WORK, result.trials.done * workOf(result.events / result.trials.done))
    const tails = Math.floor(work / workOf(batches.eventsPerTrial(0)) / PERIODS_PER_TAIL)
    const count = PERIODS_PER_TAIL * Math.max(1, Math.min(MOST_TAILS, tails)) - 1
    const periods: Periods = { outages: { values: [], causes: new Map() }, downtime: { values: [], causes: new Map() } }
    // Short ranges keep all threads busy, and let an interrupt through.
    const size = Math.max(1, Math.min(Math.floor(count / scenarios.length), Math.floor(count / PERIODS_PER_TAIL)))
    function* ranges(): Generator<{ variant: number; first: number; count: number }> {
      for (let done = 0; done < count && !asked.stop.requested; done += size)
        yield { variant: (done / size) % scenarios.length, first: done + 1, count: Math.min(size, count - done) }
    }
    await batches.run(ranges(), count, (variant, trials) => {
      const { plan } = batches.plans.of(variant)
      const s = plan.scenario.services.findIndex(({ id }) => id === asked.service)
      for (const { services } of trials) addPeriod(periods, services[s], asked, cause => plan.causes[cause].label)
    })
    return periods.outages.values.length < count ? null : periods
  } finally {
    await batches.close()
  }
}

/** The truth may be anywhere in the ranges of a file, so its periods come from all over them. */
function scenariosOf({ scenario, original }: RangedFile, length: number, seed: string): Scenario[] {
  const problems: Problem[] = []
  const period = withHorizon(original, length, problems)
  if (period === null || hasErrors(problems))
    throw new UnfitPeriodError(messageOf(problems.find(({ severity }) => severity === 'error')!))
  const drawn = scenario.uncertain === undefined ? [] : drawnFrom({ ...original, tree: period.tree }, seed)
  return drawn.length > 0 ? drawn : [period.scenario]
}

function drawnFrom(original: Original, seed: string): Scenario[] {
  const affordable = Math.floor(WORK / 4 / workOfReading(original))
  const draws = new RangeDraws(original, seed, Math.max(DRAWS.fewest, Math.min(DRAWS.most, affordable)))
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
    downtime.causes.set(label, (downtime.causes.get(label) ?? 0) + Math.round(length / 1e6))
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
