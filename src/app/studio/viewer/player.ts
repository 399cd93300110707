import type { Stretch } from '../../../results/index.js'
import { Axis, type Chapter, type TimelineLayout } from '../../../results/report/timeline/index.js'
import type { SavedView } from './view-address.js'

/** At normal speed the cursor crosses the view in this many milliseconds, at any zoom. */
const CROSSING = 12_000

/** The state of a viewer: the view, the cursor and the selected event. It knows no browser. */
export class ViewerState {
  axis: Axis
  view: Stretch
  cursor = 0
  /** The last event that has happened, or -1. */
  event = -1
  playing = false

  constructor(layout: TimelineLayout) {
    this.axis = new Axis(layout)
    this.view = this.axis.focus
    const { events, origin } = layout.timeline
    const first = events.findIndex(
      ({ kind, at, lane }) => kind === 'broken' || (kind === 'down' && lane === 0 && at === origin),
    )
    if (first >= 0) this.select(first)
    else this.scrub(this.view[0])
  }

  get span(): number {
    return this.view[1] - this.view[0]
  }

  /** The view as times of the trial. */
  get stretch(): Stretch {
    return [this.axis.timeAt(this.view[0]), this.axis.timeAt(this.view[1])]
  }

  get saved(): SavedView {
    const { view, cursor, event, axis } = this
    return { view, cursor, event, bySteps: axis.bySteps, showsRoutine: axis.layout.showsRoutine }
  }

  /** The axis must be that of the saved view. Several events may lie at the cursor, so the view names one. */
  restore({ view, cursor, event }: SavedView): void {
    this.playing = false
    this.look(view)
    this.cursor = Math.max(this.axis.whole[0], Math.min(this.axis.whole[1], cursor))
    // An address has the cursor to a tenth, so an event may lie just after it.
    const { axis } = this
    const fits = event >= 0 && event < axis.layout.events.length && Math.abs(axis.of(event) - cursor) <= 0.1
    if (fits) this.event = event
    else this.#selectAtCursor()
  }

  look(view: Stretch): void {
    this.view = this.axis.fit(view)
  }

  /** Keeps the position `around` in its place: by default the cursor, if it is in view. */
  zoom(factor: number, around: number = this.#sees(this.cursor) ? this.cursor : this.view[0] + this.span / 2): void {
    const [from, to] = this.axis.fit([0, this.span / factor])
    const start = around - ((around - this.view[0]) * (to - from)) / this.span
    this.look([start, start + to - from])
  }

  pan(share: number): void {
    this.look([this.view[0] + share * this.span, this.view[1] + share * this.span])
  }

  scrub(position: number): void {
    this.cursor = Math.max(this.view[0], Math.min(this.view[1], position))
    this.#selectAtCursor()
  }

  select(event: number): void {
    this.playing = false
    this.event = Math.min(this.axis.layout.events.length - 1, Math.max(0, event))
    this.cursor = this.axis.of(this.event)
    if (!this.#sees(this.cursor)) this.look([this.cursor - this.span / 3, this.cursor + (2 * this.span) / 3])
  }

  step(by: 1 | -1): void {
    let next = by < 0 && this.cursor > this.axis.of(this.event) ? this.event : this.event + by
    while (!this.axis.layout.isShown(next)) next += by
    this.select(next)
  }

  /** Zooms to a chapter. A single event is shown within the first view. */
  open({ from, to }: Chapter): void {
    const a = this.axis.of(from)
    const b = this.axis.of(to)
    const { focus } = this.axis
    if (b > a) this.look([a - (b - a) / 10, b + (b - a) / 10])
    else this.look([Math.min(focus[0], a - (focus[1] - a) / 20), focus[1]])
    this.select(from)
  }

  /** Keeps the stretch in view and the selected event. */
  useAxis(axis: Axis): void {
    const [from, to] = this.stretch
    this.axis = axis
    this.look(
      this.axis.layout.timeline.trial === 0 ? this.axis.whole : [this.axis.positionAt(from), this.axis.positionAt(to)],
    )
    this.cursor = this.axis.of(this.event)
  }

  toggle(): void {
    this.playing = !this.playing
    const isOver = this.axis.of(this.event + 1) >= this.view[1]
    if (this.playing && (isOver || !this.#sees(this.cursor))) this.scrub(this.view[0])
  }

  /** Plays on, until the end of the view. */
  advance(milliseconds: number): void {
    this.scrub(this.cursor + (this.span * milliseconds) / CROSSING)
    if (this.cursor >= this.view[1]) this.playing = false
  }

  #selectAtCursor(): void {
    this.event = this.axis.eventAt(this.cursor)
    while (!this.axis.layout.isShown(this.event)) this.event--
  }

  #sees(position: number): boolean {
    return this.view[0] <= position && position <= this.view[1]
  }
}
