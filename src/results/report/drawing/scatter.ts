import { displayWidth } from '../../../base/diagnostics/index.js'
import { cut } from '../format/width.js'
import { type Content, html } from './markup.js'
import { limitLine, type PlotLimit, plot, TOP } from './plots.js'
import type { Drawing } from './row-charts.js'
import type { Scale } from './scales.js'

export interface Dot {
  readonly label: string
  readonly x: number
  readonly low: number
  readonly value: number
  readonly high: number
  readonly isBad: boolean
  /** Its label is bold, and is placed first. */
  readonly isChosen: boolean
}

const HEIGHT = 160
const LINE = 15
/** Percent of the width that a character takes on a phone. */
const LETTER = 2.5
const MOST_LABELS = 12

/** Percent across, and pixels down to the middle. */
interface Box {
  readonly from: number
  readonly to: number
  readonly y: number
}

const overlap = (a: Box, b: Box): boolean => a.from < b.to && b.from < a.to && Math.abs(a.y - b.y) < LINE - 2

/** Labelled points with the intervals of their values. A label for which there is no room is left to the table. */
export function scatter(dots: readonly Dot[], across: Scale, up: Scale, limit: PlotLimit | null): Drawing {
  return plot(HEIGHT, up, across.ticks, y => {
    const taken: Box[] = dots.map(dot => ({ from: across.at(dot.x) - 2, to: across.at(dot.x) + 2, y: y(dot.value) }))
    const width = LETTER * (limit?.text.length ?? 0)
    const [left, right] = [0, 100 - width].map(from => ({ from, to: from + width, y: y(limit?.value ?? 0) - 10 }))
    const isLeft = taken.some(dot => overlap(dot, right))
    if (limit !== null) taken.push(isLeft ? left : right)
    const labels = dots
      .toSorted((a, b) => Number(b.isChosen) - Number(a.isChosen))
      .slice(0, MOST_LABELS)
      .map(dot => placeLabel(dot, across.at(dot.x), y(dot.value), taken, limit && y(limit.value)))
    const marks = dots.map(({ x, low, value, high, isBad }) => {
      const at = across.at(x)
      return html`<g class="${isBad ? 'bad' : 'fine'}"><line x1="${at}%" x2="${at}%" y1="${y(low)}" y2="${y(high)}"/>
        <circle cx="${at}%" cy="${y(value)}" r="5"/></g>`
    })
    return [limit !== null && limitLine(limit, y, isLeft), marks, labels]
  })
}

/** Takes the first free place around a point that the line of the target, at `lineY`, does not strike. */
function placeLabel({ label, isChosen }: Dot, x: number, y: number, taken: Box[], lineY: number | null): Content {
  const text = cut(label, 24, '…')
  const width = LETTER * displayWidth(text)
  const places = [0, -LINE, LINE, -1.5 * LINE, 1.5 * LINE].flatMap(down => [
    { from: x + 2, to: x + 2 + width, y: y + down, side: 1 },
    { from: x - 2 - width, to: x - 2, y: y + down, side: -1 },
  ])
  // Below the plot are the labels of the axis.
  const isInside = (box: Box): boolean => box.from >= -2 && box.to <= 102 && box.y <= TOP + HEIGHT
  const isStruck = (box: Box): boolean => lineY !== null && Math.abs(box.y - lineY) < LINE / 2
  const place = places.find(one => isInside(one) && !isStruck(one) && !taken.some(other => overlap(one, other)))
  if (place === undefined) return null
  taken.push(place)
  return html`<text class="halo${isChosen && ' value'}" x="${x}%" dx="${9 * place.side}" y="${place.y + 4}" text-anchor="${place.side > 0 ? 'start' : 'end'}">${text}</text>`
}
