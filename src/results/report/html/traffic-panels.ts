import { area, line } from 'd3-shape'
import { displayWidth } from '../../../base/diagnostics/index.js'
import type { FaultSpan, TrafficOverTime, TrafficSeries } from '../../index.js'
import { aside, type Figure, folded, named, table } from '../document/html-elements.js'
import { type Content, html, type Markup } from '../drawing/markup.js'
import { tickLabels } from '../drawing/row-charts.js'
import type { Scale } from '../drawing/scales.js'
import { timeTicks } from '../drawing/time-ticks.js'
import { duration } from '../format/numbers.js'
import { cut } from '../format/width.js'
import { bySize, errorsOf, faultAt, peakOf, type Values } from './traffic-words.js'

/** Room above a plot for the names of faults, and below it for the times. */
const TOP = 18
const BOTTOM = 20
/** Characters that fit across a plot on a phone: of one that stands alone, and of one of several. */
const LETTERS = { alone: 48, several: 22 }

/** A line, or the area between two lines. `style` is a class of traffic.css. */
export interface Layer {
  readonly style: string
  readonly values: Values
  readonly floor?: Values
  /** Whether each value lasts for its whole interval, so that a sudden change stands at its time. */
  readonly hasSteps?: boolean
}

export interface Panel {
  readonly series: TrafficSeries
  /** Stands below the name. */
  readonly summary: Content
  readonly layers: readonly Layer[]
}

/** Horizontal lines with the values of a scale. `y` maps a percentage of the scale to a height. */
export const gridLines = ({ ticks }: Scale, y: (percent: number) => number): Content =>
  ticks.map(
    ({ at, label }) => html`<line class="rule" x2="100%" y1="${y(at)}" y2="${y(at)}"/>
      <text class="tick" x="-6" y="${y(at) + 4}" text-anchor="end">${label}</text>`,
  )

/** Paths do not take percentages, so they lie in a stretched drawing that is 100 wide. */
export const stretched = (height: number, paths: Content): Markup =>
  html`<svg width="100%" height="${height}" viewBox="0 0 100 ${height}" preserveAspectRatio="none">${paths}</svg>`

/** A sample of a line or an area, with its meaning. */
export const keyEntry = (style: string, text: Content): Markup =>
  html`<span class="entry"><svg width="26" height="10" aria-hidden="true"><path class="${style}" d="${style.startsWith('line') ? 'M0,5H26' : 'M0,0H26V10H0Z'}"/></svg>${text}</span>`

/** Small multiples: a plot for each series, all with the same two axes. */
export function panelsFigure(
  traffic: TrafficOverTime,
  { measure, finding, key = '', ...cells }: Figure & { readonly measure: string },
  panels: readonly Panel[],
  up: Scale,
): Markup {
  const isAlone = traffic.series.length === 1
  const height = isAlone ? 120 : 100
  const y = (percent: number): number => TOP + height * (1 - percent / 100)
  const x = (time: number): number => (100 * (time - traffic.from)) / (traffic.to - traffic.from)
  const ticks = timeTicks(0, traffic.to - traffic.from, isAlone ? 5 : 3).map(time => ({
    at: x(traffic.from + time),
    label: time === 0 ? '0' : duration(time),
  }))
  const plots = panels.map(
    ({ series, summary, layers }) => html`<div><p>${!isAlone && named(series.name)}<span>${summary}</span></p>
      <div class="chart"><svg role="img" width="100%" height="${TOP + height + BOTTOM}"><title>${series.name}: ${measure} over time</title>
      ${series.faults.map(fault => shading(fault, x, height))}${faultNames(faultsToName(traffic, series), x, LETTERS[isAlone ? 'alone' : 'several'])}
      ${gridLines(up, y)}${ticks.map(({ at }) => html`<line class="rule" x1="${at}%" x2="${at}%" y1="${y(0)}" y2="${y(0) + 4}"/>`)}
      ${stretched(
        TOP + height,
        layers.map(layer => pathOf(layer, traffic, x, value => y(up.at(value)))),
      )}${tickLabels(ticks, TOP + height + 16)}</svg></div></div>`,
  )
  // A series without a plot keeps its place, so that the plots of each series stand below each other.
  const placed = traffic.series.map(one => plots[panels.findIndex(({ series }) => series === one)] ?? html`<div></div>`)
  return html`<figure class="traffic"><figcaption>${finding}</figcaption>${aside(key)}
    <div class="multiples of-${placed.length}">${placed}</div>${folded('Table', table(cells))}</figure>`
}

type Position = (value: number) => number

/** Without steps, a value stands in the middle of its interval. Round caps make a dot of one without neighbours. */
function pathOf(
  { style, values, floor, hasSteps }: Layer,
  traffic: TrafficOverTime,
  x: Position,
  y: Position,
): Content {
  const edge = (i: number): number => x(Math.min(traffic.to, traffic.from + i * traffic.interval))
  const points = values.flatMap((value, i): Point[] => {
    const places = hasSteps ? [edge(i), edge(i + 1)] : [(edge(i) + edge(i + 1)) / 2]
    return places.map(at => ({ at, value, floor: floor?.[i] ?? 0 }))
  })
  const isKnown = ({ value }: Point): boolean => value !== null
  const across = ({ at }: Point) => at
  const up = ({ value }: Point) => y(value!)
  const shape =
    floor === undefined ? line(across, up).defined(isKnown) : area(across, point => y(point.floor), up).defined(isKnown)
  return html`<path class="${style}" d="${shape.digits(1)(points.filter(isCorner))}"/>`
}

interface Point {
  readonly at: number
  readonly value: number | null
  readonly floor: number
}

/** A level stretch needs only its ends. */
const isCorner = ({ value, floor }: Point, i: number, all: readonly Point[]): boolean =>
  [all[i - 1], all[i + 1]].some(other => other?.value !== value || other.floor !== floor)

function shading({ from, to }: FaultSpan, x: Position, height: number): Content {
  return to === from
    ? html`<line class="moment" x1="${x(from)}%" x2="${x(from)}%" y1="${TOP - 4}" y2="${TOP + height}"/>`
    : html`<rect class="fault" x="${x(from)}%" width="${Math.max(0.3, x(to) - x(from))}%" y="${TOP - 4}" height="${height + 4}"/>`
}

/** The fault at the peak of errors comes first, because a title names it. */
function faultsToName(traffic: TrafficOverTime, series: TrafficSeries): FaultSpan[] {
  const peak = peakOf(errorsOf(series))
  const first = peak.value > 0 ? faultAt(traffic, series, peak.at) : undefined
  return [...new Set([first ?? [], bySize(series.faults)].flat())]
}

/** Names faults above their shading, as far as they do not meet. Shadings may overlap, so a bar shows which is named. */
function faultNames(faults: readonly FaultSpan[], x: Position, letters: number): Content {
  const taken: (readonly [number, number])[] = []
  return faults.map(({ kind, subject, state, from, to }) => {
    const words =
      kind === 'fault' || kind === 'operation' ? [subject] : kind === 'node' ? [subject, state] : [kind, subject, state]
    const text = cut(words.join(' '), letters, '…')
    const width = (100 * displayWidth(text)) / letters
    // A name that might leave the plot ends with its fault.
    const endsThere = x(from) + width > 100 && x(from) > 100 - x(to)
    const left = endsThere ? Math.max(0, x(to) - width) : Math.min(x(from), 100 - width)
    const low = Math.min(left, x(from))
    const high = Math.max(left + width, x(to))
    if (taken.some(([a, b]) => low < b + 1 && a < high + 1)) return null
    taken.push([low, high])
    return html`<line class="extent" x1="${x(from)}%" x2="${x(to)}%" y1="${TOP - 4}" y2="${TOP - 4}"/>
      <text class="fault-name" x="${endsThere ? left + width : left}%" y="${TOP - 8}" text-anchor="${endsThere ? 'end' : 'start'}">${text}</text>`
  })
}
