import { displayWidth } from '../../../base/diagnostics/index.js'
import type { CounterexampleRow } from '../../index.js'
import { unicode } from '../document/glyphs.js'
import { COLUMNS, type Page } from '../document/page.js'
import { padEnd, padStart, wrap } from '../format/width.js'
import { withDecimals } from '../trace/event-words.js'
import { FAULTS_END, faultText, laterFailureText, type Shown, shownRows } from './shown.js'

/** A longer counterexample shows only its end. The file has all steps. */
const MOST_ROWS = 200
/** More lanes would leave no room for the text. */
const MOST_LANES = 9

const faultMarks: { readonly [kind: string]: string } = {
  crash: 'X',
  restart: 'R',
  pause: 'P',
  resume: 'R',
  suspect: '?',
  'clock-step': 'C',
}

/** The counterexample as a space-time table: a lane for each member, a row for each step, and what the step changed. */
export function addLanes(page: Page, found: Shown): void {
  const { members, headings, sibling, afterFaults } = found
  const rows = shownRows(found)
  const { paint, glyphs } = page
  const [dot, rule, right, left] = glyphs === unicode ? '●─→←' : 'o-><'
  const lanes = members.length > MOST_LANES ? [] : members.map(() => glyphs.lane)
  const times = timesOf(rows)
  const widths = [Math.max(2, String(rows.at(-1)?.step ?? 0).length), Math.max(4, times.at(-1)?.length ?? 0)]
  const indent = widths[0] + widths[1] + 6
  const room = COLUMNS - indent - 2 * lanes.length - 3
  page.addGap()
  for (const m of lanes.keys()) page.addText(`${glyphs.lane} `.repeat(m) + headings[m], indent, paint.faint)
  if (rows.length > MOST_ROWS) page.addText(`… ${rows.at(-MOST_ROWS)!.step - 1} earlier steps`, indent, paint.faint)
  const firstLater = rows.find(({ step }) => step > found.story.length)
  const drawn = ({ member, from, kind }: CounterexampleRow): string => {
    const cells = [...lanes.join(' ')]
    if (lanes.length === 0) return ''
    if (from >= 0 && from !== member) {
      cells.fill(rule, 2 * Math.min(from, member) + 1, 2 * Math.max(from, member))
      cells[2 * member + (from < member ? -1 : 1)] = from < member ? right : left
    }
    return cells.with(2 * member, kind in faultMarks ? paint.warn(faultMarks[kind]) : dot).join('')
  }
  for (const [i, row] of rows.entries()) {
    const { step, kind, member, event, effects } = row
    if (row === firstLater) page.addText(`${rule.repeat(2)} ${FAULTS_END}`, indent, paint.warn)
    if (lanes.length > 0) lanes[member] = kind === 'crash' || kind === 'pause' ? glyphs.gone : glyphs.lane
    if (i < rows.length - MOST_ROWS) continue
    const below = (text: string, style: (text: string) => string): void => {
      for (const line of wrap(page.safe(text), room - 2))
        page.addLine(`${' '.repeat(indent)}${lanes.join(' ')}    ${style(line)}`)
    }
    // Lines after the first are indented. To wrap them again would put spaces into a word that was broken.
    const text = page.safe(`${members[member]} ${withDecimals(event)}`)
    const [first, ...rest] = wrap(text, displayWidth(text) > room ? room - 2 : room)
    const fault = faultText(row)
    const mark = fault === null ? paint.good(glyphs.verdict.pass) : paint.bad(glyphs.verdict.fail)
    const head = `${sibling?.step === step ? '*' : ' '} ${padStart(String(step), widths[0])}  ${padStart(times[i], widths[1])}`
    page.addLine(`${paint.faint(head)}  ${drawn(row)}${lanes.length === 0 ? '' : ' '} ${padEnd(first, room)} ${mark}`)
    for (const line of rest) below(line, text => text)
    if (effects.length > 0) below(effects.join(', '), paint.faint)
    if (fault !== null) below(fault, paint.bad)
  }
  if (afterFaults !== undefined) page.addText(`${glyphs.verdict.fail} ${laterFailureText(found)}`, indent, paint.bad)
}

/** Times in one unit, with as many decimals as they need, and at most three. */
function timesOf(rows: readonly CounterexampleRow[]): string[] {
  const [unit, length] = (rows.at(-1)?.at ?? 0) >= 1_000_000 ? (['s', 1_000_000] as const) : (['ms', 1000] as const)
  const decimals = [1, 10, 100].filter(parts => rows.some(({ at }) => at % (length / parts) !== 0)).length
  return rows.map(({ at }) => (at / length).toFixed(decimals) + unit)
}
