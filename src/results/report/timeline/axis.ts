import type { Stretch } from '../../index.js'
import { timeTicks } from '../drawing/time-ticks.js'
import { offsetText } from '../format/duration-text.js'
import { countWhile, type TimelineLayout } from './layout.js'

/**
 * Gives every event a position. By time, it is the time since the origin. By steps, all steps are equally far apart, so
 * that an election of milliseconds and a wait of minutes fit into one picture.
 */
export class Axis {
  readonly layout: TimelineLayout
  readonly bySteps: boolean
  readonly whole: Stretch
  readonly #positions: Float64Array

  constructor(layout: TimelineLayout, bySteps: boolean = layout.timeline.trial === 0) {
    const { events, origin, holds, trial } = layout.timeline
    this.layout = layout
    this.bySteps = bySteps
    let step = 0
    let last = Number.NaN
    // The steps of a counterexample often have the same time.
    this.#positions = Float64Array.from(events, ({ at, kind }, i) => {
      const isNew = trial === 0 ? kind !== 'status' && kind !== 'broken' : at !== last && layout.isShown(i)
      if (isNew) last = at
      return bySteps ? (isNew ? ++step : step) : at - origin
    })
    this.whole = bySteps ? [0, step + 1] : [holds[0] - origin, Math.max(holds[0] + 1, holds[1]) - origin]
  }

  of(event: number): number {
    if (event < 0) return this.whole[0]
    return event < this.#positions.length ? this.#positions[event] : this.whole[1]
  }

  /** The last event at or before a position, or -1. */
  eventAt(position: number): number {
    return countWhile(this.#positions.length, i => this.#positions[i] <= position) - 1
  }

  /** The first event at or after a position, or the number of events. */
  eventFrom(position: number): number {
    return countWhile(this.#positions.length, i => this.#positions[i] < position)
  }

  timeAt(position: number): number {
    if (!this.bySteps) return position + this.layout.timeline.origin
    const i = this.eventAt(position)
    const from = this.layout.timeOf(i)
    const to = this.layout.timeOf(i + 1)
    return from + (to - from) * (position - this.of(i))
  }

  positionAt(time: number): number {
    const { events, origin } = this.layout.timeline
    if (!this.bySteps) return time - origin
    const i = countWhile(events.length, e => events[e].at <= time) - 1
    const from = this.layout.timeOf(i)
    const to = this.layout.timeOf(i + 1)
    return this.of(i) + (to === from ? 0 : (time - from) / (to - from))
  }

  /** What is shown first. */
  get focus(): Stretch {
    const { focus, trial } = this.layout.timeline
    return trial === 0 ? this.whole : this.fit([this.positionAt(focus[0]), this.positionAt(focus[1])])
  }

  /** The nearest view that lies within the recording and spans at least a few microseconds or steps. */
  fit([from, to]: Stretch): Stretch {
    const span = Math.min(this.whole[1] - this.whole[0], Math.max(4, to - from))
    const start = Math.max(this.whole[0], Math.min(this.whole[1] - span, (from + to - span) / 2))
    return [start, start + span]
  }

  #stepText(position: number): string {
    if (position >= this.whole[1]) return ''
    return `step ${this.layout.timeline.events[this.eventAt(position)]?.step ?? position}`
  }

  ticks([from, to]: Stretch, count: number): { readonly at: number; readonly label: string }[] {
    const { origin, trial } = this.layout.timeline
    return timeTicks(from, to, count).map(at => ({
      at,
      label: this.bySteps && trial === 0 ? this.#stepText(at) : offsetText(this.timeAt(at) - origin),
    }))
  }
}
