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
  const lines: string[] = []
  let line = ''
  // A tick stays with the figure that it marks.
  for (const word of text.split(/ (?!✓$)/).filter(w => w !== '')) {
    const joined = line === '' ? word : `${line} ${word}`
    if (displayWidth(joined) <= columns) {
      line = joined
      continue
    }
    if (line !== '') lines.push(line)
    const pieces = breakWord(word, columns)
    lines.push(...pieces.slice(0, -1))
    line = pieces[pieces.length - 1]
  }
  return line === '' && lines.length > 0 ? lines : [...lines, line]
}

function breakWord(word: string, columns: number): string[] {
  const pieces = ['']
  let width = 0
  for (const char of word) {
    width += displayWidth(char)
    const last = pieces[pieces.length - 1]
    if (width > columns && last !== '') {
      // A number moves to the next line as a whole, unless it fills half of this one.
      const digits = /\d/.test(char) ? /\d*$/.exec(last)![0] : ''
      const moved = 2 * digits.length < last.length ? digits : ''
      pieces[pieces.length - 1] = last.slice(0, last.length - moved.length)
      pieces.push(moved)
      width = moved.length + displayWidth(char)
    }
    pieces[pieces.length - 1] += char
  }
  return pieces
}
