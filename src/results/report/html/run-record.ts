/** A record of outages, drawn on the distribution of the model's periods. */
import { formatDuration } from '../../../base/units/index.js'
import { isWorseThanModel, type RecordCheck, type RecordedFigure, type RunResult } from '../../index.js'
import { capitalized } from '../document/blocks.js'
import { figure, grid, table } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { type Drawing, tickLabels } from '../drawing/row-charts.js'
import { durations, linear, type Scale } from '../drawing/scales.js'
import { counted, grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import {
  availabilitiesText,
  blindnessOf,
  causesBeside,
  comparisonOf,
  diagnosisOf,
  downtimeText,
  findingOf,
  leftOutOf,
} from '../run/record-facts.js'

const TOP = 22
const HEIGHT = 80
const MOST_CAUSES = 5

export function recordFigures(result: RunResult): Content {
  const { record } = result
  if (record === undefined) return null
  const sentences = [diagnosisOf(record), blindnessOf(record), leftOutOf(record)].filter(Boolean).map(capitalized)
  const wholeNumbers = (values: readonly number[]): Scale =>
    linear(values, value => (Number.isInteger(value) ? grouped(value) : ''))
  return [
    html`<p class="note${(isWorseThanModel(record) || record.meets === false) && ' warning'}"><b>${capitalized(findingOf(record))}:</b> ${[comparisonOf(record), availabilitiesText(result), ...sentences].filter(Boolean).join('. ')}.</p>`,
    grid(chart(record, 'outages', grouped, wholeNumbers), chart(record, 'downtime', downtimeText, durations)),
    causeTables(result),
  ]
}

function causeTables(result: RunResult): Content {
  const causes = causesBeside(result, MOST_CAUSES)
  return (
    causes !== null &&
    grid(
      table({ titles: ['causes in the record', 'of its downtime'], rows: causes.recorded }),
      table({ titles: ['causes in the model', 'of its downtime'], rows: causes.modelled }),
    )
  )
}

function chart(
  record: RecordCheck,
  name: 'outages' | 'downtime',
  text: (value: number) => string,
  scaleOf: (values: readonly number[]) => Scale,
): Content {
  const { observed, low, high, step, counts } = record[name]
  if (observed === 0 && high === 0) return null
  const side = observed > high ? 'above' : observed < low ? 'below' : 'within'
  const binText = (i: number): string =>
    i === counts.length - 1 ? `${text(i * step)} or more` : `${text(i * step)} to under ${text((i + 1) * step)}`
  return figure(
    {
      finding: `${capitalized(name)}: ${text(observed)} is ${side} the model's ${text(low)} to ${text(high)}`,
      key: `${counted(record.periods, 'simulated period')} of ${formatDuration(record.length)}. The shaded range has 97.5% of them.`,
      titles: [name, 'periods', 'share'],
      rows: counts.flatMap((count, i) =>
        count === 0 ? [] : [[binText(i), grouped(count), percent(count, record.periods)]],
      ),
    },
    drawing(record[name], `record: ${text(observed)}`, scaleOf([0, step * counts.length]), name === 'outages' ? 1 : 0),
  )
}

/** @param unit the width that one whole number has on the axis, so that its mark stands in the middle of its column */
function drawing(
  { observed, low, high, step, counts }: RecordedFigure,
  label: string,
  { at, ticks }: Scale,
  unit: number,
): Drawing {
  const base = TOP + HEIGHT
  const most = Math.max(...counts)
  const width = at(step) - at(0)
  const columns = counts.map((count, i) => {
    const height = Math.max(1, (HEIGHT * count) / most)
    return (
      count > 0 &&
      html`<rect class="bar" x="${at(i * step)}%" width="${0.9 * width}%" y="${base - height}" height="${height}"/>`
    )
  })
  const x = at(observed + unit / 2)
  const anchor = x < 20 ? 'start' : x > 80 ? 'end' : 'middle'
  const isOutside = observed > high || observed < low
  return {
    height: base + 20,
    shapes: html`<rect class="track" x="${at(low)}%" width="${at(high + unit) - at(low)}%" y="${TOP}" height="${HEIGHT}"/>${columns}
      <line class="rule" x2="100%" y1="${base}" y2="${base}"/><line class="limit" x1="${x}%" x2="${x}%" y1="${TOP - 5}" y2="${base + 3}"/>
      <text class="${isOutside ? 'beyond' : 'value'}" x="${x}%" y="12" text-anchor="${anchor}">${label}</text>${tickLabels(ticks, base + 16)}`,
  }
}
