import { MILLISECOND, SECOND } from '../../../base/units/index.js'
import { entry, type OutputEntry } from '../entry.js'
import type { ImportPlace } from '../place.js'
import type { ImportedContainer } from '../system.js'
import { count, printTime, type ValueForm, type WrittenSetting } from '../values.js'

export interface FoundSetting<T> {
  readonly value: T
  readonly place: ImportPlace
}

export const flag: ValueForm<boolean> = {
  expected: 'true or false',
  example: 'true',
  parse: text => (/^(true|yes|on|1)$/i.test(text) ? true : /^(false|no|off|0)$/i.test(text) ? false : null),
  print: String,
}

export const positive: ValueForm<number> = { ...count, parse: text => count.parse(text) || null }

export const milliseconds: ValueForm<number> = { ...positive, print: value => printTime(value * MILLISECOND) }

export const wholeSeconds: ValueForm<number> = { ...positive, print: value => printTime(value * SECOND) }

/** A duration that has one of the units of a scenario. */
export const withUnit: ValueForm<string> = {
  expected: 'a duration',
  example: '3h',
  parse: text => (/^\d{1,9}(ms|[smhd])$/.test(text) ? text : null),
  print: String,
}

/** For comparisons only: such a value may be a secret. */
export const word: ValueForm<string> = {
  expected: 'a word',
  example: 'a',
  parse: text => text.toLowerCase(),
  print: () => '',
}

const PREFIX =
  '(?:(?:kafka|zoo(?:keeper)?|etcd|consul|redis|valkey|patroni|repmgr|postgres(?:ql)?|mysql|mariadb|mongo(?:db)?|cassandra|elasticsearch)_(?:cfg_|sentinel_|galera_)?|sentinel_|loose[_-])?'
const QUOTE = String.raw`(?:\\?["'])?`
const ASSIGNED = String.raw`${QUOTE}(?:[ \t]*[=:][ \t]*|[ \t]+)${QUOTE}`

/**
 * The settings of containers, in whatever form they are given. So `min insync replicas` finds
 * `KAFKA_CFG_MIN_INSYNC_REPLICAS=2`, `--min-insync-replicas 2` and `"minInsyncReplicas": 2`.
 */
export class ProductSettings {
  readonly #texts: readonly WrittenSetting[]

  /** Options win over variables, and those over files. */
  constructor(containers: readonly ImportedContainer[], withFiles = true) {
    this.#texts = [
      ...containers.flatMap(({ command }) => command ?? []),
      ...containers.flatMap(({ variables }) => variables.map(one => ({ ...one, text: `${one.key}=${one.text}` }))),
      ...containers.flatMap(({ files }) => (withFiles ? files : [])),
    ].map(one => ({ ...one, text: withoutComments(one.text) }))
  }

  /** The first valid value. In `names`, `|` separates alternatives and `*` stands for one argument. */
  find<T>(names: string, form: ValueForm<T>): FoundSetting<T> | undefined {
    for (const { value: written, place } of this.#matches(names, String.raw`${ASSIGNED}([\w.][\w.-]*)`)) {
      const value = form.parse(written)
      if (value !== null) return { value, place }
    }
    return undefined
  }

  /** Every mention of a setting, with the first word of its value. One without a value is switched `on`. */
  all(names: string): FoundSetting<string>[] {
    return [...this.#matches(names, String.raw`(?![\w.-])(?:${ASSIGNED}(?!--)([^\s"',;\\]*))?`)]
  }

  *#matches(names: string, value: string): Generator<FoundSetting<string>> {
    const name = names.replaceAll(' *', String.raw`[\t\x20]+\S+`).replaceAll(' ', '[._ -]?')
    const pattern = new RegExp(String.raw`(?<![\w.$]|\w-)${PREFIX}(?:${name})${value}`, 'gi')
    for (const { text, place } of this.#texts) {
      for (const [whole, written = 'on'] of text.matchAll(pattern))
        yield { value: written, place: text.includes('\n') ? placeOf(whole, place) : place }
    }
  }

  /** The key of a preset; none if the files leave it at its default. */
  take<T>(key: string, names: string, form: ValueForm<T>): OutputEntry[] {
    const found = this.find(names, form)
    return found === undefined ? [] : [entry(key, form.print(found.value), found.place)]
  }

  has(pattern: RegExp): boolean {
    return this.#texts.some(({ text }) => pattern.test(text))
  }
}

export const withoutComments = (text: string): string => text.replace(/^[ \t]*(#|\/\/).*/gm, '')

/** The place of a part of a text of several lines. */
export function placeOf(part: string, { source, offset }: ImportPlace): ImportPlace {
  for (let at = source.text.indexOf(part, offset); at >= 0; at = source.text.indexOf(part, at + 1)) {
    const before = source.text.slice(source.text.lastIndexOf('\n', at) + 1, at)
    if (!before.trimStart().startsWith('#')) return { source, offset: at }
  }
  return { source, offset }
}
