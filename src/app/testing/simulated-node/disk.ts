import { posix } from 'node:path'
import type { Plain } from '../../../algorithms/protocols/index.js'
import { type Kernel, kernel, perProcess } from './system.js'

// What POSIX promises, and no more: `fsync` of a file makes its bytes durable, and `fsync` of a folder its names.
// Names change in order, as under a journal. Pillai et al., "All file systems are not created equal" (OSDI 2014), list
// what real file systems do with the rest.

/** A change to a file: bytes as Latin-1 text at a place, a new length, or the result of several changes. */
type Edit = { readonly at: number; readonly data: string } | { readonly length: number } | { readonly whole: string }

/** By path: the number of a file, or `FOLDER`. In a change, null removes the name. */
type Names = { readonly [path: string]: number | null }
type Renaming = { readonly names: Names; readonly text: string }

export const FOLDER = 0

/** What is durable, and the changes since then. A crash keeps any part of those. */
type History<Value, Change> = { synced: Value; since: Change[] }

export type File = History<string, Edit> & { readonly id: number; data: string; modified: number; opened: number }

/** Older changes are merged, so that a program that never syncs does not fill the memory. A crash can still lose them. */
const MOST_UNSYNCED = 256

function edited(data: string, edit: Edit): string {
  if ('whole' in edit) return edit.whole
  if ('length' in edit) return data.slice(0, edit.length).padEnd(edit.length, '\0')
  return data.slice(0, edit.at).padEnd(edit.at, '\0') + edit.data + data.slice(edit.at + edit.data.length)
}

function renamed(names: Names, change: Renaming): Names {
  return Object.fromEntries(Object.entries({ ...names, ...change.names }).filter(([, id]) => id !== null))
}

/** The files of one member. */
export class Disk {
  names: Names
  readonly #kernel: Kernel
  readonly #folders: History<Names, Renaming>
  readonly #files = new Map<number, File>()
  /** What the host has not been given yet. */
  readonly #changed = new Set<number>()
  #label = ''

  constructor(kernel: Kernel) {
    this.#kernel = kernel
    const { synced = {}, since = [] } = (kernel.records[FOLDER] ?? {}) as Partial<History<Names, Renaming>>
    const kept = since.length === 0 ? 0 : this.#keptOf('names', since.length)
    if (kept < since.length) kernel.tell(`has lost ${since[kept].text}: its folder was not synced`)
    this.names = since.slice(0, kept).reduce(renamed, synced)
    this.#folders = { synced: this.names, since: [] }
    if (since.length > 0) this.#changed.add(FOLDER)
    for (const [path, id] of Object.entries(this.names)) if (id && !this.#files.has(id)) this.#recover(id, path)
    // What a process has read must not change at the next crash.
    if (this.#changed.size > 0) this.store('the recovery of its disk', true)
  }

  #recover(id: number, path: string): void {
    const { synced, since, modified } = this.#kernel.records[id] as File
    const data = since.length === 0 ? synced : this.#surviving(since).reduce(edited, synced)
    if (data !== since.reduce(edited, synced))
      this.#kernel.tell(
        `finds ${JSON.stringify(data.length > 30 ? `…${data.slice(-30)}` : data)} in \`${posix.basename(path)}\`: it was not synced`,
      )
    this.#files.set(id, { id, synced: data, since: [], data, modified, opened: 0 })
    if (since.length > 0) this.#changed.add(id)
  }

  /** How many changes a crash keeps. It loses all of them in a fifth of the draws or more, however many they are. */
  #keptOf(purpose: string, count: number): number {
    const extra = count >> 2
    return Math.max(0, this.#kernel.choose(purpose, count + 1 + extra) - extra)
  }

  /** The first edits; perhaps also a part of the next, or all after it. */
  #surviving(edits: readonly Edit[]): Edit[] {
    const { choose } = this.#kernel
    const count = this.#keptOf('writes', edits.length)
    const [kept, next] = [edits.slice(0, count), edits[count]]
    const way = next !== undefined && 'at' in next ? choose('damage', 4) : 0
    if (way === 3) return edits.toSpliced(count, 1)
    if (way < 2 || !('at' in next)) return kept
    return [...kept, { at: next.at, data: next.data.slice(0, choose('tear', next.data.length)) }]
  }

  /** The number of a file, `FOLDER`, or undefined. */
  at(path: string): number | undefined {
    return this.names[path] ?? (this.#kernel.folders.includes(path) ? FOLDER : undefined)
  }

  file(id: number): File {
    return this.#files.get(id)!
  }

  create(path: string, text: string): File {
    const { synced, since } = this.#folders
    const used = new Set([synced, ...since.map(({ names }) => names)].flatMap(Object.values))
    let id = 1
    while (used.has(id) || this.#files.get(id)?.opened) id++
    this.#files.set(id, { id, synced: '', since: [], data: '', modified: this.#kernel.date(), opened: 0 })
    this.#changed.add(id)
    this.rename({ [path]: id }, text)
    return this.file(id)
  }

  /** Changes some names at once. `text` is what a counterexample calls that. */
  rename(names: Names, text: string): void {
    this.names = renamed(this.names, { names, text })
    const { since } = this.#folders
    if (since.push({ names, text }) > MOST_UNSYNCED)
      since.splice(0, 2, { names: { ...since[0].names, ...since[1].names }, text: since[0].text })
    this.#changed.add(FOLDER)
  }

  edit(file: File, edit: Edit): void {
    file.data = edited(file.data, edit)
    file.modified = this.#kernel.date()
    const { since, synced } = file
    if (since.push(edit) > MOST_UNSYNCED) since.splice(0, 2, { whole: since.slice(0, 2).reduce(edited, synced) })
    this.#changed.add(file.id)
  }

  syncFile(file: File): void {
    this.#storeUnsynced()
    Object.assign(file, { synced: file.data, since: [] })
    this.#changed.add(file.id)
  }

  syncFolder(folder: string): void {
    const isInside = ({ names }: Renaming): boolean => Object.keys(names).some(path => posix.dirname(path) === folder)
    this.#storeUnsynced()
    const { since, synced } = this.#folders
    this.#folders.synced = since.splice(0, since.findLastIndex(isInside) + 1).reduce(renamed, synced)
    this.#changed.add(FOLDER)
  }

  /** A crash can strike during an `fsync`. If only its result were stored, writing a file in place would be atomic. */
  #storeUnsynced(): void {
    if (this.#changed.size > 0) this.store('the writes before an fsync', false)
  }

  /** Notes a synchronous call, whose changes are stored at the end of the step. */
  called(label: string): void {
    if (this.#changed.size > 0) this.#label ||= label
  }

  flush(): void {
    if (this.#changed.size > 0) this.store(this.#label, false)
  }

  store(label: string, hold: boolean, done?: () => void): void {
    const recordOf = (id: number): Plain => {
      if (id === FOLDER) return this.#folders
      const { synced, since, modified } = this.file(id)
      return { synced, since, modified }
    }
    this.#kernel.store(Object.fromEntries([...this.#changed].map(id => [id, recordOf(id)])), label, hold, done)
    this.#changed.clear()
    this.#label = ''
  }
}

const mounted = perProcess((): { disk?: Disk } => ({}))

export const disk = (): Disk => (mounted().disk ??= new Disk(kernel()))

export const flushDisk = (): void => mounted().disk?.flush()
