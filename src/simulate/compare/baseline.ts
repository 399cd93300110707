import { type Baseline, countsFailed, version } from '../../results/index.js'
import { loadScenario, type Measure, moduleOptions, type ReadFile, unsampled } from '../../scenario/index.js'
import { storedTables, whyUnmeasured } from '../../scenario/variants/index.js'
import { Evidence } from './evidence.js'
import { LatencyEvidence } from './failed-requests.js'
import { isPageDelay } from './latencies.js'
import { failuresOf, textOf } from './measures.js'
import { estimatorOf } from './observing.js'
import { LEVEL } from './ranking.js'
import { CannotCompare, type ComparisonInput } from './request.js'
import { NO_REACHES } from './sample-errors.js'
import { type ComparedSide, isSampled, type VariantRun } from './variant-run.js'
import type { Variant } from './variants.js'

interface FinishedComparison {
  readonly runs: readonly VariantRun[]
  readonly seed: string
  readonly input: ComparisonInput
}

/** The trials of a finished comparison, so that those of a later one can be paired with them. */
export function baselineOf({ runs, seed, input }: FinishedComparison): Baseline {
  const tables = input.files.flatMap(({ original }) => [...storedTables(original)])
  const variants = runs.map(({ name, scenario, text, needed, evidence }) => {
    const metrics = needed.map(measure => {
      const { digest, exact, sample, kinds, observations, forced } = evidence(measure)
      const { below, above } = sample?.reachesAt(LEVEL) ?? NO_REACHES
      return {
        metric: textOf(measure),
        digest,
        exact,
        error: Math.max(below.chance + below.missed, above.chance + above.missed),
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
  return {
    format: 'nines.baseline/1',
    version,
    name: runs[0].scenario.name,
    seed,
    trials,
    variants,
    ...(tables.length > 0 && { tables }),
  }
}

/**
 * The baseline of each variant: the one with its name, or the only one. Beside sampled traffic it is run again, because
 * a stored sample cannot grow until a difference is decided.
 *
 * @throws CannotCompare for the baseline of another study
 */
export function earlierVariants(
  { file, baseline }: { readonly file: string; readonly baseline: Baseline },
  runs: readonly VariantRun[],
  measures: readonly Measure[],
  seed: string,
  runAgain: (variant: Variant) => VariantRun,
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
    const again = isSampled(run) ? restore(old, baseline, measures, runAgain) : null
    if (again !== null) return again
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

/** Null if the stored scenario cannot be run as it was then. */
function restore(
  { text, metrics }: Baseline['variants'][number],
  { tables = [] }: Baseline,
  measures: readonly Measure[],
  runAgain: (variant: Variant) => VariantRun,
): VariantRun | null {
  const readFile: ReadFile = file => {
    const found = tables.filter(([name]) => name === file)
    return found.length === 1 ? { file, text: found[0][1] } : { reason: 'the baseline does not contain it' }
  }
  const { scenario, tree } = loadScenario(text, 'baseline.yaml', { readFile })
  if (scenario === null || unsampled(scenario).length > 0) return null
  if (measures.some(measure => whyUnmeasured(scenario, measure) !== null)) return null
  const run = runAgain({ name: 'baseline', aliases: [], at: [], scenario, tree: tree!, text })
  // The text names a module, whose code may have changed since.
  const isAsStored = metrics.some(({ digest }) => digest === run.evidence(measures[0]).digest)
  return moduleOptions([scenario]).length === 0 || isAsStored ? Object.assign(run, { isBaseline: true as const }) : null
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
