import { Buffer } from 'node:buffer'
import { EventEmitter } from 'node:events'
import type { Readable, Writable } from 'node:stream'
import { constants, exists, fdOf, type Given, optionsOf, type Target } from './file-calls.js'
import { callLater, callSync, type Done, NAMES, type Name, promised, withCallback } from './file-forms.js'
import type { Path } from './file-paths.js'
import { Dirent, Stats } from './file-stats.js'
import { createReadStream, createWriteStream, type StreamOptions } from './file-streams.js'
import { createInterface } from './readline.js'
import { completed, lacking, nextTick } from './system.js'

class FileHandle extends EventEmitter {
  fd: number
  readonly #pending = new Set<Promise<unknown>>()

  constructor(fd: number) {
    super()
    this.fd = fd
  }

  static {
    const methods: Readonly<Record<string, Name>> = {
      sync: 'fsync',
      datasync: 'fdatasync',
      stat: 'fstat',
      truncate: 'ftruncate',
      utimes: 'futimes',
      chmod: 'fchmod',
      chown: 'fchown',
      readFile: 'readFile',
      writeFile: 'writeFile',
      appendFile: 'appendFile',
    }
    for (const [method, name] of Object.entries(methods)) {
      Object.assign(FileHandle.prototype, {
        [method](this: FileHandle, ...values: unknown[]) {
          return this.#call(name, values)
        },
      })
    }
  }

  async #call(name: Name, values: readonly unknown[]): Promise<unknown> {
    const call = promisedForm(name)(this.fd, ...values)
    this.#pending.add(call)
    try {
      return await call
    } finally {
      this.#pending.delete(call)
    }
  }

  async read(...values: unknown[]): Promise<object> {
    const options = ArrayBuffer.isView(values[0]) ? null : ((values[0] ?? {}) as { buffer?: Buffer })
    const all = options === null ? values : [options.buffer ?? Buffer.alloc(16_384), options]
    return { bytesRead: await this.#call('read', all), buffer: all[0] }
  }

  async write(...values: unknown[]): Promise<object> {
    return { bytesWritten: await this.#call('write', values), buffer: values[0] }
  }

  async writev(...values: unknown[]): Promise<object> {
    return { bytesWritten: await this.#call('writev', values), buffers: values[0] }
  }

  /** It waits for the other calls of the handle. */
  async close(): Promise<void> {
    const { fd } = this
    this.fd = -1
    await Promise.allSettled(this.#pending)
    if (fd >= 0) await promised('close', fd).then(() => this.emit('close'))
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  createReadStream(options?: StreamOptions): Readable {
    return createReadStream('', { ...options, fd: this.fd }).on('close', () => (this.fd = -1))
  }

  createWriteStream(options?: StreamOptions): Writable {
    return createWriteStream('', { ...options, fd: this.fd }).on('close', () => (this.fd = -1))
  }

  readLines(options?: StreamOptions): object {
    return createInterface(this.createReadStream(options))
  }
}

lacking(FileHandle.prototype, 'FileHandle', 'readv readableWebStream getAsyncId')

/** With promises, the data of a file may come from a stream or a list. */
async function writeAll(name: Name, target: Target, chunks: AsyncIterable<unknown>, given: Given): Promise<void> {
  const { flag = name === 'writeFile' ? 'w' : 'a', flush, ...options } = optionsOf(given)
  const fd = fdOf(target) ?? (await promised<number>('open', target, flag))
  try {
    for await (const chunk of chunks) await promised('writeFile', fd, chunk, options)
    if (flush) await promised('fsync', fd)
  } finally {
    if (fdOf(target) === undefined) await promised('close', fd)
  }
}

const promisedForm =
  (name: Name) =>
  (...values: unknown[]): Promise<unknown> => {
    const [target, data, given] = values
    const isWrite = name === 'writeFile' || name === 'appendFile'
    const isList = isWrite && typeof data === 'object' && data !== null && !ArrayBuffer.isView(data)
    return isList ? writeAll(name, target as Target, data as never, given as Given) : promised(name, ...values)
  }

/** The entries of a folder, as they were when it was opened. */
function dirOf(path: Path, entries: readonly unknown[]): object {
  const rest = [...entries]
  const later = (result: () => unknown) => (done?: Done) =>
    done ? nextTick(() => done(null, result())) : Promise.resolve(result())
  const readSync = (): unknown => rest.shift() ?? null
  async function* iterate(): AsyncGenerator<unknown> {
    yield* rest.splice(0)
  }
  return {
    path,
    readSync,
    read: later(readSync),
    closeSync() {},
    close: later(() => {}),
    [Symbol.asyncIterator]: iterate,
  }
}

const opendir = async (path: Path, options?: object): Promise<object> =>
  dirOf(path, await promised('readdir', path, { ...options, withFileTypes: true }))

export const fsPromises = (): object =>
  completed('fs/promises', {
    constants,
    ...Object.fromEntries(NAMES.map(name => [name, promisedForm(name)])),
    opendir,
    open: async (...values: unknown[]) => new FileHandle(await promised('open', ...values)),
  })

export function fs(): object {
  const functions = {
    ...Object.fromEntries(NAMES.map(name => [name, withCallback(name)])),
    ...Object.fromEntries(NAMES.map(name => [`${name}Sync`, (...values: unknown[]) => callSync(name, values)])),
  }
  for (const name of ['realpath', 'realpathSync']) Object.assign(functions[name], { native: functions[name] })
  return completed('fs', {
    constants,
    promises: fsPromises(),
    ...functions,
    opendir(path: Path, ...rest: unknown[]): void {
      const done = rest.pop() as Done
      opendir(path, rest[0] as object).then(dir => nextTick(() => done(null, dir)), done)
    },
    opendirSync: (path: Path, options?: object) =>
      dirOf(path, callSync('readdir', [path, { ...options, withFileTypes: true }]) as unknown[]),
    existsSync: exists,
    exists: (path: Path, done: (found: boolean) => void) => callLater('access', [path], error => done(!error)),
    createReadStream,
    createWriteStream,
    Stats,
    Dirent,
  })
}
