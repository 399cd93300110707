import { escapeControls } from './escape.js'

/**
 * A sentence in parts: the program's words, and words from the user's file. Renderers escape and shorten the latter,
 * and put them in backticks.
 */
export type Phrase = readonly (string | { readonly user: string })[]

/**
 * Builds a phrase. Interpolated strings and numbers are the user's words, and interpolated phrases are inserted.
 *
 * @example say`unknown key ${key} in ${say`node ${name}`}`
 */
export function say(words: TemplateStringsArray, ...values: readonly (string | number | Phrase)[]): Phrase {
  const parts: (string | { user: string })[] = []
  words.forEach((word, i) => {
    if (word !== '') parts.push(word)
    if (i >= values.length) return
    const value = values[i]
    if (typeof value === 'object') parts.push(...value)
    else parts.push({ user: String(value) })
  })
  return parts
}

/** A phrase without words of the user. */
export function words(text: string): Phrase {
  return text === '' ? [] : [text]
}

/** A list of names: `a`, `b` or `c`. */
export function listing(names: readonly string[], joint: 'or' | 'and'): Phrase {
  const parts: (string | { user: string })[] = []
  names.forEach((name, i) => {
    if (i > 0) parts.push(i === names.length - 1 ? ` ${joint} ` : ', ')
    parts.push({ user: name })
  })
  return parts
}

/** So many names take about two lines. */
const MOST_LISTED = 10

/** A list that may have all services of a large system. Its further names are only counted. */
export function shortListing(names: readonly string[]): Phrase {
  if (names.length <= MOST_LISTED) return listing(names, 'and')
  const first = names.slice(0, MOST_LISTED).flatMap((user, i) => (i === 0 ? [{ user }] : [', ', { user }]))
  return [...first, ` and ${names.length - MOST_LISTED} more`]
}

const longest = 60

/**
 * The phrase as one line of text. The user's words are in backticks, with controls escaped and long words shortened.
 */
export function plain(phrase: Phrase): string {
  return phrase.map(part => (typeof part === 'string' ? escapeControls(part) : quoted(part.user))).join('')
}

function quoted(user: string): string {
  return '`' + clip(escapeControls(user)) + '`'
}

function clip(text: string): string {
  const characters = [...text]
  return characters.length <= longest ? text : characters.slice(0, longest - 1).join('') + '…'
}

/** A kind of domains is the user's word, and may be in the plural already. `chassis` and `bus` are not. */
export const inSingular = (noun: string): string => noun.replace(/(?<=[^sui])s$/, '')

export const inPlural = (noun: string): string =>
  noun.endsWith('s') ? noun : /(x|z|ch|sh)$/.test(noun) ? `${noun}es` : `${noun.replace(/(?<=[^aeiou])y$/, 'ie')}s`
