import { displayWidth } from '../../../base/diagnostics/index.js'
import { isAboutScenario, type Note } from '../../index.js'
import { padEnd, wrap } from '../format/width.js'
import { type Block, type ExpectationRow, type Fact, hasContent, type Report } from './blocks.js'
import { addHeadline, addVerdict, shade, withPlaceholders, wordOf } from './headline.js'
import { COLUMNS, Page, type TextOptions } from './page.js'
import { addRanking, addTable } from './text-table.js'

const MORE = 'more with --details'

/** A report for a terminal. */
export function toText(report: Report, options: TextOptions = {}): string {
  const { headline, summary, brief } = report
  const page = new Page(options)
  const isShort = brief !== undefined && !options.details
  addHeadline(page, headline, !isShort)
  for (const block of summary.filter(hasContent)) addBlock(page, block)
  const isNew = (note: Note): boolean => !options.omitsScenarioWarnings || !isAboutScenario(note)
  if (isShort) addNotes(page, brief.notes.filter(isNew))
  else addDetails(page, { ...report, notes: report.notes?.filter(isNew) })
  if (brief !== undefined) {
    page.addGap()
    const closing = withPlaceholders(brief.closing, headline)
    const hasRoom =
      isShort && closing.length + MORE.length <= COLUMNS - Math.max('UNKNOWN'.length, wordOf(headline).length) - 4
    addVerdict(page, headline, closing, hasRoom ? MORE : '')
  }
  return page.toString()
}

function addDetails(page: Page, { details = [], notes = [], method = [], reproduce }: Report): void {
  for (const { title = '', name = title, aside, blocks } of details) {
    if (blocks.some(hasContent)) page.addTitle(name, aside)
    for (const block of blocks.filter(hasContent)) addBlock(page, block)
  }
  addNotes(page, notes)
  page.addGap()
  addFacts(page, method)
  if (reproduce !== undefined) page.addCommand('reproduce', reproduce)
}

function addBlock(page: Page, block: Block): void {
  switch (block.kind) {
    case 'facts':
      return addFacts(page, block.facts)
    case 'table':
      return addTable(page, block)
    case 'ranking':
      return addRanking(page, block)
    case 'expectations':
      return addExpectations(page, block.rows)
    case 'plot':
      return block.draw(page)
    case 'list':
      page.addGap()
      for (const item of block.items) page.addText(item)
      return
    case 'incomplete':
      page.addGap()
      return page.addText(`INCOMPLETE: ${block.text}`, 2, page.paint.warn)
    default:
      block satisfies never
  }
}

export function addFacts(page: Page, facts: readonly Fact[]): void {
  for (const { label, value, aside, command } of facts) {
    const isOnlyCommand = value === '' && command !== undefined
    if (!isOnlyCommand) page.addField(label, value)
    if (aside !== undefined) page.addField('', aside, page.paint.faint)
    if (command !== undefined) page.addCommand(isOnlyCommand ? label : '', command)
  }
}

function addExpectations(page: Page, rows: readonly ExpectationRow[]): void {
  page.addGap()
  const widest = (texts: readonly string[]): number => Math.max(...texts.map(text => displayWidth(page.safe(text))))
  const width = Math.min(
    widest(rows.map(row => row.text)),
    Math.max(40, COLUMNS - 6 - widest(rows.map(row => row.value))),
  )
  for (const { verdict, name, why, lines = [], blocks = [], ...row } of rows) {
    const isOpen = verdict === 'not-solved'
    const hasVerdict = !isOpen && verdict !== 'none'
    const style = hasVerdict ? shade(page, verdict) : page.paint.faint
    const mark = style(hasVerdict ? page.glyphs.verdict[verdict] : page.glyphs.dot)
    const text = page.safe(row.text)
    const value = page.safe(isOpen ? `not solved: ${why}` : row.value)
    const room = COLUMNS - 6 - displayWidth(value)
    if (displayWidth(text) <= room) {
      page.addLine(`  ${mark} ${padEnd(text, Math.min(width, room))}  ${value}`)
    } else {
      for (const [i, line] of wrap(text, COLUMNS - 4).entries()) page.addLine(`  ${i === 0 ? mark : ' '} ${line}`)
      page.addText(value, 6)
    }
    if (name !== '' && name !== row.text) page.addText(name, 6, page.paint.faint)
    if (why !== '' && !isOpen) page.addText(why, 6, style)
    for (const line of lines) page.addText(line, 6)
    for (const block of blocks.filter(hasContent)) addBlock(page, indented(block))
    if (blocks.some(hasContent) || lines.length > 1) page.addGap()
  }
}

/** Moves the labels of a block under the text of an expectation. Values stay in their column. */
function indented(block: Block): Block {
  const inset = (label: string): string => `    ${label}`
  if (block.kind === 'facts') return { ...block, facts: block.facts.map(f => ({ ...f, label: inset(f.label) })) }
  return block.kind === 'ranking' ? { ...block, titles: block.titles.with(0, inset(block.titles[0])) } : block
}

export function addNotes(page: Page, notes: readonly Note[]): void {
  page.addGap()
  for (const { code, severity, message } of notes) {
    const style = severity === 'warning' ? page.paint.warn : page.paint.faint
    const lines = wrap(page.safe(`${severity}${code === '' ? '' : `[${code}]`}: ${message}`), COLUMNS - 4)
    for (const [i, line] of lines.entries()) page.addLine(style(`${i === 0 ? '  ' : '    '}${line}`))
  }
}
