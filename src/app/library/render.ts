import type { RunResult, SolveResult } from '../../results/index.js'
import { writeResult, writeSolveResults } from '../../results/json/index.js'
import { renderSolutions, renderStudies } from '../../results/report/index.js'
import { upgradeResult } from '../../stored/index.js'
import { checkOptions, oneOf } from './check-options.js'

/** Renders one or several results as one document, exactly like `nines run --format`. */
export function renderResults(
  results: RunResult | readonly RunResult[],
  format: 'text' | 'json' | 'markdown' | 'junit' = 'text',
): string {
  checkOptions({ format }, { format: oneOf('text', 'json', 'markdown', 'junit') })
  const all = [results].flat()
  return format === 'json'
    ? writeResult(all.length === 1 ? all[0] : all)
    : renderStudies(all.map(upgradeResult), format)
}

/** Renders one or several solved scenarios as one document, exactly like `nines solve --format`. */
export function renderSolved(
  results: SolveResult | readonly SolveResult[],
  format: 'text' | 'json' | 'markdown' = 'text',
): string {
  checkOptions({ format }, { format: oneOf('text', 'json', 'markdown') })
  const all = [results].flat()
  return format === 'json' ? writeSolveResults(all) : renderSolutions(all.map(upgradeResult), format)
}
