import { type Content, html, type Markup } from './markup.js'

/** Pixels that a character of a chart takes at most, on average. Text cannot be measured when a file is written. */
const LETTER = 7

/**
 * A label above a mark that may stand anywhere in a chart. The label slides with its mark: it begins at a mark on the
 * left edge, is centred on one in the middle, and ends at one on the right edge. So it stays inside a chart of any width.
 *
 * @param x the place of the mark, in percent of the width
 * @param letters the number of characters in `words`
 */
export const markLabel = (words: Content, letters: number, x: number, y: number): Markup =>
  html`<text x="${x}%" dx="${(0.5 - x / 100) * LETTER * letters}" y="${y}" text-anchor="middle">${words}</text>`
