import type { SolveResult } from '../../index.js'
import type { TextOptions } from '../document/page.js'
import { renderSolveMarkdown } from './markdown.js'
import { renderSolveText, renderSolveVerdict } from './text.js'

export interface SolutionsOptions extends TextOptions {
  /** In text, print only the verdict line of each. */
  readonly quiet?: boolean
}

/** Solved scenarios as one document. */
export function renderSolutions(
  results: readonly SolveResult[],
  format: 'text' | 'markdown',
  { quiet = false, ...look }: SolutionsOptions = {},
): string {
  if (format === 'markdown') return results.map(renderSolveMarkdown).join('\n')
  if (quiet) return results.map(result => renderSolveVerdict(result, look)).join('')
  return results.map(result => renderSolveText(result, look)).join('\n\n')
}
