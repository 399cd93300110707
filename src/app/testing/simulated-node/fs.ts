import { Buffer } from 'node:buffer'
import { Readable, Writable } from 'node:stream'
import { disk } from './disk.js'
import {
  calls,
  constants,
  exists,
  type FileOptions,
  nameOf,
  optionsOf,
  type Path,
  type Target,
  takeSync,
} from './file-calls.js'
import { bound, completed, perProcess } from './system.js'
import { flushConnections } from './tcp.js'

type Name = keyof typeof calls
type Done = (error: Error | null, ...results: unknown[]) => void

const NAMES = Object.keys(calls) as Name[]

const perform = (name: Name, values: readonly unknown[]): unknown =>
  (calls[name] as (...all: unknown[]) => unknown)(...values)

const labelOf = (name: Name, [target]: readonly unknown[]): string => `${name} of \`${nameOf(target as Target)}\``

function callSync(name: Name, values: readonly unknown[]): unknown {
  const label = labelOf(name, values)
  try {
    return perform(name, values)
  } finally {
    disk().called(label)
    // A step cannot wait for the disk. No peer can tell the difference if all later output waits instead.
    if (takeSync()) {
      flushConnections()
      disk().store(label, true)
    }
  }
}

/** The asynchronous calls of this step. */
const queued = perProcess(({ choose }) => ({ choose, waiting: [] as (readonly [Name, readonly unknown[], Done])[] }))

/** The call takes effect at the end of this step, and ends in a later one. */
function callLater(name: Name, values: readonly unknown[], done: Done): void {
  queued().waiting.push([name, values, bound(done)])
}

/** Calls that are under way together run on different threads, so any of them may overtake the others. */
export function flushCalls(): void {
  const { choose, waiting } = queued()
  const first = waiting.length < 2 ? 0 : choose('calls', 3 * waiting.length) - 2 * waiting.length
  // A `FileHandle` closes only after its other calls.
  if (first > 0 && waiting[first][0] !== 'close') waiting.unshift(...waiting.splice(first, 1))
  for (const call of waiting.splice(0)) performLater(...call)
}

function performLater(name: Name, values: readonly unknown[], done: Done): void {
  const label = labelOf(name, values)
  let outcome: Parameters<Done>
  try {
    const result = perform(name, values)
    outcome = ['read', 'write', 'writev'].includes(name) ? [null, result, values[1]] : [null, result]
  } catch (error) {
    outcome = [error as Error]
  }
  takeSync()
  disk().store(label, false, () => done(...outcome))
}

const promised = <T>(name: Name, ...values: unknown[]): Promise<T> =>
  new Promise((resolve, reject) =>
    callLater(name, values, (error, result) => (error ? reject(error) : resolve(result as T))),
  )

class FileHandle {
  fd: number

  constructor(fd: number) {
    this.fd = fd
  }

  async read(...values: unknown[]): Promise<object> {
    const options = ArrayBuffer.isView(values[0]) ? null : ((values[0] ?? {}) as { buffer?: Buffer })
    const all = options === null ? values : [options.buffer ?? Buffer.alloc(16_384), options]
    return { bytesRead: await promised('read', this.fd, ...all), buffer: all[0] }
  }

  async write(...values: unknown[]): Promise<object> {
    return { bytesWritten: await promised('write', this.fd, ...values), buffer: values[0] }
  }

  async writev(...values: unknown[]): Promise<object> {
    return { bytesWritten: await promised('writev', this.fd, ...values), buffers: values[0] }
  }

  async close(): Promise<void> {
    const { fd } = this
    this.fd = -1
    if (fd >= 0) await promised('close', fd)
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  createReadStream(options?: StreamOptions): Readable {
    return createReadStream('', { ...options, fd: this.fd })
  }

  createWriteStream(options?: StreamOptions): Writable {
    return createWriteStream('', { ...options, fd: this.fd })
  }
}

const HANDLE_CALLS = {
  ...{ sync: 'fsync', datasync: 'fdatasync', stat: 'fstat', truncate: 'ftruncate' },
  ...{ readFile: 'readFile', writeFile: 'writeFile', appendFile: 'appendFile' },
}
for (const [method, name] of Object.entries(HANDLE_CALLS)) {
  Object.assign(FileHandle.prototype, {
    [method](this: FileHandle, ...values: unknown[]) {
      return promised(name as Name, this.fd, ...values)
    },
  })
}

interface StreamOptions extends FileOptions {
  readonly fd?: number
  readonly flags?: string
  readonly start?: number
  readonly end?: number
  readonly autoClose?: boolean
}

/** How a stream opens and closes its file. */
function lifeOf(path: Path, usual: string, { fd, flags = usual, autoClose = true, flush }: StreamOptions) {
  const file = { fd: fd ?? -1 }
  function construct(this: Readable | Writable, done: (error?: Error | null) => void): void {
    if (fd !== undefined) return done()
    callLater('open', [path, flags], (error, opened) => {
      if (error) return done(error)
      file.fd = opened as number
      Object.assign(this, file, { path })
      done()
      this.emit('open', opened)
      this.emit('ready')
    })
  }
  function destroy(error: Error | null, done: (error: Error | null) => void): void {
    const close = (): void => callLater('close', [file.fd], closing => done(error ?? closing))
    if (file.fd < 0 || !autoClose) done(error)
    else if (flush) callLater('fsync', [file.fd], close)
    else close()
  }
  return { file, construct, destroy }
}

function createReadStream(path: Path, given?: StreamOptions): Readable {
  const options: StreamOptions = optionsOf(given)
  const { file, ...life } = lifeOf(path, 'r', options)
  let position = options.start ?? 0
  const stream = new Readable({
    ...life,
    encoding: options.encoding ?? undefined,
    read() {
      const bytes = Buffer.alloc(Math.min(65_536, (options.end ?? Infinity) + 1 - position))
      callLater('read', [file.fd, bytes, { position }], (error, count) => {
        if (error) return void this.destroy(error)
        position += count as number
        this.push(count ? bytes.subarray(0, count as number) : null)
      })
    },
  })
  return Object.assign(stream, { close: () => stream.destroy() })
}

function createWriteStream(path: Path, given?: StreamOptions): Writable {
  const options: StreamOptions = optionsOf(given)
  const { file, ...life } = lifeOf(path, 'w', options)
  let position = options.start
  const stream = new Writable({
    ...life,
    write(bytes: Buffer, _encoding, done) {
      callLater('write', [file.fd, bytes, { position }], error => done(error))
      if (position !== undefined) position += bytes.length
    },
  })
  return Object.assign(stream, { close: (done?: () => void) => stream.once('close', () => done?.()).end() })
}

export const fsPromises = (): object =>
  completed('fs/promises', {
    constants,
    ...Object.fromEntries(NAMES.map(name => [name, (...values: unknown[]) => promised(name, ...values)])),
    open: async (...values: unknown[]) => new FileHandle(await promised('open', ...values)),
  })

function withCallback(name: Name) {
  return (...values: unknown[]): void => {
    const done = typeof values.at(-1) === 'function' ? (values.pop() as Done) : null
    if (done === null && name !== 'close') throw new TypeError('The "cb" argument must be of type function')
    callLater(name, values, (...outcome) => {
      // Node throws wrong arguments.
      if (outcome[0] !== null && !('code' in outcome[0])) throw outcome[0]
      done?.(...outcome)
    })
  }
}

export const fs = (): object =>
  completed('fs', {
    constants,
    promises: fsPromises(),
    ...Object.fromEntries(NAMES.map(name => [name, withCallback(name)])),
    ...Object.fromEntries(NAMES.map(name => [`${name}Sync`, (...values: unknown[]) => callSync(name, values)])),
    existsSync: exists,
    exists: (path: Path, done: (found: boolean) => void) => callLater('access', [path], error => done(!error)),
    createReadStream,
    createWriteStream,
  })
