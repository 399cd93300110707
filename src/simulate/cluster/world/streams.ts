import { hashInto, SeedTree, Stream, type StreamState, scrambled } from '../../../base/random/index.js'

/** Name and state of one random stream. */
export type StreamEntry = readonly [path: readonly string[], state: StreamState]

/**
 * A node in the tree of stream names. Looking up one segment at a time avoids building a long string for every look-up.
 */
export interface StreamName {
  readonly parent: StreamName | null
  /** Its last segment, `scrambled`. */
  readonly segment: readonly number[]
  /** Null in a leaf. */
  branches: Map<string, StreamName> | null
  /** The state that `SeedTree` has for it, once it `isSeeded`. It is written in place, because every trial has its own. */
  readonly seed: [number, number, number, number]
  isSeeded: boolean
  /** Null before its first use in a trial. */
  stream: Stream | null
}

/**
 * The random streams of one trial. A stream is created at its first use, as a pure function of seed, trial and name. So
 * unused streams have no effect.
 */
export class Streams {
  readonly #root = nameBelow(null, '')
  readonly #names: StreamName[] = []
  /** The seeds of the trial. Those of the root may be those of a copy. */
  #tree!: SeedTree

  constructor(tree: SeedTree, trial: number) {
    this.restart(tree, trial)
  }

  /** Changes to the streams of another trial. The results of `name` stay valid. */
  restart(tree: SeedTree, trial: number): void {
    this.#tree = tree.branch('trial', String(trial))
    this.#seedRoot(this.#tree)
  }

  /** Moves all streams below `trial/<n>/copy/<name>`, except those of `unkept`. */
  branchOff(name: string): void {
    this.#seedRoot(this.#tree.branch('copy', name))
  }

  /** Moves the streams below `first` in the same way, as far as they have not been used. */
  branchBelow(first: string, name: string): void {
    const unseed = ({ branches }: StreamName): void => {
      for (const branch of branches?.values() ?? []) {
        branch.isSeeded = false
        unseed(branch)
      }
    }
    const top = this.name([first])
    Object.assign(top.seed, this.#tree.stream('copy', name, first).state())
    top.isSeeded = true
    unseed(top)
  }

  /** Returns the stream `trial/<n>/<path…>`. */
  of(...path: string[]): Stream {
    return streamOf(this.name(path))
  }

  /** Returns such a stream from its beginning. Snapshots lack it, so it suits draws that are repeated after a restore. */
  unkept(...path: string[]): Stream {
    return this.#tree.stream(...path)
  }

  /** Looks up a name for `streamOf`. */
  name(path: readonly string[]): StreamName {
    let name = this.#root
    for (const segment of path) {
      name.branches ??= new Map()
      let next = name.branches.get(segment)
      if (next === undefined) {
        next = nameBelow(name, segment)
        name.branches.set(segment, next)
        this.#names.push(next)
      }
      name = next
    }
    return name
  }

  /** Returns all streams created so far, ordered by name. The result is JSON-safe. */
  snapshot(): StreamEntry[] {
    const named: { readonly key: string; readonly entry: StreamEntry }[] = []
    const collect = (path: readonly string[], { stream, branches }: StreamName): void => {
      if (stream !== null) named.push({ key: keyOf(path), entry: [path, stream.state()] })
      for (const [segment, branch] of branches ?? []) collect([...path, segment], branch)
    }
    collect([], this.#root)
    return named.sort((x, y) => (x.key < y.key ? -1 : x.key > y.key ? 1 : 0)).map(({ entry }) => entry)
  }

  restore(entries: readonly StreamEntry[]): void {
    this.#forget()
    for (const [path, state] of entries) this.name(path).stream = Stream.from(state)
  }

  #seedRoot(tree: SeedTree): void {
    const state = tree.stream().state()
    for (let i = 0; i < 4; i++) this.#root.seed[i] = state[i]
    this.#root.isSeeded = true
    this.#forget()
  }

  #forget(): void {
    this.#root.stream = null
    for (const name of this.#names) {
      name.isSeeded = false
      name.stream = null
    }
  }
}

export const streamOf = (name: StreamName): Stream => (name.stream ??= Stream.from(seedOf(name)))

function seedOf(name: StreamName): StreamState {
  if (!name.isSeeded) hashInto(name.seed, seedOf(name.parent!), name.segment)
  name.isSeeded = true
  return name.seed
}

let latest: { readonly seed: string; readonly tree: SeedTree } | null = null

/** The tree of a seed. The latest one is kept, because the next trial nearly always has the same seed. */
export function treeOf(seed: string): SeedTree {
  if (latest?.seed !== seed) latest = { seed, tree: new SeedTree(seed) }
  return latest.tree
}

const nameBelow = (parent: StreamName | null, segment: string): StreamName => ({
  parent,
  segment: scrambled(segment),
  branches: null,
  seed: [0, 0, 0, 0],
  isSeeded: false,
  stream: null,
})

/** Contains the length of every segment, so that different paths have different keys. */
const keyOf = (path: readonly string[]): string => path.map(segment => `${segment.length}:${segment}`).join('')
