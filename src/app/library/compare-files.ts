import { availableParallelism } from 'node:os'
import { hasErrors, renderConcise } from '../../base/diagnostics/index.js'
import type { CompareResult } from '../../results/index.js'
import {
  CannotCompare,
  type ComparedFile,
  type CompareRequest,
  ComparisonInput,
  compare,
  designOf,
} from '../../simulate/compare/index.js'
import { checkOptions, flag, type OptionRule, oneOf, text, wholeFrom } from './check-options.js'
import { labelInputs, loadInput, type ScenarioInput } from './files/index.js'

export interface CompareFilesOptions extends Omit<CompareRequest, 'isUnasked'> {
  /** Number of threads; by default one for each processor. The result does not depend on it. */
  readonly workers?: number
}

const texts: OptionRule = [
  'a list of texts',
  value => Array.isArray(value) && value.every(one => typeof one === 'string'),
]

const rules = {
  by: text,
  service: text,
  reference: text,
  matters: text,
  target: text,
  seed: text,
  vary: texts,
  expect: texts,
  points: wholeFrom(2),
  trials: wholeFrom(2),
  maxTrials: wholeFrom(2),
  workers: wholeFrom(1),
  balancers: text,
  scale: oneOf('linear', 'log'),
  fidelity: oneOf('leap', 'full'),
  traffic: oneOf('full', 'sampled'),
  timeOnly: flag,
  simulate: flag,
} satisfies Record<keyof CompareFilesOptions, OptionRule>

/**
 * Compares the variants of scenario files or objects, like `nines compare --format json`.
 *
 * @throws TypeError for an unknown option or an invalid value
 * @throws Error that names the problems of the files, or the reason why they cannot be compared
 */
export async function compareFiles(
  paths: readonly (string | ScenarioInput)[],
  options: CompareFilesOptions = {},
): Promise<CompareResult> {
  checkOptions(options, rules)
  if (!Array.isArray(paths) || paths.length === 0) throw new TypeError('`paths` must be a list of files or objects')
  const files: ComparedFile[] = []
  for (const [i, file] of labelInputs(paths).entries()) {
    const { scenario, original, problems, sources } = await loadInput(paths[i], file)
    if (scenario === null || original === undefined) throw new CannotCompare(renderConcise(problems).trimEnd())
    files.push({ file, scenario, original, problems, sources })
  }
  const input = new ComparisonInput(files, options)
  try {
    return await compare(designOf(input), { workers: options.workers ?? availableParallelism(), timelines: true })
  } catch (error) {
    throw hasErrors(input.problems) ? new CannotCompare(renderConcise(input.problems).trimEnd()) : error
  }
}
