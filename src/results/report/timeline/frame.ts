import { type ScaleLinear, scaleLinear } from 'd3-scale'
import { displayWidth } from '../../../base/diagnostics/index.js'
import type { Stretch } from '../../index.js'
import type { Axis } from './axis.js'
import type { Arrow } from './layout.js'

export const TOP = 22
/** The height of the band of a role. */
export const BAND = 18
/** The height of the band of data, which lies above it. */
export const DATA_BAND = 14
/** The height of a lane that has only its band. */
const QUIET = BAND + 4
/** How far a name is indented under its service, and the deepest level that is indented further. */
const INDENT = { step: 9, levels: 4 }
/** Mean width of a character of a label, in pixels. Text cannot be measured when a file is written. */
export const LETTER = 6.3

type Segment = readonly [x1: number, y1: number, x2: number, y2: number]

/** Where a view of a timeline lies in a picture, in pixels. */
export class Frame {
  readonly axis: Axis
  readonly view: Stretch
  readonly width: number
  readonly height: number
  /** The width of the names. */
  readonly left: number
  readonly lane: number
  readonly scale: ScaleLinear<number, number>
  /** The room for the band of data. */
  readonly #data: number
  readonly #tops = [TOP]

  constructor(axis: Axis, view: Stretch, width: number) {
    const { lanes } = axis.layout.timeline
    this.axis = axis
    this.view = view
    this.width = width
    this.#data = axis.layout.data.length > 0 ? DATA_BAND + 1 : 0
    this.lane = (axis.layout.arrows.length > 0 && lanes.length <= 8 ? 56 : 40) + this.#data
    for (const lane of lanes.keys()) this.#tops.push(this.#tops[lane] + (axis.layout.isQuiet(lane) ? QUIET : this.lane))
    this.height = this.#tops[lanes.length] + 4
    const names = lanes.map(({ name }, lane) => this.indent(lane) + 7.5 * displayWidth(name))
    this.left = Math.round(Math.min(0.3 * width, 12 + Math.max(...names)))
    this.scale = scaleLinear(view, [this.left, width - 1])
  }

  /** Where the name of a lane begins. */
  indent(lane: number): number {
    return INDENT.step * Math.min(INDENT.levels, this.axis.layout.depthOf(lane))
  }

  /** Like `scale`, without its overhead, because it runs for every event in every frame. */
  x(event: number): number {
    const { view, left } = this
    return left + ((this.axis.of(event) - view[0]) / (view[1] - view[0])) * (this.width - 1 - left)
  }

  /** The line on which the events of a lane lie. Its role is above it, and its faults are below. */
  y(lane: number): number {
    return this.#tops[lane] + (this.axis.layout.isQuiet(lane) ? 0 : this.#data) + BAND + 4
  }

  clamp(x: number): number {
    return Math.max(this.left, Math.min(this.width - 1, x))
  }

  /** The visible part of an arrow. It is cut here, because browsers draw huge coordinates wrongly. */
  segment({ from, to, lane, peer }: Arrow): Segment {
    const x1 = this.x(from)
    const y1 = this.y(lane)
    const y2 = this.y(peer)
    if (from === to) return [x1, y1, this.clamp(x1 + 6), y2 - (Math.sign(y2 - y1) * this.lane) / 2]
    const x2 = this.x(to)
    if (x1 === x2) return [x1, y1, x2, y2]
    const a = this.clamp(x1)
    const b = this.clamp(x2)
    const slope = (y2 - y1) / (x2 - x1)
    return [a, y1 + slope * (a - x1), b, y1 + slope * (b - x1)]
  }

  /** The arrows that touch a stretch. */
  arrows([from, to]: Stretch = this.view): Arrow[] {
    return this.axis.layout.arrows.filter(arrow => this.axis.of(arrow.to) >= from && this.axis.of(arrow.from) <= to)
  }

  /** The event whose mark or arrow is near a point, or -1. Of events at one place, a change of state is preferred. */
  eventNear(x: number, y: number): number {
    const { events } = this.axis.layout
    let best = -1
    let least = 12
    const offer = (event: number, dx: number, dy: number, handicap: number): void => {
      const distance = Math.sqrt(dx * dx + dy * dy) + handicap
      if (distance < least && this.axis.layout.isShown(event)) {
        best = event
        least = distance
      }
    }
    const near: Stretch = [this.scale.invert(x - least), this.scale.invert(x + least)]
    for (let i = this.axis.eventFrom(near[0]), last = this.axis.eventAt(near[1]); i <= last; i++) {
      offer(
        i,
        this.x(i) - x,
        this.y(events[i].lane) - y,
        ['status', 'vote', 'fault', 'broken', 'down', 'up'].includes(events[i].kind) ? 0 : 1,
      )
    }
    for (const arrow of this.arrows(near)) {
      const [x1, y1, x2, y2] = this.segment(arrow)
      const dx = x2 - x1
      const dy = y2 - y1
      const share = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy)))
      offer(arrow.to, x1 + share * dx - x, y1 + share * dy - y, 5)
    }
    return best
  }
}
