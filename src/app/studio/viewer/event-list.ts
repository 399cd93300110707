import {
  grouped,
  html,
  sentenceOf,
  shortened,
  type TimelineLayout,
  timeOfEvent,
} from '../../../results/report/timeline/index.js'
import { fill, part } from '../elements.js'

/** The height of a row in pixels, as in the style sheet. */
const ROW = 24
const VISIBLE = 9

let lists = 0

/** The events as text, with a search. Only the rows in sight exist in the page. */
export class EventList {
  #layout: TimelineLayout
  readonly #root: HTMLElement
  readonly #box: HTMLElement
  readonly #id = `event-of-${++lists}`
  #texts: string[] | undefined
  #rows: number[] = []
  #selected = -1
  #top = 0

  constructor(root: HTMLElement, layout: TimelineLayout, select: (event: number) => void) {
    this.#layout = layout
    this.#root = root
    this.#box = part(root, 'list')
    const search = part<HTMLInputElement>(root, 'search')
    const move = (by: number): void => {
      const place = this.#place()
      const next = place + (by < 0 && this.#rows[place] !== this.#selected ? by + 1 : by)
      if (this.#rows.length > 0) select(this.#rows[Math.max(0, Math.min(this.#rows.length - 1, next))])
    }
    search.oninput = () => this.#filter(search.value)
    search.onkeydown = ({ key, shiftKey }) => {
      if (key === 'Enter') move(shiftKey ? -1 : this.#place() === this.#rows.length - 1 ? -Infinity : 1)
    }
    this.#box.onscroll = () => {
      if (Math.abs(this.#box.scrollTop - this.#top) >= 1) this.#draw(this.#box.scrollTop)
    }
    this.#box.onkeydown = event => {
      const by = { ArrowDown: 1, ArrowUp: -1, PageDown: VISIBLE, PageUp: -VISIBLE, Home: -Infinity, End: Infinity }[
        event.key
      ]
      if (by === undefined) return
      event.preventDefault()
      move(by)
    }
    this.#filter(search.value)
  }

  /** Lists the same timeline with other events shown. */
  useLayout(layout: TimelineLayout): void {
    this.#layout = layout
    this.#filter(part<HTMLInputElement>(this.#root, 'search').value)
  }

  /** Marks an event, and scrolls to it. */
  select(event: number): void {
    this.#selected = event
    const y = this.#place() * ROW
    const inSight = y >= this.#top && y < this.#top + (VISIBLE - 1) * ROW
    this.#draw(Math.max(0, Math.min((this.#rows.length - VISIBLE) * ROW, inSight ? this.#top : y - 3 * ROW)))
    this.#box.scrollTop = this.#top
  }

  /** The row of the selected event, or else the last row before it. */
  #place(): number {
    if (this.#rows.length === this.#layout.events.length) return this.#selected
    return this.#rows.findLastIndex(event => event <= this.#selected)
  }

  #filter(query: string): void {
    const { events } = this.#layout
    const words = query.toLowerCase().match(/\S+/g) ?? []
    if (words.length > 0) this.#texts ??= events.map((_, i) => sentenceOf(this.#layout, i).toLowerCase())
    this.#rows = [...events.keys()].filter(
      i => this.#layout.isShown(i) && words.every(word => this.#texts![i].includes(word)),
    )
    part(this.#root, 'found').textContent =
      `${this.#rows.length < events.length ? `${grouped(this.#rows.length)} of ` : ''}${grouped(events.length)}`
    this.select(this.#selected)
  }

  #draw(top: number): void {
    this.#top = top
    const first = Math.max(0, Math.floor(top / ROW) - 2)
    const shown = this.#rows.slice(first, first + VISIBLE + 5)
    const inner = this.#box.firstElementChild as HTMLElement
    inner.style.height = `${this.#rows.length * ROW}px`
    inner.style.paddingTop = `${first * ROW}px`
    const rows = shown.map((event, i) => {
      const isSelected = event === this.#selected
      return html`<div role="option" data-event="${event}" aria-selected="${`${isSelected}`}" aria-posinset="${first + i + 1}" aria-setsize="${this.#rows.length}"${isSelected && html` id="${this.#id}"`}>
        <time>${timeOfEvent(this.#layout, event)}</time> ${sentenceOf(this.#layout, event).replace(/\S{12,}/g, word => shortened(word, 24))}</div>`
    })
    fill(inner, rows)
    if (shown.includes(this.#selected)) this.#box.setAttribute('aria-activedescendant', this.#id)
    else this.#box.removeAttribute('aria-activedescendant')
  }
}
