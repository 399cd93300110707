const NUMBERS = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten', 'eleven', 'twelve']
const FRACTIONS: Readonly<Record<string, string>> = { half: '.5', quarter: '.25' }

const count = `\\d+|${NUMBERS.join('|')}`
const gap = '(?:\\s+|-)'
const andA = `${gap}and${gap}an?${gap}`

/** A number of nines in words, as the source of a regular expression: `three and a half nines`. */
export const NINES_IN_WORDS = `(?:${count})(?:${andA}(?:half|quarter))?${gap}nines?`

const COUNT = new RegExp(`^\\s*(${count})(?:${andA}(half|quarter))?\\s*$`, 'i')

/** Translates `three and a half` to `3.5`; null if the text is not a number in words. */
export function countIn(text: string): string | null {
  const found = COUNT.exec(text)
  if (found === null) return null
  const [, whole, fraction] = found
  const digits = /\d/.test(whole) ? whole : String(NUMBERS.indexOf(whole.toLowerCase()) + 1)
  return digits + (fraction === undefined ? '' : FRACTIONS[fraction.toLowerCase()])
}
