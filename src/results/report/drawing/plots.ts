import { scaleBand } from 'd3-scale'
import { area, line } from 'd3-shape'
import { cut } from '../format/width.js'
import { type Content, html } from './markup.js'
import { type Drawing, tickLabels } from './row-charts.js'
import { durations, type Scale, thinned } from './scales.js'

export const TOP = 10
const TITLE = 18

/** A plot with a vertical scale. `draw` gets the function from a value to its height in the drawing. */
export function plot(
  height: number,
  up: Scale,
  across: Scale['ticks'],
  draw: (y: (value: number) => number) => Content,
): Drawing {
  const pixel = (percent: number): number => TOP + height * (1 - percent / 100)
  const lines = up.ticks.map(
    ({ at, label }) => html`<line class="rule" x2="100%" y1="${pixel(at)}" y2="${pixel(at)}"/>
      <text class="tick" x="-8" y="${pixel(at) + 4}" text-anchor="end">${label}</text>`,
  )
  const shapes = [lines, draw(value => pixel(up.at(value))), tickLabels(across, TOP + height + 18)]
  return { height: TOP + height + 24, shapes, indented: true }
}

/** A plot with the titles of its axes: one above the upper end of the vertical axis, and one below the other. */
export const titled = ({ height, shapes, indented }: Drawing, across: string, up: string): Drawing => ({
  height: height + 2 * TITLE,
  indented,
  shapes: html`<text class="axis" x="-64" y="10">${up}</text><g transform="translate(0 ${TITLE})">${shapes}</g>
    <text class="axis" x="50%" y="${height + 2 * TITLE - 4}" text-anchor="middle">${across}</text>`,
})

/** Amounts in periods that are numbered from 1, against a limit. */
export function columns(values: readonly number[], limit: number | undefined, scaleOf = durations): Drawing {
  const x = scaleBand(values.keys(), [0, 100]).padding(0.2)
  const ticks = thinned([...values.keys()], values.length > 99 ? 6 : 12).map(i => ({
    at: x(i)! + x.bandwidth() / 2,
    label: `${i + 1}`,
  }))
  return plot(120, scaleOf([...values, limit ?? 0]), ticks, y => [
    values.map(
      (value, i) =>
        html`<rect class="${value > (limit ?? Infinity) ? 'over' : 'bar'}" x="${x(i)!}%" width="${x.bandwidth()}%" y="${y(value)}" height="${y(0) - y(value)}"/>`,
    ),
    limit !== undefined &&
      html`<line class="limit" x2="100%" y1="${y(limit)}" y2="${y(limit)}"/><text x="100%" y="${y(limit) - 5}" class="halo" text-anchor="end">error budget</text>`,
  ])
}

export interface Point {
  /** Percent of the width. */
  readonly x: number
  readonly low: number
  readonly value: number
  readonly high: number
}

const HEIGHT = 190
const DASHES = ['none', '7 4', '2 3', '10 3 2 3']

/** A target in a chart. */
export interface PlotLimit {
  readonly value: number
  readonly text: string
}

/** A line across a plot, with its label above one end. */
export const limitLine = ({ value, text }: PlotLimit, y: (value: number) => number, isLeft = false): Content =>
  html`<line class="limit" x2="100%" y1="${y(value)}" y2="${y(value)}"/>
    <text class="halo" x="${isLeft ? 0 : 100}%" y="${y(value) - 6}" text-anchor="${isLeft ? 'start' : 'end'}">${text}</text>`

/** Lines with the bands of their intervals. Each is named at the end where the lines are furthest apart. */
export function curves(
  series: readonly { readonly name: string; readonly points: readonly Point[] }[],
  up: Scale,
  across: Scale['ticks'],
  limit: PlotLimit | null = null,
  marks: readonly { readonly x: number; readonly text: string }[] = [],
): Drawing {
  return plot(HEIGHT, up, across, y => {
    const band = area<Point>(
      p => p.x,
      p => y(p.low),
      p => y(p.high),
    ).digits(2)
    const middle = line<Point>(
      p => p.x,
      p => y(p.value),
    ).digits(2)
    const ends = [0, -1].map(end => series.map(({ points }) => y(points.at(end)!.value)))
    const [left, right] = ends.map(heights => Math.max(...heights) - Math.min(...heights))
    const heights = ends[left > right ? 0 : 1]
    let free = TOP
    const names = [...series.keys()]
      .sort((a, b) => heights[a] - heights[b])
      .map(i => {
        const at = Math.max(free, heights[i] - 8)
        free = at + 14
        return html`<text class="halo" x="${left > right ? 1 : 99}%" y="${at}" text-anchor="${left > right ? 'start' : 'end'}">${cut(series[i].name, 32, '…')}</text>`
      })
    // The label of the target stands at the end that has no names, or else further from the line.
    const [first, last] = ends.map(([height]) => Math.abs(height - y(limit?.value ?? 0)))
    const target = limit !== null && limitLine(limit, y, series.length > 1 ? left <= right : first > last)
    const upright = marks.map(({ x, text }) => {
      const beside = series.flatMap(({ points }) =>
        points.filter(p => (x > 50 ? p.x <= x : p.x >= x)).map(p => y(p.value)),
      )
      const taken = limit === null ? beside : [...beside, y(limit.value)]
      // The label stands above or below the curve, wherever there is more room.
      const height = Math.min(...taken) - TOP > HEIGHT - Math.max(...taken) ? TOP + 14 : HEIGHT - 4
      return html`<line class="limit" x1="${x}%" x2="${x}%" y1="${TOP}" y2="${HEIGHT}"/>
        <text class="halo" x="${x}%" dx="${x > 50 ? -6 : 6}" y="${height}" text-anchor="${x > 50 ? 'end' : 'start'}">${text}</text>`
    })
    // Paths do not take percentages, so they lie in a stretched drawing.
    return html`${target}${upright}<svg width="100%" height="${HEIGHT}" viewBox="0 0 100 ${HEIGHT}" preserveAspectRatio="none">
      ${series.map(({ points }, i) => html`<path class="band" d="${band(points)}"/><path class="curve" d="${middle(points)}" stroke-dasharray="${DASHES[i % DASHES.length]}"/>`)}</svg>
      <g class="fine">${series.map(({ points }) => points.length <= 24 && points.map(p => html`<circle cx="${p.x}%" cy="${y(p.value)}" r="3"/>`))}</g>${names}`
  })
}
