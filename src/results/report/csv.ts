import { byText } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import { type CompareResult, type InfluenceResult, isAbout, type TrialRow, type Unit } from '../index.js'
import { isBounded } from './compare/numbers.js'
import { forCsv } from './format/escape.js'

type Cell = string | number | null | undefined

const cellOf = (value: Cell): string => (typeof value === 'string' ? forCsv(value) : String(value ?? ''))
const line = (cells: readonly Cell[]): string => `${cells.map(cellOf).join(',')}\n`
const csv = (header: readonly string[], rows: readonly (readonly Cell[])[]): string =>
  [header, ...rows].map(line).join('')

const seconds = (us: number | null): Cell => (us === null ? null : us / SECOND)

const COLUMNS: { readonly [title: string]: (row: TrialRow) => Cell } = {
  variant: row => row.variant,
  trial: row => row.trial,
  service: row => row.service,
  availability: row => 1 - row.downtime / row.measured,
  measured_s: row => seconds(row.measured),
  downtime_s: row => seconds(row.downtime),
  outages: row => row.outages,
  longest_outage_s: row => seconds(row.longest),
  requests: row => row.requests,
  failed_requests: row => row.failed,
  latency_p50_s: row => seconds(row.p50),
  latency_p99_s: row => seconds(row.p99),
}

/** The CSV of trials, with the columns that any of their rows needs. */
export class TrialColumns {
  readonly #slas = new Set<string>()
  #data: (keyof NonNullable<TrialRow['data']>)[] = []

  add({ slas = {}, data }: TrialRow): void {
    for (const metric in slas) this.#slas.add(metric)
    if (data !== undefined && this.#data.length === 0) this.#data = Object.keys(data) as (keyof typeof data)[]
  }

  header(): string {
    return line([...Object.keys(COLUMNS), ...[...this.#slas].sort(byText), ...this.#data])
  }

  lines(rows: readonly TrialRow[]): string {
    const cells = [
      ...Object.values(COLUMNS),
      ...[...this.#slas].sort(byText).map(metric => (row: TrialRow) => row.slas?.[metric]),
      ...this.#data.map(title => (row: TrialRow) => row.data?.[title]),
    ]
    return rows.map(row => line(cells.map(cell => cell(row)))).join('')
  }
}

const SUFFIXES: { readonly [unit: string]: string } = { s: '_s', '/s': '_per_s', '%': '_percent', ppm: '_ppm', '': '' }

const asCell = (value: number, unit: Unit): number =>
  unit === 'unavailability' ? 1 - value : unit !== 'duration' ? value : isBounded(value) ? value / SECOND : Infinity

/** A row for each point of a curve or grid. */
export function renderCurveCsv({ axes, by, variants }: CompareResult): string {
  const isLatency = isAbout(by.metric, 'latency')
  const rows = variants.map(({ name, at, estimate, trials, cost, failed }) => {
    const ends = estimate === null ? [] : [estimate.low, estimate.value, estimate.high].map(x => asCell(x, by.unit))
    const [low, value, high] = by.unit === 'unavailability' ? ends.reverse() : ends
    const inputs = axes.map(({ numbers, labels }, a) => (numbers ?? labels)[at[a]])
    return [name, ...inputs, by.text, value, low, high, trials, cost?.running, ...(isLatency ? [failed?.value] : [])]
  })
  const inputs = axes.map(({ name, unit }) => name + SUFFIXES[unit])
  return csv(
    [
      'variant',
      ...inputs,
      'metric',
      'value',
      'low',
      'high',
      'trials',
      'running_cost',
      ...(isLatency ? ['failed_share'] : []),
    ],
    rows,
  )
}

export function renderInfluenceCsv({ inputs }: InfluenceResult): string {
  const rows = inputs.map(({ name, range, total, first }) => [
    name,
    range,
    ...[total, first].flatMap(e => [e.value, e.low, e.high]),
  ])
  return csv(['input', 'range', 'total', 'total_low', 'total_high', 'first', 'first_low', 'first_high'], rows)
}
