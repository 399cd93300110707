import type { Experiments } from './experiments.js'
import type { CliIo } from './io.js'

/** What commands know of the machine beyond their streams. `main` passes the real one, tests a small one. */
export interface Environment extends CliIo {
  readonly version: string
  /** The folder of this package, with the shipped files. */
  readonly home: string
  readonly files: Files
  /** Milliseconds since the start of the program, from a monotonic clock. */
  readonly now: () => number
  readonly cpus: number
  /** Used share of the memory that this process may use, from 0 to 1. */
  readonly memory: () => number
  /** The same after garbage collection, which takes a moment. */
  readonly memoryInUse: () => number
  /** Bytes that lasting objects may take; absent if there is no known limit. */
  readonly heapLimit?: () => number
  /** Calls back at each Ctrl-C until the returned function is called. */
  readonly onInterrupt: (handler: () => void) => () => void
  /** Ends the process at once. */
  readonly abort: (code: number) => void
  /** The exports of a user's module. Throws what loading it throws. */
  readonly module: (url: string) => Promise<{ readonly [name: string]: unknown }>
  /** Loaded when first needed, because the simulator takes longer to load than a calculation takes. */
  readonly experiments: () => Promise<Experiments>
  /** The file descriptor of the pipe to the process of `supervisor.ts`, if that has started this one. */
  readonly supervisor?: number
}

export interface Files {
  /** Reads at most `limit` bytes; `-` is standard input. Throws the error of the operating system. */
  read(path: string, limit: number): Promise<Uint8Array>
  /** The same without a limit, in chunks. */
  stream(path: string): AsyncIterable<Uint8Array>
  /** Reads a whole file that a scenario names. Throws also when it has more than `limit` bytes. */
  readNow(path: string, limit: number): Uint8Array
  /** The same for a file that may be replaced afterwards: it does not become an input. */
  peek(path: string, limit: number): Uint8Array
  /** At most the first `limit` bytes of such a file. None if it does not exist, is not a regular file, or is standard output. */
  head(path: string, limit: number): Promise<Uint8Array>
  /**
   * Replaces the file once all of the text is written. Throws the error of the operating system, or EINPUT for a file
   * that was read.
   */
  write(path: string, text: string | Iterable<string>): Promise<void>
  /** The same for a file that was read and is meant to change. */
  rewrite(path: string, text: string): Promise<void>
  /** Adds to the end of a file, which may have been read, or creates it. Throws the error of the operating system. */
  append(path: string, text: string): void
  /** Keeps a text out of memory, and returns the function that reads it again. */
  setAside(text: string): () => string
  /** Throws what `write` would throw, as far as this can be known. Creates nothing. */
  check(path: string): Promise<void>
  exists(path: string): Promise<boolean>
  /** Names of the files in a folder. Throws the error of the operating system. */
  list(folder: string): Promise<readonly string[]>
  /** For output that may not fit into memory. It replaces the file at once. Throws as `write` does. */
  open(path: string): Promise<{ write(text: string): void; close(): void }>
}
