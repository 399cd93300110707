import { posix } from 'node:path'
import type { Plain } from '../../../algorithms/protocols/index.js'
import { assert, type Kernel, kernel, perMachine } from './system.js'

// What POSIX promises, and no more: `fsync` of a file makes its bytes durable, and `fsync` of a folder its names.
// Names change in order, as under a journal. Pillai et al., "All file systems are not created equal" (OSDI 2014), list
// what real file systems do with the rest.

/** A change to a file: bytes as Latin-1 text at a place, a new length, or the result of several changes. */
type Edit = { readonly at: number; readonly data: string } | { readonly length: number } | { readonly whole: string }

/** The number of a file, or `FOLDER`. A file that came with the code has its first path instead. */
export type FileId = number | string

/** By path. Null removes a name, and stays only where it hides a file that came with the code. */
type Names = { readonly [path: string]: FileId | null }
type Renaming = { readonly names: Names; readonly text: string }

export const FOLDER = 0

/** What is durable, and the changes since then. A crash keeps any part of those. */
type History<Value, Change> = { synced: Value; since: Change[] }

/** When a file was created, and when its bytes and anything about it last changed. */
export type Times = { born: number; modified: number; changed: number }

/** `data` is always the result of the edits in `since` on `synced`. */
export type File = History<string, Edit> & Times & { readonly id: FileId; data: string; opened: number }

/** Older changes are merged, so that a program that never syncs does not fill the memory. A crash can still lose them. */
const MOST_UNSYNCED = 256
/** A crash keeps from none to all of n changes, each number as often. For every so many changes, none gets one more draw. */
const CHANGES_PER_TOTAL_LOSS = 4
/** What becomes of the first write that a crash does not keep. `skipped`: the later ones are kept. Each is as likely. */
const DAMAGES = ['lost', 'lost', 'torn', 'skipped'] as const

function edited(data: string, edit: Edit): string {
  if ('whole' in edit) return edit.whole
  if ('length' in edit) return data.slice(0, edit.length).padEnd(edit.length, '\0')
  return data.slice(0, edit.at).padEnd(edit.at, '\0') + edit.data + data.slice(edit.at + edit.data.length)
}

function renamed(names: Names, change: Renaming): Names {
  const entries = Object.entries({ ...names, ...change.names })
  return Object.fromEntries(entries.filter(([path, id]) => id !== null || kernel().files.kindOf(path) !== undefined))
}

const newFile = (id: FileId, data: string, time: number): File => ({
  id,
  synced: data,
  since: [],
  data,
  opened: 0,
  born: time,
  modified: time,
  changed: time,
})

/** The files of one machine. */
export class Disk {
  names: Names
  readonly #kernel: Kernel
  readonly #folders: History<Names, Renaming>
  readonly #files = new Map<FileId, File>()
  /** What the host has not been given yet. */
  readonly #changed = new Set<FileId>()
  #label = ''
  #hasSynced = false

  constructor(kernel: Kernel) {
    this.#kernel = kernel
    const { synced = {}, since = [] } = (kernel.records[FOLDER] ?? {}) as Partial<History<Names, Renaming>>
    const kept = since.length === 0 ? 0 : this.#keptOf('names', since.length)
    if (kept < since.length) kernel.tell(`has lost ${since[kept].text}: its folder was not synced`)
    this.names = since.slice(0, kept).reduce(renamed, synced)
    this.#folders = { synced: this.names, since: [] }
    if (since.length > 0) this.#changed.add(FOLDER)
    const ofProject = Object.keys(kernel.records).flatMap(key => (key.startsWith('/') ? [[key, key] as const] : []))
    for (const [path, id] of [...Object.entries(this.names), ...ofProject])
      if (id && !this.#files.has(id) && (typeof id === 'number' || id in kernel.records)) this.#recover(id, path)
    // What a process has read must not change at the next crash.
    if (this.#changed.size > 0) this.store('the recovery of its disk', true)
  }

  #recover(id: FileId, path: string): void {
    assert(id in this.#kernel.records, 'every name has a file')
    const { synced, since, born, modified, changed } = this.#kernel.records[id] as File
    const data = since.length === 0 ? synced : this.#surviving(since).reduce(edited, synced)
    if (data !== since.reduce(edited, synced)) {
      this.#kernel.tell(
        `finds ${JSON.stringify(data.length > 30 ? `…${data.slice(-30)}` : data)} in \`${posix.basename(path)}\`: it was not synced`,
      )
    }
    this.#files.set(id, { id, synced: data, since: [], data, born, modified, changed, opened: 0 })
    if (since.length > 0) this.#changed.add(id)
  }

  /** How many changes a crash keeps. It loses all of them in a fifth of the draws or more, however many they are. */
  #keptOf(purpose: string, count: number): number {
    const extra = Math.floor(count / CHANGES_PER_TOTAL_LOSS)
    return Math.max(0, this.#kernel.choose(purpose, count + 1 + extra) - extra)
  }

  /** The first edits; perhaps also a part of the next, or all after it. */
  #surviving(edits: readonly Edit[]): Edit[] {
    const { choose } = this.#kernel
    const count = this.#keptOf('writes', edits.length)
    const kept = edits.slice(0, count)
    const next = edits[count]
    if (next === undefined || !('at' in next)) return kept
    const damage = DAMAGES[choose('damage', DAMAGES.length)]
    if (damage === 'skipped') return edits.toSpliced(count, 1)
    if (damage === 'lost') return kept
    return [...kept, { at: next.at, data: next.data.slice(0, choose('tear', next.data.length)) }]
  }

  at(path: string): FileId | undefined {
    if (Object.hasOwn(this.names, path)) return this.names[path] ?? undefined
    const kind = this.#kernel.files.kindOf(path)
    return kind === 'file' ? path : kind && FOLDER
  }

  /** The paths directly within a folder, sorted. */
  entriesOf(folder: string): string[] {
    const own = Object.keys(this.names).filter(path => posix.dirname(path) === folder)
    const ofProject = this.#kernel.files.list(folder).map(name => posix.join(folder, name))
    return [...new Set([...own, ...ofProject])].filter(path => this.at(path) !== undefined).sort()
  }

  file(id: FileId): File {
    if (typeof id === 'string' && !this.#files.has(id)) this.#files.set(id, newFile(id, this.#kernel.files.read(id), 0))
    assert(this.#files.has(id), 'every name has a file')
    return this.#files.get(id)!
  }

  linksTo({ id }: File): number {
    const isAtFirstPath = typeof id === 'string' && !Object.hasOwn(this.names, id)
    return Object.values(this.names).filter(other => other === id).length + Number(isAtFirstPath)
  }

  create(path: string, text: string): File {
    const { synced, since } = this.#folders
    const used = new Set([synced, ...since.map(({ names }) => names)].flatMap(Object.values))
    let id = 1
    while (used.has(id) || this.#files.get(id)?.opened) id++
    this.#files.set(id, newFile(id, '', this.#kernel.date()))
    this.#changed.add(id)
    this.rename({ [path]: id }, text)
    return this.file(id)
  }

  /** Changes some names at once. `text` is what a counterexample calls that. */
  rename(names: Names, text: string): void {
    // A file that gains or loses a name has changed.
    for (const [path, id] of Object.entries(names))
      for (const affected of [this.at(path), id]) if (affected) this.touch(this.file(affected))
    this.names = renamed(this.names, { names, text })
    const { since } = this.#folders
    if (since.push({ names, text }) > MOST_UNSYNCED)
      since.splice(0, 2, { names: { ...since[0].names, ...since[1].names }, text: since[0].text })
    this.#changed.add(FOLDER)
  }

  edit(file: File, edit: Edit): void {
    file.data = edited(file.data, edit)
    this.touch(file, this.#kernel.date())
    const { since, synced } = file
    if (since.push(edit) > MOST_UNSYNCED) since.splice(0, 2, { whole: since.slice(0, 2).reduce(edited, synced) })
  }

  /** Sets the ctime of a file, and perhaps its mtime. */
  touch(file: File, modified = file.modified): void {
    file.modified = modified
    file.changed = this.#kernel.date()
    this.#changed.add(file.id)
  }

  syncFile(file: File): void {
    this.#storeUnsynced()
    this.#hasSynced = true
    Object.assign(file, { synced: file.data, since: [] })
    this.#changed.add(file.id)
  }

  syncFolder(folder: string): void {
    const isInside = ({ names }: Renaming): boolean => Object.keys(names).some(path => posix.dirname(path) === folder)
    this.#storeUnsynced()
    this.#hasSynced = true
    const { since, synced } = this.#folders
    this.#folders.synced = since.splice(0, since.findLastIndex(isInside) + 1).reduce(renamed, synced)
    this.#changed.add(FOLDER)
  }

  /** A crash can strike during an `fsync`. If only its result were stored, writing a file in place would be atomic. */
  #storeUnsynced(): void {
    if (this.#changed.size > 0) this.store(this.#label || 'the writes before an fsync', false)
  }

  /** A call has ended, whose changes are stored at the end of the step. Returns whether it has synced. */
  called(label: string): boolean {
    const hasSynced = this.#hasSynced
    this.#hasSynced = false
    if (this.#changed.size > 0) this.#label ||= label
    return hasSynced
  }

  flush(): void {
    if (this.#changed.size > 0) this.store(this.#label, false)
  }

  store(label: string, hold: boolean, done?: () => void): void {
    const recordOf = (id: FileId): Plain => {
      // The host keeps a record. Only the lists change later, so only they are copied.
      if (id === FOLDER) return { synced: this.#folders.synced, since: [...this.#folders.since] }
      const { synced, since, born, modified, changed } = this.file(id)
      assert(since.length <= MOST_UNSYNCED, 'the unsynced writes of a file are bounded')
      return { synced, since: [...since], born, modified, changed }
    }
    this.#kernel.store(
      Object.fromEntries([...this.#changed].map(id => [id, recordOf(id)])),
      hold ? label : this.#label || label,
      hold,
      done,
    )
    this.#changed.clear()
    this.#label = ''
  }
}

const mounted = perMachine((): { disk?: Disk } => ({}))

export const disk = (): Disk => (mounted().disk ??= new Disk(kernel()))

export const flushDisk = (): void => mounted().disk?.flush()

/** Whether the call that has just ended has synced. A program that has not used its disk has none. */
export const takeSync = (label: string): boolean => mounted().disk?.called(label) ?? false

/** Gives the host what has changed, even if that is nothing. `done` is called when it has stored that. */
export function storeChanges(label: string, hold: boolean, done: () => void): void {
  const { disk } = mounted()
  if (disk === undefined) kernel().store({}, label, hold, done)
  else disk.store(label, hold, done)
}
