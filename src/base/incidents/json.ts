import { say, words } from '../diagnostics/index.js'
import { prometheusSource } from './prometheus.js'
import { addNote, isObject, type JsonObject, MOST_ROWS, refuse, type Source, tableOf } from './reading.js'

/** One document, or one on each line. */
function parsed(text: string, file: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    const lines = text.split('\n')
    return lines.flatMap((line, i) => {
      try {
        return line.trim() === '' ? [] : [JSON.parse(line)]
      } catch {
        const where = words(i === 0 ? '' : ` in line ${i + 1}`)
        return refuse(
          'S136',
          say`${file} begins like JSON, but is not valid JSON${where}`,
          words('the file may be cut off'),
        )
      }
    })
  }
}

const objectsIn = (value: unknown): JsonObject[] => (Array.isArray(value) ? value.filter(isObject) : [])

/** The keys under which tools list incidents, the best first. */
const LISTS = ['incidents', 'outages', 'issues', 'states', 'alerts', 'problems', 'logs', 'events', 'result', 'data']

/** A log without entries says nothing. */
const LOGS = ['states', 'logs']

const DEPTH = 3

/** The lists of objects in a document, with their keys. */
function listsIn(value: JsonObject, depth = 1): [key: string, list: JsonObject[]][] {
  return Object.entries(value).flatMap(([key, inner]): [string, JsonObject[]][] => {
    if (Array.isArray(inner))
      return inner.every(isObject) && (inner.length > 0 || LISTS.includes(key)) ? [[key, inner]] : []
    return isObject(inner) && depth < DEPTH ? listsIn(inner, depth + 1) : []
  })
}

/** The types of entries in the logs of UptimeRobot. */
const ROBOT_STATES: Readonly<Record<string, string>> = { 1: 'down', 2: 'up', 98: 'started', 99: 'paused' }

/** Statuspage's answers and webhooks have the incident beside their `page`. */
const unwrapped = (record: JsonObject): JsonObject =>
  isObject(record.incident) && Object.keys(record).every(key => /^(incident|page|meta)$/.test(key))
    ? record.incident
    : record

/** The records of a document, which UptimeRobot and Uptime Kuma keep under each monitor; null if it has none. */
function recordsOf(document: unknown, file: string): JsonObject[] | null {
  if (Array.isArray(document)) return document.every(isObject) ? document.map(unwrapped) : null
  if (!isObject(document)) return null
  // The lists in Statuspage's answer for one incident are its updates and components.
  if (Array.isArray(unwrapped(document).incident_updates)) return [unwrapped(document)]
  const monitors = objectsIn(document.monitors).filter(({ logs }) => Array.isArray(logs))
  if (monitors.length > 0) {
    const entries = monitors.flatMap(({ logs, friendly_name, id }) =>
      objectsIn(logs).map(({ type, datetime, duration, reason }) => ({
        monitor: friendly_name ?? id,
        time: datetime,
        state: ROBOT_STATES[String(type)] ?? type,
        duration_seconds: duration,
        reason: isObject(reason) ? reason.detail : reason,
      })),
    )
    return entries.length > 0 ? entries : null
  }
  if (isObject(document.heartbeatList)) {
    const entries = Object.entries(document.heartbeatList).flatMap(([monitor, beats]) =>
      objectsIn(beats).map(beat => ({ monitor, ...beat })),
    )
    return entries.length > 0 ? entries : null
  }
  const rank = (key: string) => LISTS.indexOf(key) >>> 0
  const lists = listsIn(document).sort((a, b) => rank(a[0]) - rank(b[0]) || b[1].length - a[1].length)
  if (lists.length === 0) return null
  const [key, records] = lists[0]
  if (records.length > 0) return records.map(unwrapped)
  // An empty list means a time without incidents only if nothing else in the document has any.
  const filled = lists.find(([, others]) => others.length > 0)
  if (filled !== undefined) {
    refuse(
      'S136',
      say`${key} of ${file} is empty, but ${filled[0]} is not`,
      words('keep only the list with the incidents, for example with `jq`'),
    )
  }
  const hasError = [document.error, document.errors, document.errorMessages].flat().some(Boolean)
  return hasError || isOnePage(document, 0) || LOGS.includes(key) ? null : records
}

const isOnePage = ({ more, isLast, total, paging }: JsonObject, records: number): boolean =>
  more === true || isLast === false || Number(total) > records || (isObject(paging) && Boolean(paging.next))

/** An object as text: its name. */
const textOf = (value: unknown): string => {
  const plain = isObject(value)
    ? (value.name ?? value.title ?? value.summary ?? value.display_value ?? value.value)
    : value
  return plain === null || plain === undefined || typeof plain === 'object' ? '' : String(plain)
}

/** Calls `add` for each value of a record. Nested keys are joined by dots, and the items of a list by commas. */
function flatten(record: JsonObject, prefix: string, depth: number, add: (name: string, text: string) => void): void {
  for (const key in record) {
    const value = record[key]
    if (key === 'incident_timestamp_values') {
      // incident.io lets each company name its times.
      for (const entry of objectsIn(value)) add(textOf(entry.incident_timestamp), textOf(entry.value))
    } else if (Array.isArray(value)) {
      add(prefix + key, value.map(textOf).filter(Boolean).join(', '))
    } else if (!isObject(value) || (key !== 'fields' && textOf(value) !== '')) {
      add(prefix + key, textOf(value))
    } else if (depth < DEPTH) {
      flatten(value, key === 'fields' ? prefix : `${prefix}${key}.`, depth + 1, add)
    }
  }
}

const MOST_COLUMNS = 1000

/** The list of records in a text of JSON as a table. */
export function jsonSource(text: string, file: string): Source {
  const document = parsed(text, file)
  const prometheus = prometheusSource(document, file)
  if (prometheus !== null) return prometheus
  const records = recordsOf(document, file)
  if (records === null) {
    const message = isObject(document)
      ? [document.error, document.message, document.errorMessages]
          .flat()
          .map(one => (isObject(one) ? one.message : one))
          .find(one => typeof one === 'string')
      : undefined
    refuse(
      'S136',
      say`${file} is JSON without a list of incidents`,
      message === undefined ? words('it must have a list of objects, one for each incident') : say`it says ${message}`,
    )
  }
  if (records.length > MOST_ROWS) refuse('S136', say`${file} has more than ${MOST_ROWS} rows`)
  const places = new Map<string, number>()
  const rows = records.map(record => {
    const row: string[] = []
    flatten(record, '', 1, (name, cell) => {
      if (!places.has(name) && places.size < MOST_COLUMNS) places.set(name, places.size)
      const place = places.get(name)
      if (place === undefined) return
      while (row.length < place) row.push('')
      row[place] = cell
    })
    return row
  })
  const notes: string[] = []
  if (isObject(document) && isOnePage(document, rows.length)) {
    addNote({ notes }, words('The file is one page of a longer list. The incidents of the other pages are missing.'))
  }
  return { format: 'JSON', table: tableOf(file, [...places.keys()], rows), notes }
}
