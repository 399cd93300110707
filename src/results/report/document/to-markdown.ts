import { fenced, forMarkdown } from '../format/escape.js'
import { counted } from '../format/numbers.js'
import {
  type Block,
  type Blocks,
  capitalized,
  type ExpectationRow,
  type Fact,
  factsBlock,
  type Headline,
  hasContent,
  headingOf,
  type Report,
  rowsWithAsides,
  type Table,
  withFactsFirst,
} from './blocks.js'
import { placeholderText, withPlaceholders, wordOf } from './headline.js'

export const SIGN: Readonly<Record<ExpectationRow['verdict'], string>> = {
  pass: '✓ pass',
  fail: '✗ **fail**',
  unknown: '? unknown',
  'not-solved': '· not solved',
  none: '',
}

/** A report as GitHub-flavoured Markdown, for a pull request, a job summary or a committed report. */
export function toMarkdown({ headline, summary, details = [], notes = [], method = [], reproduce }: Report): string {
  const { answer, referral, how, lines = [] } = headline
  const paragraphs = [
    `# ${forMarkdown(titleOf(headline))}`,
    headline.question && forMarkdown(headline.question),
    referral && `${forMarkdown(referral.text)}\n\n${fenced([referral.command], 'sh')}`,
    answer && `**${forMarkdown(answer)}**`,
    headline.placeholders && `**${placeholderText(headline)}.**`,
    how && forMarkdown(`${capitalized(how)}.`),
    ...lines.map(({ text }) => forMarkdown(text)),
    ...paragraphsOf(summary),
    ...details
      .filter(({ blocks }) => blocks.some(hasContent))
      .flatMap(section => [
        `## ${forMarkdown(headingOf(section))}`,
        forMarkdown(section.aside ?? ''),
        ...paragraphsOf(section.blocks),
      ]),
    notes.map(n => `- **${n.severity}** ${forMarkdown(`${n.code} ${n.message}`.trimStart())}`).join('\n'),
    ...(reproduce === undefined ? [] : ['## Reproduce', fenced([reproduce], 'sh')]),
    ...paragraphsOf([factsBlock(method)]),
  ]
  return `${paragraphs.filter(Boolean).join('\n\n')}\n`
}

/** The other five lines are the title, the head of the table, an empty line and the remark. */
const MOST_ROWS = 5

/** At most ten lines of Markdown, for a pull request. */
export function toShortMarkdown(headline: Headline, { titles, rows }: Table, remark: string): string {
  const more = rows.length > MOST_ROWS ? `${counted(rows.length - MOST_ROWS, 'more row')} in the full report. ` : ''
  const title = titleOf(headline) + (headline.answer === undefined ? '' : `: ${headline.answer}`)
  const lines = [
    `### ${forMarkdown(withPlaceholders(title, headline))}`,
    table(titles, rows.slice(0, MOST_ROWS)),
    '',
    forMarkdown(more + remark),
  ]
  return `${lines.join('\n').trimEnd()}\n`
}

const titleOf = (headline: Headline): string =>
  [headline.verdict ? wordOf(headline) : undefined, headline.name, headline.figure]
    .filter(part => part !== undefined)
    .join(': ')

const paragraphsOf = (blocks: Blocks): string[] => withFactsFirst(blocks).flatMap(blockParagraphs)

function blockParagraphs(block: Block): string[] {
  switch (block.kind) {
    case 'facts':
      return factParagraphs(block.facts)
    case 'table':
      return [block.title === undefined ? '' : `## ${forMarkdown(block.title)}`, table(block.titles, block.rows)]
    case 'ranking':
      return [table(block.titles, rowsWithAsides(block)), forMarkdown((block.remarks ?? []).join('; '))]
    case 'expectations':
      return [expectationTable(block.valueTitle, block.rows), ...block.rows.flatMap(explanationParagraphs)]
    case 'list':
      return [block.items.map(item => `- ${forMarkdown(item)}`).join('\n')]
    case 'incomplete':
      return [`**Incomplete**: ${forMarkdown(block.text)}`]
    case 'plot':
      return []
  }
}

function explanationParagraphs({ text, lines = [], blocks = [] }: ExpectationRow): string[] {
  if (lines.length === 0 && !blocks.some(hasContent)) return []
  const sentences = ({ label, value, command }: Fact): string[] => [
    forMarkdown(label === '' ? value : `${capitalized(label)}: ${value}`),
    command === undefined ? '' : fenced([command], 'sh'),
  ]
  return [
    `## ${forMarkdown(text)}`,
    ...blockParagraphs({ kind: 'list', items: lines }),
    ...blocks.filter(hasContent).flatMap(b => (b.kind === 'facts' ? b.facts.flatMap(sentences) : blockParagraphs(b))),
  ]
}

/** Commands follow the table, because a cell cannot hold a block of code. */
function factParagraphs(facts: readonly Fact[]): string[] {
  const rows = facts.map(({ label, value, aside }) => [label, aside === undefined ? value : `${value} (${aside})`])
  return [table(['', ''], rows), ...facts.map(({ command }) => (command === undefined ? '' : fenced([command], 'sh')))]
}

function expectationTable(valueTitle: string, all: readonly ExpectationRow[]): string {
  const rows = all.map(({ verdict, text, name, value, why }) => [
    SIGN[verdict],
    ...[name === '' || name === text ? text : `${name}: ${text}`, value, why].map(forMarkdown),
  ])
  return table(['verdict', 'target', valueTitle, ''], rows, cell => cell)
}

function table(titles: Table['titles'], rows: Table['rows'], escaped = forMarkdown): string {
  const line = (cells: readonly string[]): string => `| ${cells.map(escaped).join(' | ')} |`.replace(/ {2,}/g, ' ')
  return [line(titles), `|${'---|'.repeat(titles.length)}`, ...rows.map(line)].join('\n')
}
