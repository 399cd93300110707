import type { Note } from '../../index.js'
import { type Content, html, Markup, trusted } from '../drawing/markup.js'
import type { Drawing } from '../drawing/row-charts.js'
import type { Fact, Headline, Table } from './blocks.js'

const BADGES = {
  pass: '✓ Pass',
  fail: '✗ Fail',
  unknown: '? Unknown',
  error: '✗ Error',
  'not-solved': 'Not solved',
  skipped: 'Not checked',
}

export const badge = (verdict: keyof typeof BADGES): Markup =>
  html`<span class="badge ${verdict}">${BADGES[verdict]}</span>`

/** The top of a report. `answer` is the sentence that a reader came for. */
export const header = (
  verdict: Headline['verdict'],
  name: string,
  answer: Content,
  asides: readonly string[] = [],
  question = '',
): Markup =>
  html`<header><h1>${verdict !== null && badge(verdict)} ${name}</h1>${aside(question)}<p class="answer">${answer}</p>${asides.map(aside)}</header>`

export const aside = (text: Content): Content => text !== '' && html`<p class="aside">${text}</p>`

/** A duration such as `21m 36s` must not break at the end of a line. */
export const unbroken = (text: string): string => text.replace(/(?<=\d[a-z]) (?=\d+[a-z]\b)/g, '\u00a0')

/** Nor must an interval such as `6–9`. */
export const keepIntervalsWhole = (text: string): Content =>
  text
    .split(/(\d[\w.,%]*–\d[\w.,%]*)/)
    .map((part, i) => (i % 2 === 0 ? part : html`<span class="whole">${part}</span>`))

/** A name from the user's file, in code type. */
export const named = (id: string): Markup => html`<code>${id}</code>`

/** Content without its tags. Text is escaped, so every `<` begins a tag. */
const plainText = (content: Content): Markup => trusted(html`${content}`.text.replace(/<[^>]*>/g, ''))

/** A section that a page can fold. */
class SectionMarkup extends Markup {
  readonly closed: Markup

  constructor(title: string, content: Markup, isOnPaper = false) {
    super(html`<section><h2>${title}</h2>${content}</section>`.text)
    this.closed = html`<details class="part${isOnPaper && ' on-paper'}"><summary><h2>${title}</h2></summary><section>${content}</section></details>`
  }
}

/** A section without content is left out. */
export function section(title: string, ...content: readonly Content[]): Content {
  const inner = html`${content}`
  return inner.text !== '' && new SectionMarkup(title, inner)
}

/** A section that is printed even while it is folded, as those with causes and advice are. */
export function printedSection(title: string, ...content: readonly Content[]): Content {
  const inner = html`${content}`
  return inner.text !== '' && new SectionMarkup(title, inner, true)
}

/** The same content, of whose sections only the titles show at first. */
export function withSectionsFolded(content: Content): Content {
  if (Array.isArray(content)) return content.map(withSectionsFolded)
  return content instanceof SectionMarkup ? content.closed : content
}

export function folded(summary: Content, ...content: readonly Content[]): Content {
  const inner = html`${content}`
  return inner.text !== '' && html`<details><summary>${summary}</summary>${inner}</details>`
}

/** A figure with at most a few words around it: `about 99.9%`, `21m 36s`, `+3 to +5`. */
const FIGURE = /^(about |[≥≤<>+–-] ?)?\d[^;]{0,18}$|^(–|inf|never|none seen|no response)$/

/** Empty columns are left out, and figures end below each other. On a phone, the rows of a wide table become cards. */
export function table({ titles, rows }: Table<Content>): Content {
  const used = [...titles.keys()].filter(c => rows.some(row => row[c] !== ''))
  const isFigure = (cell: Content): boolean =>
    cell === '' || (!html`${cell}`.text.includes('<svg') && FIGURE.test(plainText(cell).text.replace(/&[gl]t;/, '<')))
  const classes = titles.map((_, c) => c > used[0] && rows.every(row => isFigure(row[c])) && html` class="figures"`)
  const head = used.map(c =>
    titles[c] === '' ? html`<td></td>` : html`<th scope="col"${classes[c]}>${titles[c]}</th>`,
  )
  const body = rows.map(
    row => html`<tr>${used.map(c => html`<td data-title="${titles[c]}"${classes[c]}>${row[c]}</td>`)}</tr>`,
  )
  return (
    rows.length > 0 &&
    html`<table class="${used.length > 3 && 'wide'}"><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table>`
  )
}

export function facts(all: readonly Fact[]): Content {
  const items = all.map(
    ({ label, value, aside, command }) =>
      html`${label !== '' && html`<dt>${label}</dt>`}<dd>${value.replace(/ {2}(?!\()/g, ' · ')}${aside !== undefined && html` <span class="aside">(${aside})</span>`}${code(command)}</dd>`,
  )
  return all.length > 0 && html`<dl>${items}</dl>`
}

/** A command or a file. */
export function code(text: string | undefined): Content {
  const lines = text?.trimEnd().split('\n')
  return lines !== undefined && html`<pre>${lines.map((line, i) => [i > 0 && trusted('\n'), line])}</pre>`
}

export const notes = (all: readonly Note[], hasCodes = true): Content =>
  all.map(
    note =>
      html`<p class="note ${note.severity}" title="${note.code}"><b>${note.severity === 'note' ? 'Note' : 'Warning'}${hasCodes && ` ${note.code}`}:</b> ${messageOf(note)}</p>`,
  )

/** A reader of a page has no command line, so a later clause that names a flag without its command is left out. */
function messageOf({ message, services = [] }: Note): Content {
  const hasBareFlag = (clause: string): boolean => /\s--[a-z]/.test(clause.replace(/`nines [^`]*`/g, ''))
  const text = message
    .split(/(?=; |, and --)/)
    .filter((clause, i) => i === 0 || !hasBareFlag(clause))
    .join('')
  const subjects = text.startsWith(`${services.join(', ')}: `) ? services : []
  const parts = text.slice(subjects.join(', ').length).split(/`([^`]*)`/)
  return [
    subjects.map((id, i) => [i > 0 && ', ', named(id)]),
    parts.map((part, i) => (i % 2 === 1 ? named(part) : part)),
  ]
}

/** The last section. Scripts add their buttons to its end. */
export function method(reproduce: string | undefined, ...content: readonly Content[]): Content {
  const command = reproduce !== undefined && html`<p>This command reproduces the result:</p>${code(reproduce)}`
  return section(
    'Method',
    grid(html`<div>${content}</div>`, html`<div>${command}<div class="tools" data-name="end"></div></div>`),
  )
}

/** Figures side by side where there is room. */
export function grid(...figures: readonly Content[]): Content {
  const inner = html`${figures}`
  return inner.text !== '' && html`<div class="grid">${inner}</div>`
}

export interface Figure extends Table<Content> {
  /** A sentence that states the finding. */
  readonly finding: Content
  /** How to read the chart. */
  readonly key?: Content
}

/** A chart with its table behind it. Without a drawing the table takes its place. */
export function figure(about: Figure, drawing: Drawing | null): Markup {
  if (drawing === null) return html`<figure><figcaption>${about.finding}</figcaption>${table(about)}</figure>`
  const { height, shapes, indented = false } = drawing
  return htmlFigure(
    about,
    html`<div class="chart${indented && ' indented'}"><svg role="img" width="100%" height="${height}"><title>${plainText(about.finding)}</title>${shapes}</svg></div>`,
  )
}

/** A chart that is made of HTML, with its table behind it. */
export const htmlFigure = ({ finding, key = '', ...cells }: Figure, chart: Content): Markup =>
  html`<figure><figcaption>${finding}</figcaption>${aside(key)}${chart}${folded('Table', table(cells))}</figure>`
