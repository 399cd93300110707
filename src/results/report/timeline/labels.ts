import { displayWidth } from '../../../base/diagnostics/index.js'
import { html, type Markup } from '../drawing/markup.js'
import type { Palette } from '../drawing/palette.js'
import { cut } from '../format/width.js'
import { type Frame, LETTER } from './frame.js'

type Colour = Parameters<Palette>[0]

/** In a narrower picture, marks and arrows stand so close that they would run into the later parts of a label. */
const NARROW = 480

/** The texts of a picture. A text that would cover an earlier one is left out. */
export class Labels {
  readonly all: Markup[] = []
  readonly #taken: { readonly from: number; readonly to: number; readonly y: number }[] = []
  readonly #frame: Frame
  readonly #colour: Palette

  constructor(frame: Frame, colour: Palette) {
    this.#frame = frame
    this.#colour = colour
  }

  /** Shortens a text to the width `room`, first by its later parts. */
  within(text: string, x: number, y: number, room: number, colour: Colour, ground: Colour): void {
    const letters = Math.floor(room / LETTER)
    if (letters < Math.min(4, text.length)) return
    const isWhole = displayWidth(text) <= letters && this.#frame.width >= NARROW
    this.put(isWhole ? text : cut(text.split(' · ')[0], letters, '…'), x, y, colour, ground)
  }

  /** Returns whether there was room. */
  put(text: string, x: number, y: number, colour: Colour, ground: Colour = 'paper'): boolean {
    const to = x + displayWidth(text) * LETTER * 0.9
    if (x < this.#frame.left || to > this.#frame.width) return false
    if (this.#taken.some(other => Math.abs(other.y - y) < 12 && other.from < to + 3 && x < other.to + 3)) return false
    this.#taken.push({ from: x, to, y })
    this.all.push(
      html`<rect x="${x - 1}" y="${y - 9}" width="${to - x}" height="11" fill="${this.#colour(ground)}" opacity=".8"/>
        <text x="${x}" y="${y}" fill="${this.#colour(colour)}">${text}</text>`,
    )
    return true
  }
}

/** Cuts out the middle, because the names of members differ at their ends. */
export function shortened(text: string, columns: number): string {
  if (displayWidth(text) <= columns) return text
  const end = [...text].slice(-3).join('')
  return cut(text, Math.max(1, columns - displayWidth(end)), '…') + end
}
