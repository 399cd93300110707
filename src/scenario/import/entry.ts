import type { ImportPlace } from './place.js'

/** A key of the scenario that is written, with its comment. The key `-` is an item of a list. */
export interface OutputEntry {
  readonly key: string
  /** YAML text, or the keys of a map. */
  readonly value: string | readonly OutputEntry[]
  readonly place?: ImportPlace
  readonly note?: string
  /** Whether the user must replace the value. */
  readonly guessed?: boolean
  /** Its name under `values`, which all entries of this name share. It must not depend on the order of the files. */
  readonly name?: string
  /** With this, the entry gets its name only if another entry has the same group. */
  readonly group?: string
  /** Whether it is written as a comment. */
  readonly off?: boolean
}

export const entry = (
  key: string,
  value: OutputEntry['value'] | number | boolean,
  place?: ImportPlace,
  note?: string,
): OutputEntry => ({
  key,
  value: typeof value === 'object' ? value : String(value),
  place,
  note,
})

/** A value that the files do not contain. */
export const guess = (
  key: string,
  value: OutputEntry['value'] | number,
  note = '',
  place?: ImportPlace,
): OutputEntry => ({
  ...entry(key, value, place, note),
  guessed: true,
})

/** The entry of a map, or none if the map is empty. */
export const unlessEmpty = (key: string, entries: readonly OutputEntry[]): OutputEntry[] =>
  entries.length === 0 ? [] : [entry(key, entries)]

/** Text as YAML, in quotes unless it is a plain name. */
export const quoted = (text: string): string =>
  /^[a-z][\w.-]*$/i.test(text) && !/^(true|false|null)$/i.test(text) ? text : JSON.stringify(text)

/** One name, or a list of them. */
export const listOf = (names: readonly string[]): string =>
  names.length === 1 ? quoted(names[0]) : `[${names.map(quoted).join(', ')}]`

/** Limits a number to the maximum that a scenario supports. */
export const atMost = (most: number, written: OutputEntry): OutputEntry =>
  Number(written.value) > most
    ? guess(written.key, most, `the maximum, in place of ${written.value}`, written.place)
    : written
