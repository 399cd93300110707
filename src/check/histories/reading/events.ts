import { say, suggest } from '../../../base/diagnostics/index.js'
import { HistoryError } from '../history-error.js'
import { isList, isMap, nameOf, print, type Value } from '../value.js'
import { EdnReader } from './edn-reader.js'
import { Layout, simpleValue } from './layout.js'

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const

/** One entry of a history: a call, a return, or an action of the nemesis. */
export interface Event {
  /** Offset in the text. It also gives the order of events. */
  readonly at: number
  readonly type: (typeof TYPES)[number]
  readonly process: string | null
  readonly f: string | null
  readonly key: Value
  readonly value: Value
  /** False if the event has no field `value`. */
  readonly hasValue: boolean
  /** The field `index`, or else `time`. */
  readonly stamp: number | null
}

export const EXAMPLE = 'an event looks like {:process 0, :type :invoke, :f :write, :value 1}'

/** Process and type, at the start of a line or after the name of the logger. */
const LOG_EVENT = /(^\s*|jepsen[\w.-]{0,40}(?::|\s+-)\s+|\s-\s+)(\d+|:?[a-z][\w-]*)\s+(:[\w-]+)(?:\s+|$)/i
const LOG_SIGN = /(?:^|[ \t])(?:\d+|:nemesis)[ \t]+:(?:invoke|ok|fail|info)[ \t]+:?\w/m

const COLOUR = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, 'g')

/** Output that was saved from a terminal has colour codes. Spaces in their place keep all offsets. */
const uncoloured = (text: string): string => text.replace(COLOUR, code => ' '.repeat(code.length))

/** The start of a text after its leading comments. */
const headOf = (text: string): string =>
  text
    .slice(0, 65_536)
    .replace(/^[ \t]*(?:(?:;|\/\/).*|\/\*[\s\S]*?\*\/)/gm, '')
    .trimStart()

function syntaxOf(text: string): 'edn' | 'json' | 'log' {
  const head = headOf(text)
  if (/^[[\s]*\{\s*(?:"[^"]*"\s*|'?\w+'?):/.test(head)) return 'json'
  return /^[[(\s]*(?:#\S+\s*)?\{/.test(head) || !LOG_SIGN.test(text) ? 'edn' : 'log'
}

/** Whether a text is meant as a history, even a broken one. A scenario is a map in YAML or JSON. */
export function resemblesHistory(saved: string): boolean {
  const text = uncoloured(saved)
  const head = headOf(text)
  if (/^(?:version|nodes|services):/m.test(head)) return false
  if (/^(?:[[(]\s*[{#\])]|(?:#[\w./-]+ ?)?\{\s*:\w)/.test(head)) return true
  if (!head.startsWith('{')) return LOG_SIGN.test(text)
  return !/"horizon"\s*:/.test(head) && /":?type"\s*:\s*":?(?:invoke|ok|fail|info)"|^\{[^{]*"process"\s*:/i.test(head)
}

/** The events of a text in any supported syntax. */
export function* eventsIn(saved: string): Generator<Event> {
  const text = uncoloured(saved)
  const syntax = syntaxOf(text)
  if (syntax === 'log') return yield* loggedEvents(text)
  const reader = new EdnReader(text, syntax)
  let readSimple: SimpleReader | null | undefined
  // The offset of the bracket around the events; -1 outside of one.
  for (let open = -1; ;) {
    if (open >= 0 && !reader.continues(open)) open = -1
    if (open < 0) {
      const c = reader.peek()
      if (c === '') return
      if (c === '[' || c === '(') {
        open = reader.at++
        continue
      }
    }
    const simple = readSimple?.()
    if (simple) {
      yield simple
    } else {
      const start = reader.at
      const map = reader.value()
      yield* eventsOf(start, map)
      if (readSimple === undefined && isMap(map)) readSimple = simpleReaderOf(reader, text, syntax, map.items)
    }
  }
}

/** Reads the next event if that has a known layout and a known type; else it returns null, and reads nothing. */
type SimpleReader = () => Event | null

function simpleReaderOf(
  reader: EdnReader,
  text: string,
  syntax: 'edn' | 'json',
  items: readonly Value[],
): SimpleReader | null {
  const layout = Layout.of(items, syntax)
  if (layout === null) return null
  const names = items.filter((_, i) => i % 2 === 0).map(key => nameOf(key).toLowerCase())
  // A field that the layout lacks gets a place that no match has.
  const [type, process, f, key, value, index, time] = ['type', 'process', 'f', 'key', 'value', 'index', 'time'].map(
    name => names.indexOf(name) + 1 || names.length + 1,
  )
  const known = new Map<string, string | null>()
  const named = (field: string): string | null => {
    let name = known.get(field)
    if (name === undefined) known.set(field, (name = simpleValue(field) === null ? null : nameOf(simpleValue(field))))
    return name
  }
  return () => {
    const { at } = reader
    const fields = layout.match(text, at)
    const kind = fields && (named(fields[type]) as Event['type'])
    if (kind === null || !TYPES.includes(kind)) return null
    reader.at = layout.end
    const stamp = simpleValue(fields![index]) ?? simpleValue(fields![time])
    return {
      at,
      type: kind,
      process: named(fields![process]),
      f: named(fields![f])?.toLowerCase() ?? null,
      key: simpleValue(fields![key]),
      value: simpleValue(fields![value]),
      hasValue: value <= names.length,
      stamp: typeof stamp === 'number' ? stamp : null,
    }
  }
}

/** A map is one event, or it holds the list of events. */
function eventsOf(start: number, map: Value): Event[] {
  if (!isMap(map)) throw new HistoryError('H702', start, say`expected an event, found ${print(map)}`, EXAMPLE)
  const { at, items } = map
  const fields = new Map<string, Value>()
  for (let i = 0; i < items.length; i += 2) {
    const name = nameOf(items[i]).toLowerCase()
    if (fields.has(name)) throw new HistoryError('H702', at, say`this event has ${name} twice`, 'remove one of them')
    fields.set(name, items[i + 1])
  }
  const field = (name: string): Value => fields.get(name) ?? null
  const named = (name: string): string | null => (field(name) === null ? null : nameOf(field(name)))
  const type = named('type')
  if (type === null) {
    const inner = field('history') ?? field('events')
    if (isList(inner)) return inner.flatMap(event => eventsOf(at, event))
    throw new HistoryError('H702', at, say`this event has no ${'type'}`, EXAMPLE)
  }
  const stamp = field('index') ?? field('time')
  return [
    {
      at,
      type: typeOf(type, at),
      process: named('process'),
      f: named('f')?.toLowerCase() ?? null,
      key: field('key'),
      value: field('value'),
      hasValue: fields.has('value'),
      stamp: typeof stamp === 'number' ? stamp : null,
    },
  ]
}

function typeOf(name: string, at: number): Event['type'] {
  const type = TYPES.find(known => known === name.toLowerCase())
  if (type !== undefined) return type
  const meant = suggest(name, TYPES)
  const help = meant === null ? 'the types are invoke, ok, fail and info' : `did you mean \`${meant}\`?`
  throw new HistoryError('H702', at, say`unknown type of event ${name}`, help)
}

/** Other lines of a log are skipped, and so is the error after a value. */
function* loggedEvents(text: string): Generator<Event> {
  let prefixed = false
  // A message of several lines, such as the final analysis, can quote events without the name of the logger.
  let inMessage = false
  for (const { 0: line, index: start } of text.matchAll(/[^\r\n]+/g)) {
    const found = LOG_EVENT.exec(line)
    if (inMessage && !found?.[1].trim() && !line.includes('jepsen')) continue
    inMessage = prefixed && found === null && line.trim() !== ''
    if (found === null) {
      // To skip an event could change the verdict.
      if (!LOG_SIGN.test(line)) continue
      const help = 'an event begins its line or follows `jepsen.util - `'
      throw new HistoryError('H702', start, say`this line has unknown text before its event`, help)
    }
    const [whole, prefix, who, word] = found
    const process = nameOf(who)
    if (!/^\d/.test(who) && (who === ':type' || !TYPES.some(type => type === nameOf(word)))) continue
    prefixed = prefix.trim() !== ''
    const at = start + found.index + prefix.length
    const type = typeOf(nameOf(word), at)
    const end = start + line.length
    const reader = new EdnReader(text, 'edn', start + found.index + whole.length, end)
    const f = nameOf(reader.value()).toLowerCase()
    // These values decide nothing, and loggers do not always write them as EDN.
    const asText = process === 'nemesis' || type === 'info' || type === 'fail'
    const value: Value = asText ? { kind: 'atom', text: text.slice(reader.at, end).trim() } : reader.value()
    yield { at, type, process, f: f === 'nil' ? null : f, key: null, value, hasValue: true, stamp: null }
  }
}
