import { DAY } from '../../../base/units/index.js'
import type { Stretch, Timeline } from '../../../results/index.js'
import {
  Axis,
  type Chapter,
  causesOf,
  chaptersOf,
  coverageText,
  cursorLayer,
  duration,
  explain,
  Frame,
  html,
  offsetText,
  overviewPicture,
  picture,
  recordCommand,
  sentenceOf,
  TimelineLayout,
} from '../../../results/report/timeline/index.js'
import { button, element, fill, part } from '../elements.js'
import { SystemState } from '../system-state.js'
import { listenForGestures } from './dragging.js'
import { EventList } from './event-list.js'
import { HINT, LAYOUT, membersPanel, whyPanel } from './panels.js'
import { ViewerState } from './player.js'
import type { SavedView } from './view-address.js'

/** A page may have several viewers, and each needs an id of its own. */
let viewersMade = 0

/** A timeline that a reader can scrub. Input changes the player, and the next frame draws what has changed. */
export class Viewer {
  readonly host: HTMLElement
  readonly original: Timeline
  /** Called when the reader changes the view. */
  onChange: () => void = () => {}
  readonly #root = element(LAYOUT)
  readonly #labelsId = `timeline-labels-${++viewersMade}`
  readonly #system: SystemState | null
  #player!: ViewerState
  #list!: EventList
  #width = 0
  #frame: Frame | null = null
  #drawnEvent: number | null = null
  #isRequested = false
  #lastTime = 0
  /** The turning point that the reader has chosen, while the cursor is within it. */
  #chapter: Chapter | null = null
  #record: ((stretch: Stretch) => void) | null = null
  #recorded: Stretch | undefined
  /** A view that waits for its recording. */
  #awaited: SavedView | null = null

  constructor(host: HTMLElement, timeline: Timeline) {
    this.host = host
    this.original = timeline
    this.#part('legend').append(host.querySelector('.legend')!.cloneNode(true))
    host.prepend(this.#root)
    this.#system = SystemState.within(this.#root, timeline.service)
    this.#load(timeline)
    this.#listenToControls()
    this.#listenToPictures()
    new ResizeObserver(([{ contentRect }]) => {
      this.#width = Math.floor(contentRect.width)
      this.#request()
    }).observe(this.#root)
  }

  /** Shows another recording of the same trial, with the same zero of time. */
  show(timeline: Timeline, stretch: Stretch): void {
    const { origin, command } = this.original
    const awaited = this.#awaited
    this.#load({ ...timeline, origin, command }, stretch)
    if (`${awaited?.recorded}` === `${stretch}`) this.restore(awaited!)
    else this.onChange()
  }

  get saved(): SavedView {
    return { ...this.#player.saved, recorded: this.#recorded }
  }

  /** Tells the reader that a link would not lead to this view. */
  markUnlinked(): void {
    this.#part('holds').after(
      element(html`<p class="aside">The address of the page does not keep this view, so a link cannot show it.</p>`),
    )
  }

  restore(saved: SavedView): void {
    this.#awaited = null
    if (`${saved.recorded}` !== `${this.#recorded}`) {
      if (saved.recorded === undefined) this.#load(this.original)
      else return this.#restoreRecording(saved, saved.recorded)
    }
    this.#part('steps').checked = saved.bySteps
    this.#part('routine').checked = saved.showsRoutine
    this.#applySwitches()
    this.#player.restore(saved)
    this.#request()
  }

  allowRecording(record: (stretch: Stretch, status: HTMLElement) => void): void {
    if (this.original.round === '' && this.#player.axis.layout.arrows.length === 0) return
    const status = element(html`<span role="status"></span>`)
    this.#record = ([from, to]) => record([Math.floor(from), Math.ceil(to)], status)
    this.#part('recording').append(
      button('Record all messages of this view', () => this.#record!(this.#player.stretch)),
      status,
    )
  }

  #restoreRecording(saved: SavedView, stretch: Stretch): void {
    this.#awaited = saved
    if (this.#record !== null) this.#record(stretch)
    else {
      this.#part('narration').textContent =
        'This address names recorded messages, and only a page with the simulator can record them.'
    }
  }

  #part(name: string): HTMLInputElement {
    return part(this.#root, name)
  }

  #applySwitches(): void {
    const layout = new TimelineLayout(this.#player.axis.layout.timeline, this.#part('routine').checked)
    this.#player.useAxis(new Axis(layout, this.#part('steps').checked))
    this.#list.useLayout(layout)
  }

  #load(timeline: Timeline, recorded?: Stretch): void {
    this.#recorded = recorded
    this.#chapter = null
    const layout = new TimelineLayout(timeline, this.#part('routine').checked)
    this.#part('routine-switch').hidden = !timeline.events.some(({ routine }) => routine)
    this.#player = new ViewerState(layout)
    this.#list = new EventList(this.#root, layout, event => this.#act(player => player.select(event)))
    const chapters = chaptersOf(layout).map(chapter => {
      const chip = button(chapter.title, () => {
        for (const other of chapters) other.setAttribute('aria-pressed', `${other === chip}`)
        this.#part('narration').textContent = chapter.text || explain(layout, chapter.from) || HINT
        this.#chapter = chapter
        this.#act(player => player.open(chapter))
      })
      return chip
    })
    this.#part('chapters').replaceChildren(...chapters)
    this.#part('narration').textContent = HINT
    this.#part('holds').textContent = coverageText(timeline)
    this.#part('steps').checked = this.#player.axis.bySteps
    this.#part('command').hidden = timeline.command === ''
    if (timeline.command === '') this.#part('more').firstElementChild!.textContent = 'Keys'
    this.#part('stage').setAttribute('aria-valuemax', `${layout.events.length}`)
    this.#part('stage').setAttribute('aria-valuenow', '0')
    this.#drawnEvent = null
    this.#request()
  }

  #listenToControls(): void {
    const controls: Record<string, [keys: string[], act: (player: ViewerState) => void]> = {
      back: [['ArrowLeft'], player => player.step(-1)],
      next: [['ArrowRight'], player => player.step(1)],
      play: [[' '], player => player.toggle()],
      in: [['+', '='], player => player.zoom(3)],
      out: [['-'], player => player.zoom(1 / 3)],
      all: [[], player => player.look(player.axis.whole)],
      reset: [['0'], () => this.#load(this.original)],
      steps: [[], () => this.#applySwitches()],
      routine: [[], () => this.#applySwitches()],
    }
    for (const [name, [, act]] of Object.entries(controls)) this.#part(name).onclick = () => this.#act(act)
    this.#part('stage').onkeydown = event => {
      const pan = event.shiftKey && { ArrowLeft: -0.25, ArrowRight: 0.25 }[event.key]
      const act = Object.values(controls).find(([keys]) => keys.includes(event.key))?.[1]
      if (act === undefined || event.ctrlKey || event.metaKey || event.altKey) return
      event.preventDefault()
      this.#act(pan ? player => player.pan(pan) : act)
    }
    this.#root.onclick = ({ target }) => {
      const link = (target as Element).closest<HTMLElement>('[data-event]')
      if (link === null) return
      // The link is about to be replaced, so its panel keeps the focus.
      link.closest<HTMLElement>('[tabindex]')?.focus({ preventScroll: true })
      this.#act(player => player.select(Number(link.dataset['event'])))
    }
  }

  #listenToPictures(): void {
    const stage = this.#part('stage')
    const scrub = (x: number): void =>
      this.#act(player => {
        player.playing = false
        player.scrub(this.#frame!.scale.invert(x))
      })
    listenForGestures(stage, {
      drag: (_, x) => scrub(x),
      click: (x, y) => {
        const event = this.#frame!.eventNear(x, y)
        if (event < 0) scrub(x)
        else this.#act(player => player.select(event))
      },
    })
    const wheel = (event: WheelEvent): void => {
      const { ctrlKey, metaKey, deltaX, deltaY, clientX } = event
      // The plain wheel keeps scrolling the page.
      if (!ctrlKey && !metaKey && Math.abs(deltaX) <= Math.abs(deltaY)) return
      event.preventDefault()
      const around = this.#frame!.scale.invert(clientX - stage.getBoundingClientRect().left)
      this.#act(player =>
        ctrlKey || metaKey ? player.zoom(2 ** (-deltaY / 100), around) : player.pan(deltaX / this.#width),
      )
    }
    stage.addEventListener('wheel', wheel, { passive: false })
    for (const name of ['near', 'far'] as const) {
      const strip = this.#part(name)
      // The near strip follows the view, so a gesture keeps the scale that it began with.
      let at: (x: number) => number
      strip.addEventListener('pointerdown', () => {
        at = this.#overview(name).scale.clamp(true).invert
      })
      listenForGestures(strip, {
        drag: (a, b) => this.#act(player => player.look([at(Math.min(a, b)), at(Math.max(a, b))])),
        click: x => this.#act(player => player.look([at(x) - player.span / 2, at(x) + player.span / 2])),
      })
    }
  }

  #overview(name: 'near' | 'far'): Frame {
    const { axis, view, span } = this.#player
    const { focus, whole } = axis
    const near =
      view[0] >= focus[0] - span / 100 && view[1] <= focus[1] + span / 100
        ? focus
        : axis.fit([view[0] - span, view[1] + span])
    return new Frame(axis, name === 'far' ? whole : near, this.#width)
  }

  #act(act: (player: ViewerState) => void): void {
    if (!this.#player.playing) this.#lastTime = performance.now()
    act(this.#player)
    this.onChange()
    this.#request()
  }

  #request(): void {
    if (this.#isRequested) return
    this.#isRequested = true
    requestAnimationFrame(() => {
      this.#isRequested = false
      if (this.#width > 0) this.#draw()
    })
  }

  #draw(): void {
    const player = this.#player
    if (player.playing) {
      const now = performance.now()
      player.advance(Math.min(200, now - this.#lastTime) * Number(this.#part('speed').value))
      this.#lastTime = now
      this.onChange()
      this.#request()
    }
    const { axis, view, event, playing, stretch } = player
    const { layout } = axis
    if (this.#frame?.view !== view || this.#frame.width !== this.#width) this.#frame = this.#drawView()
    const cursor = playing && matchMedia('(prefers-reduced-motion)').matches ? axis.of(event) : player.cursor
    fill(
      this.#part('cursor'),
      cursorLayer(
        this.#frame,
        cursor,
        playing || cursor !== axis.of(event) ? [] : causesOf(layout, event),
        playing,
        this.#labelsId,
      ),
    )
    this.#part('play').textContent = playing ? 'Pause' : 'Play'
    this.#part('clock').textContent =
      `at ${offsetText(axis.timeAt(cursor) - layout.timeline.origin)} · ${duration(stretch[1] - stretch[0])} in view`
    if (this.#drawnEvent === event) return
    this.#drawnEvent = event
    if (this.#chapter !== null && (event < this.#chapter.from || event > this.#chapter.to)) this.#leaveChapter()
    this.#part('stage').setAttribute('aria-valuenow', `${event + 1}`)
    this.#part('stage').setAttribute('aria-valuetext', event < 0 ? 'start' : sentenceOf(layout, event))
    fill(this.#part('why'), whyPanel(layout, event))
    fill(this.#part('members'), membersPanel(layout, event))
    this.#system?.show(layout, event)
    this.#list.select(event)
  }

  #leaveChapter(): void {
    this.#chapter = null
    for (const chip of this.#part('chapters').children) chip.setAttribute('aria-pressed', 'false')
    this.#part('narration').textContent = HINT
  }

  #drawView(): Frame {
    const { axis, view, stretch } = this.#player
    const frame = new Frame(axis, view, this.#width)
    fill(this.#part('picture'), picture(frame, undefined, this.#labelsId))
    this.#part('near').hidden = axis.whole[1] - axis.whole[0] < 3 * (axis.focus[1] - axis.focus[0])
    for (const name of ['near', 'far'] as const) {
      const strip = this.#overview(name)
      this.#part(name).firstElementChild!.textContent = stripName(strip)
      fill(this.#part(name).lastElementChild!, overviewPicture(strip, view))
    }
    this.#part('command').textContent = recordCommand(axis.layout.timeline, stretch)
    return frame
  }
}

/** What a strip shows: `outage`, `30 days`. */
function stripName({ axis, view }: Frame): string {
  const { trial, outage } = axis.layout.timeline
  if (trial === 0) return 'all'
  if (outage !== undefined && view.every((end, i) => end === axis.focus[i])) return 'outage'
  const length = axis.timeAt(view[1]) - axis.timeAt(view[0])
  return length >= 2 * DAY ? `${Math.round(length / DAY)} days` : duration(length)
}
