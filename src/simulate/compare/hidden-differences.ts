/**
 * Variants that tie by the deciding metric may still differ in their requests. `changes.ts` predicts that from their settings,
 * and can miss one. So this looks at the results: the failed requests and the latencies of every workload.
 */
import { sum } from '../../base/numerics/index.js'
import { formatRounded, inPercent } from '../../base/units/index.js'
import { type CompareResult, type Estimate, NEGLIGIBLE_SHARE, type Note } from '../../results/index.js'
import type { Measure, Scenario } from '../../scenario/index.js'
import { BatchRunner, measured, type StudyTrials } from '../study/index.js'
import type { TrialSummary } from '../tallies/index.js'
import type { ComparisonDesign } from './design.js'
import { failuresOf, isLatency, latencyOf, textOf } from './measures.js'
import type { Execution } from './request.js'
import type { Tally } from './tally.js'
import { countRequests, MOST_REQUESTS } from './unmeasured-targets.js'

/** Where the comparison has left the requests out, they get this many trials, if they are few enough. */
const TRIALS = 8

/** Many figures are looked at, so only a clear difference is told: this factor must lie between two intervals at this level. */
const CLEAR_FACTOR = 1.1
const LEVEL = 0.99

/** A few trials may give no interval for the highest of these. */
const QUANTILES = [0.99, 0.9, 0.5]

/** The variants that the answer calls equal to the best, or negligibly different, with the best. */
function closeVariants({ runs, by }: ComparisonDesign, { variants, best, tied, matters }: CompareResult): number[] {
  const valueFor = (name: string | null): number => variants.find(one => one.name === name)?.estimate?.value ?? 0
  const budgets = runs[0].scenario.expectations.flatMap(target =>
    textOf(target) === textOf(by) ? target.threshold : [],
  )
  const negligible = Math.max(matters ?? 0, NEGLIGIBLE_SHARE * Math.max(valueFor(best), ...budgets))
  const isClose = (name: string): boolean =>
    tied.includes(name) || Math.abs(valueFor(name) - valueFor(best)) <= negligible
  return [...runs.keys()].filter(v => isClose(runs[v].name))
}

async function simulateRequests(
  written: readonly Scenario[],
  seed: string,
  { workers }: Execution,
): Promise<StudyTrials[]> {
  const scenarios = written.map(({ traffic: _, ...scenario }) => scenario)
  const batches = new BatchRunner(scenarios, { seed, workers })
  const trials = scenarios.map((): TrialSummary[] => [])
  const tasks = scenarios.map((_, variant) => ({ variant, first: 1, count: TRIALS }))
  try {
    await batches.run(tasks.values(), TRIALS * tasks.length, (v, made) => trials[v].push(...made))
    return trials.map((own, v) => ({ plan: batches.plans.of(v).plan, trials: own }))
  } finally {
    await batches.close()
  }
}

function describeDifference(
  names: readonly string[],
  studies: readonly StudyTrials[],
  measure: Measure,
): string | null {
  const figures = studies.flatMap((study, v) => {
    const estimate = measured({ ...study, seenOnly: true }, { ...measure, level: LEVEL })
    return estimate === null ? [] : [{ name: names[v], ...estimate }]
  })
  const [best] = figures.toSorted((a, b) => a.high - b.high)
  const [worst] = figures.toSorted((a, b) => b.low - a.low)
  if (best === undefined || worst.low <= CLEAR_FACTOR * best.high) return null
  const text = ({ value }: Estimate): string => (isLatency(measure) ? formatRounded(value) : `${inPercent(value, 2)}%`)
  const found = isLatency(measure)
    ? `${textOf(measure)} is ${text(worst)}`
    : `${text(worst)} of the requests of ${measure.subject} fail`
  return `${found} with ${worst.name}, against ${text(best)} with ${best.name}`
}

export async function noteHiddenDifferences(
  design: ComparisonDesign,
  result: CompareResult,
  tallies: ReadonlyMap<number, Tally>,
  execution: Execution,
): Promise<Note[]> {
  const { runs, by, seed, question, input } = design
  if (question !== 'ranking' || result.best === null || input.request.timeOnly) return []
  const close = closeVariants(design, result)
  const scenarios = close.map(v => runs[v].scenario)
  const clients = scenarios[0].workloads
    .filter(
      ({ id, caller }) =>
        caller === undefined && scenarios.every(({ workloads }) => workloads.some(one => one.id === id)),
    )
    .map(({ id }) => id)
  if (close.length < 2 || clients.length === 0) return []
  const hasRequests = close.every(v => tallies.has(v) && runs[v].simulated.workloads.length > 0)
  const isTooLong = TRIALS * sum(scenarios.map(countRequests)) > MOST_REQUESTS || result.stopped === 'interrupted'
  if (!hasRequests && isTooLong) return []
  const studies = hasRequests
    ? close.map(v => tallies.get(v)!.study)
    : await simulateRequests(scenarios, seed, execution)
  const names = close.map(v => runs[v].name)
  const measures = [...clients.map(failuresOf), ...clients.flatMap(id => QUANTILES.map(p => latencyOf(id, p)))]
  for (const measure of measures.filter(one => textOf(one) !== textOf(by))) {
    const found = describeDifference(names, studies, measure)
    if (found !== null)
      return [{ code: 'R548', severity: 'warning', message: `${found}; --by "${textOf(measure)}" ranks by that` }]
  }
  return []
}
