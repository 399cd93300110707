import type { Note, Verdict } from '../../index.js'
import type { Referral } from '../format/heading.js'
import type { Page } from './page.js'

/** The content of a report as plain text. `toText`, `toMarkdown` and `toHtml` lay it out, and escape every string. */
export interface Report {
  readonly headline: Headline
  /** What a reader sees first. */
  readonly summary: Blocks
  /** With this, text has only headline, summary and these lines, unless details are asked for. */
  readonly brief?: Brief
  readonly details?: readonly Section[]
  readonly notes?: readonly Note[]
  /** How the result was obtained. */
  readonly method?: readonly Fact[]
  /** The command that repeats the result. */
  readonly reproduce?: string
}

/** The end of a report that fits one screen. */
export interface Brief {
  /** The notes that are printed without details too. */
  readonly notes: readonly Note[]
  /** Follows the verdict in the last line, which is what a reader sees when the command ends. */
  readonly closing: string
}

/** A report is built for one format, because a terminal has room for fewer rows than a page. */
export type ReportFormat = 'text' | 'markdown' | 'html'

export interface Headline {
  /** Null if nothing was to be checked. */
  readonly verdict: Verdict | 'error' | null
  /** The number of placeholders in the scenario. Every format states it below the verdict. */
  readonly placeholders?: number
  /** A figure that stands in place of the verdict. */
  readonly figure?: string
  readonly name: string
  /** The `question` of the scenario. It stands under the name. */
  readonly question?: string
  /** Another command that may answer the question. It stands under it. */
  readonly referral?: Referral
  /** The sentence that a reader came for. */
  readonly answer?: string
  /** The method in a few words. */
  readonly how?: string
  /** Further lines. Empty ones are left out. */
  readonly lines?: readonly HeadlineLine[]
}

export interface HeadlineLine {
  readonly text: string
  readonly strong?: boolean
  /** Whether it qualifies the verdict, as lost writes do. */
  readonly warning?: boolean
  /** Whether text leaves it to the details. */
  readonly detail?: boolean
}

/** A section without content is left out. */
export interface Section {
  /** In lower case. Text leaves it out if there is a name. */
  readonly title?: string
  /** The user's name for the subject. */
  readonly name?: string
  readonly aside?: string
  readonly blocks: Blocks
}

export type Block =
  | { readonly kind: 'facts'; readonly facts: readonly Fact[] }
  | ({ readonly kind: 'table' } & Table)
  | ({ readonly kind: 'ranking' } & Ranking)
  | { readonly kind: 'expectations'; readonly valueTitle: string; readonly rows: readonly ExpectationRow[] }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  /** Says that the work was interrupted. */
  | { readonly kind: 'incomplete'; readonly text: string }
  /** Characters that only a terminal shows. */
  | { readonly kind: 'plot'; readonly draw: (page: Page) => void }

/** `false` stands for a block that does not apply. */
export type Blocks = readonly (Block | false)[]

/** One labelled line. An empty label continues the fact above. */
export interface Fact {
  readonly label: string
  readonly value: string
  /** Present for the facts that a page shows in a place of their own. */
  readonly kind?: 'survives' | 'remedy'
  /** A qualification of the value. */
  readonly aside?: string
  /** A command that shows more about the value. */
  readonly command?: string
}

/** The first column has names. A table without rows is left out. */
export interface Table<Cell = string> {
  readonly title?: string
  readonly titles: readonly string[]
  readonly rows: readonly (readonly Cell[])[]
  /** Whether text leaves out the titles of the columns. */
  readonly bare?: boolean
  /** The columns with words. Text aligns words on the left, and figures on the right. */
  readonly words?: 'last' | 'all'
  /** A verdict for each row of figures, which text marks before its name. */
  readonly verdicts?: readonly (Verdict | null)[]
}

/** A table of the most important items. Text prints it like a fact, with the first title as its label. */
export interface Ranking extends Table {
  /** The number of items before a limit of rows. */
  readonly total?: number
  /** The number of columns that text has room for. */
  readonly textColumns?: number
  /** A share for each row, which text draws as a bar. */
  readonly shares?: readonly number[]
  /** A qualification of each row, or an empty string. */
  readonly asides?: readonly string[]
  readonly remarks?: readonly string[]
  /** HTML draws these bars, with the table folded below them. */
  readonly chart?: BarChart
}

export interface BarChart {
  /** A sentence that states the finding. */
  readonly finding: string
  /** How to read the chart. */
  readonly key?: string
  readonly bars: readonly { readonly label: string; readonly value: number; readonly text: string }[]
  /** The value of a full bar, if that is more than the largest one. */
  readonly full?: number
}

export interface ExpectationRow {
  /** `none` for a figure without a target. */
  readonly verdict: Verdict | 'not-solved' | 'none'
  readonly text: string
  /** The user's name for it; empty or the text itself if there is none. */
  readonly name: string
  readonly value: string
  /** Why it did not pass; empty if it did. */
  readonly why: string
  /** What the value means, such as the downtime against the error budget. HTML leaves these out. */
  readonly lines?: readonly string[]
  /** Causes and advice, indented under the row. HTML leaves these out. */
  readonly blocks?: Blocks
}

export const factsBlock = (facts: readonly Fact[]): Block => ({ kind: 'facts', facts })

export function hasContent(block: Block | false): block is Block {
  if (block === false) return false
  if (block.kind === 'facts') return block.facts.length > 0
  if (block.kind === 'list') return block.items.length > 0
  return !('rows' in block) || block.rows.length > 0
}

/** The blocks with content, for Markdown and HTML. All facts come first and together, because they make one table there. */
export function withFactsFirst(blocks: Blocks): Block[] {
  const all = blocks.filter(hasContent)
  const facts = all.flatMap(block => (block.kind === 'facts' ? block.facts : []))
  return [factsBlock(facts), ...all.filter(({ kind }) => kind !== 'facts')].filter(hasContent)
}

/** The rows of a ranking for Markdown and HTML, with each aside behind its name. */
export const rowsWithAsides = ({ rows, asides }: Ranking): Table['rows'] =>
  rows.map((row, r) => (asides?.[r] ? row.with(0, `${row[0]} (${asides[r]})`) : row))

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** `Detector beats`, for Markdown and HTML. */
export const headingOf = ({ title = '', name = '' }: Section): string => `${capitalized(title)} ${name}`.trim()

export const factsIn = (blocks: Blocks): Fact[] =>
  blocks.flatMap(block => (block !== false && block?.kind === 'facts' ? block.facts : []))
