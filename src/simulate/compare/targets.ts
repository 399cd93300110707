import { mean, quantile } from '../../base/laws/index.js'
import { SECOND, yearLength } from '../../base/units/index.js'
import {
  countsWrites,
  type Estimate,
  type ExpectationResult,
  INFINITE_LATENCY,
  isAbout,
  isMaximum,
  judge,
  type VerdictDoubt,
} from '../../results/index.js'
import {
  dataSubjectOf,
  type Expectation,
  hasPrimary,
  longestRpoOf,
  replicationOf,
  writeRateOf,
} from '../../scenario/index.js'
import { metricNamed } from '../../scenario/variants/index.js'
import { guaranteeOf, presetDoubt } from '../../solve/model/index.js'
import { retryStormDoubt, shareOfRareLags } from '../study/index.js'
import { type Evidence, trialsToSee } from './evidence.js'
import { boundsOf, LatencyEvidence } from './failed-requests.js'
import { textOf } from './measures.js'
import { levelOfOne, type Rules } from './ranking.js'
import { unfinishedOf, type VariantRun } from './variant-run.js'

/** The verdicts of a variant on the targets of its file. A target that was not measured has no `observed`. */
export const targetsOf = (run: VariantRun, rules: Rules): ExpectationResult[] =>
  run.scenario.expectations.map(target => judgeTarget(run, target, rules))

export function judgeTarget(run: VariantRun, target: Expectation, rules: Rules): ExpectationResult {
  const { unit } = metricNamed(target.metric)
  const unchecked = (why: string): ExpectationResult => judge(target, null, { unit, trials: 0, why })
  if (!run.measures.some(measure => textOf(measure) === textOf(target)))
    return unchecked('the deciding metric needs no requests, so none were simulated')
  const evidence = run.evidence(target)
  const { needsTrials, trials } = evidence
  if (needsTrials && trials === 0) return unchecked('it has no formula, and nothing was simulated')
  const level = levelOfOne(target.level, 1, trials, rules)
  const estimate = isMaximum(target) ? maximumOf(evidence, target, run.scenario.trials) : boundsOf(evidence, level)
  const found = estimate && withRulesOfData(run, target, estimate)
  const why = 'many requests still waited when the trials ended'
  const doubts: VerdictDoubt[] =
    found !== null && unfinishedOf(run, target) > 0
      ? [{ low: found.low, high: Infinity, kind: 'unfinished-requests', why }]
      : []
  for (const find of [presetDoubt, retryStormDoubt]) {
    const doubt = found && find(run.simulated, target, doubts.at(-1) ?? found)
    if (doubt !== null) doubts.push(doubt)
  }
  return judge(target, found, { unit, trials, why: 'the trials show too little', moreTrials: null, doubts })
}

/** Trials show neither that no write can be lost, nor the lags that they did not draw. */
function withRulesOfData({ scenario, evidence }: VariantRun, target: Expectation, found: Estimate): Estimate {
  if (!isAbout(target.metric, 'lost-data')) return found
  // One loss that was seen refutes a target of none, however wide the interval of the mean is.
  if (target.threshold === 0 && found.value > 0) return { ...found, low: found.low || Number.MIN_VALUE }
  const s = dataSubjectOf(scenario, target)!.service
  const service = scenario.services[s]
  if (service.backup !== undefined) {
    const lag = service.replication?.acks === 1 ? Math.min(quantile(service.replication.lag, 1), scenario.horizon) : 0
    const longest = isMaximum(target) ? Math.max(longestRpoOf(scenario, s, 1), lag) : 0
    return { ...found, high: Math.max(found.high, Math.min(longest, INFINITE_LATENCY)) }
  }
  const replication = replicationOf(service)
  if (!hasPrimary(service)) return found
  if (found.value === 0) return guaranteeOf(scenario, s) === null ? found : { ...found, high: 0 }
  if (!countsWrites(target.metric)) {
    const longest = isMaximum(target) && replication.acks === 1 ? quantile(replication.lag, 1) : 0
    return { ...found, high: Math.max(found.high, Math.min(longest, scenario.horizon)) }
  }
  if (found.low === found.high) return found
  const years = (evidence(target).trials * scenario.horizon) / yearLength(scenario.calendar)
  const failovers = (found.value * years * SECOND) / ((writeRateOf(replication) || 1) * mean(replication.lag))
  return { ...found, high: found.high / (1 - shareOfRareLags(replication, failovers)) }
}

/**
 * A comparison averages the maxima of trials, but a target is about the largest of them. That has an upper end only
 * after the trials that the file asks for, and if no fault is too rare for them.
 */
function maximumOf(evidence: Evidence, target: Expectation, enough: number): Estimate | null {
  const { observations, trials, kinds } = evidence
  const hasFailed = evidence instanceof LatencyEvidence && observations.some(trial => trial.at(-1)! > 0)
  const value = hasFailed ? INFINITE_LATENCY : observations.reduce((most, [one]) => Math.max(most, one), 0)
  const isWhole = trials >= enough && kinds.every(kind => trialsToSee(kind) <= trials)
  return {
    value,
    low: value,
    high: isWhole ? value : INFINITE_LATENCY,
    level: target.level,
    method: `largest of ${trials} trials`,
  }
}
