import type { Judged } from './facts.js'
import { historiesJunit } from './junit.js'
import { historiesMarkdown } from './markdown.js'
import { type HistoriesOptions, historiesText } from './text.js'

export type HistoryFormat = 'text' | 'json' | 'markdown' | 'junit'

/** Verdicts on histories as one document. JSON has an object for one file, and an array for several. */
export function renderHistories(
  all: readonly Judged[],
  format: HistoryFormat = 'text',
  options: HistoriesOptions = {},
): string {
  if (format === 'json') return `${JSON.stringify(all.length === 1 ? all[0] : all, null, 2)}\n`
  if (format === 'markdown') return historiesMarkdown(all)
  return format === 'junit' ? historiesJunit(all) : historiesText(all, options)
}
