import { formatDuration } from '../../../base/units/index.js'
import {
  type ExpectationResult,
  isAbout,
  isAboutData,
  type RunResult,
  type ServiceResult,
  type WorkloadResult,
} from '../../index.js'
import { capitalized } from '../document/blocks.js'
import { placeholderText, verdictLine } from '../document/headline.js'
import type { RefusedFile } from '../document/junit.js'
import type { TextOptions } from '../document/page.js'
import { toMarkdown, toShortMarkdown } from '../document/to-markdown.js'
import { toText } from '../document/to-text.js'
import { decisive, observed, verdictOf } from '../format/expectation.js'
import { designName } from '../format/heading.js'
import { availabilityInterval, counted } from '../format/numbers.js'
import { lowestShareText, rangesText } from '../format/ranges.js'
import { duringText } from '../format/service-hours.js'
import { figureOf, mainSubjects, riskLines, risksText, subjectOf, trialsToDecide } from './answer.js'
import { totalLine } from './brief.js'
import { causeRanking, requestCauseRanking } from './cause-rankings.js'
import { isReplicated, lossRanking } from './data-facts.js'
import { withExactFigures } from './exact-figures.js'
import { renderJunit } from './junit.js'
import { findingOf, missedText } from './record-facts.js'
import { runReport } from './report.js'
import { scopeOfRun, shortLines, whyOpen } from './verdict-scope.js'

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
      return results
        .map(withExactFigures)
        .map(quiet ? renderSummary : renderMarkdown)
        .join('\n')
    case 'text':
      if (quiet) return results.map(result => renderVerdict(result, look)).join('')
      return (
        results.map(result => renderText(result, look)).join('\n\n') +
        totalLine(
          results.map(({ verdict }) => verdict),
          refused.length,
          look,
        )
      )
  }
}

export const renderText = (result: RunResult, options: TextOptions = {}): string =>
  toText(runReport(result, 'text', options.details ?? false), options)

export const renderMarkdown = (result: RunResult): string => toMarkdown(runReport(result, 'markdown'))

/** Only the verdict, the figure that decides it, and its main cause, for `--quiet`. */
export function renderVerdict(stored: RunResult, options: TextOptions = {}): string {
  const result = withExactFigures(stored)
  const [target] = decisive(result.expectations)
  const subject = target === undefined ? mainSubjects(result).at(0) : subjectOf(target, result)
  const { text, value } = target
    ? { text: target.text.replace(/\).*/s, ')'), value: observed(target) }
    : subject
      ? figureOf(subject, result)
      : { text: '', value: '' }
  const risks = risksText(result)
  const parts = [
    `${text} ${value}${duringText(subject)}`,
    target?.verdict === 'fail' && subject && mainCause(subject, target),
    risks && `with ${risks}`,
    target && !(result.record && target.withdrawn) && whyOpen(target),
    target?.moreTrials && `\`trials: ${trialsToDecide(result)}\` would probably decide it`,
    lowestShareText(result.expectations, target),
    ...shortLines(scopeOfRun(result), target),
    missedText(result.record),
    result.record && findingOf(result.record),
    placeholderText(result.scenario),
  ]
  return verdictLine(verdictOf(result), `${designName(result.scenario)}  ${parts.filter(Boolean).join('; ')}`, options)
}

function mainCause(subject: ServiceResult | WorkloadResult, target: ExpectationResult): string {
  // The rankings explain neither of these.
  if (isAbout(target.metric, 'stale-reads') || target.metric === 'degraded') return ''
  const [row] = (
    'requests' in subject
      ? requestCauseRanking(subject, Infinity)
      : isAboutData(target) && isReplicated(subject)
        ? lossRanking(subject, Infinity)
        : causeRanking(subject, 3)
  ).rows
  return row === undefined ? '' : `${row[1]} caused by: ${row[0]}`
}

/** The targets of a run, missed ones first. Without targets, its services. */
function renderSummary(result: RunResult): string {
  const { scenario, trials, expectations, services, notes } = result
  const warnings = notes.filter(({ severity }) => severity === 'warning').map(({ code }) => code)
  const study = `${counted(trials.done, 'trial')} × ${formatDuration(scenario.horizon)}${trials.incomplete ? ', interrupted' : ''}`
  const ofRecord = result.record ? [missedText(result.record), findingOf(result.record)] : []
  const scope = shortLines(scopeOfRun(result), undefined)
  const risks = [...riskLines(result), ...ofRecord.filter(Boolean).map(capitalized), ...scope]
    .map(line => `${line}. `)
    .join('')
  const remark = `${risks}Seed ${scenario.seed}, ${study}.${warnings.length === 0 ? '' : ` Warnings: ${[...new Set(warnings)].join(', ')}.`}`
  const table =
    expectations.length === 0
      ? { titles: ['service', 'availability'], rows: services.map(s => [s.id, availabilityInterval(s.unavailability)]) }
      : {
          titles: ['verdict', 'target', 'observed'],
          rows: decisive(expectations).map(e => [
            e.verdict,
            e.text,
            [observed(e), rangesText(e)].filter(Boolean).join('; '),
          ]),
        }
  return toShortMarkdown(
    { verdict: verdictOf(result), name: designName(scenario), placeholders: scenario.placeholders },
    table,
    remark,
  )
}
