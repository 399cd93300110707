import type { CheckResult, MutantsResult } from '../../index.js'
import { verdictLine } from '../document/headline.js'
import { SIGN } from '../document/markdown-blocks.js'
import { Page, type TextOptions } from '../document/page.js'
import { fenced, forMarkdown, forXml } from '../format/escape.js'
import { type RefusedFile, refusal } from '../run/junit.js'
import { renderCheckText, renderMutantsText, summaryOf, unexercised } from './text.js'

export type Checked = CheckResult | MutantsResult

interface Options extends TextOptions {
  readonly quiet: boolean
  /** Files and services without a verdict. */
  readonly refused: readonly RefusedFile[]
}

const textOf = (result: Checked, options: TextOptions = {}): string =>
  result.format === 'nines.check/1' ? renderCheckText(result, options) : renderMutantsText(result, options)

export function renderChecks(
  results: readonly Checked[],
  format: 'text' | 'json' | 'markdown' | 'junit',
  options: Options,
): string {
  switch (format) {
    case 'json':
      return `${JSON.stringify(results.length === 1 && options.refused.length === 0 ? results[0] : results, null, 2)}\n`
    case 'junit':
      return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${[...results.map(suite), ...options.refused.map(refusal)].join('')}</testsuites>\n`
    case 'markdown':
      return results.map(result => markdown(result, options.quiet)).join('\n')
    case 'text': {
      if (!options.quiet) return results.map(result => textOf(result, options)).join('\n')
      const page = new Page(options)
      for (const result of results) verdictLine(page, result.verdict, `${result.file}: ${summaryOf(result)}`)
      return page.toString()
    }
  }
}

/** Lanes need a fixed width, so the report stays text. */
function markdown(result: Checked, quiet: boolean): string {
  const head = `## ${forMarkdown(result.name)}\n\n${SIGN[result.verdict]}: ${forMarkdown(summaryOf(result))}\n`
  return quiet ? head : `${head}\n${fenced(textOf(result).trimEnd(), 'text').trimEnd()}\n`
}

/** One test case for each service, because a search ends at the first property that breaks. A property that was not exercised is a skipped one. */
function suite(result: Checked): string {
  const { verdict, file, name } = result
  const body = textOf(result).split('\n').map(forXml).join('\n')
  const tag = { pass: 'system-out', fail: 'failure', unknown: 'error' }[verdict]
  const message = verdict === 'pass' ? '' : ` message="${forXml(summaryOf(result))}"`
  const skipped =
    result.format === 'nines.check/1' && verdict !== 'fail'
      ? unexercised(result).map(
          ({ name, text }) =>
            `    <testcase classname="${forXml(file)}" name="${forXml(`${result.service}: ${name}`)}" time="0">\n` +
            `      <skipped message="not exercised: ${forXml(text)}"/>\n    </testcase>\n`,
        )
      : []
  return (
    `  <testsuite name="${forXml(name)}" tests="${1 + skipped.length}" failures="${Number(verdict === 'fail')}" errors="${Number(verdict === 'unknown')}" skipped="${skipped.length}" time="0">\n` +
    `    <testcase classname="${forXml(file)}" name="${forXml('service' in result ? result.service : 'mutants')}" time="0">\n` +
    `      <${tag}${message}>${body}</${tag}>\n    </testcase>\n${skipped.join('')}  </testsuite>\n`
  )
}
