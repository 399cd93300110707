import type { CompareResult, ExpectationResult } from '../../index.js'
import { factTable, notesList, plainTable, SIGN } from '../document/markdown-blocks.js'
import { fenced, forMarkdown } from '../format/escape.js'
import { decisive } from '../format/expectation.js'
import { summary } from '../run/summary.js'
import { answerOf, boundsOf, costTable, methodFacts, shownVerdict, variantTable } from './facts.js'
import { observedDifference } from './numbers.js'

/** A comparison as GitHub-flavoured Markdown, or its summary. */
export function renderCompareMarkdown(result: CompareResult, quiet = false): string {
  const verdict = shownVerdict(result)
  const title = `${verdict === null ? '' : `${verdict.toUpperCase()}: `}${result.name}`
  const answer = `${answerOf(result)}${result.stopped === 'interrupted' ? ' (interrupted)' : ''}`
  if (quiet) {
    const [e] = decisive(result.expectations)
    const remark =
      e === undefined ? (result.notes[0]?.message ?? boundsOf(result)[0] ?? '') : `${e.verdict}: ${checked(e)}`
    return summary(`${title}: ${answer}`, variantTable(result), remark)
  }
  const costs = costTable(result)
  const blocks = [
    `# ${forMarkdown(title)}`,
    `**${forMarkdown(answer)}**`,
    plainTable(variantTable(result)),
    boundsOf(result)
      .map(bound => `- ${forMarkdown(bound)}`)
      .join('\n'),
    costs === null ? '' : plainTable(costs),
    result.expectations.map(e => `- ${SIGN[e.verdict]} ${forMarkdown(checked(e))}`).join('\n'),
    notesList(result.notes),
    factTable(methodFacts(result)),
    fenced(result.reproduce, 'sh'),
  ]
  return `${blocks.filter(block => block !== '').join('\n\n')}\n`
}

const checked = (e: ExpectationResult): string => `${e.text}; ${e.name} is ${observedDifference(e)}`
