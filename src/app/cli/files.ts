/**
 * A file that was read is never an output. Every read records the device and inode, and every write compares them, so a
 * new option is safe if it uses `environment.files`. Node loads users' modules itself, so
 * `base/modules/module-files.ts` reads the files that they name beforehand.
 */
import {
  appendFileSync,
  type BigIntStats,
  closeSync,
  createReadStream,
  fstatSync,
  openSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs'
import { access, constants, open, readdir, stat } from 'node:fs/promises'
import { basename, dirname, resolve } from 'node:path'
import { readWhole } from '../library/files/index.js'
import { linkedFrom, replaceFile, writeUnlessUnread } from '../library/outputs/index.js'
import type { Files } from './environment.js'
import { temporaryTexts } from './set-aside.js'

const CHUNK = 64 * 1024

/**
 * Device and inode numbers, so that links and other spellings of a path count as the same file. Those of Windows use
 * all 64 bits, so two files could be rounded to one `number`.
 */
const identity = ({ dev, ino }: BigIntStats): string => `${dev}:${ino}`

/** A text that is equal for all paths of one file, even if that file does not exist yet. */
export function identityOf(path: string): string {
  try {
    const stats = statSync(path, { bigint: true })
    // Standard output and standard error may be one terminal, and neither replaces the other.
    return stats.isFile() ? identity(stats) : resolve(path)
  } catch {
    const file = linkedFrom(path)
    return resolve(linkedFrom(dirname(file)), basename(file))
  }
}

type Writer = (content: string | Buffer) => void

/**
 * Null unless the path leads to this process's standard output or standard error, as `/dev/stdout` does. The shell has
 * opened that file, may append to it, and may write to it later. A socket cannot be opened again. Pipes and terminals can.
 */
function writerOfOwnStream(path: string): Writer | null {
  const stats = statSync(path, { bigint: true, throwIfNoEntry: false })
  if (stats === undefined || !(stats.isFile() || stats.isSocket())) return null
  const fd = [1, 2].find(one => identity(fstatSync(one, { bigint: true })) === identity(stats))
  if (fd === undefined) return null
  return content =>
    stats.isFile() ? writeFileSync(fd, content) : process[fd === 1 ? 'stdout' : 'stderr'].write(content)
}

/** The files of the real machine. A file that was read is overwritten only by `rewrite`. */
export function realFiles(): Files {
  const inputs = new Set<string>()
  const remember = (stats: BigIntStats): void => {
    if (stats.isFile()) inputs.add(identity(stats))
  }
  /** Stats of a file that may be written; null if it does not exist yet. */
  const target = async (path: string): Promise<Stats | null> => {
    const found = await stat(path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return null
      throw error
    })
    if (found !== null && inputs.has(identityOf(path))) throw Object.assign(new Error(path), { code: 'EINPUT' })
    return found
  }
  async function* stream(path: string): AsyncIterable<Uint8Array> {
    remember(path === '-' ? fstatSync(0, { bigint: true }) : statSync(path, { bigint: true }))
    const file = path === '-' ? null : await open(path, 'r')
    yield* file === null ? process.stdin : file.createReadStream({ highWaterMark: CHUNK })
  }
  return {
    stream,
    read: (path, limit) => collect(stream(path), limit),
    readNow: (path, limit) => readWhole(path, limit, () => remember(statSync(path, { bigint: true }))),
    peek: (path, limit) => readWhole(path, limit),
    async head(path, limit) {
      const isFile = (await stat(path).catch(() => null))?.isFile()
      return isFile && writerOfOwnStream(path) === null ? collect(createReadStream(path), limit) : new Uint8Array()
    },
    async write(path, text) {
      await target(path)
      // Pieces can be more than one string holds.
      const content = typeof text === 'string' ? text : Buffer.concat(Array.from(text, piece => Buffer.from(piece)))
      const write: Writer = writerOfOwnStream(path) ?? (whole => replaceFile(path, whole))
      write(content)
    },
    rewrite: async (path, text) => replaceFile(path, text),
    setAside: temporaryTexts(),
    append: (path, text) => appendFileSync(path, text),
    async check(path) {
      const found = await target(path)
      if (found?.isDirectory()) throw Object.assign(new Error(path), { code: 'EISDIR' })
      await access(found === null ? dirname(path) : path, constants.W_OK)
    },
    exists: path =>
      access(path).then(
        () => true,
        () => false,
      ),
    async list(folder) {
      const entries = await readdir(folder, { withFileTypes: true })
      return entries.filter(entry => !entry.isDirectory()).map(({ name }) => name)
    },
    async open(path) {
      await target(path)
      const own = writerOfOwnStream(path)
      const file = own === null ? openSync(path, 'w') : null
      const write: Writer = own ?? (text => writeUnlessUnread(file!, text))
      let held = ''
      return {
        write(text) {
          held += text
          if (held.length < CHUNK) return
          write(held)
          held = ''
        },
        close() {
          write(held)
          if (file !== null) closeSync(file)
        },
      }
    },
  }
}

/** At most `limit` bytes of a stream. */
export async function collect(stream: AsyncIterable<Uint8Array>, limit: number): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of stream) {
    chunks.push(chunk)
    size += chunk.length
    if (size >= limit) break
  }
  return Buffer.concat(chunks).subarray(0, limit)
}
