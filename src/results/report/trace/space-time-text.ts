import { displayWidth } from '../../../base/diagnostics/index.js'
import { printDuration, SECOND } from '../../../base/units/index.js'
import type { Lane, Moment, SpaceTime } from '../../index.js'
import { COLUMNS, Page, type TextOptions } from '../document/page.js'
import { grouped } from '../format/numbers.js'
import { kindText } from '../format/service-kind.js'
import { cut, padEnd, padStart, wrap } from '../format/width.js'
import { eventText } from './event-words.js'
import { type FoldedRow, folded, instantsOf } from './space-time-folds.js'
import { type CellText, cellTextsOf, type Style, styleOf } from './space-time-words.js'

/** Members with longer names are mentioned by number, so that cells stay short. */
const LONG_NAME = 4
/** If the columns would be narrower than this, a list is printed instead. */
const NARROWEST = 12
const DECIMALS = 6
/** From this time on, times are printed relative to the beginning of the interval. */
const LONG_CLOCK = 10_000 * SECOND

/**
 * What the members of a service did in an interval of a trial. Each member has a column and each instant a row; time
 * runs downwards.
 */
export function renderSpaceTime(spaceTime: SpaceTime, options: TextOptions = {}): string {
  const page = new Page(options)
  page.addTitle(
    `${spaceTime.service}: ${kindText(spaceTime)}`,
    `trial ${spaceTime.trial} · seed ${spaceTime.scenario.seed}`,
  )
  page.addGap()
  addHeading(page, spaceTime)
  page.addGap()
  const clock = clockOf(spaceTime)
  const width = Math.max(...[spaceTime.from, spaceTime.told].map(at => clock(at).length), 'seconds'.length)
  const room = Math.floor((COLUMNS - width - 1) / spaceTime.lanes.length) - 2
  const parts = folded(instantsOf(spaceTime.moments))
  if (room >= NARROWEST) new LaneTable(page, spaceTime, width, room, clock).print(parts)
  else addList(page, spaceTime, parts, clock, width)
  if (spaceTime.moments.length === 0) page.addText('nothing happens', width + 2, page.paint.faint)
  page.addGap()
  addClosing(page, spaceTime)
  return page.toString()
}

function addHeading(page: Page, { from, to, up, faults, service }: SpaceTime): void {
  const base = to >= LONG_CLOCK && from > 0 ? `${instant(from)} after the start` : 'the start of measuring'
  page.addField('time', `${instant(from)} to ${instant(to)}, in seconds from ${base}`)
  page.addField('at the start', `${service} is ${up ? '' : 'not '}available`)
  for (const { label, since } of faults) page.addField('', `${label} since ${instant(since)}`, page.paint.bad)
}

function addClosing(page: Page, { told: shown, to, moments, reproduce }: SpaceTime): void {
  const { out, into, never } = page.glyphs
  if (shown < to) {
    const all = `shown up to ${instant(shown)}: at most ${grouped(moments.length)} moments are printed`
    page.addText(`${all}; choose a shorter or later interval to see the rest`, 2, page.paint.warn)
    page.addGap()
  }
  page.addField('signs', `${out} sends  ${into} receives  ${never} lost`, page.paint.faint)
  page.addCommand('reproduce', reproduce)
}

const instant = printDuration

/**
 * Seconds with all their microseconds, from the start of measuring or, late in a trial, from the beginning of the
 * interval.
 */
function clockOf({ from, to }: SpaceTime): (at: number) => string {
  if (to < LONG_CLOCK || from <= 0) return at => (at / SECOND).toFixed(DECIMALS)
  return at => `+${((at - from) / SECOND).toFixed(DECIMALS)}`
}

const roundsText = ({ count, until }: Extract<FoldedRow, { kind: 'rounds' }>, clock: (at: number) => string): string =>
  count === 1
    ? `1 more round like this, until ${clock(until)}`
    : `${grouped(count)} more rounds like this, until ${clock(until)}`

/** Columns side by side, with each cell wrapped within its column. */
class LaneTable {
  readonly #page: Page
  readonly #spaceTime: SpaceTime
  readonly #lanes: readonly Lane[]
  readonly #width: number
  readonly #room: number
  readonly #clock: (at: number) => string
  readonly #style: Style
  /** Members that run have a solid line, others a dotted one. */
  readonly #running: boolean[]

  constructor(page: Page, spaceTime: SpaceTime, width: number, room: number, clock: (at: number) => string) {
    const { lanes } = spaceTime
    this.#page = page
    this.#spaceTime = spaceTime
    this.#lanes = lanes
    this.#width = width
    this.#room = room
    this.#clock = clock
    this.#style = { names: shortNames(lanes), again: false }
    this.#running = lanes.map(({ kind, first }) => kind === 'clients' || first !== null)
  }

  print(parts: readonly FoldedRow[]): void {
    const { strong, faint } = this.#page.paint
    const names = this.#lanes.map(({ id }, lane) => {
      const short = this.#style.names[lane]
      return [{ text: short === id ? id : `${short} ${id}`, style: 'strong' as const }]
    })
    this.#row(strong(padStart('seconds', this.#width)), names)
    const first = this.#lanes.map((lane): CellText[] => {
      const text = atFirst(this.#spaceTime, lane)
      return text === '' ? [] : [{ text, style: 'faint' }]
    })
    if (first.some(cell => cell.length > 0)) this.#row(' '.repeat(this.#width), first)
    for (const part of parts) {
      if (part.kind === 'instant') {
        this.#instant(part.instant.at, part.instant.moments)
      } else {
        this.#page.addLine(
          `${' '.repeat(this.#width)} ${faint(`${this.#page.glyphs.ellipsis} ${roundsText(part, this.#clock)}`)}`,
        )
      }
    }
  }

  #instant(at: number, moments: readonly Moment[]): void {
    let clock = this.#page.paint.faint(padStart(this.#clock(at), this.#width))
    const once = (): string => {
      const shown = clock
      clock = ' '.repeat(this.#width)
      return shown
    }
    const { before, after } = acrossOf(moments)
    for (const moment of before) this.#across(once, moment)
    const cells = this.#lanes.map((_, lane) =>
      cellTextsOf(
        moments.filter(moment => moment.lane === lane),
        this.#lanes,
        this.#style,
        this.#page.glyphs,
      ),
    )
    for (const { kind, lane } of moments) {
      if (kind === 'start' || kind === 'status') this.#running[lane] = true
      if (kind === 'stop') this.#running[lane] = false
    }
    if (cells.some(cell => cell.length > 0)) this.#row(once(), cells)
    for (const moment of after) this.#across(once, moment)
  }

  #across(clock: () => string, moment: Moment): void {
    const style = styleOf(moment)
    for (const text of wrap(this.#page.safe(eventText(moment.kind, moment.text)), COLUMNS - this.#width - 4)) {
      const ruled = `${this.#page.glyphs.across} ${text}`
      this.#page.addLine(`${clock()} ${style === null ? ruled : this.#page.paint[style](ruled)}`)
    }
  }

  #row(clock: string, cells: readonly (readonly CellText[])[]): void {
    const lines = cells.map(texts => texts.flatMap(cellText => this.#wrapped(cellText)))
    const height = Math.max(...lines.map(cell => cell.length))
    for (let row = 0; row < height; row++) {
      const rowCells = lines.map((cell, lane) => this.#rule(lane) + (cell[row] ?? ' '.repeat(this.#room)))
      this.#page.addLine(`${row === 0 ? clock : ' '.repeat(this.#width)} ${rowCells.join('')}`)
    }
  }

  #rule(lane: number): string {
    const { lane: rule, gone } = this.#page.glyphs
    return this.#page.paint.faint(this.#running[lane] ? rule : gone) + ' '
  }

  #wrapped({ text, style }: CellText): string[] {
    const paint = style === null ? (same: string) => same : this.#page.paint[style]
    return hanging(this.#page.safe(text), this.#room - 1).map(line => paint(padEnd(line, this.#room)))
  }
}

/** The state of a member at the beginning of the interval: `leader of term 3, serving`. */
function atFirst({ round }: SpaceTime, { first }: Lane): string {
  if (first === null) return ''
  const term = round === '' ? '' : `${first.role === 'leader' ? ' of' : ','} ${round} ${first.round}`
  return `${first.role}${term}${first.serving ? ', serving' : ''}`
}

/** Short names such as `db-1` are used as they are. Members with longer names are numbered as in the table's head. */
function shortNames(lanes: readonly Lane[]): string[] {
  const long = lanes.some(({ id, kind }) => kind === 'member' && displayWidth(id) > LONG_NAME)
  return lanes.map(({ id, kind }, lane) => (long && kind === 'member' ? `${lane + 1}` : id))
}

/**
 * What concerns all members: faults stand before their effects, changes of the service's availability after their
 * causes.
 */
function acrossOf(moments: readonly Moment[]): { readonly before: Moment[]; readonly after: Moment[] } {
  const ofAll = moments.filter(({ lane }) => lane < 0)
  const isEnd = ({ kind }: Moment): boolean => kind === 'up' || kind === 'down'
  return { before: ofAll.filter(moment => !isEnd(moment)), after: ofAll.filter(isEnd) }
}

/** Wraps text and indents all lines but the first. A word too long for its line is broken by the table. */
function hanging(text: string, columns: number): string[] {
  const breakable = text.split(' ').map(word => (displayWidth(word) > columns - 2 ? parted(word) : word))
  const whole = breakable.join(' ')
  const [first, ...rest] = wrap(whole, columns)
  if (rest.length === 0) return [first]
  const left = whole.slice(first.length).trimStart()
  return [first, ...wrap(left, columns - 2).map(line => `  ${line}`)]
}

const parted = (word: string): string => word.replace(/-(?=\p{L})/gu, '- ').replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')

/** One line for each action, with the name of its member. It is used for more members than fit in 80 columns. */
function addList(
  page: Page,
  spaceTime: SpaceTime,
  parts: readonly FoldedRow[],
  clock: (at: number) => string,
  width: number,
): void {
  const { lanes } = spaceTime
  const names = lanes.map(({ id }) => cut(page.safe(id), 14, page.glyphs.ellipsis))
  const column = Math.max(...names.map(displayWidth))
  const indent = width + column + 4
  for (const lane of lanes.keys()) {
    const state = atFirst(spaceTime, lanes[lane])
    if (state !== '') page.addLine(`${' '.repeat(width + 2)}${padEnd(names[lane], column)}  ${page.paint.faint(state)}`)
  }
  for (const part of parts) {
    if (part.kind === 'rounds') {
      page.addLine(' '.repeat(width + 2) + page.paint.faint(`${page.glyphs.ellipsis} ${roundsText(part, clock)}`))
      continue
    }
    const { at, moments } = part.instant
    let time = page.paint.faint(padStart(clock(at), width))
    const say = (name: string, { text, style }: CellText) => {
      hanging(page.safe(text), COLUMNS - indent).forEach((line, row) => {
        const painted = style === null ? line : page.paint[style](line)
        page.addLine(`${time}  ${padEnd(row === 0 ? name : '', column)}  ${painted}`)
        time = ' '.repeat(width)
      })
    }
    const { before, after } = acrossOf(moments)
    for (const moment of before) say('', { text: eventText(moment.kind, moment.text), style: styleOf(moment) })
    for (const [lane, name] of names.entries()) {
      const own = moments.filter(moment => moment.lane === lane)
      for (const cellText of cellTextsOf(own, lanes, { names, again: true }, page.glyphs)) say(name, cellText)
    }
    for (const moment of after) say('', { text: moment.text, style: styleOf(moment) })
  }
}
