import {
  closeSync,
  fchmodSync,
  fchownSync,
  constants as fileConstants,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readlinkSync,
  readSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  writeFileSync,
  writeSync,
} from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'

export interface Writer {
  write(text: string): void
  /** Puts the finished file in its place. */
  close(): void
  /** Drops what was written. */
  abandon(): void
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
let made = 0

/**
 * Writes a file that replaces the old one only when it is complete, so a full disk or an early stop leaves the old
 * file, or none. Devices and pipes are written directly. The complete file is copied over one with several hard links,
 * or in a folder that accepts no additional file.
 *
 * @param found what exists at the path; null for nothing
 *
 * @throws the error of the operating system
 */
export function openReplacement(path: string, found: Stats | null): Writer {
  if (found !== null && !found.isFile()) return openDevice(path)
  const target = linkedFrom(path)
  const name = `.nines-${process.pid}-${++made}.partial`
  let partial = join(dirname(target), name)
  let isRenamed = found === null || found.nlink <= 1
  let file: number
  try {
    file = openSync(partial, 'wx')
  } catch (error) {
    if (found === null) throw error
    partial = join(tmpdir(), name)
    isRenamed = false
    file = openSync(partial, 'wx', 0o600)
  }
  const release = removedAtExit(partial)
  return {
    write: text => writeFileSync(file, text),
    close() {
      try {
        try {
          if (found !== null && isRenamed) keepRights(file, found)
        } finally {
          // Some file systems report only here that the data could not be stored.
          closeSync(file)
        }
        if (isRenamed) putInPlace(partial, target)
        else copyOver(partial, target)
      } finally {
        release()
        rmSync(partial, { force: true })
      }
    },
    abandon() {
      release()
      closeSync(file)
      rmSync(partial, { force: true })
    },
  }
}

/** Writes the rest of a file and puts it in its place. An incomplete file is dropped. */
export function finish(writer: Writer, rest: string): void {
  try {
    writer.write(rest)
  } catch (error) {
    writer.abandon()
    throw error
  }
  writer.close()
}

/** Windows renames nothing over a file that a program has open, such as a viewer, but it may let it be written. */
function putInPlace(partial: string, target: string): void {
  try {
    renameSync(partial, target)
  } catch (error) {
    if (!['EPERM', 'EBUSY'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    copyOver(partial, target)
  }
}

const CHUNK = 2 ** 20

/**
 * Gives a file the content of another. The bytes beyond its old end come first, because only they need room on the
 * disk. If they do not fit, no old byte has changed yet.
 */
function copyOver(source: string, target: string): void {
  const to = openSync(target, fileConstants.O_WRONLY | fileConstants.O_CREAT)
  const from = openSync(source, 'r')
  const chunk = Buffer.allocUnsafe(CHUNK)
  const copy = (start: number, end: number): void => {
    for (let at = start; at < end; ) {
      const length = readSync(from, chunk, 0, Math.min(CHUNK, end - at), at)
      at += writeSync(to, chunk, 0, length, at)
    }
  }
  try {
    const oldSize = fstatSync(to).size
    const newSize = fstatSync(from).size
    try {
      copy(oldSize, newSize)
      fsyncSync(to)
    } catch (error) {
      ftruncateSync(to, oldSize)
      throw error
    }
    copy(0, Math.min(oldSize, newSize))
    ftruncateSync(to, newSize)
  } finally {
    closeSync(from)
    closeSync(to)
  }
}

function openDevice(path: string): Writer {
  const file = openSync(path, 'w')
  const close = (): void => closeSync(file)
  const write = (text: string): void => {
    try {
      writeFileSync(file, text)
    } catch (error) {
      // The reader of a pipe may leave early, as that of standard output may.
      if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error
    }
  }
  return { write, close, abandon: close }
}

/** Where a path leads, even if its last link points to a file that does not exist yet. */
export function linkedFrom(path: string): string {
  try {
    return realpathSync(path)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ELOOP') return path
    try {
      return linkedFrom(resolve(dirname(path), readlinkSync(path)))
    } catch {
      return path
    }
  }
}

/** Only the superuser may give a file to another user. For other users the file becomes their own. */
function keepRights(file: number, { mode, uid, gid }: Stats): void {
  try {
    fchownSync(file, uid, gid)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') throw error
  }
  fchmodSync(file, mode & 0o7777)
}

/** Removes the partial file if the process ends while the file is written. Returns a function that cancels this. */
function removedAtExit(partial: string): () => void {
  const remove = (): void => rmSync(partial, { force: true })
  const end = (signal: NodeJS.Signals): void => {
    remove()
    release()
    // Windows cannot send a signal. It would end the process with 1, the code of a missed target.
    if (process.platform === 'win32') process.exit(128 + constants.signals[signal])
    process.kill(process.pid, signal)
  }
  const release = (): void => {
    process.off('exit', remove)
    for (const signal of SIGNALS) process.off(signal, end)
  }
  process.on('exit', remove)
  for (const signal of SIGNALS) process.on(signal, end)
  return release
}
