import stringWidth from 'string-width'
import { escapeControls, isControl } from './escape.js'

/** The columns that a text takes in a terminal. */
export const displayWidth = (text: string): number => stringWidth(text)

/** The text shown for one character of a file that starts in `column`. A tab extends to the next multiple of 4. */
export function displayed(character: string, column: number): string {
  if (character === '\t') return ' '.repeat(4 - (column % 4))
  return isControl(character.codePointAt(0)!) ? escapeControls(character) : character
}
