import { type Baseline, countsFailed, version } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { Evidence } from './evidence.js'
import { LatencyEvidence } from './failed-requests.js'
import { isPageDelay } from './latencies.js'
import { failuresOf, textOf } from './measures.js'
import { estimatorOf } from './observing.js'
import { CannotCompare } from './request.js'
import type { ComparedSide, VariantRun } from './variant-run.js'

/** The trials of a finished comparison, so that those of a later one can be paired with them. */
export function baselineOf(runs: readonly VariantRun[], seed: string): Baseline {
  const variants = runs.map(({ name, scenario, text, needed, evidence }) => {
    const metrics = needed.map(measure => {
      const { digest, exact, error, kinds, observations, forced } = evidence(measure)
      return {
        metric: textOf(measure),
        digest,
        exact,
        error,
        kinds: [...kinds],
        observations: observations.map(one => [...one]),
        ...(forced && {
          forced: {
            value: forced.value,
            standardError: forced.standardError,
            sideRuns: forced.sideRuns,
            kinds: [...forced.kinds],
          },
        }),
      }
    })
    return { name, horizon: scenario.horizon, text, metrics }
  })
  const trials = variants[0].metrics[0].observations.length
  return { format: 'nines.baseline/1', version, name: runs[0].scenario.name, seed, trials, variants }
}

/**
 * The baseline of each variant: the one with its name, or the only one.
 *
 * @throws CannotCompare for the baseline of another study
 */
export function earlierVariants(
  { file, baseline }: { readonly file: string; readonly baseline: Baseline },
  runs: readonly VariantRun[],
  measures: readonly Measure[],
  seed: string,
): ComparedSide[] {
  const foreign = (why: string) =>
    new CannotCompare(`the baseline \`${file}\` ${why}`, 'write a new one with --save-baseline')
  const { name } = runs[0].scenario
  if (baseline.name !== name) throw foreign(`belongs to the scenario \`${baseline.name}\`, not to \`${name}\``)
  if (baseline.seed !== seed) throw foreign(`has the seed \`${baseline.seed}\`, not \`${seed}\``)
  return runs.map(run => {
    const old = baseline.variants.find(one => baseline.variants.length === 1 || one.name === run.name)
    if (old === undefined) throw foreign(`has no variant \`${run.name}\``)
    if (old.horizon !== run.scenario.horizon) throw foreign('has another horizon')
    const storedOf = (measure: Measure) => old.metrics.find(({ metric }) => metric === textOf(measure))
    const absent = measures.find(measure => storedOf(measure) === undefined)
    if (absent !== undefined) throw foreign(`has no \`${textOf(absent)}\``)
    const restored = run.needed.flatMap((measure): [string, Evidence][] => {
      const stored = storedOf(measure)
      if (stored === undefined) return []
      if (countsFailed(measure.metric))
        return [[stored.metric, latencyOf(measure, stored, storedOf(failuresOf(measure.subject)))]]
      if (isPageDelay(run.scenario, measure)) {
        return [
          [stored.metric, filled(new LatencyEvidence(estimatorOf(measure), stored.digest, measure.quantile), stored)],
        ]
      }
      // A formula counts only against another formula. Both sides have trials otherwise.
      const exact = run.evidence(measure).exact === null ? null : stored.exact
      return [[stored.metric, filled(new Evidence(estimatorOf(measure), exact, stored.digest), stored)]]
    })
    const known = new Map(restored)
    return {
      name: 'baseline',
      measures: run.needed.filter(measure => known.has(textOf(measure))),
      evidence: measure => known.get(textOf(measure))!,
    }
  })
}

type Stored = Baseline['variants'][number]['metrics'][number]

const filled = <E extends Evidence>(evidence: E, { error, kinds, observations, forced }: Stored): E =>
  Object.assign(evidence, { error, kinds, observations, forced: (evidence.exact === null && forced) || null })

/** Without the metric of the failed requests, the evidence is not complete. */
function latencyOf(measure: Measure, stored: Stored, failed: Stored | undefined): LatencyEvidence {
  const failures = new Evidence(estimatorOf(failuresOf(measure.subject)), null, stored.digest)
  const { observations } = stored
  filled(failures, failed ?? { ...stored, error: 0, kinds: [], observations: observations.map(() => [0, 1]) })
  const evidence = new LatencyEvidence(estimatorOf(measure), stored.digest, measure.quantile, failures)
  evidence.complete = failed !== undefined
  return filled(evidence, stored)
}
