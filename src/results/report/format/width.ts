import wrapAnsi from 'wrap-ansi'
import { displayWidth } from '../../../base/diagnostics/index.js'

/** Cuts the text to at most `columns` columns. `mark` shows the cut. */
export function cut(text: string, columns: number, mark: string): string {
  if (displayWidth(text) <= columns) return text
  const room = columns - displayWidth(mark)
  if (room < 0) return ''
  let kept = ''
  let width = 0
  for (const char of text) {
    width += displayWidth(char)
    if (width > room) break
    kept += char
  }
  return kept + mark
}

/** Leaves out the middle of a text of more than `most` characters. */
export function abridged(text: string, most: number, mark: string): string {
  const characters = [...text]
  if (characters.length <= most) return text
  const head = (most - mark.length) >> 1
  return characters.slice(0, head).join('') + mark + characters.slice(head + mark.length - most).join('')
}

/** Pads on the right to `columns` columns. Longer texts stay as they are. */
export function padEnd(text: string, columns: number): string {
  return text + ' '.repeat(Math.max(0, columns - displayWidth(text)))
}

/** Pads on the left to `columns` columns. Longer texts stay as they are. */
export function padStart(text: string, columns: number): string {
  return ' '.repeat(Math.max(0, columns - displayWidth(text))) + text
}

/** Breaks text at spaces into lines of at most `columns` columns. A longer word is broken within. */
export function wrap(text: string, columns: number): string[] {
  if (displayWidth(text) <= columns) return [text]
  // A tick stays with the figure that it marks.
  const lines = wrapAnsi(text.replace(/ +/g, ' ').replace(/ ✓$/, '\u00a0✓'), columns, { hard: true })
  return lines.replace(/\u00a0✓$/, ' ✓').split('\n')
}
