import type { Culprit, OutageStory, TraceLine } from '../../index.js'
import { readLabel, statesAvailability } from '../../stored-text/index.js'
import { COLUMNS, Page, type TextOptions } from '../document/page.js'
import { phasesText, TIME_SPENT } from '../format/durations.js'
import { counted, duration, grouped } from '../format/numbers.js'
import { percent, shareText } from '../format/percent-text.js'
import { padStart, wrap } from '../format/width.js'
import { downtimeOfOutage } from '../run/causes.js'
import { causeText, eventText } from './event-words.js'

export interface OutageTextOptions extends TextOptions {
  /** The number of trials in which this outage is the longest. */
  readonly longestIn?: number
}

const CLOCK = 11
/** Without `details`, so many rows of events fit a screen with the rest. */
const MOST_ROWS = 14
/** An event repeats another if so few events lie between them. */
const ECHO = 5
/** More names are counted. */
const MOST_NAMES = 4

/** Events of one instant that differ only in their subject. */
interface Row extends Omit<TraceLine, 'subject'> {
  readonly subjects: string[]
}

/** One outage: what was down, for how long and why, then its events. Times are relative to its beginning. */
export function renderStory(timeline: OutageStory, options: OutageTextOptions = {}): string {
  const page = new Page(options)
  const { longestIn, details = false } = options
  const place = `trial ${timeline.trial} · seed ${timeline.scenario.seed}`
  const which =
    longestIn === undefined
      ? `outage ${grouped(timeline.outage)} of ${grouped(timeline.outages)} in ${place}`
      : `worst outage of ${counted(longestIn, 'trial')} · ${place}`
  const whole = downtimeOfOutage(timeline)
  const isPartial = whole < timeline.length && timeline.causes.length > 0
  page.addTitle(
    `${timeline.service} ${isPartial ? 'partly ' : ''}down for ${timeline.censored ? 'at least ' : ''}${duration(timeline.length)}`,
    which,
  )
  const causes = timeline.causes.map(
    ({ label, downtime }, _, { length }) => causeText(label) + (length > 1 ? ` ${percent(downtime, whole)}` : ''),
  )
  if (causes.length > 0) page.addField('caused by', causes.join(' · '), page.paint.bad)
  if (isPartial) {
    page.addField(
      'counts as',
      `${duration(whole)} of downtime: ${shareText(whole / timeline.length)} of requests failed`,
    )
  }
  const { culprits = [] } = timeline
  const isNamed = (node: string): boolean => timeline.causes.some(({ label }) => readLabel(label)?.part === node)
  if (culprits.length > 1 || culprits.some(({ nodes }) => !nodes.every(isNamed)))
    page.addField('through', chainText(culprits))
  const phases = phasesText(timeline.phases, isPartial ? time => percent(time, whole) : duration)
  if (phases !== '') page.addField(TIME_SPENT, phases)
  const began = timeline.start === 0 ? 'at the start of the trial' : `${duration(timeline.start)} into the trial`
  page.addField('began', timeline.censored ? `${began}; still down at its end` : began)
  if (timeline.hours) page.addField('hours', `only ${timeline.hours.text} count; it may have begun before them`)
  page.addGap()
  const shown = addEvents(page, timeline, details)
  page.addGap()
  const more = [
    ...(shown < timeline.lines.length ? [`--details adds ${counted(timeline.lines.length - shown, 'event')}`] : []),
    ...(timeline.omitted > 0 ? [`${counted(timeline.omitted, 'event')} beyond the limit left out`] : []),
    '-o outage.html draws the timeline',
  ]
  page.addText(more.join(' · '), 2, page.paint.faint)
  page.addCommand('reproduce', timeline.reproduce)
  return page.toString()
}

/** `checkout needs sessions; sessions loses cache`. */
function chainText(culprits: readonly Culprit[]): string {
  const parts = culprits.flatMap(({ service, nodes }) => {
    const needed = culprits.filter(({ neededBy }) => neededBy === service).map(one => one.service)
    const facts = [
      ...(nodes.length > 0 ? [`loses ${namesText(nodes)}`] : []),
      ...(needed.length > 0 ? [`needs ${namesText(needed)}`] : []),
    ]
    return facts.length === 0 ? [] : [`${service} ${facts.join(' and ')}`]
  })
  return (parts.length > MOST_NAMES ? [...parts.slice(0, 2), '…', ...parts.slice(-1)] : parts).join('; ')
}

const namesText = (names: readonly string[], most = MOST_NAMES): string =>
  names.length <= most
    ? names.join(', ')
    : `${names.slice(0, most - 1).join(', ')} and ${grouped(names.length - most + 1)} more`

/** Returns the number of events shown. */
function addEvents(page: Page, timeline: OutageStory, details: boolean): number {
  const rows = rowsOf(details ? timeline.lines : essentialLines(timeline))
  const skipped = details || rows.length <= MOST_ROWS ? [] : rows.slice(MOST_ROWS / 2, 1 - MOST_ROWS / 2)
  for (const [i, row] of rows.entries()) {
    if (row === skipped[0]) page.addText('…', CLOCK + 2, page.paint.faint)
    if (skipped.includes(row)) continue
    const isNewTime = row.at !== rows[i - 1]?.at || rows[i - 1] === skipped.at(-1)
    const clock = page.paint.faint(padStart(isNewTime ? page.safe(offset(row.at - timeline.start)) : '', CLOCK))
    for (const [n, text] of wrap(page.safe(sentenceOf(row, details)), COLUMNS - CLOCK - 2).entries())
      page.addLine(`${n === 0 ? clock : ' '.repeat(CLOCK)}  ${shade(page, row.kind)(text)}`)
  }
  return rows.reduce((sum, row) => sum + (skipped.includes(row) ? 0 : row.subjects.length), 0)
}

/**
 * Leaves out the nodes and services whose loss was not needed. If the screen is full, it also leaves out the faults that
 * were not needed, and members that do what another has just done.
 */
function essentialLines({ lines, culprits, causes }: OutageStory): readonly TraceLine[] {
  if (culprits === undefined) return lines
  const names = new Set(culprits.flatMap(({ service, nodes }) => [service, ...nodes]))
  const isOfPart = ({ kind, text }: TraceLine): boolean => kind === 'down' || kind === 'up' || PLURALS.has(text)
  const kept = lines.filter(line => !isOfPart(line) || names.has(line.subject))
  if (rowsOf(kept).length <= MOST_ROWS) return kept
  const isOfFault = (line: TraceLine): boolean => (line.kind === 'fault' || line.kind === 'repair') && !isOfPart(line)
  const isEcho = ({ kind, text }: TraceLine, i: number): boolean =>
    ['protocol', 'suspect', 'trust'].includes(kind) &&
    kept.slice(Math.max(0, i - ECHO), i).some(other => other.text === text)
  return kept.filter((line, i) =>
    isOfFault(line) ? causes.some(({ label }) => label === line.subject) : !isEcho(line, i),
  )
}

/** Events that many nodes have at once, with their text for several. */
const PLURALS: ReadonlyMap<string, string> = new Map([
  ['stops', 'stop'],
  ['runs again', 'run again'],
])

function rowsOf(lines: readonly TraceLine[]): Row[] {
  const rows: Row[] = []
  for (const { subject, ...line } of lines) {
    const last = rows.at(-1)
    if (last?.at === line.at && last.text === line.text && PLURALS.has(line.text)) last.subjects.push(subject)
    else rows.push({ ...line, subjects: [subject] })
  }
  return rows
}

function sentenceOf({ kind, text, subjects }: Row, details: boolean): string {
  if (subjects.length > 1) return `${namesText(subjects, details ? Infinity : MOST_NAMES)} ${PLURALS.get(text)}`
  const isOfService = (kind === 'down' || kind === 'up') && statesAvailability(text)
  return eventText(kind, `${subjects[0]} ${isOfService ? 'is ' : ''}${text}`.trim())
}

function offset(us: number): string {
  if (us === 0) return '0'
  return us < 0 ? `-${duration(-us)}` : `+${duration(us)}`
}

function shade({ paint }: Page, kind: TraceLine['kind']): (text: string) => string {
  if (kind === 'down' || kind === 'fault') return paint.bad
  if (kind === 'up' || kind === 'repair') return paint.good
  return kind === 'suspect' ? paint.warn : text => text
}
