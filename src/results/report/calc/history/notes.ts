import { listing, type Phrase, plain, say, words } from '../../../../base/diagnostics/index.js'
import { MAINTENANCE, optionFor, unusedNotes } from '../../../../base/incidents/index.js'
import { DAY, formatRounded } from '../../../../base/units/index.js'
import { counted } from '../../format/numbers.js'
import { groupColumnOf, type HistoryFacts, mayBePartial, momentText, needsLaterTime, unusedIn } from './figures.js'

/** What the figures assume, the most weighty first. */
export function notesOf(facts: HistoryFacts): string[] {
  const { list, history } = facts
  const groupsOverlap = history.groups.reduce((sum, { downtime }) => sum + downtime, 0) > history.downtime
  const own = [
    history.downtime - (list.kind === 'states' ? 0 : history.openDowntime) > history.known / 2 &&
      say`More than half of the period counts as down. If that is not so, check ${'read as'}: states may be swapped, or rows may not be outages.`,
    openNote(facts),
    laterTimeNote(facts),
    midnightNote(facts),
    maintenanceNote(facts),
    history.excluded.downtime > 0 &&
      history.incidents > 0 &&
      words(
        'The MTTR has the whole length of each incident that counts. All other times leave out what does not count.',
      ),
    severityNote(facts),
    partsNote(facts),
    periodNote(facts),
    history.outside > 0 && words(`Outside the period: ${counted(history.outside, 'incident')}.`),
    list.wholeDays && words('Starts have no time of day, so the incidents of one day are assumed not to overlap.'),
    !list.dated && words('The file has no dates, so a month is 30 days.'),
    groupsOverlap &&
      say`Incidents overlap, so their downtimes by ${groupColumnOf(list) ?? words('series')} add up to more than the whole.`,
  ]
  return [...own.filter(note => note !== false).map(plain), ...list.notes, ...unusedNotes(unusedIn(list))]
}

function openNote({ list, history: { open, openDowntime, endsOpen } }: HistoryFacts): Phrase | false {
  const remedy = list.kind === 'states' ? [] : say` ${'--skip-open'} leaves such rows out.`
  if (endsOpen) {
    return say`An incident is still open, so the period ends at the last time in the file, and the downtime since then is missing. Set ${'--to'} to the time of the export.${remedy}`
  }
  if (open === 0) return false
  const until = list.kind === 'states' ? 'the end of the period or of the data' : 'the end of the period'
  return say`${words(`${counted(open, 'open incident')} ${open === 1 ? 'counts' : 'count'} to ${until}. That adds ${formatRounded(openDowntime)} of downtime, and nothing to the MTTR.`)}${remedy}`
}

function laterTimeNote({ list, history, allowed }: HistoryFacts): Phrase | false {
  if (allowed === null || !needsLaterTime(history, allowed)) return false
  const end = optionFor(
    '--to',
    momentText(history.to, list)
      .replace(/ 00:00$/, '')
      .replaceAll(' ', list.dated ? 'T' : ''),
  )
  return say`The budget holds only with time after the last incident, and the file does not show that this time has passed. If it has, add ${end}. Otherwise set ${'--to'} to the time of the export.`
}

const SEVERITIES = 6

/** The first few different values that incidents have in a column. */
function valuesOf({ table, incidents }: HistoryFacts['list'], column: number): Set<string> {
  const values = new Set<string>()
  for (const { row } of incidents) {
    const text = (table.rows[row][column] ?? '').trim()
    if (text !== '' && values.add(text).size > SEVERITIES) break
  }
  return values
}

const onlyOption = (name: string): string => `--only ${/\s/.test(name) ? `"${name}=…"` : `${name}=…`}`

function partsNote({ list }: HistoryFacts): Phrase | false {
  const { kind, table, partColumn } = list
  if (kind === 'states' || partColumn === undefined || valuesOf(list, partColumn).size < 2) return false
  const name = table.header[partColumn]
  return say`An incident of any ${name} counts as downtime of the whole. ${onlyOption(name)} selects one.`
}

/** Spreadsheets write a date without a time as midnight, which is outside most service hours. */
function midnightNote({ list, history, hours }: HistoryFacts): Phrase | false {
  if (hours.length === 0 || list.kind === 'states' || history.excluded.downtime === 0) return false
  const atMidnight = list.incidents.filter(({ start }) => (start! + list.zone.offsetAt(start!)) % DAY === 0)
  if (atMidnight.length === 0) return false
  const starts = `Starts at 00:00: ${counted(atMidnight.length, 'incident')}.`
  return words(`${starts} If that stands for an unknown time of day, the downtime may be too low.`)
}

/** Most contracts leave maintenance out, so a file that has some gets the option for it. */
function maintenanceNote({ list, hasPlanned }: HistoryFacts): Phrase | false {
  if (hasPlanned || list.kind === 'states') return false
  const { table, labels, incidents } = list
  for (const column of new Set([labels.severity, labels.group, ...table.header.keys()])) {
    if (column === null) continue
    const textIn = (row: number): string => (table.rows[row][column] ?? '').trim()
    const found = incidents.find(({ row }) => MAINTENANCE.test(textIn(row)))
    if (found === undefined) continue
    const option = optionFor('--planned', `${table.header[column]}=${textIn(found.row)}`)
    return say`Maintenance counts as downtime. ${option} takes it out of the period.`
  }
  return false
}

function severityNote({ list }: HistoryFacts): Phrase | false {
  const column = list.labels.severity
  if (list.kind === 'states' || column === null) return false
  const values = valuesOf(list, column)
  if (values.size < 2) return false
  const name = list.table.header[column]
  const named = values.size > SEVERITIES ? [] : say` (${listing([...values], 'or')})`
  return say`Every incident counts as a full outage, whatever its ${name}${named}, so the downtime is an upper bound. ${onlyOption(name)} selects some.`
}

function periodNote(facts: HistoryFacts): Phrase | false {
  const { list, history, asked } = facts
  const { recorded, months, to } = history
  if (recorded === null) return false
  const [first, last] = [recorded.from, recorded.to].map(time => words(momentText(time, list)))
  if (list.kind === 'states') {
    const lasts = list.series.some(({ known }) => known.at(-1)?.to === Infinity)
    if (lasts && !asked.to && !history.endsOpen)
      return say`The period ends with the last line of the log. With ${'--to'}, the last state lasts until then.`
    return lasts && to > recorded.to && say`The log ends at ${last}. Its last state is assumed to last.`
  }
  if (months.some(month => mayBePartial(month, facts))) {
    return say`The incidents run from ${first} to ${last}. The rest of these months counts as up; ${'--from'} and ${'--to'} set the period.`
  }
  const isBeyond = months[0].to <= recorded.from || months[months.length - 1].from > recorded.to
  return isBeyond && say`The incidents run from ${first} to ${last}. The rest of the period counts as up.`
}
