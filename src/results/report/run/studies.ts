import { formatDuration } from '../../../base/units/index.js'
import type { RunResult } from '../../index.js'
import { verdictLine } from '../document/headline.js'
import type { RefusedFile } from '../document/junit.js'
import type { TextOptions } from '../document/page.js'
import { toMarkdown, toShortMarkdown } from '../document/to-markdown.js'
import { toText } from '../document/to-text.js'
import { decisive, observed, verdictOf } from '../format/expectation.js'
import { availabilityInterval, counted } from '../format/numbers.js'
import { renderJunit } from './junit.js'
import { runReport } from './report.js'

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

export const renderText = (result: RunResult, options: TextOptions = {}): string =>
  toText(runReport(result, 'text'), options)

export const renderMarkdown = (result: RunResult): string => toMarkdown(runReport(result, 'markdown'))

/** Only the verdict with the figure that decides it, for `--quiet`. */
export function renderVerdict(result: RunResult, options: TextOptions = {}): string {
  const [[promise], [service]] = [decisive(result.expectations), result.services]
  const figure =
    promise === undefined
      ? service && `availability(${service.id}) ${availabilityInterval(service.unavailability)}`
      : `${promise.text.replace(/\).*/s, ')')} ${observed(promise)}`
  return verdictLine(verdictOf(result), `${result.scenario.name}  ${figure ?? ''}`, options)
}

/** The promises of a study, broken ones first. Without promises, its services. */
function renderSummary(result: RunResult): string {
  const { scenario, trials, expectations, services, notes } = result
  const warnings = notes.filter(({ severity }) => severity === 'warning').map(({ code }) => code)
  const study = `${counted(trials.done, 'trial')} × ${formatDuration(scenario.horizon)}${trials.incomplete ? ', interrupted' : ''}`
  const remark = `Seed ${scenario.seed}, ${study}.${warnings.length === 0 ? '' : ` Warnings: ${[...new Set(warnings)].join(', ')}.`}`
  const table =
    expectations.length === 0
      ? { titles: ['service', 'availability'], rows: services.map(s => [s.id, availabilityInterval(s.unavailability)]) }
      : {
          titles: ['verdict', 'expectation', 'observed'],
          rows: decisive(expectations).map(e => [e.verdict, e.text, observed(e)]),
        }
  return toShortMarkdown({ verdict: verdictOf(result), name: scenario.name }, table, remark)
}
