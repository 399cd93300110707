import { operand, plain, shellCommand } from '../../base/diagnostics/index.js'
import { type SolveResult, variantOption } from '../../results/index.js'
import { type LoadedScenario, moduleOptions } from '../../scenario/index.js'
import { solveScenario } from '../../solve/result/index.js'
import { checkOptions, type OptionRule, wholeFrom } from './check-options.js'

export interface SolveOptions {
  /** Number of most probable cut sets to list. Without it none are computed. */
  readonly cutSets?: number
  /** Maximum number of components in a listed cut set. */
  readonly maxOrder?: number
}

/** Only `loadScenario` makes a draft, so its methods are not part of the interface. */
type Solvable = Omit<LoadedScenario, 'draft'> & { readonly draft: object | null }

const rules = { cutSets: wholeFrom(0), maxOrder: wholeFrom(1) } satisfies Record<keyof SolveOptions, OptionRule>

/**
 * Solves a scenario by formula: its promises, importances and possible improvements, like `nines solve`.
 *
 * @throws TypeError for an unknown option or an invalid value
 * @throws Error if the scenario was loaded with errors
 * @throws AnalysisLimitError if it is too large to solve exactly
 */
export function solve(loaded: Solvable, options: SolveOptions = {}): SolveResult {
  checkOptions(options, rules)
  const { cutSets, maxOrder } = options
  if (maxOrder !== undefined && cutSets === undefined) throw new TypeError('option `maxOrder` needs `cutSets`')
  const { scenario, draft, original, tree, problems } = loaded as LoadedScenario
  if (scenario === null || tree === null) {
    const error = problems.find(({ severity }) => severity === 'error')
    throw new Error(`the scenario has errors${error === undefined ? '' : `: ${plain(error.message)}`}`)
  }
  const file = tree.place.source.file
  const flags = [
    ...(cutSets === undefined ? [] : ['--cut-sets', `${cutSets}`]),
    ...(cutSets === undefined || maxOrder === undefined ? [] : ['--max-order', `${maxOrder}`]),
  ]
  return solveScenario(scenario, {
    file,
    draft,
    original,
    problems,
    cutSets: cutSets === undefined ? null : { most: cutSets, maxOrder: maxOrder ?? null },
    reproduce: shellCommand([
      'nines',
      'solve',
      operand(file),
      ...variantOption(scenario),
      ...moduleOptions([scenario]),
      ...flags,
    ]),
  })
}
