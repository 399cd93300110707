import { escapeControls, type SourceText, wrap } from '../../../base/diagnostics/index.js'
import { DRAFT_OPENING, PLACEHOLDER_MARK as MARK, placeholdersIn } from '../../index.js'
import { type OutputEntry, quoted } from '../entry.js'
import type { ImportPlace } from '../place.js'
import { withNamedValues } from './named-values.js'
import { byService, type DraftGap, lineOf, listed, type PlacedGap } from './not-modelled.js'
import type { TracedDraft } from './traced.js'

export interface Printed {
  readonly text: string
  /** For each line, the place that it was taken from. */
  readonly origins: readonly (ImportPlace | undefined)[]
  /** The number of values to fill in. */
  readonly guesses: number
  /** The harmless omissions of the configurations, each with its places. */
  readonly omissions: readonly string[]
  /** The entries under `not-modelled`. */
  readonly notModelled: readonly DraftGap[]
}

const WIDTH = 80
const COMMENT_COLUMN = 34

const NOT_MODELLED =
  'The draft lacks these facts, which could make a service less available. No target that depends on such a service passes. Model each fact or judge it harmless, and then set the service to `null` here, in your own file.'

/** The scenario as YAML with comments. */
export function print(
  entries: readonly OutputEntry[],
  { gaps, ignored }: { readonly gaps: readonly PlacedGap[]; readonly ignored: ReadonlySet<string> },
  sources: readonly SourceText[],
  traced: TracedDraft | null,
  remarks: readonly string[],
): Printed {
  const page = new Page(sources)
  page.addComment(`${DRAFT_OPENING} ${sources.map(source => page.nameOf(source)).join(', ')}.`)
  page.addComment(
    !hasGuesses(entries)
      ? 'Make your changes in a file of your own that `extends` this one, so that you can import again. An entry of `values` applies wherever its `$name` stands.'
      : 'Values marked FILL IN are placeholders for what the files do not contain. A target passes only if it also holds with every `placeholder` twice as bad. Replace them in a file of your own that `extends` this one, so that you can import again. An entry of `values` applies wherever its `$name` stands. Other comments name the file and line of a value, or a default of its product.',
  )
  for (const remark of remarks) {
    const isItem = remark.startsWith('-')
    if (!isItem) page.add('#')
    page.addComment(remark, '', isItem ? 2 : 0)
  }
  for (const [i, { text, lines }] of (traced?.questions ?? []).entries()) {
    page.add('#')
    page.addComment(`${i + 1}. ${text}`, '', 3)
    for (const line of lines) page.add(`#      ${line}`)
  }
  for (const entry of withNamedValues(entries)) {
    if (typeof entry.value !== 'string') page.add('')
    page.addEntry(entry, '', undefined)
  }
  const nameOf = (source: SourceText): string => page.nameOf(source)
  const harmful = gaps.filter(({ services }) => services.length > 0)
  if (harmful.length > 0) {
    page.add('')
    page.addComment(NOT_MODELLED)
    page.add('not-modelled:')
    for (const [service, own] of byService(harmful)) page.addFacts(service, listed(own, nameOf))
  }
  const harmless = gaps.filter(({ services }) => services.length === 0)
  const omissions = listed(harmless, nameOf).map(({ text }) => text)
  const all = [...(traced?.omissions ?? []), ...omissions]
  if (all.length > 0) {
    page.add('')
    page.addComment('Not taken over:')
    for (const omission of all) page.addComment(`- ${omission}`, '', 2)
  }
  if (ignored.size > 0) {
    page.add('')
    page.addComment(`Ignored, because a scenario has no use for them: ${[...ignored].join(', ')}.`)
  }
  const text = `${page.lines.join('\n')}\n`
  return { text, origins: page.origins, guesses: placeholdersIn(text), omissions, notModelled: listed(harmful, nameOf) }
}

const hasGuesses = (entries: readonly OutputEntry[]): boolean =>
  entries.some(({ guessed, value }) => guessed === true || (typeof value !== 'string' && hasGuesses(value)))

class Page {
  readonly lines: string[] = []
  readonly origins: (ImportPlace | undefined)[] = []
  /** The folder that the paths of all given files begin with. */
  readonly #folder: string

  constructor(sources: readonly SourceText[]) {
    let folder = sources[0].file.replace(/[^/\\]*$/, '')
    while (!sources.every(({ file }) => file.startsWith(folder))) folder = folder.slice(0, -1).replace(/[^/\\]*$/, '')
    this.#folder = folder
  }

  nameOf({ file }: SourceText): string {
    return file.startsWith(this.#folder) ? file.slice(this.#folder.length) : file
  }

  add(line: string, origin?: ImportPlace): void {
    this.lines.push(escapeControls(line))
    this.origins.push(origin)
  }

  addComment(text: string, indent = '', hanging = 0): void {
    for (const line of wrap(text, WIDTH - indent.length - 2, hanging)) this.add(`${indent}# ${line}`)
  }

  addEntry(entry: OutputEntry, outer: string, inherited: ImportPlace | undefined): void {
    const { key, value, place = inherited } = entry
    const indent = entry.off && !outer.includes('#') ? `${outer}# ` : outer
    const head = `${indent}${key === '-' ? key : `${quoted(key)}:`}`
    const inline = typeof value === 'string' ? value : flow(value, entry.place, WIDTH - head.length - 1)
    const line = inline === null ? head : `${head} ${inline}`
    const comment = this.#commentOf(entry)
    const commented = [line.padEnd(COMMENT_COLUMN - 1), line]
      .map(one => `${one} # ${comment}`)
      .find(one => one.length <= WIDTH)
    if (comment !== '' && commented !== undefined) {
      this.add(commented, place)
    } else {
      // The mark stays on the line of a short value, where a search finds both.
      const mark = entry.guessed && inline !== null && line.length + MARK.length + 3 <= WIDTH ? ` # ${MARK}` : ''
      if (comment !== '') this.addComment(mark === '' ? comment : comment.slice(MARK.length + 2), indent)
      const parts =
        inline?.startsWith('[') && mark === ''
          ? wrap(line.slice(indent.length), WIDTH - indent.length, 2).map(part => indent + part)
          : [line + mark]
      for (const part of parts) this.add(part, place)
    }
    if (inline === null && typeof value !== 'string')
      for (const inner of value) this.addEntry(inner, `${indent}  `, place)
  }

  /** YAML reads a line break between quotes as a blank. */
  addFacts(service: string, facts: readonly DraftGap[]): void {
    this.add(`  ${quoted(service)}:`)
    for (const { text } of facts)
      for (const line of wrap(`- ${JSON.stringify(text)}`, WIDTH - 4, 2)) this.add(`    ${line}`)
  }

  #commentOf({ place, note, guessed }: OutputEntry): string {
    const origin = place && `${this.nameOf(place.source)}:${lineOf(place)}`
    const text = origin && note ? `${note} (${origin})` : origin || note || ''
    return guessed ? `${MARK}${text && ': '}${text}` : text
  }
}

/** A map in one line; null if it is too long, or if its keys need comments of their own. */
function flow(entries: readonly OutputEntry[], place: ImportPlace | undefined, room: number): string | null {
  const isPlain = (one: OutputEntry): boolean =>
    typeof one.value === 'string' &&
    one.key !== '-' &&
    !one.guessed &&
    (one.note ?? 'default') === 'default' &&
    (one.place ?? place) === place
  if (entries.length === 0) return '{}'
  if (!entries.every(isPlain)) return null
  const text = `{ ${entries.map(({ key, value }) => `${quoted(key)}: ${value}`).join(', ')} }`
  return text.length <= room ? text : null
}
