import { countsFailed, needsRequests, type RunningCost } from '../../results/index.js'
import { type Measure, type Scenario, scenarioDigest } from '../../scenario/index.js'
import { whyUnmeasured } from '../../scenario/variants/index.js'
import { formulaFor, Model, runningCost } from '../../solve/model/index.js'
import { unfinishedShare } from '../study/index.js'
import type { RetryTally } from '../tallies/index.js'
import { Evidence } from './evidence.js'
import { LatencyEvidence } from './failed-requests.js'
import { isPageDelay } from './latencies.js'
import { failuresOf, isLatency, textOf, toSimulate } from './measures.js'
import { estimatorOf } from './observing.js'
import type { CompareRequest } from './request.js'
import type { Variant } from './variants.js'

/** A variant, or its baseline, with what is known about its metrics. */
export interface ComparedSide {
  readonly name: string
  readonly measures: readonly Measure[]
  evidence(measure: Measure): Evidence
}

export interface VariantRun extends Variant, ComparedSide {
  /** The scenario as it is simulated. */
  readonly simulated: Scenario
  /** The measures that get trials if no formula gives them. The others are only observed in those trials. */
  readonly needed: readonly Measure[]
  /** Null unless all variants have prices. */
  readonly cost: RunningCost | null
  /** By the id of a workload with a back-off, its tally in each trial so far. */
  readonly retrying: ReadonlyMap<string, RetryTally[]>
}

/** A latency needs the evidence of its failed requests, which therefore comes first. */
function withFailures(wanted: readonly Measure[]): Measure[] {
  const failures = wanted.flatMap(measure => (isLatency(measure) ? [failuresOf(measure.subject)] : []))
  return [...new Map([...failures, ...wanted].map(measure => [textOf(measure), measure])).values()]
}

/** @param shown measures for the report. Like the file's targets, they do not change what is simulated. */
export function variantRunOf(
  variant: Variant,
  wanted: readonly Measure[],
  shown: readonly Measure[],
  request: CompareRequest,
): VariantRun {
  const needed = withFailures(wanted)
  const simulated = toSimulate(variant.scenario, needed, request)
  const beside = [...shown, ...variant.scenario.expectations].filter(
    measure =>
      whyUnmeasured(variant.scenario, measure) === null && (needed.some(needsRequests) || !needsRequests(measure)),
  )
  const measures = withFailures([...needed, ...beside])
  const model = new Model(variant.scenario)
  const evidence = new Map<string, Evidence>()
  for (const measure of measures) {
    const formula = request.simulate || request.trials !== undefined ? null : formulaFor(model, measure)
    const digest = systemDigest(toSimulate(variant.scenario, [measure], request))
    const [estimator, failed] = [estimatorOf(measure), evidence.get(textOf(failuresOf(measure.subject)))]
    evidence.set(
      textOf(measure),
      countsFailed(measure.metric) || isPageDelay(variant.scenario, measure)
        ? new LatencyEvidence(estimator, digest, measure.quantile, countsFailed(measure.metric) ? failed : undefined)
        : new Evidence(estimator, formula?.exact ? formula.value : null, digest),
    )
  }
  const cost = evidence.has('cost') ? runningCost(model) : null
  const retrying = new Map<string, RetryTally[]>(
    simulated.workloads.flatMap(({ id, backOff }) => (backOff ? [[id, []]] : [])),
  )
  return {
    ...variant,
    simulated,
    measures,
    needed,
    cost,
    retrying,
    evidence: measure => evidence.get(textOf(measure))!,
  }
}

/** A digest without the keys that describe the study. */
function systemDigest({ compared: _, ...scenario }: Scenario): string {
  return scenarioDigest({ ...scenario, name: '', seed: '', trials: 0, precision: 0, expectations: [], differences: [] })
}

/** The share of a variant's requests that still waited when the trials ended; 0 unless it is above the usual. */
export function unfinishedOf({ scenario, evidence, retrying }: VariantRun, measure: Measure): number {
  const finished = (): number[] => evidence(failuresOf(measure.subject)).observations.map(([, requests]) => requests)
  return unfinishedShare(
    scenario,
    isLatency(measure) ? failuresOf(measure.subject) : measure,
    finished,
    () => retrying.get(measure.subject) ?? [],
  )
}
