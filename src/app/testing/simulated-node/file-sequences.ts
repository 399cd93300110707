import { Buffer } from 'node:buffer'
import { posix } from 'node:path'
import { disk, FOLDER } from './disk.js'
import { bytesOf, calls, constants, type Data, exists, fdOf, type Given, optionsOf, type Target } from './file-calls.js'
import { absolute, existing, type Path } from './file-paths.js'
import { coded, notSimulated } from './system.js'

// The functions of `node:fs` that make several system calls. At each `yield`, which names the next call, an asynchronous
// one lets other calls and events come between. No program can observe a `close`, so it goes with the call before it.

export type Sequence<T = unknown> = Generator<string, T, void>

type Copying = Readonly<Partial<Record<'recursive' | 'force' | 'errorOnExist', boolean>> & { filter?: unknown }>

/** `fs/promises` writes so many bytes at once. */
const LARGEST_WRITE = 512 * 1024

/** Opens a path for some work. A descriptor is open already, and stays so. */
function* using<T>(
  target: Target,
  flags: string | number,
  work: (fd: number, isNew: boolean) => Sequence<T>,
): Sequence<T> {
  const given = fdOf(target)
  const fd = given ?? calls.open(target as Path, flags)
  try {
    return yield* work(fd, given === undefined)
  } finally {
    if (given === undefined) calls.close(fd)
  }
}

function readFile(target: Target, given?: Given): Sequence<string | Buffer> {
  const { encoding, flag = 'r' } = optionsOf(given)
  return using(target, flag, function* (fd) {
    const all = Buffer.alloc(calls.fstat(fd).size)
    yield 'read'
    const bytes = all.subarray(0, calls.read(fd, all))
    return encoding ? bytes.toString(encoding) : bytes
  })
}

const writing =
  (usualFlag: string) =>
  (target: Target, data: Data, given?: Given): Sequence<void> => {
    const { encoding, flag = usualFlag, flush } = optionsOf(given)
    const bytes = bytesOf(data, encoding)
    return using(target, flag, function* (fd, isNew) {
      for (let at = 0; at < bytes.length; at += LARGEST_WRITE) {
        if (isNew || at > 0) yield 'write'
        calls.write(fd, bytes.subarray(at, at + LARGEST_WRITE))
      }
      if (!flush) return
      yield 'fsync'
      calls.fsync(fd)
    })
  }

const copyFile = (from: Path, to: Path, mode = 0): Sequence<void> =>
  using(from, 'r', function* (source) {
    if (absolute(from) === absolute(to)) return
    yield* using(to, mode & constants.COPYFILE_EXCL ? 'wx' : 'w', function* (target) {
      yield 'write'
      const bytes = Buffer.alloc(calls.fstat(source).size)
      calls.read(source, bytes)
      calls.write(target, bytes)
    })
  })

const truncate = (path: Path, length?: number): Sequence<void> =>
  using(path, 'r+', function* (fd) {
    yield 'ftruncate'
    calls.ftruncate(fd, length)
  })

function* rm(path: Path, given?: Given): Sequence<void> {
  const { force, recursive } = optionsOf(given)
  if (force && !exists(path)) return
  if (existing(path, 'lstat') !== FOLDER) return calls.unlink(path)
  if (!recursive) throw coded('ERR_FS_EISDIR', `Path is a directory: ${path}`)
  for (const entry of disk().entriesOf(absolute(path))) {
    yield 'unlink'
    yield* rm(posix.join(String(path), posix.basename(entry)), { force: true, recursive })
  }
  if (exists(path)) calls.rmdir(path)
}

function* rmdir(path: Path, given?: Given): Sequence<void> {
  if (optionsOf(given).recursive && existing(path, 'rmdir') === FOLDER) yield* rm(path, given)
  else calls.rmdir(path)
}

function* cp(from: Path, to: Path, given?: Given): Sequence<void> {
  const { recursive, force = true, errorOnExist, filter } = optionsOf(given) as Copying
  if (filter !== undefined) notSimulated('the option `filter` of `fs.cp`')
  if (existing(from, 'lstat') === FOLDER) {
    if (!recursive) throw coded('ERR_FS_EISDIR', `Path is a directory: ${from}`)
    if (`${absolute(to)}/`.startsWith(`${absolute(from)}/`))
      throw coded('ERR_FS_CP_EINVAL', `Cannot copy ${from} into itself`)
    calls.mkdir(to, { recursive })
    for (const name of disk()
      .entriesOf(absolute(from))
      .map(entry => posix.basename(entry))) {
      yield 'copyfile'
      yield* cp(posix.join(String(from), name), posix.join(String(to), name), given)
    }
  } else if (force || !exists(to)) {
    calls.mkdir(posix.dirname(absolute(to)), { recursive: true })
    // Node removes the old file first, so for a moment there is none.
    if (exists(to) && absolute(from) !== absolute(to)) calls.unlink(to)
    yield 'copyfile'
    yield* copyFile(from, to)
  } else if (errorOnExist) {
    throw coded('ERR_FS_CP_EEXIST', `Target already exists: ${to}`)
  }
}

export const sequences = {
  readFile,
  writeFile: writing('w'),
  appendFile: writing('a'),
  copyFile,
  cp,
  truncate,
  rm,
  rmdir,
}
