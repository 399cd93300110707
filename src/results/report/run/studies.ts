import type { RunResult } from '../../index.js'
import type { TextOptions } from '../document/page.js'
import { type RefusedFile, renderJunit } from './junit.js'
import { renderMarkdown } from './markdown.js'
import { renderSummary } from './summary.js'
import { renderText, renderVerdict } from './text.js'

export interface StudiesOptions extends TextOptions {
  /** Print only the verdict line of each, or in Markdown its summary. */
  readonly quiet?: boolean
  /** Files that could not run. JUnit reports an error for each. */
  readonly refused?: readonly RefusedFile[]
}

/** Results of studies as one document. */
export function renderStudies(
  results: readonly RunResult[],
  format: 'text' | 'markdown' | 'junit',
  { quiet = false, refused = [], ...look }: StudiesOptions = {},
): string {
  switch (format) {
    case 'junit':
      return renderJunit(results, refused)
    case 'markdown':
      return results.map(quiet ? renderSummary : renderMarkdown).join('\n')
    case 'text':
      if (quiet) return results.map(result => renderVerdict(result, look)).join('')
      return results.map(result => renderText(result, look)).join('\n\n')
  }
}
