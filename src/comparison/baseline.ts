import { type Baseline, version } from '../results/index.js'
import type { Measure } from '../scenario/index.js'
import type { Contender, Side } from './contender.js'
import { Evidence } from './evidence.js'
import { textOf } from './measures.js'
import { estimatorOf } from './observing.js'
import { CannotCompare } from './request.js'

/** The trials of a finished comparison, so that those of a later one can be paired with them. */
export function baselineOf(contenders: readonly Contender[], seed: string): Baseline {
  const variants = contenders.map(({ name, scenario, text, measures, evidence }) => {
    const metrics = measures.map(measure => {
      const { digest, exact, error, kinds, observations } = evidence(measure)
      return {
        metric: textOf(measure),
        digest,
        exact,
        error,
        kinds: [...kinds],
        observations: observations.map(one => [...one]),
      }
    })
    return { name, horizon: scenario.horizon, text, metrics }
  })
  const trials = variants[0].metrics[0].observations.length
  return { format: 'nines.baseline/1', version, name: contenders[0].scenario.name, seed, trials, variants }
}

/**
 * The baseline of each variant: the one with its name, or the only one.
 *
 * @throws CannotCompare for the baseline of another study
 */
export function earlierVariants(
  { file, baseline }: { readonly file: string; readonly baseline: Baseline },
  contenders: readonly Contender[],
  measures: readonly Measure[],
  seed: string,
): Side[] {
  const foreign = (why: string) =>
    new CannotCompare(`the baseline \`${file}\` ${why}`, 'write a new one with --save-baseline')
  const { name } = contenders[0].scenario
  if (baseline.name !== name) throw foreign(`belongs to the scenario \`${baseline.name}\`, not to \`${name}\``)
  if (baseline.seed !== seed) throw foreign(`has the seed \`${baseline.seed}\`, not \`${seed}\``)
  return contenders.map(contender => {
    const old = baseline.variants.find(one => baseline.variants.length === 1 || one.name === contender.name)
    if (old === undefined) throw foreign(`has no variant \`${contender.name}\``)
    if (old.horizon !== contender.scenario.horizon) throw foreign('has another horizon')
    const restored = measures.map((measure): [string, Evidence] => {
      const stored = old.metrics.find(({ metric }) => metric === textOf(measure))
      if (stored === undefined) throw foreign(`has no \`${textOf(measure)}\``)
      const { exact, digest, error, kinds, observations } = stored
      // A formula counts only against another formula. Both sides have trials otherwise.
      const evidence = new Evidence(
        estimatorOf(measure),
        contender.evidence(measure).exact === null ? null : exact,
        digest,
      )
      return [stored.metric, Object.assign(evidence, { error, kinds, observations })]
    })
    const known = new Map(restored)
    return { name: 'baseline', evidence: measure => known.get(textOf(measure))! }
  })
}
