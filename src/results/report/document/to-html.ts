import { type Content, html } from '../drawing/markup.js'
import { bars } from '../drawing/row-charts.js'
import {
  type Block,
  type Blocks,
  capitalized,
  type ExpectationRow,
  factsIn,
  headingOf,
  type Ranking,
  type Report,
  rowsWithAsides,
  type Section,
  withFactsFirst,
} from './blocks.js'
import { placeholderText } from './headline.js'
import {
  aside,
  badge,
  code,
  facts,
  figure,
  folded,
  grid,
  header,
  keepIntervalsWhole,
  method,
  named,
  notes,
  section,
  table,
  unbroken,
  withSectionsFolded,
} from './html-elements.js'

/** What only a web page shows of a report. */
export interface HtmlExtras {
  /** Takes the place of the headline's answer. */
  readonly answer?: Content
  /** The key figures, right below the headline. */
  readonly tiles?: Content
  /** Take the place of the lines that explain the first target. */
  readonly remarks?: readonly string[]
  /** Stand below the tiles. */
  readonly figures?: Content
  /** Follows the warnings, and has the whole width. */
  readonly opening?: Content
  /** The picture of the system. */
  readonly system?: Content
  /** The sections beside the picture. With it and the headline they fill one screen, and one sheet of paper. */
  readonly overview?: Content
  /** Stand below the overview. */
  readonly links?: Content
  /** Further sections. With an overview they are folded, and so is all that follows them. */
  readonly charts?: Content
  /** Follows the details. */
  readonly appendix?: Content
}

/** Further targets that are met stand only under all figures. */
const MOST_TARGETS = 4

/** A report as the content of an article. */
export function toHtml(report: Report, extras: HtmlExtras = {}): Content {
  const { headline, summary, details = [], notes: all = [], reproduce } = report
  const { answer = headline.answer ?? '', overview, links = null, charts = null, appendix = null } = extras
  const isFolded = overview !== undefined
  const asides = [...(headline.lines ?? []).map(({ text }) => text), capitalized(headline.how ?? '')]
  // In a long page only warnings stand at the top, and notes that say what the verdict does not cover.
  const late = all.filter(note => note.severity === 'note' && details.length > 0 && !report.brief?.notes.includes(note))
  const titleOf = (one: Section): string => headingOf(one) + (one.aside ? `: ${one.aside}` : '')
  const summaryOf = ({ title = '', name, aside }: Section): Content =>
    html`${capitalized(title)}${name !== undefined && html`${title !== '' && ' '}${named(name)}`}${aside ? `: ${aside}` : ''}`
  const sections = details.map(one =>
    isFolded ? folded(summaryOf(one), contentOf(one.blocks)) : section(titleOf(one), contentOf(one.blocks)),
  )
  const isLong = summary.some(
    block => block !== false && block?.kind === 'expectations' && block.rows.length > MOST_TARGETS,
  )
  const rest = [
    charts,
    isFolded ? section('All figures', isLong && contentOf(summary), sections, appendix) : sections,
    reproduce !== undefined && method(reproduce, facts(report.method ?? []), notes(late), !isFolded && appendix),
  ]
  const system = section('The system', extras.system ?? null)
  return [
    header(headline.verdict, headline.name, answer, isFolded ? [] : asides, headline.question),
    extras.tiles ?? null,
    headline.referral !== undefined && [aside(headline.referral.text), code(headline.referral.command)],
    isFolded && report.brief ? summary.map(block => briefContent(block, extras.remarks)) : contentOf(summary),
    notes(
      headline.placeholders ? [{ code: '', severity: 'warning', message: `${placeholderText(headline)}.` }] : [],
      false,
    ),
    extras.figures ?? null,
    // A code means nothing to the reader of a first screen.
    notes(
      all.filter(note => !late.includes(note)),
      false,
    ),
    extras.opening ?? null,
    isFolded
      ? [
          html`<div class="overview-page"><div>${overview}</div>${system}</div>`,
          html`<p class="aside">${asides.map(text => text !== '' && `${text.trim().replace(/\.$/, '')}. `)}</p>`,
        ]
      : system,
    links,
    isFolded ? withSectionsFolded(rest) : rest,
  ]
}

/** The answer of the headline has the figure of the first target. So one target needs no table, only what explains it. */
function briefContent(block: Blocks[number], remarks?: readonly string[]): Content {
  if (block === false || block?.kind !== 'expectations') return contentOf([block])
  const { rows } = block
  const [first] = rows
  if (first === undefined) return null
  const isAlone = rows.length === 1
  const survives = factsIn(first.blocks ?? []).flatMap(({ kind, label, value }) =>
    kind === 'survives' ? `the service ${label} ${value}` : [],
  )
  const lines = [
    isAlone && first.verdict !== 'fail' ? first.why : '',
    ...(remarks ?? first.lines ?? []),
    ...survives,
  ].map(unbroken)
  const shown = rows.filter((row, i) => i < MOST_TARGETS || (row.verdict !== 'pass' && row.verdict !== 'none'))
  return [
    html`<p class="lead">${lines.filter(Boolean).map(line => html`<span>${withCode(asSentence(line))}</span> `)}</p>`,
    !isAlone && blockContent({ ...block, rows: shown.map(row => ({ ...row, lines: [] })) }),
    !isAlone &&
      shown.length < rows.length &&
      aside(
        `The section “All figures” has the other targets (${rows.length - shown.length}), none of which is missed.`,
      ),
  ]
}

/** A line that begins with a name from the scenario keeps its spelling, so only these words get a capital. */
const OPENING_WORD = /^(the|a|an|each|at|undecided|inconclusive|without|in|with|no)\b(?!-)/

const asSentence = (line: string): string => `${line.replace(OPENING_WORD, capitalized).replace(/\.$/, '')}.`

export const withCode = (text: string): Content =>
  text.split(/`([^`]*)`/).map((part, i) => (i % 2 === 0 ? keepIntervalsWhole(part) : named(part)))

/** Rankings with charts come last, side by side. */
export function contentOf(blocks: Blocks): Content {
  const all = withFactsFirst(blocks)
  const hasChart = (block: Block): boolean => block.kind === 'ranking' && block.chart !== undefined
  return [all.filter(block => !hasChart(block)).map(blockContent), grid(all.filter(hasChart).map(blockContent))]
}

function blockContent(block: Block): Content {
  switch (block.kind) {
    case 'facts':
      return facts(block.facts)
    case 'table':
      return block.title === undefined ? table(block) : section(block.title, table(block))
    case 'ranking':
      return rankingContent(block)
    case 'expectations':
      return table({ titles: ['', 'target', block.valueTitle, ''], rows: block.rows.map(expectationCells) })
    case 'list':
      return block.items.map(aside)
    case 'incomplete':
      return html`<p class="note warning"><b>Incomplete</b> ${capitalized(block.text)}</p>`
    case 'plot':
      return null
  }
}

function rankingContent(ranking: Ranking): Content {
  const { titles, chart, remarks = [] } = ranking
  const cells = { titles, rows: rowsWithAsides(ranking) }
  if (chart === undefined) return [table(cells), remarks.map(aside)]
  const key = [chart.key ?? [], remarks.map(remark => `${capitalized(remark)}.`)].flat().join(' ')
  return figure({ finding: chart.finding, key, ...cells }, bars(chart.bars, chart.full))
}

const expectationCells = ({ verdict, name, text, value, why, lines = [] }: ExpectationRow): Content[] => [
  verdict !== 'none' && badge(verdict),
  html`${name !== '' && name !== text && `${name}: `}<code>${text}</code>`,
  [value, ...lines].join('; '),
  withCode(why),
]
