import { say, words } from '../diagnostics/index.js'
import { formatRounded, MILLISECOND } from '../units/index.js'
import type { ReadRows } from './incident-list.js'
import { UNKNOWN_TIME } from './pauses.js'
import { addNote, isObject, type Reading, refuse, type Source, tableOf } from './reading.js'
import { type StateChange, seriesOf } from './state-log.js'
import { fitsWildcard, type State } from './states.js'
import { UTC } from './time-zone.js'

const RANGE = say`ask ${'/api/v1/query_range'} with ${'query'}, ${'start'}, ${'end'} and ${'step'}`

/** The answer of Prometheus, or the list that `promtool` prints, with a row of labels for each series; null for other JSON. */
export function prometheusSource(document: unknown, file: string): Source | null {
  const answer = isObject(document) ? document : {}
  if (answer.status === 'error' && typeof answer.error === 'string') {
    const parts = answer.error.match(/.{1,56}(?: |$)|.{56}/gs)?.slice(0, 4) ?? []
    refuse(
      'S142',
      say`${file} is an error of Prometheus: ${String(answer.errorType ?? 'error')}`,
      ...parts.map(part => say`${part.trim()}`),
    )
  }
  const data = isObject(answer.data) ? answer.data : answer
  const result = Array.isArray(document) ? document : data.result
  if (!Array.isArray(result) || (data.resultType === undefined && !(isObject(result[0]) && isObject(result[0].metric))))
    return null
  if (result.length === 0) {
    refuse(
      'S142',
      say`the query in ${file} found no series`,
      words('check its labels, and that its range lies within the retention of Prometheus'),
    )
  }
  const series = result.filter(isObject).filter(({ values }) => Array.isArray(values))
  if (series.length < result.length) refuse('S142', say`${file} has values of one instant, not of a range`, RANGE)
  const labels = series.map(({ metric }) => (isObject(metric) ? metric : {}))
  const header = [...new Set(labels.flatMap(Object.keys))]
  const notes: string[] = []
  for (const warning of Array.isArray(answer.warnings) ? answer.warnings.slice(0, 3) : [])
    addNote({ notes }, say`Prometheus warned: ${String(warning)}.`)
  const table = tableOf(
    file,
    header,
    labels.map(own => header.map(name => (typeof own[name] === 'string' ? own[name] : ''))),
  )
  return { format: 'Prometheus range query', table, notes, samples: series.map(({ values }) => values as unknown[]) }
}

/** Scrapes are late by a little. A sample that is later than this many steps follows a gap. */
const GAP = 1.5

/** The latest second that a time in microseconds holds exactly. */
const LATEST = 9e9

/** Reads series of 0 and 1. A sample stands for one step, and the time of missing samples is unknown. */
export function readSamples(reading: Reading): ReadRows {
  const { table, options } = reading
  const { samples = [] } = reading.source
  const { file, header, rows, lines } = table
  if (options.by !== undefined) {
    refuse(
      'S142',
      say`${'--by'} does not apply to the series of ${file}`,
      say`group them in the query: ${`min by (${options.by}) (up)`}`,
    )
  }
  // PowerShell turns the commas of a list without quotes into spaces, which no number has.
  const down = options.down?.flatMap(values => values.split(' '))
  const stateOf = (value: string): State => {
    if (value === 'NaN') return 'unknown'
    if (down !== undefined) return down.some(one => one === value || fitsWildcard(value, one)) ? 'down' : 'up'
    if (value === '1' || value === '0') return value === '1' ? 'up' : 'down'
    return refuse(
      'S142',
      say`${file} has the value ${value}, but up is 1 and down is 0`,
      say`compare in the query, as in ${'sum(up) >= bool 2'}, or list the values that mean down with ${'--down'}`,
      { flags: { down: '0' } },
    )
  }
  const all = lines.map((line, row) =>
    samples[line - 1]
      .map((sample): StateChange => {
        const [time, value] = Array.isArray(sample) ? sample : []
        if (
          !(typeof time === 'number' && time >= 0 && time < LATEST) ||
          value === undefined ||
          typeof value === 'object'
        ) {
          refuse(
            'S142',
            say`series ${words(`${line}`)} of ${file} has a sample that is not seconds since 1970 and a value`,
          )
        }
        return { at: Math.round(time * 1000) * MILLISECOND, state: stateOf(String(value)), row }
      })
      .sort((a, b) => a.at - b.at),
  )
  if (options.down === undefined) requireOneIsUp(reading, all)
  const steps = all.map(usualStep)
  const least = steps.reduce((a, b) => Math.min(a, b), Infinity)
  if (least === Infinity) refuse('S142', say`no series of ${file} has two samples, so their step is unknown`, RANGE)
  // The samples of a range query share one grid. Raw samples have the interval of their own scrapes.
  const first = all.find(own => own.length > 0)?.[0].at ?? 0
  const isGrid = all.every(own => own.every(({ at }) => (at - first) % least === 0))
  const differing = header.flatMap((_, i) => (rows.some(row => row[i] !== rows[0][i]) ? [i] : []))
  const named = differing.length > 0 ? differing : header.flatMap((name, i) => (name === 'instance' ? [i] : []))
  let from = Infinity
  let to = 0
  let longestGap = 0
  const series = all.map((own, row) => {
    const step = isGrid || steps[row] === Infinity ? least : steps[row]
    const changes: StateChange[] = []
    for (const [i, sample] of own.entries()) {
      changes.push(sample)
      const next = own[i + 1]?.at ?? Infinity
      if (next - sample.at <= GAP * step) continue
      changes.push({ at: sample.at + step, state: 'unknown', row })
      if (next < Infinity) longestGap = Math.max(longestGap, next - sample.at - step)
    }
    from = Math.min(from, changes[0]?.at ?? from)
    to = Math.max(to, changes.at(-1)?.at ?? to)
    return seriesOf(
      named
        .map(i => rows[row][i])
        .filter(Boolean)
        .join('/'),
      changes,
      to,
    )
  })
  addNote(reading, words(`A sample stands for its step of ${formatRounded(least)}. Shorter outages may be missing.`))
  if (longestGap > 0)
    addNote(reading, say`Samples are missing for up to ${words(formatRounded(longestGap))} in a row. ${UNKNOWN_TIME}`)
  if (rows.some(row => row[header.indexOf('__name__')] === 'up'))
    addNote(reading, say`${'up'} says whether Prometheus could scrape a target, not whether users were served.`)
  return {
    kind: 'states',
    table,
    incidents: series.flatMap(({ incidents }) => incidents),
    dated: true,
    wholeDays: false,
    zone: options.zone ?? UTC,
    hasLocalTimes: false,
    recorded: { from, to },
    series,
    uses: differing.length === 0 ? [] : [{ role: 'series', columns: differing.map(i => header[i]), as: '' }],
  }
}

/** Metrics whose names say that 1 is up. The result of an expression has no name, and the user has written it so. */
const ONE_IS_UP = /(?:^|[_:])(?:up|success|healthy|available|online|ready|alive|ok)$|^$/

/** `ALERTS` is 1 while an alert fires. Under such a name, 1 is up only if it is the usual of two values. */
function requireOneIsUp({ table }: Reading, series: readonly (readonly StateChange[])[]): void {
  const column = table.header.indexOf('__name__')
  const name = table.rows.map(row => row[column] ?? '').find(one => !ONE_IS_UP.test(one))
  if (name === undefined) return
  const count = (wanted: State): number =>
    series.reduce((sum, own) => sum + own.filter(({ state }) => state === wanted).length, 0)
  if (count('down') > 0 && count('up') > count('down')) return
  refuse(
    'S144',
    say`the states of ${table.file} are not certain: the name ${name} does not say that 1 is up`,
    say`name the value that means down with ${'--down'}, or query a metric such as ${'up'} or ${'probe_success'}`,
  )
}

/** The lower median of the times between samples; Infinity with fewer than two. */
function usualStep(samples: readonly StateChange[]): number {
  const between = Float64Array.from(
    samples
      .slice(1)
      .map(({ at }, i) => at - samples[i].at)
      .filter(step => step > 0),
  ).sort()
  return between[(between.length - 1) >> 1] ?? Infinity
}
