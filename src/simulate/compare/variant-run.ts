import { type ComparedCause, countsFailed, needsRequests, type RunningCost } from '../../results/index.js'
import { type Expectation, type Measure, type Scenario, scenarioDigest } from '../../scenario/index.js'
import { whyUnmeasured } from '../../scenario/variants/index.js'
import {
  type ExactBounds,
  exactBoundsIn,
  findGaps,
  formulaFor,
  type Gap,
  Model,
  meetsUnmodelledFault,
  runningCost,
} from '../../solve/model/index.js'
import { gapsOfRun, type StudyTrials } from '../study/index.js'
import { causesByFormula } from './causes.js'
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
  readonly isBaseline?: true
  /** Both are absent for a baseline that is not run again. */
  readonly scenario?: Scenario
  gaps?(measure: Measure): readonly Gap[]
}

export interface VariantRun extends Variant, Omit<ComparedSide, 'scenario'> {
  /** Its trials so far; absent while it has none. */
  study?: () => StudyTrials
  /** The scenario as it is simulated. */
  readonly simulated: Scenario
  /** The measures that get trials if no formula gives them. The others are only observed in those trials. */
  readonly needed: readonly Measure[]
  /** Null if it has no prices. Only `--target` uses them if another variant has none. */
  readonly cost: RunningCost | null
  /** The targets of its file. */
  readonly targets: readonly VariantTarget[]
  /** Its causes by formula; null if trials give them, or if none are asked for. */
  readonly solvedCauses: readonly ComparedCause[] | null
}

export interface VariantTarget {
  readonly target: Expectation
  /** False if it needs requests, and none are simulated. */
  readonly isMeasured: boolean
  /** Null unless a formula can judge it without trials. */
  readonly formula: ExactBounds | null
}

export const isMeasured = ({ measures }: ComparedSide, measure: Measure): boolean =>
  measures.some(own => textOf(own) === textOf(measure))

/** A latency needs the evidence of its failed requests, which therefore comes first. */
function withFailures(wanted: readonly Measure[]): Measure[] {
  const failures = wanted.flatMap(measure => (isLatency(measure) ? [failuresOf(measure.subject)] : []))
  return [...new Map([...failures, ...wanted].map(measure => [textOf(measure), measure])).values()]
}

/**
 * @param shown measures for the report. Like the file's targets, they do not change what is simulated.
 * @param blamed the measure whose causes are shown, or null
 */
export function variantRunOf(
  variant: Variant,
  wanted: readonly Measure[],
  shown: readonly Measure[],
  blamed: Measure | null,
  request: CompareRequest,
): VariantRun {
  const needed = withFailures(wanted)
  const simulated = toSimulate(variant.scenario, needed, request)
  const isMeasurable = (measure: Measure): boolean =>
    whyUnmeasured(variant.scenario, measure) === null && (needed.some(needsRequests) || !needsRequests(measure))
  const measures = withFailures([...needed, ...shown.filter(isMeasurable)])
  const usesFormulas = !request.simulate && request.trials === undefined
  // That of a large cluster takes longer than a few trials.
  let known: Model | undefined
  const model = (): Model => (known ??= new Model(variant.scenario))
  const evidence = new Map<string, Evidence>()
  for (const measure of measures) {
    const formula =
      usesFormulas && !meetsUnmodelledFault(variant.scenario, measure) ? formulaFor(model(), measure) : null
    const digest = (): string => systemDigest(toSimulate(variant.scenario, [measure], request))
    const estimator = estimatorOf(measure)
    const failed = evidence.get(textOf(failuresOf(measure.subject)))
    evidence.set(
      textOf(measure),
      countsFailed(measure.metric) || isPageDelay(variant.scenario, measure)
        ? new LatencyEvidence(estimator, digest, measure.quantile, countsFailed(measure.metric) ? failed : undefined)
        : new Evidence(estimator, formula?.exact ? formula.value : null, digest),
    )
  }
  const cost =
    evidence.has('cost') || (request.target !== undefined && variant.scenario.costs) ? runningCost(model()) : null
  const targets = variant.scenario.expectations.map(target => ({
    target,
    isMeasured: isMeasurable(target),
    formula: usesFormulas ? exactBoundsIn(model(), target) : null,
  }))
  const exact = blamed && evidence.get(textOf(blamed))?.exact
  const knownGaps = new Map<string, readonly Gap[]>()
  const gaps = (measure: Measure): readonly Gap[] => {
    const study = run.study?.()
    const key = `${textOf(measure)} ${evidence.get(textOf(measure))?.trials}`
    if (!knownGaps.has(key))
      knownGaps.set(key, study?.trials.length ? gapsOfRun(study, measure) : findGaps(variant.scenario, measure))
    return knownGaps.get(key)!
  }
  const run: VariantRun = {
    ...variant,
    gaps,
    simulated,
    measures,
    needed,
    cost,
    targets,
    solvedCauses: blamed && typeof exact === 'number' ? causesByFormula(model(), blamed) : null,
    evidence: measure => evidence.get(textOf(measure))!,
  }
  return run
}

/** A digest without the keys that describe the study. */
function systemDigest({ compared: _, ...scenario }: Scenario): string {
  return scenarioDigest({ ...scenario, name: '', seed: '', trials: 0, precision: 0, expectations: [], differences: [] })
}

export const isSampled = ({ simulated }: VariantRun): boolean => simulated.traffic !== undefined

/** False for a baseline that has only its stored trials. */
export const isRun = (side: ComparedSide): side is VariantRun => 'simulated' in side
