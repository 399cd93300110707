import { byText } from '../../../base/numerics/index.js'
import type { Action, Operation } from '../operation.js'
import { print, type Value } from '../value.js'
import { byEnd, countWhile, type Machine, type Position, REFUSED, type Setting, someAhead } from './machine.js'
import { Arrays, Numbering } from './numbering.js'
import { type Piece, tracePieces } from './pieces.js'

/** Stands for all values that no read begins with. */
const UNREAD = 1
/** How many coming reads are compared with a new value. */
const READS_AHEAD = 16

interface Key {
  readonly slot: number
  /** Sorted by their ends. */
  readonly reads: readonly Piece[]
  readonly readsOf: ReadonlyMap<string, readonly Piece[]>
  /** The values that are read, sorted. */
  readonly texts: readonly string[]
  /** Sorted by their ends. */
  readonly writes: readonly Piece[]
}

/** Strings or lists with reads, writes and appends. */
export function sequences(operations: readonly Operation[], { strings, shortcuts }: Setting): Machine {
  const programs = operations.map(({ actions, start, end }, op) =>
    actions.map((action): Piece => {
      const { verb, key, value } = action
      return { verb, key, value, op, start, end, text: textOf(action, strings), seen: false, follows: null }
    }),
  )
  const all: Piece[] = []
  for (const program of programs) for (let i = 0; i < program.length; i++) all.push(program[i])
  const pieces = Map.groupBy(all.sort(byEnd), piece => piece.key)
  const blockedAt = shortcuts ? [...pieces.values()].map(tracePieces).find(at => at !== undefined) : undefined
  if (blockedAt !== undefined)
    return { initial: 0, step: () => REFUSED, show: () => '', bytes: () => 0, impossible: true, blockedAt }
  const keys = new Map([...pieces].map(([name, ofKey], slot) => [name, keyOf(ofKey, slot)]))
  const arrays = new Arrays(keys.size)
  const texts = new Numbering<string | number>()
  texts.of('')
  texts.of(UNREAD)
  const valueAt = (state: number, key: Key): string | null => {
    const text = texts.values[arrays.get(state, key.slot)]
    return typeof text === 'string' ? text : null
  }
  const machine: Machine = {
    initial: 0,
    step(state, op, position) {
      let next = state
      const program = programs[op]
      for (let i = 0; i < program.length; i++) {
        const { verb, key: name, text, follows } = program[i]
        const key = keys.get(name)!
        const before = valueAt(next, key)
        const needed = verb === 'read' ? text : follows
        if (needed !== null && needed !== before) return REFUSED
        if (verb === 'read') continue
        const after = verb === 'write' ? text : before === null ? null : before + text
        const kept = after !== null && (!shortcuts || beginsRead(key, after))
        next = arrays.with(next, key.slot, kept ? texts.of(after) : UNREAD)
      }
      for (let i = 0; shortcuts && i < program.length; i++) {
        if (program[i].verb === 'read') continue
        const key = keys.get(program[i].key)!
        if (spoilsRead(key, valueAt(next, key), position)) return REFUSED
      }
      return next
    },
    show(state, key) {
      const text = valueAt(state, keys.get(key)!) ?? ''
      return strings ? print(text) : `[${text.trimEnd().replaceAll('\n', ' ')}]`
    },
    bytes: () => arrays.bytes + texts.bytes,
  }
  if (!shortcuts) return machine
  return {
    ...machine,
    useless: op => !programs[op].some(piece => piece.seen),
    safe: (state, op, position) =>
      programs[op].every(({ verb, key: name, follows, seen }) => {
        if (verb !== 'append') return verb === 'read'
        const key = keys.get(name)!
        const before = valueAt(state, key)
        // An append that is never read does no harm to a value that is never read.
        if (before === null) return !seen
        if (key.writes.length > 0) return false
        // Without writes a value only grows, so no other append can come before one whose place is known.
        const waiting = follows === null ? key.reads : (key.readsOf.get(before) ?? [])
        return !someAhead(waiting, position, 1, () => true)
      }),
  }
}

function textOf({ verb, value }: Action, strings: boolean): string {
  if (strings) return (value ?? '') as string
  const elements = verb === 'append' ? [value] : ((value ?? []) as readonly Value[])
  return elements.map(element => `${print(element)}\n`).join('')
}

function keyOf(pieces: readonly Piece[], slot: number): Key {
  const reads = pieces.filter(({ verb }) => verb === 'read')
  const readsOf = Map.groupBy(reads, read => read.text)
  const writes = pieces.filter(({ verb }) => verb === 'write')
  return { slot, reads, readsOf, texts: [...readsOf.keys()].sort(byText), writes }
}

/** For long strings this is faster than `startsWith`. */
const begins = (text: string, prefix: string): boolean => text.slice(0, prefix.length) === prefix

function beginsRead({ texts }: Key, value: string): boolean {
  const next = countWhile(texts, text => text < value)
  return next < texts.length && begins(texts[next], value)
}

/** Whether a coming read can grow neither from this value nor from a remaining write. */
function spoilsRead({ reads, writes }: Key, value: string | null, position: Position): boolean {
  return someAhead(reads, position, READS_AHEAD, ({ text, end }) => {
    if (end === Infinity || (value !== null && begins(text, value))) return false
    return !someAhead(writes, position, Infinity, write => write.start < end && begins(text, write.text))
  })
}
