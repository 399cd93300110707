import {
  closeSync,
  fchmodSync,
  fchownSync,
  openSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  writeFileSync,
} from 'node:fs'
import { constants } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import type { Writer } from './environment.js'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
let made = 0

/**
 * Writes a file that replaces the old one only when it is complete, so a full disk or an early stop leaves the old
 * file, or none. Devices and pipes are written directly. So are files with several hard links, and files in a folder
 * that accepts no additional file.
 *
 * @param found what exists at the path; null for nothing
 *
 * @throws the error of the operating system
 */
export function openReplacement(path: string, found: Stats | null): Writer {
  if (found !== null && (!found.isFile() || found.nlink > 1)) return inPlace(path)
  const target = linkedFrom(path)
  const partial = join(dirname(target), `.nines-${process.pid}-${++made}.partial`)
  let file: number
  try {
    file = openSync(partial, 'wx')
  } catch (error) {
    if (found === null) throw error
    return inPlace(path)
  }
  const release = removedAtExit(partial)
  return {
    write: text => writeFileSync(file, text),
    close() {
      try {
        try {
          if (found !== null) keepRights(file, found)
        } finally {
          // Some file systems report only here that the data could not be stored.
          closeSync(file)
        }
        putInPlace(partial, target)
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

/** Windows renames nothing over a file that a program has open, such as a viewer, but it may let it be written. */
function putInPlace(partial: string, target: string): void {
  try {
    renameSync(partial, target)
  } catch (error) {
    if (!['EPERM', 'EBUSY'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    writeFileSync(target, readFileSync(partial))
  }
}

function inPlace(path: string): Writer {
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
