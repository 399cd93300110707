import { histogramTable } from '../../../base/statistics/index.js'
import { inPercent } from '../../../base/units/index.js'
import {
  type ComponentResult,
  countsFailed,
  type DetectionResult,
  type Estimate,
  type ExpectationResult,
  isAbout,
  isDecidedByFormula,
  operand,
  type RunResult,
  type ServiceResult,
  shellCommand,
  version,
  withShare,
  worst,
} from '../../../results/index.js'
import { allDetectors, machinesOf, pagerAt, type Workload } from '../../../scenario/index.js'
import { Model } from '../../../solve/model/index.js'
import type { Plan } from '../../cluster/index.js'
import { fingerprintOf } from '../../kernel/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { areBatches, type TrialOrBatch, trialCount } from '../estimates/batch.js'
import * as estimates from '../estimates/index.js'
import { isScripted } from '../metrics/timing-of-faults.js'
import { domainUnavailabilities, nodeUnavailabilities } from '../metrics/unavailability.js'
import { fidelityOf } from '../run/fidelity.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import type { VariedScenario } from '../run/variation.js'
import { sampledResult } from '../sampled/index.js'
import { levelAt } from '../verdicts/continuation.js'
import { formulaOn } from '../verdicts/exact-formula.js'
import { hasPrecision } from '../verdicts/precision.js'
import { type JudgedWithGaps, verdictWithGaps } from '../verdicts/with-gaps.js'
import { formulaCausesOf } from './formula-causes.js'
import { withBatchesNamed, withLooksNamed } from './interval-names.js'
import { notesOf } from './notes.js'
import { operationResults } from './operation-results.js'
import { pagingResult } from './paging-result.js'
import { queueResults } from './queue-results.js'
import { summaryOf } from './scenario-summary.js'
import { serviceResult } from './service-result.js'
import { callResult, workloadResult } from './traffic-result.js'

/** The options of a study, and how it ended. */
export interface StudyContext
  extends Omit<VariedScenario, 'scenario'>,
    Pick<StudyTrials, 'forced' | 'firsts' | 'trialsOnly'> {
  readonly seed: string
  readonly asked: number
  readonly stopped: RunResult['trials']['stopped']
  /** 0 if the number of trials was fixed. */
  readonly precision: number
  readonly file: string
  /** Present if the run went on after so many trials, with the share of α that each later look has. */
  readonly continued?: { readonly after: number; readonly errorShare: number }
}

const LEVEL = 0.95

const levelAtLook = ({ continued }: StudyContext, level: number): number =>
  continued ? levelAt(level, continued.errorShare) : level

type Sampled = Pick<StudyTrials, 'sample' | 'drawn'>

export function studyIn(
  plan: Plan,
  trials: readonly TrialOrBatch[],
  context: StudyContext,
  sampled?: Sampled,
): StudyTrials {
  const { forced, firsts, trialsOnly } = context
  return { ...sampled, plan, trials, forced, firsts, trialsOnly }
}

export const judgeTargets = (study: StudyTrials, context: StudyContext): JudgedWithGaps[] =>
  study.plan.scenario.expectations.map(target =>
    verdictWithGaps(study, { ...target, level: levelAtLook(context, target.level) }),
  )

/** Merges the trials of a study, in order of their numbers, into its result, and checks the expectations. */
export function collect(
  plan: Plan,
  trials: readonly TrialOrBatch[],
  context: StudyContext,
  sampled?: Sampled,
  judged: readonly JudgedWithGaps[] = judgeTargets(studyIn(plan, trials, context, sampled), context),
): RunResult {
  const { continued } = context
  const study = studyIn(plan, trials, context, sampled)
  const atLook = (level: number): number => levelAtLook(context, level)
  const level = atLook(LEVEL)
  const { scenario } = plan
  const seen = trials.length > 0
  const expectations = judged.map(({ result }) => withShare(result, scenario.certainty))
  const findWorkloads = (which: (workload: Workload) => boolean): number[] =>
    scenario.workloads.flatMap((workload, w) => (which(workload) ? [w] : []))
  const isLeftToForcing = context.stopped === 'precision' && (context.forced?.size ?? 0) > 0
  const stopped = isLeftToForcing && !hasPrecision(study, context.precision) ? 'count' : context.stopped
  const missed = stopped === 'precision' ? 0 : context.precision
  const nodeEstimates = seen ? nodeUnavailabilities(study, level) : []
  const domainEstimates = seen ? domainUnavailabilities(study, level) : []
  const nodeFailures = failuresOf(trials, 'nodes')
  const domainFailures = failuresOf(trials, 'domains')
  const workloads = seen
    ? findWorkloads(({ caller }) => caller === undefined).map(w => workloadResult(study, w, level))
    : []
  const calls = seen ? findWorkloads(({ caller }) => caller !== undefined).map(w => callResult(study, w, level)) : []
  const withFailed = (e: ExpectationResult): ExpectationResult => {
    const load = countsFailed(e.metric) ? [...workloads, ...calls].find(({ id }) => id === e.subject) : undefined
    return load === undefined ? e : { ...e, failedShare: load.unavailability.value }
  }
  let model: Model | undefined
  const withFormula = (service: ServiceResult): ServiceResult => {
    const target = scenario.expectations.find(
      (one, i) =>
        one.subject === service.id &&
        isAbout(one.metric, 'uptime') &&
        !one.unplanned &&
        isDecidedByFormula(expectations[i]),
    )
    const formula = target && formulaOn(study, { ...target, metric: 'availability' }).formula
    if (formula === undefined) return service
    model ??= new Model(scenario)
    return { ...service, formula: formula.value, ...formulaCausesOf(model, service) }
  }
  const result: RunResult = {
    format: 'nines.run/1',
    version,
    scenario: summaryOf(scenario, context),
    trials: {
      asked: context.asked,
      done: trialCount(trials),
      incomplete: context.stopped === 'interrupted',
      stopped,
      ...(areBatches(trials) && { batches: trials.length }),
      ...(continued && { continuedAfter: continued.after }),
    },
    fidelity: fidelityOf(study, context.timeOnly),
    ...(isScripted(plan) && { scripted: true }),
    verdict: worstVerdict(expectations),
    expectations: expectations.map(withFailed),
    services: seen ? scenario.services.map((_, s) => withFormula(serviceResult(study, s, level))) : [],
    nodes: seen
      ? machinesOf(scenario).map(({ id, group }, n) => component(id, group, nodeEstimates[n], nodeFailures[n]))
      : [],
    domains: seen
      ? scenario.domains.map(({ id, kind }, d) => component(id, kind, domainEstimates[d], domainFailures[d]))
      : [],
    detectors: seen ? allDetectors(scenario).map((_, d) => detection(study, d)) : [],
    workloads,
    ...(sampled?.sample !== undefined && { sampled: sampledResult(sampled.sample, trials) }),
    ...(calls.length > 0 && { calls }),
    ...(seen && queueResults(study)),
    ...operationResults(study),
    notes: seen
      ? notesOf(study, LEVEL, { leftOut: context.leftOut, precision: missed, judged, written: scenario })
      : [],
    events: trials.reduce((sum, t) => sum + t.events, study.sample?.events ?? 0),
    fingerprint: fingerprintOf(trials.map(t => t.fingerprints ?? t.fingerprint)),
    reproduce: reproductionCommand(context, trialCount(trials)),
  }
  const named = trials.length < result.trials.done ? withBatchesNamed(result, trials.length) : result
  const levels = [LEVEL, ...scenario.expectations.map(target => target.level)]
  return continued ? withLooksNamed(named, new Map(levels.map(one => [atLook(one), one]))) : named
}

/** The worst verdict; `pass` without expectations. */
function worstVerdict(expectations: readonly ExpectationResult[]): RunResult['verdict'] {
  return worst(expectations.map(e => e.verdict))
}

function component(id: string, kind: string, unavailability: Estimate, failures: number): ComponentResult {
  return { id, kind, unavailability, failures }
}

/** The failures of each node or domain in all trials. */
function failuresOf(trials: readonly TrialSummary[], of: 'nodes' | 'domains'): number[] {
  const sums: number[] = []
  for (const { [of]: parts } of trials) {
    for (let i = 0; i < parts.length; i++) sums[i] = (sums[i] ?? 0) + parts[i].failures
  }
  return sums
}

function detection({ plan, trials }: StudyTrials, d: number): DetectionResult {
  const summaries = trials.map(t => t.detectors[d])
  const pager = pagerAt(plan.scenario, d)
  return {
    id: allDetectors(plan.scenario)[d].id,
    detection: histogramTable(estimates.mergedHistogram(summaries.map(s => s.detection))),
    undetected: total(summaries, s => s.undetected),
    falseSuspicions: total(summaries, s => s.falseSuspicions),
    falseSuspicionTime: total(summaries, s => s.falseSuspicionTime),
    pairs: summaries[0].pairs,
    ...(pager && {
      paging: pagingResult(
        plan,
        pager,
        summaries.map(s => s.paging!),
      ),
    }),
  }
}

/** The command that reproduces a study. For an interrupted study it asks for the number of completed trials. */
function reproductionCommand(context: StudyContext, done: number): string {
  const { file, seed, asked, stopped, precision, options, continued } = context
  const trials = stopped === 'interrupted' && done > 0 ? done : asked
  const words = ['nines', 'run', operand(file), '--seed', seed]
  if (continued === undefined || stopped === 'interrupted') words.push('--trials', String(trials))
  if (precision > 0 && stopped !== 'interrupted') words.push('--precision', `${inPercent(precision)}%`)
  return shellCommand([...words, ...options])
}
