import type { CheckResult, MutantsResult } from '../../index.js'
import { verdictLine } from '../document/headline.js'
import { OUTCOMES, type RefusedFile, type TestCase, type TestSuite, toJunit } from '../document/junit.js'
import type { TextOptions } from '../document/page.js'
import { SIGN } from '../document/to-markdown.js'
import { fenced, forMarkdown } from '../format/escape.js'
import { renderCheckText, renderMutantsText, summaryOf, unexercised } from './text.js'

export type CheckOutcome = CheckResult | MutantsResult

interface Options extends TextOptions {
  readonly quiet: boolean
  /** Files and services without a verdict. */
  readonly refused: readonly RefusedFile[]
}

const textOf = (result: CheckOutcome, options: TextOptions = {}): string =>
  result.format === 'nines.check/1' ? renderCheckText(result, options) : renderMutantsText(result, options)

export function renderChecks(
  results: readonly CheckOutcome[],
  format: 'text' | 'json' | 'markdown' | 'junit',
  options: Options,
): string {
  switch (format) {
    case 'json':
      return `${JSON.stringify(results.length === 1 && options.refused.length === 0 ? results[0] : results, null, 2)}\n`
    case 'junit':
      return toJunit(results.map(suiteOf), options.refused)
    case 'markdown':
      return results.map(result => markdown(result, options.quiet)).join('\n')
    case 'text':
      if (!options.quiet) return results.map(result => textOf(result, options)).join('\n')
      return results
        .map(result => verdictLine(result.verdict, `${result.file}: ${summaryOf(result)}`, options))
        .join('')
  }
}

/** Lanes need a fixed width, so the report stays text. */
function markdown(result: CheckOutcome, quiet: boolean): string {
  const head = `## ${forMarkdown(result.name)}\n\n${SIGN[result.verdict]}: ${forMarkdown(summaryOf(result))}\n`
  return quiet ? head : `${head}\n${fenced(textOf(result).trimEnd().split('\n'), 'text')}\n`
}

/** One test case for each service, because a search ends at the first property that breaks. A property that was not exercised is a skipped one. */
function suiteOf(result: CheckOutcome): TestSuite {
  const { verdict, file } = result
  const name = 'service' in result ? result.service : 'mutants'
  const idle = result.format === 'nines.check/1' && verdict !== 'fail' ? unexercised(result) : []
  const skipped = idle.map(
    (one): TestCase => ({
      file,
      name: `${name}: ${one.name}`,
      outcome: 'skipped',
      message: `not exercised: ${one.text}`,
    }),
  )
  const searched = { file, name, outcome: OUTCOMES[verdict], message: summaryOf(result), body: textOf(result) }
  return { name: result.name, cases: [searched, ...skipped] }
}
